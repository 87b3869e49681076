"""Runs drills with real servers and in napkin, and prints their counts side by side. See scripts/drills."""

import argparse
import asyncio
import json
import signal
import subprocess
import sys
import tempfile
from collections.abc import Awaitable, Callable
from pathlib import Path

from .clients import FAILURES
from .lab import DrillError, Lab
from .load import Counts, Load, Outage
from .name_server import Gdnsd
from .proxies import Haproxy, Nginx
from .redis_drills import Cluster, Sentinel
from .stores import Etcd, PostgresStandby

Drill = Callable[[Lab], Awaitable[Counts]]

# Each drill has the load and the timeline of the scenario with its name.
DRILLS: dict[str, Drill] = {
    "nginx_kill": Nginx(Load(50, timeout=3), Outage(25)),
    "nginx_pause_get": Nginx(Load(50, timeout=3), Outage(25, pauses=True)),
    "nginx_pause_post": Nginx(Load(50, timeout=3), Outage(25, pauses=True), method="POST"),
    "nginx_all_restart": Nginx(Load(35, timeout=3), Outage(2), hit=4),
    "nginx_all_stall": Nginx(Load(35, timeout=3), Outage(2, pauses=True), hit=4),
    "nginx_overload": Nginx(Load(60, timeout=5, rate=12, spike=2.5), work=0.2, workers=1),
    "haproxy_kill": Haproxy(Load(50, timeout=5), Outage(25)),
    "haproxy_kill_redispatch": Haproxy(Load(50, timeout=5), Outage(25), setting="option redispatch"),
    "haproxy_pause": Haproxy(Load(50, timeout=5), Outage(25, pauses=True)),
    "gdnsd_kill": Gdnsd(Load(45, rate=40), Outage(25)),
    "gdnsd_pause": Gdnsd(Load(45, rate=40), Outage(25, pauses=True)),
    "redis_kill": Sentinel(Load(30), Outage()),
    "redis_cut_off": Sentinel(Load(55), Outage(20, pauses=True), target="link"),
    "redis_empty_restart": Sentinel(Load(30), Outage(1)),
    "redis_sentinels_down": Sentinel(Load(40), Outage(20), target="sentinels"),
    "redis_cluster_kill": Cluster(Load(40), Outage(20)),
    "redis_cluster_reshard": Cluster(Load(60)),
    "etcd_kill": Etcd(Load(89, timeout=0.5)),
    "postgres_standby_kill": PostgresStandby(Load(45), Outage(20)),
}
LATENESS_MAX = 0.3  # seconds; a run whose client was later measures the machine instead of the servers
ATTEMPTS = 2  # for a valid run
SECONDS_MAX = 400  # of one run
AGREES, DIFFERS, BROKEN, INVALID = 0, 1, 2, 3  # exit statuses
ROW = "{:<24}{:>7}{:>8}{:>8}{:>8}{:>9}  {}"


def measure(drill: Drill, scratch: Path) -> Counts:
    lab = Lab(scratch)
    try:
        return asyncio.run(asyncio.wait_for(drill(lab), SECONDS_MAX))
    except (DrillError, *FAILURES) as error:
        logs = [server.last_words() for server in lab.servers if (server.process.poll() or 0) > 0]
        raise DrillError("\n".join([str(error) or type(error).__name__, *logs])) from error
    finally:
        held = signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGINT, signal.SIGTERM, signal.SIGHUP])
        lab.close()
        signal.pthread_sigmask(signal.SIG_SETMASK, held)


def simulate(napkin: str, scenario: Path, scratch: Path) -> dict[str, float]:
    """The values of the measures in the objectives of the scenario, such as "failed"."""
    with tempfile.TemporaryDirectory(dir=scratch) as results:
        try:
            done = subprocess.run([napkin, "run", str(scenario), "--json", "--out", results],
                                  capture_output=True, text=True, check=False)
        except OSError as error:
            raise DrillError(str(error)) from error
    if done.returncode not in (0, 1, 3):  # the verdicts
        raise DrillError(done.stderr.strip() or f"napkin ended with status {done.returncode}")
    values = {one["text"].partition("(")[0]: one["value"] for one in json.loads(done.stdout)["expectations"]}
    if "failed" not in values:
        raise DrillError(f"{scenario} has no objective on failed requests")
    return values


def agrees(real: Counts, simulated: dict[str, float]) -> bool:
    """Each count is within 30% or within 5. If the servers lost nothing, the model must lose nothing."""
    def is_near(count: int, value: float) -> bool:
        return abs(value - count) <= max(0.3 * count, 5)

    if real.lost is None or "lost" not in simulated:
        return is_near(real.failed, simulated["failed"]) and not real.lost
    has_same_loss = is_near(real.lost, simulated["lost"]) if real.lost else simulated["lost"] == 0
    return is_near(real.failed, simulated["failed"]) and has_same_loss


def compare(name: str, arguments: argparse.Namespace) -> int:
    """Prints the row of a drill, and returns its exit status."""
    try:
        simulated = simulate(arguments.napkin, arguments.scenarios / f"{name}.yaml", arguments.scratch)
        for _ in range(ATTEMPTS):
            real = measure(DRILLS[name], arguments.scratch)
            if real.lateness < LATENESS_MAX:
                break
    except DrillError as error:
        print(f"{name} could not run: {error}", file=sys.stderr)
        return BROKEN
    status = INVALID if real.lateness >= LATENESS_MAX else AGREES if agrees(real, simulated) else DIFFERS
    counts = (real.failed, simulated["failed"], real.lost, simulated.get("lost"))
    print(ROW.format(name, *("-" if count is None else f"{count:.0f}" for count in counts), f"{real.lateness:.2f} s",
                     {AGREES: "agrees", DIFFERS: "DIFFERS", INVALID: "not valid"}[status]), flush=True)
    return status


def main() -> int:
    parser = argparse.ArgumentParser(prog="scripts/drills")
    parser.add_argument("patterns", nargs="*", metavar="PATTERN")
    parser.add_argument("--list", action="store_true")
    parser.add_argument("--scenarios", type=Path, default=Path(__file__).resolve().parents[2] / "scenarios/drills")
    parser.add_argument("--napkin", default="napkin", help=argparse.SUPPRESS)
    parser.add_argument("--scratch", type=Path, help=argparse.SUPPRESS)
    arguments = parser.parse_args()
    for pattern in arguments.patterns:
        if not any(pattern in name for name in DRILLS):
            parser.error(f"no drill has {pattern!r} in its name; --list prints the names")
    names = [name for name in DRILLS if any(pattern in name for pattern in arguments.patterns or [""])]
    if arguments.list:
        print("\n".join(names))
        return 0
    if arguments.scratch is None:
        parser.error("start this program with scripts/drills")
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda received, _: sys.exit(128 + received))
    print(f"{'':24}{'failed requests':>15}{'lost writes':>16}{'client':>9}")
    print(ROW.format("drill", "real", "napkin", "real", "napkin", "late by", "").rstrip(), flush=True)
    statuses = {compare(name, arguments) for name in names}
    if INVALID in statuses:
        print(f"A run is valid only if the client is less than {LATENESS_MAX} s late. Use an idle machine.")
    return next((status for status in (BROKEN, DIFFERS, INVALID) if status in statuses), AGREES)


if __name__ == "__main__":
    sys.exit(main())
