"""ioredis, node-postgres and gRPC, each in an application that makes one call for each HTTP request."""

import asyncio
import contextlib
import json
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from functools import partial

from .clients import ErrorReply, Postgres, Redis, http, is_listening, until_ready
from .lab import Lab
from .load import FAULT_AT, Counts, Load, Outage
from .redis_drills import start_redis
from .stores import start_postgres

Settings = dict[str, int]  # by the names of the library; times are in milliseconds
Call = Callable[[float], Awaitable[bytes]]  # gets a key of Redis, or the seconds that the server sleeps


async def start_application(lab: Lab, library: str, server: int, settings: Settings) -> Call:
    """The server must be ready, so that the library begins without a backoff."""
    port = lab.port()
    lab.start_node("application.mjs", port, library, server, json.dumps(settings))

    async def call(argument: float) -> bytes:
        return await http(port, path=f"/{argument}")

    await until_ready(partial(call, 0))
    return call


@dataclass(frozen=True)
class Ioredis:
    """One Redis server. Each request sets a key."""

    load: Load
    outage: Outage
    settings: Settings

    async def __call__(self, lab: Lab) -> Counts:
        port = lab.port()
        server = start_redis(lab, port)
        await Redis(port).until_reply_has("ping")
        call = await start_application(lab, "ioredis", port, self.settings)
        return await self.load.send(call, self.outage.of([server]))


@dataclass(frozen=True)
class SlowQueries:
    """Further queries for `length` seconds from FAULT_AT. They are not counted, because none can succeed."""

    rate: float  # per second
    work: float  # seconds for each query
    length: float

    async def send(self, call: Call) -> None:
        async def query(at: float) -> None:
            await asyncio.sleep(at)
            with contextlib.suppress(ErrorReply):
                await call(self.work)

        await asyncio.gather(*(query(FAULT_AT + one / self.rate) for one in range(round(self.rate * self.length))))


@dataclass(frozen=True)
class NodePostgres:
    """One PostgreSQL server. All queries share a pool."""

    load: Load
    settings: Settings
    work: float  # seconds for each query
    slow: SlowQueries | None = None

    async def __call__(self, lab: Lab) -> Counts:
        port = lab.port()
        await lab.run("initdb", "--no-sync", "--auth=trust", "--username=postgres", "rows")
        start_postgres(lab, "rows", port)
        await Postgres(port).until_reply_has("select 1")
        call = await start_application(lab, "pg", port, self.settings)
        return await self.load.send(lambda _: call(self.work), partial(self.slow.send, call) if self.slow else None)


@dataclass(frozen=True)
class Grpc:
    """One server, and one channel to it."""

    load: Load
    outage: Outage
    settings: Settings
    work: float = 0.02  # seconds for each call

    async def __call__(self, lab: Lab) -> Counts:
        port = lab.port()
        server = lab.start_node("grpc_server.mjs", port)
        await until_ready(partial(is_listening, port))
        call = await start_application(lab, "grpc", port, self.settings)
        return await self.load.send(lambda _: call(self.work), self.outage.of([server]))
