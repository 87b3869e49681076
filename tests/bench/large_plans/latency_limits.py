"""latency_limits.py: the loads at which queueing theory crosses the limits on latency of the systems in this folder.

It needs NumPy, but not napkin. Times are in milliseconds, and rates are per millisecond. Instance i is in zone i mod 3,
and the users are in zone 0. They choose a random server, so each server has Poisson arrivals.
"""

import itertools
import math

import numpy as np

STEP = 0.01
EDGES = (np.arange(2**16 + 1) - 0.5).clip(0) * STEP
ANGLES = 2 * np.pi * np.fft.rfftfreq(2**16, STEP)


# A distribution is its Fourier transform, so a product is the distribution of a sum.
def constant(time):
    return np.exp(-1j * ANGLES * time)


def exponential(mean):
    return np.fft.rfft(-np.diff(np.exp(-EDGES / mean)))


def wait(cores, rate, mean, variability=1.0):
    """The wait of M/M/c. For other work, `variability` is E[S²] / 2E[S]², as in Lee and Longton's approximation."""
    busy = rate * mean
    last = busy**cores / math.factorial(cores) / (1 - busy / cores)
    erlang_c = last / (last + sum(busy**k / math.factorial(k) for k in range(cores)))
    return 1 - erlang_c + erlang_c * exponential(variability * mean / (cores - busy))


def network(*replicas):
    """The round trips from the users through tiers of these sizes."""
    total = 0
    for zones in itertools.product(range(3), repeat=len(replicas)):
        share = math.prod(len(range(zone, count, 3)) / count for zone, count in zip(zones, replicas, strict=True))
        total += share * constant(sum(0.5 if a == b else 4 for a, b in itertools.pairwise((0, *zones))))
    return total


def tickets(rate):
    app = wait(4, rate / 6, 3.6, (0.8 * 3**2 + 0.2 * 6**2) / 3.6**2) * exponential(3)
    seats = wait(16, 1.2 * rate, 5 / 1.2, 1.2 * (3**2 + 0.2 * 10**2) / 5**2) * exponential(3)
    return network(6, 1) * app * seats


def search(rate):
    app = wait(8, rate / 47, 3) * exponential(3) * constant(0.05)
    shard = wait(8, 0.25 * rate / 13, 6.5) * exponential(6.5) * constant(0.05)
    return app * (0.75 * network(47, 7) + 0.25 * network(47, 7, 13) * shard)


def pixels(rate):
    return network(960, 40) * wait(4, rate / 960, 2.4) * exponential(2.4) * constant(0.02)


def p99(latency):
    return STEP * np.searchsorted(np.fft.irfft(latency).cumsum(), 0.99)


def load_at(system, full, limit):
    low, high = 0.0, full
    while high - low > 1e-5 * full:
        middle = (low + high) / 2
        low, high = (middle, high) if p99(system(middle)) < limit else (low, middle)
    return low


if __name__ == "__main__":
    for system, full, limit in (tickets, 3.2, 31), (search, 64, 43), (pixels, 1600, 27):
        load = load_at(system, full, limit)
        print(f"{system.__name__}: p99 is {limit}ms at {1000 * load:,.0f}/s, {load / full:.1%} of the full load."
              f" At 5% less, it is {p99(system(0.95 * load)):.1f}ms.")
