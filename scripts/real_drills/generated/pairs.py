"""Chooses the levels of several factors, so that few drills cover each pair of levels of any two factors."""

import random
from collections.abc import Mapping, Sequence

LEVELS_MAX = 7  # of one factor; a prime
ROWS = LEVELS_MAX ** 2


def levels_of(factors: Mapping[str, Sequence[str]], table: str, row: int) -> dict[str, str]:
    """One row of an orthogonal array. Each table covers all pairs in ROWS rows, but with other triples.

    A row is a line y = a + b·x modulo the prime, and each factor reads it at an x of its own. Exactly one line passes
    through any two points, so each pair of levels occurs. A factor with fewer levels repeats its first ones.
    """
    if len(factors) > LEVELS_MAX or any(len(levels) > LEVELS_MAX for levels in factors.values()):
        raise ValueError(f"at most {LEVELS_MAX} factors with {LEVELS_MAX} levels each")
    dice = random.Random(table)
    a, b = divmod(dice.sample(range(ROWS), ROWS)[row], LEVELS_MAX)
    return {name: levels[dice.sample(range(LEVELS_MAX), LEVELS_MAX)[(a + b * x) % LEVELS_MAX] % len(levels)]
            for x, (name, levels) in enumerate(factors.items())}
