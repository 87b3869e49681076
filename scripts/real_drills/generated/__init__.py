"""Drills that are drawn from a seed, run with real servers, and compared with napkin. See scripts/drills."""
