"""Planned changes: a switchover of Patroni, and a rolling restart of etcd."""

import asyncio
import contextlib
import json
from collections import deque
from collections.abc import Iterable
from dataclasses import dataclass
from functools import partial

from .clients import FAILURES, ErrorReply, http, until_ready
from .lab import DrillError, Lab
from .load import FAULT_AT, Counts, Load
from .patroni_cluster import PatroniNode, PrimaryFinder, WritablePostgres
from .stores import ask_etcd, etcd_key, etcd_leader, etcd_numbers, start_etcd


@dataclass(frozen=True)
class PatroniSwitchover:
    """A primary hands over to its asynchronous standby. The client tries both, and sends each insert once."""

    load: Load

    async def __call__(self, lab: Lab) -> Counts:
        etcd = await start_etcd(lab)
        old, new = WritablePostgres(lab.port()), WritablePostgres(lab.port())
        api = PatroniNode(lab, "old", old.port, etcd).api
        await until_ready(partial(http, api, path="/primary"))
        await old("create table rows (id int)")
        await until_ready(partial(http, PatroniNode(lab, "new", new.port, etcd).api, path="/replica"))
        await old.until_reply_has("select 1 from pg_stat_replication where state = 'streaming'")
        ask = PrimaryFinder([old, new])

        async def switch_over() -> None:
            await asyncio.sleep(FAULT_AT)
            await http(api, "POST", "/switchover", json.dumps({"leader": "old", "candidate": "new"}))
            await new.until_reply_has("select 1")

        counts = await self.load.send(lambda number: ask(f"insert into rows values ({number})"), switch_over)
        return counts.with_stored(await ask("select id from rows"))


class EtcdClient:
    """Uses the members in turn, like the Go client. It skips one that refuses, and probes it every second."""

    def __init__(self, ports: Iterable[int]) -> None:
        self._connected = deque(ports)
        self._probes: list[asyncio.Task[None]] = []

    async def put(self, number: int) -> None:
        while self._connected:
            self._connected.rotate()
            port = self._connected[0]
            with contextlib.suppress(ConnectionRefusedError):
                await ask_etcd(port, "kv/put", key=etcd_key(number))
                return
            if port in self._connected:
                self._connected.remove(port)
                self._probes.append(asyncio.create_task(self._probe(port)))
        raise ErrorReply("no member is connected")

    async def _probe(self, port: int) -> None:
        while port not in self._connected:
            await asyncio.sleep(1)
            with contextlib.suppress(*FAILURES):
                await ask_etcd(port, "maintenance/status")
                self._connected.append(port)


@dataclass(frozen=True)
class EtcdRoll:
    """Three members restart in turn, each 1 s after the previous one has caught up. The leader hands over, last."""

    load: Load
    down: float  # seconds from the end of a member's process to the start of its next one

    async def __call__(self, lab: Lab) -> Counts:
        members = await start_etcd(lab)

        async def restart(port: int) -> None:
            if port == await etcd_leader(members):
                heir = await ask_etcd(next(other for other in members if other != port), "maintenance/status")
                await ask_etcd(port, "maintenance/transfer-leadership", targetID=heir["header"]["member_id"])
            await members[port].shut_down()
            await asyncio.sleep(self.down)
            members[port].restart()
            await until_ready(partial(ask_etcd, port, "kv/range", key=etcd_key("ready")))  # a linearizable read

        async def roll() -> None:
            end = asyncio.get_running_loop().time() + self.load.seconds
            await asyncio.sleep(FAULT_AT)
            leader = await etcd_leader(members)
            for port in sorted(members, key=lambda member: member == leader):
                await restart(port)
                await asyncio.sleep(1)
            if asyncio.get_running_loop().time() > end:
                raise DrillError("the restarts took longer than the load")

        counts = await self.load.send(EtcdClient(members).put, roll)
        return counts.with_stored(await etcd_numbers(await etcd_leader(members)))
