"""All families of generated drills."""

from .family import Family

FAMILIES: list[Family] = [
]
