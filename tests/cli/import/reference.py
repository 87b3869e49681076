"""A small discrete-event simulator that shares nothing with napkin. It stands for a real system.

All times are in milliseconds. Requests arrive at random, replicas take turns, and each queue is first in, first out.
"""

from __future__ import annotations

import heapq
import itertools
import math
import random
from collections import deque
from collections.abc import Iterator
from dataclasses import dataclass, field

from spans import CLIENT, SERVER, Span, Traces


@dataclass(frozen=True)
class Time:
    shape: str
    mean: float

    def draw(self, source: random.Random) -> float:
        if self.shape == "exponential":
            return self.mean * source.expovariate(1)
        if self.shape == "lognormal":
            return self.mean * math.exp(source.gauss(-0.6**2 / 2, 0.6))
        narrow = self.mean * source.uniform(0.8, 1.2)
        if self.shape == "two_speeds":
            return narrow * (3.7 if source.random() < 0.1 else 0.7)
        return narrow


@dataclass
class Server:
    name: str
    cores: int = 1
    replicas: int = 1
    threads: int | None = None  # a request keeps its thread while it waits
    event_loop: bool = False
    traced: bool = True  # whether it writes server spans
    database: bool = False
    pools: dict[str, int] = field(default_factory=dict)


@dataclass
class Work:
    time: Time


@dataclass
class Sleep:
    time: Time


@dataclass
class Take:
    """Waits for one of the places of this name in the replica. No span shows that."""
    name: str
    places: int


@dataclass
class Give:
    name: str


@dataclass
class Call:
    server: Server
    name: str  # a route or a statement
    steps: list[Step]


Step = Work | Sleep | Take | Give | Call


@dataclass
class System:
    servers: list[Server]
    requests: list[Call]
    shares: list[float]
    network: float  # one way


@dataclass
class Places:
    free: int
    waiting: deque[Process] = field(default_factory=deque)


Process = Iterator[float | Places]  # a process yields a delay, or the places that it needs one of


class Run:
    """Simulates `count` requests at `load` per second, and adds their spans to `traces`."""

    def __init__(self, system: System, load: float, count: int, seed: int, traces: Traces | None = None) -> None:
        self.system, self.traces, self.random = system, traces, random.Random(seed)
        self.now = 0.0
        self.latencies: list[float] = []
        self.cpu = {server.name: 0.0 for server in system.servers}
        self.turns = {server.name: itertools.cycle(range(server.replicas)) for server in system.servers}
        self.places: dict[tuple[str, int, str], Places] = {}
        self.events: list[tuple[float, int, Process]] = []
        self.order = itertools.count()
        self.resume(self.arrive(load, count))
        while self.events:
            self.now, _, process = heapq.heappop(self.events)
            for need in process:
                if not isinstance(need, Places):
                    self.resume(process, need)
                    break
                if not need.free:
                    need.waiting.append(process)
                    break
                need.free -= 1

    def percentile(self, share: float) -> float:
        return sorted(self.latencies)[int(share * len(self.latencies))]

    def resume(self, process: Process, delay: float = 0) -> None:
        heapq.heappush(self.events, (self.now + delay, next(self.order), process))

    def take(self, server: Server, replica: int, name: str, count: int) -> Places:
        key = (server.name, replica, name)
        return self.places.get(key) or self.places.setdefault(key, Places(count))

    def give(self, server: Server, replica: int, name: str) -> None:
        places = self.places[server.name, replica, name]
        if places.waiting:
            self.resume(places.waiting.popleft())
        else:
            places.free += 1

    def arrive(self, load: float, count: int) -> Process:
        gaps = random.Random(self.random.random())
        for call in self.random.choices(self.system.requests, self.system.shares, k=count):
            yield gaps.expovariate(load / 1000)
            self.resume(self.request(call))

    def request(self, call: Call) -> Process:
        start = self.now
        yield from self.serve(call, None)
        self.latencies.append(self.now - start)

    def serve(self, call: Call, parent: Span | None) -> Process:
        """As in a real server, the span starts when the request first has a core."""
        server, span = call.server, None
        replica = next(self.turns[server.name])
        if server.threads:
            yield self.take(server, replica, "threads", server.threads)
        for step in call.steps:
            if isinstance(step, Work):
                yield self.take(server, replica, "cores", server.cores)
                if self.traces and server.traced and not span:
                    resource = {"service.name": server.name, "service.instance.id": f"{server.name}-{replica}",
                                "telemetry.sdk.language": "nodejs" if server.event_loop else "java"}
                    span = self.traces.add(resource, parent, SERVER, call.name, self.now, self.now)
                time = step.time.draw(self.random)
                self.cpu[server.name] += time
                yield time
                self.give(server, replica, "cores")
            elif isinstance(step, Call):
                yield from self.call(step, span)
            elif isinstance(step, Sleep):
                yield step.time.draw(self.random)
            elif isinstance(step, Take):
                yield self.take(server, replica, step.name, step.places)
            else:
                self.give(server, replica, step.name)
        if server.threads:
            self.give(server, replica, "threads")
        if span:
            span.end = self.now

    def call(self, call: Call, parent: Span | None) -> Process:
        span = None
        if self.traces and parent:
            verb = call.name.split()[0]
            tags = ({"db.system": "postgresql", "db.statement": call.name} if call.server.database
                    else {"http.request.method": verb})
            span = self.traces.add(parent.resource, parent, CLIENT, verb, self.now, self.now,
                                   {"server.address": call.server.name, **tags})
        yield self.system.network
        yield from self.serve(call, span)
        yield self.system.network
        if span:
            span.end = self.now


def capacity(system: System, latency_limit: float, ceiling: float) -> float:
    """The highest load whose p99 is below the limit. Requires: the system cannot sustain more than `ceiling`."""
    low, high = 0.0, ceiling
    for seed, count in enumerate((2000, 5000, 10_000, 15_000)):
        load = (low + high) / 2
        if Run(system, load, count, seed).percentile(0.99) < latency_limit:
            low = load
        else:
            high = load
    # In a queue, 1 / p99 falls about linearly with the load. Long runs at both ends give that line.
    first, second = (1 / Run(system, load, 80_000, seed=4).percentile(0.99) for load in (low, high))
    return low + (high - low) * (first - 1 / latency_limit) / (first - second)
