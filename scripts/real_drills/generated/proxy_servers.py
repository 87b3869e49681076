"""Runs the description of a drill with the real HAProxy or nginx."""

import asyncio
import random
import time
from functools import partial

from ..clients import http, is_listening, until_ready
from ..lab import HOST, Lab, Server
from ..load import Counts, Load, Outage
from ..proxies import start_nginx_with
from .family import Description, Json

SECONDS = 25  # of load
SLOW = 0.8  # seconds; a successful request that takes longer is slow
WORKERS = 1000  # of each server, so no request waits there
OF_SERVER = ("inter", "fall", "rise", "maxconn", "max_fails", "fail_timeout", "max_conns")
OF_UPSTREAM = ("least_conn", "ip_hash", "hash", "random", "keepalive")  # nginx needs keepalive last


def duration_of(drill: Description) -> float:
    """Seconds until the last user has left."""
    return float(SECONDS + drill["timeout"] + 0.5)


def lines_of(drill: Description) -> dict[str, str]:
    return {name: name if value is True else f"{name} {value}" for name, value in drill["settings"].items()}


def servers_of(drill: Description, ports: list[int]) -> list[tuple[int, int, str]]:
    """The port, the weight, and the word for a backup."""
    return [(port, weight, "backup" if number >= len(ports) - drill["backups"] else "")
            for number, (port, weight) in enumerate(zip(ports, drill["weights"]))]


def start_haproxy(lab: Lab, drill: Description, front: int, ports: list[int]) -> None:
    lines = lines_of(drill)
    each = " ".join(lines.pop(name) for name in OF_SERVER if name in lines)
    # The timeouts are those of Debian's haproxy.cfg, as in `like: haproxy`. A later line overrides them.
    text = "\n".join(["global", "maxconn 1500", "nbthread 1", "listen web", "mode http", f"bind {HOST}:{front}",
                      "timeout client 50s", "timeout server 50s", "timeout connect 5s", *lines.values(),
                      *(f"server s{port} {HOST}:{port} check weight {weight} {each} {backup}"
                        for port, weight, backup in servers_of(drill, ports)), ""])
    lab.start("haproxy", "-db", "-f", lab.write("haproxy.cfg", text))


def start_nginx(lab: Lab, drill: Description, front: int, ports: list[int]) -> None:
    lines = lines_of(drill)
    each = " ".join(lines.pop(name).replace(" ", "=") for name in OF_SERVER if name in lines)
    upstream = [f"server {HOST}:{port} weight={weight} {each} {backup}"
                for port, weight, backup in servers_of(drill, ports)]
    upstream += [lines.pop(name) for name in OF_UPSTREAM if name in lines]
    location = [line for name, line in lines.items() if name != "worker_processes"]
    if "keepalive" in drill["settings"]:
        location += ["proxy_http_version 1.1", 'proxy_set_header Connection ""']
    start_nginx_with(lab, front, "".join(f"{line}; " for line in upstream), "".join(f"{line}; " for line in location),
                     drill["settings"].get("worker_processes", 1))


async def inflict(drill: Description, fault: Json, port: int, lives: list[Server]) -> None:
    """`lives` has the process of the server and, after a kill, its successor."""
    length = fault["for"] if fault["at"] + fault["for"] < duration_of(drill) else None
    if fault["kind"] == "hang":
        await Outage(length, pauses=True, at=fault["at"]).of(lives)()
    elif fault["kind"] == "kill":
        await Outage(at=fault["at"]).of(lives[:1])()
        if length:
            await asyncio.sleep(length)
            lives[1].resume()
    else:
        is_slow = fault["kind"] == "slow"
        await asyncio.sleep(fault["at"])
        await http(port, path=f"/speed/{drill['work'] / fault['takes']}" if is_slow else f"/status/{fault['status']}")
        if length:
            await asyncio.sleep(length)
            await http(port, path="/speed/1" if is_slow else "/status/200")


async def measure(lab: Lab, drill: Description) -> Counts:
    front, ports = lab.port(), [lab.port() for _ in drill["weights"]]
    lives = [[lab.start_stand_in("web", port, drill["work"], WORKERS)] for port in ports]
    for fault in drill["faults"]:
        if fault["kind"] == "kill":  # a new Python process would lengthen the outage by the time of its start
            lives[fault["server"]].append(lab.start_stand_in("held", ports[fault["server"]], drill["work"], WORKERS))
    for port in ports:
        await until_ready(partial(http, port, path="/health"))
    (start_haproxy if drill["product"] == "haproxy" else start_nginx)(lab, drill, front, ports)
    await until_ready(partial(is_listening, front))
    if drill["settings"].get("balance", "").startswith("random"):
        for _ in range(random.randrange(500)):  # HAProxy draws the same numbers after each start
            await http(front, path="/health")
    latencies: list[float] = []

    async def request(_: int) -> None:
        """Each request has a user and a key of its own."""
        began, user = time.monotonic(), ".".join(["127", *(str(random.randint(1, 250)) for _ in range(3))])
        await http(front, drill["method"], f"/page/{random.getrandbits(48):x}", user=user)
        latencies.append(time.monotonic() - began)

    async def faults() -> None:
        await asyncio.gather(asyncio.sleep(duration_of(drill)),
                             *(inflict(drill, one, ports[one["server"]], lives[one["server"]])
                               for one in drill["faults"]))

    counts = await Load(SECONDS, drill["timeout"], drill["rate"]).send(request, faults)
    counts.slow = sum(latency > SLOW for latency in latencies)
    counts.answers = [sum(life.log.read_text().count("answered\n") for life in server) for server in lives]
    return counts
