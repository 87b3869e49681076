"""Regions that share stores give the same result on one thread and on several.

Each system has every kind that spans regions, and random faults and changes. Its load is high enough for threads.
With a program that has the thread sanitizer, this also finds races; such a program uses threads at any load.
"""

import argparse
import json
import pathlib
import random
import subprocess
import sys
import tempfile
from typing import Any

REGIONS = ["east", "west", "south"]
SECONDS = 12


def stores(draw: random.Random) -> dict[str, Any]:
    order = draw.sample(REGIONS, 3)
    return {
        "texts": {"kind": "key_value", "regions": dict.fromkeys(order, 2), "r": 2, "w": 2,
                  **draw.choice([{"values": True}, {"keep": "unsettled"}, {"topology": "gossip"},
                                 {"quorum": "sloppy"}])},
        "rows": {"kind": "sql", "regions": dict.fromkeys(order, 1), "shards": 2, "rows": 1000, "read": "200us",
                 "write": "300us", "apply": "100us", "fail_over_after": "2s",
                 "replication": draw.choice(["async", "semi_sync", "raft"]),
                 "read_from": draw.choice(["primary", "replicas"])},
        "jobs": {"kind": "queue", "regions": dict.fromkeys(REGIONS, 1), "partitions": 6, "fail_over_after": "2s",
                 "consumers": [{"call": "workers.finish", "workers": 300, "in_order": False}],
                 **draw.choice([{"replicas": 1}, {"replicas": 3}, {"replicas": 3, "replication": "raft"}])},
        "files": {"kind": "object_store", "regions": order},
    }


def event(draw: random.Random) -> dict[str, Any]:
    server = draw.choice([f"texts[{draw.randrange(6)}]", "rows.shard[0].primary", f"jobs[{draw.randrange(3)}]",
                          f"rows.shard[1].node[{draw.randrange(3)}]"])
    lasting = {"for": f"{draw.randrange(500, 5000)}ms"}
    kinds: list[dict[str, Any]] = [
        {"kill": draw.choice([server, *REGIONS]), **lasting}, {"kill": server, "disk_lost": True, **lasting},
        {draw.choice(["pause", "isolate"]): server, **lasting}, {"partition": draw.sample(REGIONS, 2), **lasting},
        {"do": "rows.reshard", "with": {"shards": 3, "step": "200ms", "keep": "1s"}},
        {"add": {"to": draw.choice(["texts", "jobs"]), "nodes": 2}}, {"do": "web.roll"}]
    return {"at": f"{draw.randrange(500, 6000)}ms", **draw.choice(kinds)}


def operation(draw: random.Random) -> dict[str, Any]:
    store, member = draw.choice([("texts", "texts[1]"), ("rows", "rows.shard[1].node[0]"), ("jobs", "jobs[2]")])
    kinds: list[dict[str, Any]] = [
        {"do": draw.choice(["rows", "jobs"]) + ".switch_over"}, {"do": f"{member}.replace"},
        {"do": f"{store}.roll", "with": {"start_up": "500ms", "cores": 3}}, {"remove": {"from": member}},
        {"add": {"to": "rows", "replicas": 1, "region": draw.choice(REGIONS)}},
        {"set": f"{store}.copy_rate", "to": "1MB/s"}]
    return {"at": f"{draw.randrange(500, 6000)}ms", **draw.choice(kinds)}


def system(seed: int, rate: int) -> dict[str, Any]:
    draw = random.Random(seed)
    calls = ["texts.put", "texts.get", "rows.write", "rows.read", "jobs.publish", "files.put", "files.get"]
    return {
        "napkin": 1, "name": f"Shared stores {seed}", "regions": {name: {"zones": 2} for name in REGIONS},
        "links": [{"between": [REGIONS[one - 1], REGIONS[one]], "latency": "60ms"} for one in range(3)],
        "components": {
            "users": {"kind": "clients", "regions": REGIONS, "arrivals": {"poisson": f"{rate}/s"}, "calls": "web.page",
                      "key": {"uniform": {"low": 0, "high": 2000}}},
            "web": {"kind": "service", "regions": dict.fromkeys(REGIONS, 2), "on": {"page": [
                {"call": call, "timeout": "500ms", "retry": {"retries": 1}, "ignore_failure": True}
                for call in calls]}},
            "workers": {"kind": "service", "regions": REGIONS, "on": {"finish": [{"work": "200us"}]}},
            **stores(draw)},
        "run": {"seed": seed, "duration": f"{SECONDS}s"},
        "timeline": [event(draw) for _ in range(5)] + [operation(draw) for _ in range(3)]}


def results(napkin: pathlib.Path, file: pathlib.Path, threads: int) -> list[bytes]:
    out = file.with_suffix(f".{threads}")
    done = subprocess.run([napkin, "run", file, "-q", "-j", str(threads), "--out", out], capture_output=True,
                          encoding="utf-8", timeout=900, check=False)
    if done.returncode not in (0, 1, 3):
        sys.exit(f"{file.read_text(encoding='utf-8')}\nstatus {done.returncode} with -j {threads}\n{done.stderr}")
    return [(out / name).read_bytes() for name in ("result.json", "report.html")]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("napkin", type=pathlib.Path)
    parser.add_argument("count", type=int)
    parser.add_argument("first_seed", type=int, nargs="?", default=1)
    parser.add_argument("--rate", type=int, default=400, help="requests a second in each region")
    options = parser.parse_args()
    differing = 0
    for seed in range(options.first_seed, options.first_seed + options.count):
        with tempfile.TemporaryDirectory() as folder:
            file = pathlib.Path(folder, "it.yaml")
            file.write_text(json.dumps(system(seed, options.rate)), encoding="utf-8")
            if results(options.napkin, file, 1) != results(options.napkin, file, 2 + seed % 2):
                print(f"Threads change the result of {file.read_text(encoding='utf-8')}", flush=True)
                differing += 1
    print(f"{differing} of {options.count} systems depend on the number of threads.")
    return 1 if differing else 0


if __name__ == "__main__":
    sys.exit(main())
