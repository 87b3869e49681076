"""Two recordings of the same code pass `compare`, and a planted regression fails with its cause.

The count is that of the regressions; twice as many pairs have the same code. The peak is 70% of the capacity, and the
machine of each recording has another speed. Three seeds in a row share a system, but no recording. reference.py
measures the capacity with and without each regression. With NAPKIN_SAMPLE, a system has only one pair with the same
code.
"""

import argparse
import copy
import functools
import json
import os
import pathlib
import random
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from dataclasses import asdict, dataclass
from typing import Any

from planted import facts_of
from planted_systems import LIMITS, Planted
from reference import Call, Run, Sleep, System, Time, Work, capacity
from spans import Traces

TRACED_REQUESTS = 2000
MACHINES_DIFFER = 0.05
LOSS, LOSS_TOLERANCE = 0.25, 0.02  # shares of the capacity


@dataclass
class Baseline:
    planted: Planted
    latency_limit: int
    ceiling: float
    capacity: float


@dataclass
class Truth:
    """What the reference knows about a pair. The same code has only a limit and a capacity."""
    limit: str
    capacity: float
    loss: float = 0
    component: str = ""
    call: str = ""
    repeats: bool = False

    def __str__(self) -> str:
        change = f"{'more' if self.repeats else 'slower'} {self.call} in {self.component} costs {self.loss:.1%}"
        return f"{self.limit}, {change if self.loss else 'the same code'}"


def calls_of(system: System) -> Iterator[Call]:
    calls = list(system.requests)
    for call in calls:
        calls += [step for step in call.steps if isinstance(step, Call)]
        yield call


def timed_steps(call: Call) -> list[Work | Sleep]:
    return [step for step in call.steps if isinstance(step, Work | Sleep)]


def on_machine(system: System, slowness: float) -> System:
    system = copy.deepcopy(system)
    for call in calls_of(system):
        for step in timed_steps(call):
            step.time = Time(step.time.shape, step.time.mean * slowness)
    return system


@functools.cache
def baseline(number: int) -> Baseline:
    planted = Planted(number)
    system = planted.system
    if len(system.requests) == 1:  # or a slower operation could not be told from a slower machine
        web = system.requests[0].server
        system.requests.append(Call(web, "GET /page", [planted.light(web)]))
        system.shares = [0.8, 0.2]
    latency_limit = round(Run(system, planted.ceiling / 100, 2000, number).percentile(0.99) * 4)
    ceiling = planted.ceiling * planted.share / system.shares[0]
    return Baseline(planted, latency_limit, ceiling, capacity(system, latency_limit, ceiling))


def longest_step(system: System) -> tuple[Call, Work | Sleep]:
    """It fills the planted limit, and belongs to the first request."""
    return max(((call, step) for call in calls_of(system) for step in timed_steps(call)),
               key=lambda pair: pair[1].time.mean)


def with_demand(system: System, extra: float, repeats: bool) -> System:
    """Makes the longest step slower by the share `extra`, or repeats its call in that share of the requests."""
    changed = copy.deepcopy(system)
    call, step = longest_step(changed)
    if repeats:
        caller = next(one for one in calls_of(changed) if call in one.steps)
        caller.steps.insert(caller.steps.index(call), copy.deepcopy(call))
        changed.requests.append(copy.deepcopy(system.requests[0]))
        changed.shares = [extra * system.shares[0], *system.shares[1:], (1 - extra) * system.shares[0]]
    else:
        step.time = Time(step.time.shape, step.time.mean * (1 + extra))
    return changed


def plant(base: Baseline, prefers_repeats: bool) -> tuple[System, Truth]:
    system = base.planted.system
    call, _ = longest_step(system)
    repeats = prefers_repeats and call not in system.requests and call.name != "COMMIT"
    extra = 0.27  # a third would cost more than a quarter, because longer requests may also wait less
    for _ in range(6):
        changed = with_demand(system, extra, repeats)
        loss = 1 - capacity(changed, base.latency_limit, base.ceiling / (1 + extra)) / base.capacity
        if abs(loss - LOSS) <= LOSS_TOLERANCE:
            return changed, Truth(base.planted.limit, base.capacity, loss, call.server.name, call.name, repeats)
        extra *= LOSS / loss
    raise AssertionError(f"no change of {call.name} costs {LOSS:.0%} of the capacity; the last one costs {loss:.1%}")


def record(seed: int, folder: pathlib.Path) -> Truth:
    """Writes both recordings with their facts, unless the folder has them."""
    kept = folder / "truth.json"
    if kept.exists():
        return Truth(**json.loads(kept.read_text()))
    number = (seed + 2) // 3
    base = baseline(number)
    changed, truth = base.planted.system, Truth(base.planted.limit, base.capacity)
    if seed % 3 == 0:
        changed, truth = plant(base, (number + (number - 1) // len(LIMITS)) % 2 == 0)  # each limit gets both kinds
    draw = random.Random(seed)
    folder.mkdir(parents=True, exist_ok=True)
    for name, system in (("before", base.planted.system), ("after", changed)):
        traces = Traces()
        run = Run(on_machine(system, 1 + draw.uniform(0, MACHINES_DIFFER)), 0.2 * base.capacity, TRACED_REQUESTS,
                  draw.randrange(10**6), traces)
        (folder / f"{name}.json").write_text(traces.otlp())
        (folder / f"{name}.yaml").write_text(facts_of(run, base.latency_limit))
    kept.write_text(json.dumps(asdict(truth)))
    return truth


def is_cause(change: dict[str, Any], truth: Truth) -> bool:
    words = ("COMMIT", "TRANSACTION") if truth.call == "COMMIT" else truth.call.split()[:1]  # or its whole transaction
    return (change["component"] == truth.component
            and change["kind"] in (("calls",) if truth.repeats else ("time", "cpu"))
            and (change["kind"] == "cpu" or any(word in change["name"].upper() for word in words)))


def compare(napkin: pathlib.Path, seed: int, folder: pathlib.Path, *options: str) -> str:
    """Returns the verdict; a regression that fails for another cause is `misnamed`."""
    truth = record(seed, folder)
    done = subprocess.run([napkin, "compare", "before.json", "after.json", "--facts-before=before.yaml", *options,
                           "--facts-after=after.yaml", f"--peak={0.7 * truth.capacity:.1f}/s", "--json", "-q", "-j1"],
                          cwd=folder, capture_output=True, text=True, timeout=600, check=False)
    assert done.returncode in (0, 1, 3), done.stdout + done.stderr
    if done.returncode == 3 and "payments: {places:" in done.stdout and not options:
        print(f"{seed:3} asks for the places of payments, and gets them", flush=True)
        places = Planted((seed + 2) // 3).places
        (folder / "places.yaml").write_text(json.dumps({"components": {"payments": {"places": places}}}))
        return compare(napkin, seed, folder, "--facts=places.yaml")
    (folder / "answer.json").write_text(done.stdout)
    answer: dict[str, Any] = json.loads(done.stdout)
    found = answer["recordings"]
    verdict = {0: "passed", 1: "failed", 3: "undecided"}[done.returncode]
    if truth.loss and verdict == "failed" and not (found["changes"] and is_cause(found["changes"][0], truth)):
        verdict = "misnamed"
    print(f"{seed:3} {verdict} {truth}: {answer['designs'][0]['rows'][0]['change']}"
          f" {[round(ratio, 3) for ratio in found['capacity_ratio'] or []]} {found['events']} events", flush=True)
    return verdict


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("napkin", type=pathlib.Path)
    parser.add_argument("count", type=int, nargs="?", default=20)
    parser.add_argument("first_seed", type=int, nargs="?", default=1)
    parser.add_argument("--keep", metavar="FOLDER",
                        help="keep the files of each pair in FOLDER/SEED, and reuse the recordings that are there")
    options = parser.parse_args()
    seeds = range(options.first_seed, options.first_seed + 3 * options.count)
    with tempfile.TemporaryDirectory() as scratch:
        verdicts = {seed: compare(options.napkin.resolve(), seed, pathlib.Path(options.keep or scratch) / str(seed))
                    for seed in seeds if seed % 3 != 2 or "NAPKIN_SAMPLE" not in os.environ}
    same = [verdict for seed, verdict in verdicts.items() if seed % 3 != 0]
    found = [verdict for seed, verdict in verdicts.items() if seed % 3 == 0].count("failed")
    print(f"Of {len(same)} pairs of the same code, {same.count('passed')} pass and {same.count('failed')} fail. "
          f"Of {options.count} regressions, {found} fail with their cause.")
    is_good = same.count("failed") <= len(same) // 40 and same.count("passed") >= 0.8 * len(same)
    return 0 if is_good and found >= 0.9 * options.count else 1


if __name__ == "__main__":
    sys.exit(main())
