"""monthly_faults.py NAPKIN [SYSTEM...]: the sum of `plan --availability` is within 20% of a direct simulation.

The direct simulation has the same faults in its timeline, at random times, and at least 300 of them. The faults are
frequent, so that it is short and that some of them overlap.
"""
import json
import re
import subprocess
import sys
import tempfile
from pathlib import Path

import yaml

napkin = sys.argv[1]
FAULTS_WANTED = 400
# These systems fail only while two faults overlap, which one fault in six does.
REDUNDANT = {"balanced": 6, "quorum": 6}

# For each system: its text, and for each name in planning.faults the hosts, their number, mtbf and mttr in seconds.
SYSTEMS = {
    "lone": ("""
components:
  users: {kind: clients, arrivals: {poisson: 10/s}, calls: web.get}
  web: {kind: service, on: {get: [{work: 2ms}, {call: rows.read}]}}
  rows: {kind: sql, restart_takes: 4s}
""", {"web": ("web", 1, 400, 8), "rows": ("rows.shard[0].node[0]", 1, 600, 20)}),
    "balanced": ("""
components:
  users: {kind: clients, arrivals: {poisson: 10/s}, calls: front.get}
  front: {kind: balancer, to: [web.get], check: {every: 2s}}
  web: {kind: service, replicas: 2, on: {get: [{work: 2ms}]}}
""", {"web": ("web[*]", 2, 200, 30)}),
    "fail_over": ("""
components:
  users: {kind: clients, arrivals: {poisson: 10/s}, calls: rows.write}
  rows: {kind: sql, replicas: 2, fail_over_after: 8s}
""", {"rows": ("rows.shard[0].node[*]", 2, 600, 30)}),
    "shards": ("""
components:
  users: {kind: clients, arrivals: {poisson: 10/s}, calls: rows.read, key: {zipf: {n: 100, s: 1.2}}}
  rows: {kind: sql, shards: 3}
""", {"rows": ("rows.shard[*].node[0]", 3, 600, 25)}),
    "quorum": ("""
components:
  users: {kind: clients, arrivals: {poisson: 10/s}, calls: store.put, key: {uniform: {low: 0, high: 1000}}}
  store: {kind: key_value, nodes: 3, n: 3, w: 2, r: 2}
""", {"store": ("store[*]", 3, 200, 20)}),
}


def answer_of(scenario, folder, *arguments):
    path = Path(folder) / "system.yaml"
    path.write_text(yaml.safe_dump(scenario, sort_keys=False))
    done = subprocess.run([napkin, arguments[0], path, "--json", "--quiet", *arguments[1:]], cwd=folder,
                          capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr + done.stdout[:2000]
    return json.loads(done.stdout)


def compare(name, folder):
    text, faults = SYSTEMS[name]
    scenario = {"napkin": 1, "name": name, "run": {"duration": "60s", "trace": False}} | yaml.safe_load(text)
    rates = {part: {"mtbf": "0s"} for part in [*scenario["components"], "zone"] if part != "users"}
    rates |= {part: {"mtbf": f"{mtbf}s", "mttr": f"{mttr}s"} for part, (_, _, mtbf, mttr) in faults.items()}
    summed = answer_of(scenario | {"planning": {"faults": rates}}, folder, "plan", "--availability")
    predicted = 1 - summed["operations"][0]["availability"]

    per_second = sum(count / (mtbf + mttr) for _, count, mtbf, mttr in faults.values())
    scenario["run"]["duration"] = f"{round(FAULTS_WANTED * REDUNDANT.get(name, 1) / per_second)}s"
    # Of each component, the fault with most damage gives the failure mode.
    is_silent = {one["name"].split()[0]: one["silent"] for one in reversed(summed["faults"])
                 if " with " not in one["name"]}
    scenario["timeline"] = [{"kill": hosts, "mtbf": {"exponential": f"{mtbf}s"}, "mttr": f"{mttr}s",
                             "power_fails": is_silent[part]} for part, (hosts, _, mtbf, mttr) in faults.items()]
    result = answer_of(scenario, folder, "run", "--force")
    happened = sum(int(more[1].replace(",", "")) if (more := re.search(r"([\d,]+) more times", event["text"])) else 1
                   for event in result["timeline"])
    tally = result["operations"][0]["requests"]
    direct = 1 - tally["completed"] / tally["arrived"]
    print(f"{name}: the sum is {predicted:.3%}, a run with {happened} faults has {direct:.3%}")
    assert happened >= 300
    assert abs(predicted / direct - 1) <= 0.2, summed["faults"]


with tempfile.TemporaryDirectory() as scratch:
    for system in sys.argv[2:] or SYSTEMS:
        compare(system, scratch)
