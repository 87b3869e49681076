"""Generated systems at a low load recover from random faults.

Usage: recovery.py NAPKIN SYSTEMS [FIRST_SEED [FOLDER]]. Each system gets one seed of `napkin swarm --recovery`.
A system that does not recover needs a reason that napkin names, and at most 5% may have one. FOLDER gets the scenarios
that fail.
"""

import collections
import concurrent.futures
import dataclasses
import itertools
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

from drawn_systems import Declarations, Draw, write_valid

EXCEPTIONS_MAX = 0.05
DRAWS_MAX = 100
BATCH = 25
BUSY_MAX = 0.3  # of each resource, without faults
WAITING_MAX = 20  # requests at the end, without faults
# With these, a system without faults does not keep up with its load.
SIGNS_OF_LOAD = {"time_out", "overloaded", "refused", "reset"}


@dataclasses.dataclass
class Outcome:
    seed: int
    system: dict
    status: int
    text: str

    @property
    def reason(self) -> str:
        if self.status == 3 and "no answer at the end, even without faults" in self.text:
            return "a longer run stops answering even without faults"  # as when a queue without consumers fills
        found = re.search(r"Reason: (.*?)\.(?: |$)", " ".join(self.text.split()))
        return found[1] if found and self.status == 1 else ""


def call(command: str, file: pathlib.Path, *arguments: str) -> subprocess.CompletedProcess:
    return subprocess.run([declared.napkin, command, file.name, "-j", "1", *arguments], cwd=file.parent,
                          capture_output=True, text=True, check=False)


def has_low_load(file: pathlib.Path) -> bool:
    """A defect of napkin counts as a low load, so that the swarm reports it."""
    ended = call("run", file, "--json", "--set", "run.trace=false", "--max-events", "300k")
    if ended.returncode not in (0, 1, 3):
        return ended.returncode not in (2, 4)
    result = json.loads(ended.stdout)
    counts = [operation["requests"] for operation in result["operations"]]
    instances = [instance for component in result["components"] for instance in component["instances"]]
    counts += [operation["requests"] for instance in instances for operation in instance["operations"]]
    failures = [failure for one in counts for failure in one["failed"]]
    failures += [drop for component in result["components"] for drop in component.get("one_way", {}).get("dropped", [])]
    return (not any(failure["kind"] in SIGNS_OF_LOAD for failure in failures)
            and all(operation["requests"]["completed"] > 0 for operation in result["operations"])
            and all(one["in_flight"] < WAITING_MAX for one in counts)
            and all(resource["utilisation"] < BUSY_MAX for instance in instances for resource in instance["resources"]))


def outcome_of(seed: int, system: dict, file: pathlib.Path) -> Outcome:
    ended = call("swarm", file, "--recovery", "--seeds", "1", "--seed", str(seed), "--out", ".")
    if ended.returncode != 0 and kept:
        shutil.copytree(file.parent, kept / str(seed), dirs_exist_ok=True)
    return Outcome(seed, system, ended.returncode, ended.stdout + ended.stderr)


def outcomes_of(seeds: range) -> list[Outcome]:
    """Each seed draws systems until one is valid and has a low load. One start of the program checks many files."""
    found = []
    with tempfile.TemporaryDirectory() as scratch:
        pending = {pathlib.Path(scratch, str(seed), "system.yaml"): seed for seed in seeds}
        for file in pending:
            file.parent.mkdir()
        for attempt in range(DRAWS_MAX):
            draws = {file: Draw(declared, f"{seed} {attempt}", seed) for file, seed in pending.items()}
            for file, system in write_valid(draws, declared).items():
                if has_low_load(file):
                    found.append(outcome_of(pending.pop(file), system, file))
    assert not pending, f"the seeds {list(pending.values())} give no system at a low load"
    return sorted(found, key=lambda outcome: outcome.seed)


declared = Declarations(str(pathlib.Path(sys.argv[1]).resolve()))
count = int(sys.argv[2])
first_seed = int(sys.argv[3]) if len(sys.argv) > 3 else 1
kept = pathlib.Path(sys.argv[4]) if len(sys.argv) > 4 else None
with concurrent.futures.ThreadPoolExecutor(int(os.environ.get("NAPKIN_TEST_JOBS", "1"))) as pool:
    all_seeds = range(first_seed, first_seed + count)
    batches = pool.map(outcomes_of, (all_seeds[start:start + BATCH] for start in range(0, count, BATCH)))
    outcomes = list(itertools.chain.from_iterable(batches))

exceptions = [one for one in outcomes if one.reason]
failures = [one for one in outcomes if one.status != 0 and not one.reason]
for one in failures[:100 if kept else 5]:
    print(f"Seed {one.seed}: status {one.status}", *([] if kept else [json.dumps(one.system)]), one.text, sep="\n")
for reason, times in collections.Counter(re.sub(r"\w+_\d+\S*", "X", one.reason) for one in exceptions).most_common():
    print(f"{times} times: {reason}")
print(f"{count} systems, {len(exceptions)} exceptions with a reason, {len(failures)} failures")

parts = [part for one in outcomes for part in one.system["components"].values()]
if count >= 300:
    missing = {*declared.kinds, *declared.products} - {part.get(key) for part in parts for key in ("kind", "like")}
    assert not missing, f"no system has {missing}"
assert len(exceptions) <= max(EXCEPTIONS_MAX * count, 2), "too many exceptions"
sys.exit(1 if failures else 0)
