"""Three WebSocket servers behind nginx, whose handshakes wait for the workers of one authentication server."""

import asyncio
import contextlib
import json
import random
import resource
from dataclasses import asdict, dataclass
from functools import partial

from .clients import http, is_listening, until_ready
from .lab import HOST, Lab
from .load import Counts, Load, Outage
from .proxies import start_nginx

UPGRADE = ("proxy_http_version 1.1; proxy_set_header Upgrade $http_upgrade; proxy_set_header Connection upgrade; "
           "proxy_read_timeout 1h;")


@dataclass(frozen=True)
class Devices:
    """Times are in seconds."""

    count: int
    timeout: float  # of a handshake
    reconnect_within: float  # after a connection has ended
    base: float  # of the backoff after a failed handshake; it doubles, and a device waits for 50 to 100% of it
    cap: float


@dataclass(frozen=True)
class WebSockets:
    """Each request is a push to a random user, which all servers get. It fails if it never arrives."""

    load: Load
    outage: Outage  # of one server, which must not return
    devices: Devices
    mean_age: float  # seconds until a server closes a connection
    work: float  # seconds for each handshake, even for an abandoned one
    workers: int

    def usual_failures(self, sent: int) -> int:
        """Twice the pushes to reconnecting devices, if a handshake waits as long as it works."""
        offline = self.devices.reconnect_within / 2 + 2 * self.work
        return round(2 * sent * offline / (self.mean_age + offline))

    async def __call__(self, lab: Lab) -> Counts:
        _, files_max = resource.getrlimit(resource.RLIMIT_NOFILE)
        resource.setrlimit(resource.RLIMIT_NOFILE, (files_max, files_max))  # nginx needs two for each device
        auth, front, report = lab.port(), lab.port(), lab.port()
        ports, push_ports = [lab.port() for _ in range(3)], [lab.port() for _ in range(3)]
        lab.start_stand_in("web", auth, self.work, self.workers)
        servers = [lab.start_node("websocket_server.mjs", port, push_port, auth, self.mean_age)
                   for port, push_port in zip(ports, push_ports)]
        for port in (auth, *ports):
            await until_ready(partial(http, port))
        start_nginx(lab, front, ports, UPGRADE)
        await until_ready(partial(is_listening, front))
        lab.start_node("websocket_devices.mjs", report, front, json.dumps(asdict(self.devices)))

        async def have_all_started() -> bool:
            return bool(json.loads(await http(report))["started"] == self.devices.count)

        await until_ready(have_all_started)
        with contextlib.ExitStack() as stack:
            links = [stack.enter_context(contextlib.closing((await asyncio.open_connection(HOST, port))[1]))
                     for port in push_ports]

            async def push(number: int) -> None:
                line = f"{random.randrange(self.devices.count)} {number}\n".encode()
                for link in links:
                    if not link.is_closing():
                        link.write(line)

            counts = await self.load.send(push, self.outage.of(servers[:1]))
            await asyncio.sleep(self.load.timeout)
        counts.acknowledged = set(map(int, json.loads(await http(report))["arrived"]))
        counts.usual_failures = self.usual_failures(counts.sent)
        return counts
