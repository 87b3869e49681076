"""An open-loop load with faults at fixed times."""

import asyncio
import contextlib
import random
import time
from collections.abc import Awaitable, Callable, Iterable, Sequence
from contextvars import ContextVar
from dataclasses import dataclass, field

from .clients import FAILURES
from .lab import Server

FAULT_AT = 10  # seconds
Fault = Callable[[], Awaitable[None]]  # begins with the load
IS_REHEARSAL = ContextVar("IS_REHEARSAL", default=False)  # then no fault and no spike happens


@dataclass
class Counts:
    sent: int = 0
    acknowledged: set[int] = field(default_factory=set)  # the numbers of the requests
    lost: int | None = None  # acknowledged writes that are gone; None: the requests store nothing
    duplicated: int | None = None  # repeated deliveries; None: there is no consumer
    slow: int | None = None  # successful requests above a limit of the drill; None: it has no limit
    lateness: float = 0  # the longest delay of the client in sending a request, in seconds
    usual_failures: int = 0  # at most this many requests fail without a fault
    answers: list[int] = field(default_factory=list)  # of each server behind a proxy

    @property
    def failed(self) -> int:
        return self.sent - len(self.acknowledged)

    def by_measure(self) -> dict[str, int]:
        counts = {"failed": self.failed, "lost": self.lost, "duplicated": self.duplicated, "slow": self.slow}
        return {measure: count for measure, count in counts.items() if count is not None}

    def with_stored(self, numbers: Iterable[str]) -> "Counts":
        self.lost = len(self.acknowledged - set(map(int, numbers)))
        return self


@dataclass(frozen=True)
class Outage:
    """Kills or pauses servers. They return after `length` seconds, or never."""

    length: float | None = None
    pauses: bool = False
    at: float = FAULT_AT

    def of(self, servers: Sequence[Server]) -> Fault:
        async def fault() -> None:
            await asyncio.sleep(self.at)
            for server in servers:
                (server.pause if self.pauses else server.kill)()
            if self.length is not None:
                await asyncio.sleep(self.length)
                for server in servers:
                    (server.resume if self.pauses else server.restart)()
        return fault


Timeline = dict[int, Outage]  # by the number of the server; 0 leads at the start


def faults_of(timeline: Timeline, servers: Sequence[Server]) -> Fault:
    async def fault() -> None:
        await asyncio.gather(*(outage.of([servers[number]])() for number, outage in timeline.items()))
    return fault


@dataclass(frozen=True)
class Load:
    seconds: float
    timeout: float = 1
    rate: float = 20  # per second
    spike: float = 1  # factor of the rate for 10 s from FAULT_AT

    async def send(self, request: Callable[[int], Awaitable[object]], fault: Fault | None) -> Counts:
        """`request` gets the number of each request, from 0."""
        await asyncio.sleep(random.uniform(1, 3))  # so that the fault meets the servers' timers at any phase
        counts, began, at = Counts(), time.monotonic(), 0.0

        async def attempt(number: int) -> None:
            with contextlib.suppress(*FAILURES):
                await asyncio.wait_for(request(number), self.timeout)
                counts.acknowledged.add(number)

        fault, spike = (None, 1.0) if IS_REHEARSAL.get() else (fault, self.spike)
        tasks = [asyncio.ensure_future(fault())] if fault else []
        while at < self.seconds:
            await asyncio.sleep(began + at - time.monotonic())
            counts.lateness = max(counts.lateness, time.monotonic() - began - at)
            tasks.append(asyncio.create_task(attempt(counts.sent)))
            counts.sent += 1
            at = round(at + 1 / self.rate / (spike if FAULT_AT <= at < FAULT_AT + 10 else 1), 9)
        await asyncio.gather(*tasks)
        return counts
