"""A quorum queue of RabbitMQ with aio-pika. Both have their defaults."""

import asyncio
import json
import logging
import secrets
from collections import Counter
from dataclasses import dataclass
from functools import partial
from typing import Any

from .clients import as_failure, is_listening, library, until_ready
from .lab import HOST, DrillError, Lab, Server
from .load import Counts, Load, Timeline, faults_of

PREFETCH, WORK = 20, 0.5  # messages that the consumer handles at once; seconds for each
QUIET = 3  # seconds without a delivery, after which the queue counts as empty


async def start_cluster(lab: Lab, ports: list[int]) -> list[Server]:
    """The nodes are n0, n1 and so on. They have a port mapper of their own."""
    mapper = lab.port()
    lab.environment |= {
        "HOME": str(lab.folder), "LC_ALL": "C.UTF-8", "ERL_EPMD_ADDRESS": HOST, "ERL_EPMD_PORT": str(mapper),
        "ERL_FLAGS": "-start_epmd false -kernel inet_dist_use_interface {127,0,0,1} +sbwt none +sbwtdcpu none "
                     "+sbwtdio none",
        "RUNNING_UNDER_SYSTEMD": "true",  # the start script then becomes the server, instead of forking it
        "RABBITMQ_MNESIA_BASE": str(lab.folder), "RABBITMQ_LOG_BASE": str(lab.folder), "RABBITMQ_LOGS": "-",
        "RABBITMQ_ENABLED_PLUGINS_FILE": str(lab.write("plugins", "[]."))}
    lab.write(".erlang.cookie", secrets.token_hex()).chmod(0o400)
    lab.start("epmd")
    await until_ready(partial(is_listening, mapper))
    servers = []
    for number, port in enumerate(ports):
        lines = [f"listeners.tcp.1 = {HOST}:{port}", "cluster_formation.peer_discovery_backend = classic_config",
                 *(f"cluster_formation.classic_config.nodes.{peer} = n{peer}@localhost" for peer in range(number + 1))]
        settings = lab.write(f"n{number}.conf", "\n".join(lines) + "\n")
        servers.append(lab.start("env", f"RABBITMQ_NODENAME=n{number}@localhost", f"RABBITMQ_DIST_PORT={lab.port()}",
                                 f"RABBITMQ_CONFIG_FILE={settings}", "rabbitmq-server"))
        await until_ready(partial(is_listening, port))
    return servers


async def check_roles(lab: Lab) -> None:
    status = await lab.run("rabbitmq-queues", "--node=n0@localhost", "--formatter=json", "quorum_status", "log")
    roles = {row["Node Name"][:2]: row["Raft State"] for row in map(dict[str, str], json.loads(status))
             if row["Membership"] == "voter"}
    if roles != {"n0": "leader", "n1": "follower", "n2": "follower"}:
        raise DrillError(f"the queue needs the leader n0 and two followers:\n{status}")


@dataclass(frozen=True)
class QuorumQueue:
    """Three nodes. Each request publishes a message, and waits for its confirmation."""

    load: Load
    timeline: Timeline
    entry: int  # the node of the publisher and of the consumer

    async def __call__(self, lab: Lab) -> Counts:
        amqp = library("aio_pika")
        checked = partial(as_failure, amqp.exceptions.CONNECTION_EXCEPTIONS)
        logging.getLogger("aiormq").setLevel(logging.CRITICAL)  # it logs each confirmation that comes too late
        ports = [lab.port() for _ in range(3)]
        servers = await start_cluster(lab, ports)
        async with await amqp.connect(host=HOST, port=ports[0]) as first:  # the node that declares a queue leads it
            await (await first.channel()).declare_queue("log", durable=True, arguments={"x-queue-type": "quorum"})
        await check_roles(lab)
        handled: Counter[str] = Counter()

        async def handle(message: Any) -> None:
            await asyncio.sleep(WORK)
            handled[message.body.decode()] += 1
            await message.ack()

        connect = partial(amqp.connect_robust, host=HOST, port=ports[self.entry])
        async with await connect() as publisher, await connect() as consumer:
            channel = await consumer.channel()
            await channel.set_qos(prefetch_count=PREFETCH)
            await (await channel.get_queue("log")).consume(handle)
            exchange = (await publisher.channel()).default_exchange

            async def publish(number: int) -> None:
                message = amqp.Message(str(number).encode(), delivery_mode=amqp.DeliveryMode.PERSISTENT)
                await checked(exchange.publish(message, "log"))

            counts = await self.load.send(publish, faults_of(self.timeline, servers))
            before = -1
            while before < handled.total():
                before = handled.total()
                await asyncio.sleep(QUIET)
        counts.duplicated = handled.total() - len(handled)
        return counts.with_stored(handled)
