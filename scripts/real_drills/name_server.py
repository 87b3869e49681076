"""gdnsd with health checks for two sites, and caching resolvers in front of it."""

import asyncio
import contextlib
import random
import socket
import struct
import time
from dataclasses import dataclass
from functools import partial

from .clients import ErrorReply, http, until_ready
from .lab import HOST, Lab
from .load import Counts, Load, Outage

NEAR_SITE = "127.0.0.2"  # a name leads to an address, so each site needs a loopback address of its own
RESOLVERS = 20
TTL = 10  # seconds
QUESTION = b"\x03www\x05drill\x04test\x00" + struct.pack("!HH", 1, 1)  # its IPv4 address


async def look_up(port: int) -> tuple[str, int]:
    """The address in the answer of the name server, and its time to live."""
    reader, writer = await asyncio.open_connection(HOST, port)
    with contextlib.closing(writer):
        query = struct.pack("!6H", 1, 0, 1, 0, 0, 0) + QUESTION
        writer.write(struct.pack("!H", len(query)) + query)
        (size,) = struct.unpack("!H", await reader.readexactly(2))
        reply = await reader.readexactly(size)
    if reply[6:8] != b"\x00\x01":
        raise ErrorReply("expected one address")
    # The record follows the question: a pointer to the name, type, class, time to live, length and address.
    ttl, address = struct.unpack_from("!6xI2x4s", reply, len(query))
    return socket.inet_ntoa(address), ttl


@dataclass
class Resolver:
    port: int
    address: str = ""
    expires: float = 0

    async def resolve(self) -> str:
        if time.monotonic() >= self.expires:
            address, ttl = await look_up(self.port)
            # Other users have asked before, so the first answer is already of some age.
            self.expires = time.monotonic() + ttl * (1 if self.address else random.random())
            self.address = address
        return self.address


@dataclass(frozen=True)
class Gdnsd:
    load: Load
    outage: Outage

    async def __call__(self, lab: Lab) -> Counts:
        names, web = lab.port(), lab.port()
        sites = [lab.start_stand_in("web", f"{host}:{web}", 0.02, 1000) for host in (NEAR_SITE, HOST)]
        for host in (NEAR_SITE, HOST):
            await until_ready(partial(http, web, host=host))
        (lab.folder / "zones").mkdir()
        lab.write("zones/drill.test", f"@ SOA ns hostmaster 1 7200 1800 259200 900\n@ NS ns\nns A {HOST}\n"
                                      f"www {TTL}/{TTL} DYNA simplefo!www\n")
        lab.write("config", f"""
            options => {{ listen => {HOST}, dns_port => {names}, run_dir => {lab.folder}/run,
                          state_dir => {lab.folder}/state }}
            service_types => {{ web => {{ plugin => http_status, port => {web}, url_path => /health, interval => 2,
                                          timeout => 1, down_thresh => 3, ok_thresh => 1, up_thresh => 1 }} }}
            plugins => {{ simplefo => {{ www => {{ service_types => web, primary => {NEAR_SITE},
                                                   secondary => {HOST} }} }} }}""")
        lab.start("gdnsd", "-c", lab.folder, "start")
        await until_ready(partial(look_up, names))
        resolvers = [Resolver(names) for _ in range(RESOLVERS)]

        async def request(_: int) -> bytes:
            return await http(web, host=await random.choice(resolvers).resolve())

        return await self.load.send(request, self.outage.of(sites[:1]))
