"""Shipped scenarios as a user of SimPy would write them. Prints each operation with its p99 in milliseconds.

Usage: simpy_systems.py three_tier SECONDS, or simpy_systems.py queues SECONDS OPERATION SERVERS.
"""

import collections
import random
import sys

import simpy

env = simpy.Environment()
latencies = collections.defaultdict(list)


def visit(server, hop, work):
    yield env.timeout(hop)
    with server.request() as core:
        yield core
        yield env.timeout(work)


def users(load, request):
    while True:
        yield env.timeout(random.expovariate(load))
        env.process(request())


def three_tier():
    """scenarios/first/three_tier.yaml."""
    hop = 250e-6
    front, rows = simpy.Resource(env, 4), simpy.Resource(env, 4)
    web = [simpy.Resource(env, 2) for _ in range(4)]
    connections = [0] * 4

    def request():
        start, edits = env.now, random.random() < 0.1
        yield from visit(front, hop, 20e-6)
        chosen = connections.index(min(connections))
        connections[chosen] += 1
        yield from visit(web[chosen], hop, random.expovariate(1 / (5e-3 if edits else 3e-3)))
        yield from visit(rows, hop, random.expovariate(1 / (8e-3 if edits else 4e-3)))
        yield env.timeout(2 * hop)
        connections[chosen] -= 1
        latencies["edit" if edits else "view"].append(env.now + hop - start)

    return users(450, request)


def queues(operation, count):
    """scenarios/queueing/mm1.yaml with one server, and scenarios/theory/fork_join.yaml with two."""
    hop = 1e-6
    servers = [simpy.Resource(env, 1) for _ in range(int(count))]

    def request():
        start = env.now
        visits = [visit(server, hop, random.expovariate(1000)) for server in servers]
        if len(visits) == 1:
            yield from visits[0]
        else:
            yield env.all_of([env.process(one) for one in visits])
        latencies[operation].append(env.now + hop - start)

    return users(800, request)


def main(model, seconds, *arguments):
    random.seed(7)
    env.process({"three_tier": three_tier, "queues": queues}[model](*arguments))
    env.run(float(seconds))
    for operation, values in latencies.items():
        print(f"{operation} {sorted(values)[len(values) * 99 // 100] * 1e3:.2f}")


main(*sys.argv[1:])
