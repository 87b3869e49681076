"""The capacity from the traces of a system is its true capacity, or the answer says what it lacks.

Each system has a planted limit. reference.py finds its capacity, and traces it at 30% of that load. napkin gets the
traces and the facts that an operator knows: never a lock, and never the places of a callee.
"""

import argparse
import json
import pathlib
import re
import subprocess
import sys
import tempfile
from typing import Any

import yaml

from planted_systems import Planted
from reference import Call, Run, capacity
from spans import Traces

TOLERANCE = 0.2
TRACED_REQUESTS = 1500
PLANNED_REQUESTS = 15_000  # of one run at the true capacity
EFFORT = 500_000  # without further runs, plan confirms about 10% less than its model handles


def facts_of(run: Run, latency_limit: int) -> str:
    components: dict[str, dict[str, Any]] = {}
    for server in run.system.servers:
        known = {"cpu_seconds": round(run.cpu[server.name] / 1000, 3), "cores": server.cores}
        if server.database:
            components[server.name] = known
        elif server.traced:
            components[server.name] = {**known, "replicas": server.replicas,
                                       "threads": 1 if server.event_loop else server.threads or "none"}
    calls = list(run.system.requests)
    for call in calls:
        for step in call.steps:
            if isinstance(step, Call):
                calls.append(step)
                pools = components[call.server.name].setdefault("pools", {})
                pools[step.server.name] = call.server.pools.get(step.server.name, "none")
    return str(yaml.safe_dump({"sampling": "100%", "latency_limit": f"{latency_limit}ms", "components": components}))


def export(planted: Planted, seed: int, folder: pathlib.Path) -> float:
    """Writes the traces and the facts, and returns the true capacity."""
    idle = Run(planted.system, planted.ceiling / 100, 2000, seed)
    latency_limit = round(idle.percentile(0.99) * planted.random.uniform(2.5, 5))
    truth = capacity(planted.system, latency_limit, planted.ceiling)
    traces = Traces()
    run = Run(planted.system, 0.3 * truth, TRACED_REQUESTS, seed, traces)
    (folder / "traces.json").write_text(traces.otlp())
    (folder / "facts.yaml").write_text(facts_of(run, latency_limit))
    return truth


def judge(answer: dict[str, Any], status: int, truth: float, owner: str) -> str:
    def names_owner(key: str) -> bool:
        return bool(re.search(rf"(?<![a-z]){owner}(?![a-z])", json.dumps(answer.get(key))))

    load, uncertain = answer.get("load"), answer.get("uncertain") or {}
    if not load:
        return "asks" if status == 3 and names_owner("unknown") else "WRONG"
    if abs(load / truth - 1) <= TOLERANCE:
        return "right"
    if uncertain and (uncertain.get("lowest") or 0) <= truth <= (uncertain.get("highest") or 0):
        return "range"
    if answer.get("upper_bound") and load >= (1 - TOLERANCE) * truth and names_owner("unknown_waits"):
        return "bound"
    return "WRONG"


def try_system(napkin: pathlib.Path, seed: int, folder: pathlib.Path) -> str:
    def run(*arguments: str) -> subprocess.CompletedProcess[str]:
        done = subprocess.run([str(napkin), *arguments], cwd=folder, capture_output=True, text=True, timeout=600)
        (folder / f"{arguments[0]}.txt").write_text(f"$ napkin {' '.join(arguments)}\n{done.stdout}{done.stderr}")
        return done

    folder.mkdir(parents=True, exist_ok=True)
    planted = Planted(seed)
    truth = export(planted, seed, folder)
    done = run("init", "x", "--force", "--from-traces", "traces.json", "--facts", "facts.yaml")
    if done.returncode in (0, 3):
        done = run("plan", "x.yaml", "--max", "load", "--json", "-q", "--effort", str(EFFORT),
                   "--set", "run.warm_up=2s", "--set", f"run.duration={2 + round(PLANNED_REQUESTS / truth)}s")
    answer = json.loads(done.stdout) if done.stdout.startswith("{") else {}
    verdict = judge(answer, done.returncode, truth, planted.owner.name)
    if load := answer.get("load"):
        said = f"{'at most ' if answer.get('upper_bound') else ''}{load:.0f}/s ({load / truth - 1:+.0%})"
    else:
        said = " ".join((done.stdout + done.stderr).split())[:200]
    print(f"{seed:3} {verdict} {planted.limit} in {planted.owner.name} ({planted.places} at once, {planted.shape}): "
          f"true {truth:.0f}/s, napkin {said}, status {done.returncode}", flush=True)
    return verdict


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("napkin", type=pathlib.Path)
    parser.add_argument("count", type=int, nargs="?", default=20)
    parser.add_argument("first_seed", type=int, nargs="?", default=1)
    parser.add_argument("--keep", metavar="FOLDER", help="keep the files of each system in FOLDER/SEED")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as scratch:
        verdicts = [try_system(options.napkin.resolve(), seed, pathlib.Path(options.keep or scratch) / str(seed))
                    for seed in range(options.first_seed, options.first_seed + options.count)]
    right, wrong, needed = verdicts.count("right"), verdicts.count("WRONG"), max(options.count * 4 // 5, 1)
    print(f"{right} of {options.count} are within {TOLERANCE:.0%}, and {needed} must be. {wrong} are wrong.")
    return 1 if wrong or right < needed else 0


if __name__ == "__main__":
    sys.exit(main())
