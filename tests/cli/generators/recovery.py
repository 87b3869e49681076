"""Generated systems at a low load recover from random faults.

Usage: recovery.py NAPKIN SYSTEMS [FIRST_SEED [FOLDER]]. Each system gets one seed of `napkin swarm --recovery`.
A system that does not recover is excused only if lasting_harm.py finds a reason in its keys and its faults, and napkin
names that reason too. At most 1% may be excused. FOLDER gets the scenarios that fail. The swarm chooses its own
permanent losses; losses.py tries them by independent rules.
"""

import collections
import dataclasses
import json
import pathlib
import re
import shutil
import sys

import yaml

from drawn_systems import Declarations
from healthy_sample import Sample, call
from lasting_harm import reasons_to_stay_down, reasons_to_stop_answering
from varied_systems import VariedDraw

EXCEPTIONS_MAX = 0.01
# Of 300 systems, at least one has each of these after their repairs.
FEATURES = ("group", "batch", "places", "holds", "population", "respond", "otherwise", "r: local", "w: local",
            "do: reshard", "by: splitting", "do: roll", "add", "remove", "machine", "links", "publish", "behind")


@dataclasses.dataclass
class Outcome:
    seed: int
    system: dict
    status: int
    text: str
    excuse: str


def explained(file: pathlib.Path) -> dict:
    """The keys of a scenario with those of its products and the defaults. Nothing is simulated."""
    return yaml.load(declared.output("explain", str(file)), yaml.CBaseLoader)


def excuse_of(seed: int, system: dict, file: pathlib.Path, status: int, text: str) -> str:
    """Empty unless the input explains the answer of napkin."""
    words = " ".join(text.split())
    if status == 3 and "no answer at the end" in words and "no answer even" not in words:
        return next(reasons_to_stop_answering(explained(file)["components"]), "")
    named = re.search(r"Reason: (.*?)\.(?: |$)", words)
    if status != 1 or not named:
        return ""
    # The swarm writes the scenario with only those faults that are needed for the failure.
    timeline = yaml.load(file.with_name(f"{file.stem}-{seed}.yaml").read_text(), yaml.CBaseLoader).get("timeline", [])
    reasons = reasons_to_stay_down(system, explained(file)["components"], timeline)
    return next((one.text for one in reasons if re.match(one.named_as, named[1])), "")


def outcome_of(seed: int, system: dict, file: pathlib.Path) -> Outcome:
    ended = call(declared, "swarm", file, "--recovery", "--seeds", "1", "--seed", str(seed), "--out", ".")
    if ended.returncode != 0 and kept:
        shutil.copytree(file.parent, kept / str(seed), dirs_exist_ok=True)
    text = ended.stdout + ended.stderr
    return Outcome(seed, system, ended.returncode, text, excuse_of(seed, system, file, ended.returncode, text))


declared = Declarations(str(pathlib.Path(sys.argv[1]).resolve()))
count = int(sys.argv[2])
first_seed = int(sys.argv[3]) if len(sys.argv) > 3 else 1
kept = pathlib.Path(sys.argv[4]) if len(sys.argv) > 4 else None
sample = Sample(declared, VariedDraw)
outcomes = sample.try_each(range(first_seed, first_seed + count), outcome_of)

exceptions = [one for one in outcomes if one.excuse]
failures = [one for one in outcomes if one.status != 0 and not one.excuse]
for one in failures[:100 if kept else 20]:
    print(f"Seed {one.seed}: status {one.status}, without a reason that both napkin and the input give",
          *([] if kept else [json.dumps(one.system)]), one.text, sep="\n")
for reason, times in collections.Counter(re.sub(r"\w+_\d+\S*", "X", one.excuse) for one in exceptions).most_common():
    print(f"{times} times: {reason}")
print(f"{count} systems, {len(exceptions)} exceptions with a reason, {len(failures)} failures")

wanted = [*FEATURES, *(f"kind: {kind}" for kind in declared.kinds), *(f"like: {one}" for one in declared.products)]
print(sample.summary(FEATURES))
gaps = sample.gaps(wanted if count >= 300 else [])
assert not gaps, gaps
assert len(exceptions) <= max(EXCEPTIONS_MAX * count, 2), "too many exceptions"
sys.exit(1 if failures else 0)
