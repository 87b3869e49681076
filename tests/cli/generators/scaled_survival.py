"""scaled_survival.py NAPKIN SYSTEMS [FIRST_SEED]: a system that survives a failure also does so at ten times its size.

The larger system has ten times the load, the cores and the workers. Most drawn systems must survive, or the test would
show nothing.
"""

import json
import pathlib
import random
import subprocess
import sys
import tempfile


def system_of(seed, size):
    draw = random.Random(seed)
    load = draw.choice([20, 50, 120])

    def work(cores):
        return {"exponential": f"{round(1e6 * draw.uniform(0.2, 0.7) * cores / load)}us"}

    check = {"every": draw.choice(["1s", "5s", "20s"])}
    consumer = {"call": "worker.run", "workers": 12 * size, "timeout": "10s", "attempts": 100}
    # A member works on the partitions of one poll at a time, so the size of a poll is a capacity too.
    group = {"group": {"max_poll_records": 500 * size}}
    queue = draw.choice([{"like": "kafka", "partitions": 12 * size, "consumers": [consumer | group]},
                         {"like": "sqs", "consumers": [consumer]}])
    store = draw.choice([{"like": "rds_multi_az"}, {"like": "patroni", "replicas": 3},
                         {"replicas": 3, "replication": "raft"}])
    components = {
        "users": {"kind": "clients", "arrivals": {"poisson": f"{load * size}/s"}, "calls": "web.get", "timeout": "5s"},
        "web": {"kind": "service", "replicas": 3, "cores": size, "client": {"check": check},
                "on": {"get": [{"work": work(2)}, {"call": "jobs.publish"}]}},
        "jobs": {"kind": "queue"} | queue,
        "worker": {"kind": "service", "replicas": 3, "cores": size,
                   "on": {"run": [{"work": work(2)}, {"call": "rows.read", "timeout": "2s"}]}},
        "rows": {"kind": "sql", "cores": 2 * size, "read": work(1)} | store}
    return {"napkin": 1, "name": f"seed {seed}", "regions": {"eu": {"zones": 3}}, "components": components,
            "run": {"seed": seed, "duration": "30s"}, "expect": ["p95(get) < 3s", "lag(jobs) < 60s"]}


def survival_of(napkin, seed, size):
    part = ("worker[0]", "web[1]", "rows.shard[0].primary", "eu.zone[0]")[seed % 4]
    with tempfile.TemporaryDirectory() as folder:
        pathlib.Path(folder, "it.yaml").write_text(json.dumps(system_of(seed, size)))
        ended = subprocess.run([napkin, "plan", "it.yaml", "--survive", part, "--json", "-q", "-j1"],
                               cwd=folder, capture_output=True, text=True, check=False)
    assert ended.returncode in (0, 1, 3), ended.stderr
    return json.loads(ended.stdout)["cases"][0]


def main(napkin, systems, first=0):
    survivors = []
    for seed in range(first, first + systems):
        small = survival_of(napkin, seed, 1)
        large = survival_of(napkin, seed, 10) if small["verdict"] == "met" else None
        print(seed, small["kills"], *(f"{one['verdict']} after {one['outage_seconds']} s {one['missed']};"
                                      for one in (small, large) if one), flush=True)
        survivors += [large["verdict"]] if large else []
    assert 2 * len(survivors) > systems and set(survivors) == {"met"}


if __name__ == "__main__":
    main(str(pathlib.Path(sys.argv[1]).resolve()), *map(int, sys.argv[2:]))
