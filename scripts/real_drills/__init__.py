"""The drills of scenarios/drills, repeated with real servers. See scripts/drills."""
