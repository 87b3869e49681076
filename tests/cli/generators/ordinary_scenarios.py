"""Gives small ordinary scenarios to every command: round numbers, constant times, repeated names and objectives.

Usage: ordinary_scenarios.py NAPKIN EVENTS [FIRST_SEED]. Every scenario is valid, so every command must give an answer.
The budget counts the events of one plain run of each scenario; the searches make some dozens of such runs.
"""

import itertools
import json
import pathlib
import random
import subprocess
import sys
import tempfile

from event_budget import events_in, outcomes_within

napkin, budget = str(pathlib.Path(sys.argv[1]).resolve()), sys.argv[2]
first_seed = int(sys.argv[3]) if len(sys.argv) > 3 else 1

ANSWERS = (0, 1, 3)
COMMANDS = (
    ("validate", (0,)),
    ("explain", (0,)),
    ("estimate --run", (0,)),
    ("run -v -j 1 --out plain", ANSWERS),
    ("run --twice -j 1", (0,)),
    ("check --effort 20000 -j 1 --junit junit.xml --markdown summary.md", ANSWERS),
    ("graph", (0,)),
    ("compare --set web.cores=3 -j 1", ANSWERS),
    ("sweep --vary web.cores=1,2 --set run.replications=2 -j 1", (0,)),
    ("swarm --seeds 2 -j 1", (0,)),
    ("plan --max load --effort 0 -j 1 --page page.html", ANSWERS),
    ("plan --min cost --vary web.replicas=1..2 --effort 0 -j 1", ANSWERS),
    ("plan --survive web --effort 0 -j 1", ANSWERS),
)


def scenario(draw):
    def time():
        value = draw.choice(["1ms", "2ms", "3ms", "4ms", "5ms", "10ms", "20ms"])
        return draw.choice([value, value, value, {"exponential": value}, {"uniform": {"low": "0ms", "high": value}}])

    def service(steps):
        return {"kind": "service", "cores": draw.choice([1, 1, 2, 4]), "replicas": draw.choice([1, 1, 2, 3]),
                "on": {"get": [{"work": time()}, *steps], "put": [{"work": time()}]}}

    stores = [({"kind": "sql", "read": time(), "replicas": draw.choice([1, 2])}, "read"),
              ({"kind": "cache"}, "get"), ({"kind": "key_value", "nodes": 3}, "get"),
              ({"kind": "counters"}, "add"), (service([]), "get")]
    store, operation = draw.choice(stores)
    steps = draw.sample([{"wait": time()}, {"call": f"db.{operation}"}, {"work": time()}], draw.randrange(3))
    components = {"web": service(steps), "search": service([]), "db": store}
    names = []
    for clients in ["users", "bots"][:draw.choice([1, 1, 2])]:
        calls = draw.choice([["web.get"], ["web.get", "search.get"], ["web.get", "web.put"], ["web.get", "web.get"]])
        alias = draw.choice([{}, {}, {"as": "all"}])
        names += [alias.get("as", call.split(".")[1]) for call in calls]
        rate = f"{draw.choice([1, 10, 50, 100, 190, 200, 250, 500])}/s"
        components[clients] = {
            "kind": "clients", "arrivals": {draw.choice(["poisson", "poisson", "constant"]): rate},
            "requests": [{"call": call, "share": f"{100 // len(calls)}%"} | alias for call in calls]}
        components[clients] |= draw.choice([{}, {}, {"timeout": "100ms"}])
    objectives = ["p99({}) < 100ms", "p50({}) <= 5ms", "mean({}) < 10ms", "error_rate({}) < 1%",
                  "error_rate({}) == 0%", "rate({}) >= 100/s", "p99({}, after 1s) < 1s", "utilisation(web) < 80%"]
    run = {"seed": draw.randrange(1000), "duration": draw.choice(["2s", "3s", "5s"])}
    run |= draw.choice([{}, {}, {"warm_up": "1s"}, {"replications": 2}])
    return {"napkin": 1, "name": "Ordinary", "components": components, "run": run,
            "timeline": draw.choice([[], [], [{"at": "1s", "kill": "web", "for": "500ms"}]]),
            "expect": [draw.choice(objectives).format(draw.choice(names)) for _ in range(draw.randint(1, 4))]}


def failures_of(seed):
    text = json.dumps(scenario(random.Random(seed)))
    failures = []
    with tempfile.TemporaryDirectory() as folder:
        pathlib.Path(folder, "it.yaml").write_text(text, encoding="utf-8")
        for command, statuses in COMMANDS:
            name, *options = command.split()
            ended = subprocess.run([napkin, name, "it.yaml", *options], cwd=folder, capture_output=True, text=True,
                                   check=False)
            if ended.returncode not in statuses:
                failures.append(f"seed {seed}, {command}: status {ended.returncode}\n{text}\n{ended.stderr}")
        return events_in(pathlib.Path(folder, "plain")), failures


outcomes = outcomes_within(budget, itertools.count(first_seed), failures_of)
found = [one for some in outcomes for one in some]
print(*found[:10], f"{len(outcomes)} scenarios from seed {first_seed}, {len(found)} failed commands", sep="\n")
sys.exit(1 if found else 0)
