"""etcd and PostgreSQL."""

import asyncio
import base64
import json
import time
from collections.abc import Iterable
from dataclasses import dataclass
from functools import partial
from typing import Any

from .clients import Postgres, http, until_ready
from .lab import HOST, DrillError, Lab, Server
from .load import FAULT_AT, Counts, Load, Outage


def etcd_key(text: object) -> str:
    return base64.b64encode(str(text).encode()).decode()


async def ask_etcd(port: int, path: str, **body: object) -> Any:
    return json.loads(await http(port, "POST", "/v3/" + path, json.dumps(body)))


async def start_etcd(lab: Lab) -> dict[int, Server]:
    """Three members that take writes, by the port for clients."""
    peers = {lab.port(): f"http://{HOST}:{lab.port()}" for _ in range(3)}
    cluster = ",".join(f"e{port}={peer}" for port, peer in peers.items())
    members = {port: lab.start("etcd", f"--name=e{port}", f"--initial-cluster={cluster}",
                               "--election-timeout=1000", "--heartbeat-interval=100",
                               f"--listen-client-urls=http://{HOST}:{port}", f"--listen-peer-urls={peer}",
                               f"--advertise-client-urls=http://{HOST}:{port}",
                               f"--initial-advertise-peer-urls={peer}") for port, peer in peers.items()}
    for port in members:
        await until_ready(partial(ask_etcd, port, "kv/put", key=etcd_key("ready")))
    return members


async def etcd_leader(members: Iterable[int]) -> int:
    for port in members:
        status = await ask_etcd(port, "maintenance/status")
        if status.get("leader") == status["header"]["member_id"]:
            return port
    raise DrillError("etcd has no leader")


async def etcd_numbers(port: int) -> list[str]:
    """The stored keys that begin with a digit."""
    numbers = await ask_etcd(port, "kv/range", key=etcd_key("0"), range_end=etcd_key(":"), keys_only=True)
    return [base64.b64decode(row["key"]).decode() for row in numbers.get("kvs", [])]


@dataclass(frozen=True)
class Etcd:
    """Three members. The leader is killed every 10 s for 4 s, and the client writes to another member."""

    load: Load

    async def __call__(self, lab: Lab) -> Counts:
        members = await start_etcd(lab)
        used = next(iter(members))

        async def kill_leaders() -> None:
            nonlocal used
            began = time.monotonic()
            for at in range(FAULT_AT, int(self.load.seconds), 10):
                await asyncio.sleep(began + at - time.monotonic())
                leader = await etcd_leader(members)
                used = next(port for port in members if port != leader)
                members[leader].kill()
                await asyncio.sleep(4)
                members[leader].restart()

        counts = await self.load.send(lambda number: ask_etcd(used, "kv/put", key=etcd_key(number)), kill_leaders)
        return counts.with_stored(await etcd_numbers(used))


def start_postgres(lab: Lab, folder: str, port: int, *options: str) -> Server:
    return lab.start("postgres", "-D", folder, "-p", port, "-h", HOST, "-k", "", "-B", "16MB",
                     "-c", "dynamic_shared_memory_type=mmap", *options)


@dataclass(frozen=True)
class PostgresStandby:
    """A primary whose synchronous standby has the outage."""

    load: Load
    outage: Outage

    async def __call__(self, lab: Lab) -> Counts:
        primary = Postgres(lab.port())
        await lab.run("initdb", "--no-sync", "--auth=trust", "--username=postgres", "primary")
        start_postgres(lab, "primary", primary.port, "-c", "synchronous_standby_names=*")
        await primary.until_reply_has("select 1")
        await lab.run("pg_basebackup", "--no-sync", "--write-recovery-conf", "--checkpoint=fast", f"--host={HOST}",
                      f"--port={primary.port}", "--username=postgres", "--pgdata=standby")
        standby = start_postgres(lab, "standby", lab.port())
        await primary.until_reply_has("select 1 from pg_stat_replication where sync_state = 'sync'")
        await primary("create table rows (id int)")
        counts = await self.load.send(lambda number: primary(f"insert into rows values ({number})"),
                                      self.outage.of([standby]))
        return counts.with_stored(await primary("select id from rows"))
