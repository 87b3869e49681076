"""Redis with Sentinel, and Redis Cluster. No server has persistence."""

import asyncio
import contextlib
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Literal

from .clients import FAILURES, ErrorReply, Redis, as_failure, library
from .lab import HOST, Lab, Server
from .load import FAULT_AT, Counts, Load, Outage


def start_redis(lab: Lab, port: int, *options: object) -> Server:
    return lab.start("redis-server", "--bind", HOST, "--port", port, "--save", "", "--dbfilename", f"{port}.rdb",
                     *options)


async def start_sentinels(lab: Lab, primary: int, replicas: int = 1, quorum: int = 2,
                          settings: Mapping[str, object] | None = None) -> tuple[list[Redis], list[Server]]:
    """`settings` are those that sentinel.conf has for each primary."""
    chosen: dict[str, object] = {"down-after-milliseconds": 5000, **(settings or {})}
    lines = [f"sentinel {name} rows {value}" for name, value in chosen.items()]
    sentinels = [Redis(lab.port()) for _ in range(3)]
    servers = [lab.start("redis-server", lab.write(f"{sentinel.port}.conf", "\n".join([
        f"bind {HOST}", f"port {sentinel.port}", f"sentinel monitor rows {HOST} {primary} {quorum}", *lines, ""
    ])), "--sentinel") for sentinel in sentinels]
    for sentinel in sentinels:
        await sentinel.until_reply_has("info sentinel", f"slaves={replicas},sentinels=3")
    return sentinels, servers


@dataclass
class SentinelClient:
    """Asks a Sentinel for the primary only after a failure."""

    primary: Redis
    sentinel: Redis
    by_port: dict[int, Redis]  # as the Sentinel names them
    has_failed: bool = False

    async def find_primary(self) -> Redis:
        return self.by_port[int((await self.sentinel("sentinel get-master-addr-by-name rows"))[1])]

    async def write(self, number: int) -> None:
        await self.send(f"sadd rows {number}")

    async def send(self, command: str) -> None:
        try:
            if self.has_failed:
                self.primary = await self.find_primary()
            await self.primary(command)
        except BaseException:
            self.has_failed = True
            raise
        self.has_failed = False


@dataclass(frozen=True)
class Sentinel:
    """A primary, a replica and three Sentinels. The link carries all traffic of the primary but that of clients."""

    load: Load
    outage: Outage
    target: Literal["primary", "link", "sentinels"] = "primary"

    async def __call__(self, lab: Lab) -> Counts:
        primary, replica = Redis(lab.port()), Redis(lab.port())
        targets, announced = {"primary": [start_redis(lab, primary.port)]}, primary.port
        if self.target == "link":
            announced = lab.port()
            targets["link"] = [lab.start_stand_in("relay", announced, primary.port)]
        by_port = {announced: primary, replica.port: replica}
        start_redis(lab, replica.port, "--replicaof", HOST, announced)
        await replica.until_reply_has("info replication", "master_link_status:up")
        sentinels, targets["sentinels"] = await start_sentinels(lab, announced)
        client = SentinelClient(primary, sentinels[0], by_port)
        counts = await self.load.send(client.write, self.outage.of(targets[self.target]))
        return counts.with_stored(await client.primary("smembers rows"))


@dataclass(frozen=True)
class ForcedFailover:
    """SENTINEL FAILOVER with a primary, two replicas and three Sentinels. Writes need one replica."""

    load: Load
    keys: int  # at the start

    async def __call__(self, lab: Lab) -> Counts:
        primary, *replicas = nodes = [Redis(lab.port()) for _ in range(3)]
        guard = ("--min-replicas-to-write", 1)
        start_redis(lab, primary.port, *guard, "--enable-debug-command", "local")
        await primary.until_reply_has("ping")
        await primary(f"debug populate {self.keys}")  # is not replicated, so the replicas start afterwards
        for replica in replicas:
            start_redis(lab, replica.port, *guard, "--replicaof", HOST, primary.port)
        for replica in replicas:
            await replica.until_reply_has("info replication", "master_link_status:up")
        sentinels, _ = await start_sentinels(lab, primary.port, len(replicas))
        client = SentinelClient(primary, sentinels[0], {node.port: node for node in nodes})

        async def fail_over() -> None:
            await asyncio.sleep(FAULT_AT)
            await sentinels[0]("sentinel failover rows")

        counts = await self.load.send(client.write, fail_over)
        return counts.with_stored(await (await client.find_primary())("smembers rows"))


@dataclass(frozen=True)
class LongCommand:
    """A primary, a replica and three Sentinels, with redis-py. One command keeps the thread of the primary."""

    load: Load
    seconds: float

    async def __call__(self, lab: Lab) -> Counts:
        redis = library("redis.asyncio")
        primary, replica = Redis(lab.port()), Redis(lab.port())
        start_redis(lab, primary.port, "--enable-debug-command", "local")
        start_redis(lab, replica.port, "--replicaof", HOST, primary.port)
        await replica.until_reply_has("info replication", "master_link_status:up")
        await primary("debug sleep 0")
        sentinels, _ = await start_sentinels(lab, primary.port)
        finder = redis.Sentinel([(HOST, sentinel.port) for sentinel in sentinels])

        async def block() -> None:
            await asyncio.sleep(FAULT_AT)
            with contextlib.suppress(*FAILURES):
                await primary(f"debug sleep {self.seconds}")

        async with finder.master_for("rows") as client:
            counts = await self.load.send(lambda row: as_failure(redis.RedisError, client.sadd("rows", row)), block)
        _, port = await finder.discover_master("rows")
        return counts.with_stored(await Redis(port)("smembers rows"))


@dataclass(frozen=True)
class Cluster:
    """Three primaries with 1,000 keys. Without an outage, a quarter of the slots move to a fourth primary."""

    load: Load
    outage: Outage | None = None

    async def __call__(self, lab: Lab) -> Counts:
        nodes = {port: Redis(port) for port in [lab.port() for _ in range(4)]}
        first, names = next(iter(nodes.values())), [f"{HOST}:{port}" for port in nodes]
        servers = [start_redis(lab, port, "--cluster-enabled", "yes", "--cluster-port", lab.port(),
                               "--cluster-node-timeout", 5000, "--cluster-config-file", f"{port}.nodes")
                   for port in nodes]
        for node in nodes.values():
            await node.until_reply_has("ping")
        await lab.run("redis-cli", "--cluster", "create", *names[:3], "--cluster-yes")
        if not self.outage:
            await lab.run("redis-cli", "--cluster", "add-node", names[3], names[0])
        for node in list(nodes.values())[:3 if self.outage else 4]:
            await node.until_reply_has("cluster info", "cluster_state:ok")
        owners: dict[int, Redis] = {}

        async def write(number: int) -> list[str]:
            """Follows MOVED and ASK, and repeats nothing else."""
            key = number * 7919 % 1000
            for _ in range(3):
                try:
                    return await owners.get(key, first)(f"sadd {key} {number}")
                except ErrorReply as reply:
                    if not str(reply).startswith(("MOVED", "ASK")):
                        raise
                    port = int(str(reply).rpartition(":")[2])
                    if str(reply).startswith("ASK"):
                        importer = Redis(port)  # ASKING applies to one connection
                        await importer("asking")
                        return await importer(f"sadd {key} {number}")
                    owners[key] = nodes[port]
            raise ErrorReply("too many redirections")

        async def reshard() -> None:
            await asyncio.sleep(FAULT_AT)
            await lab.run("redis-cli", "--cluster", "rebalance", names[0], "--cluster-use-empty-masters")

        for number in range(-1000, 0):
            await write(number)
        if self.outage:
            return await self.load.send(write, self.outage.of(servers[1:2]))
        counts = await self.load.send(write, reshard)
        return counts.with_stored([number for node in nodes.values() for key in await node("keys *")
                                   for number in await node(f"smembers {key}")])
