"""Generated systems at a low load recover from random faults.

Usage: recovery.py NAPKIN SYSTEMS [FIRST_SEED [FOLDER]]. Each system gets one seed of `napkin swarm --recovery`.
A system that does not recover needs a reason that napkin names, and at most 5% may have one. FOLDER gets the scenarios
that fail. The swarm chooses its own permanent losses; losses.py tries them by independent rules.
"""

import collections
import dataclasses
import json
import pathlib
import re
import shutil
import sys

from drawn_systems import Declarations
from healthy_sample import Sample, call
from varied_systems import VariedDraw

EXCEPTIONS_MAX = 0.05
# Of 300 systems, at least one has each of these after their repairs.
FEATURES = ("group", "batch", "places", "holds", "population", "respond", "otherwise", "r: local", "w: local",
            "do: reshard", "by: splitting", "do: roll", "add", "remove", "machine", "links", "publish", "behind")


@dataclasses.dataclass
class Outcome:
    seed: int
    system: dict
    status: int
    text: str

    @property
    def reason(self) -> str:
        if self.status == 3 and "no answer at the end" in self.text and "no answer even" not in self.text:
            return "a longer run stops answering even without faults"  # as when a queue without consumers fills
        found = re.search(r"Reason: (.*?)\.(?: |$)", " ".join(self.text.split()))
        return found[1] if found and self.status == 1 else ""


def outcome_of(seed: int, system: dict, file: pathlib.Path) -> Outcome:
    ended = call(declared, "swarm", file, "--recovery", "--seeds", "1", "--seed", str(seed), "--out", ".")
    if ended.returncode != 0 and kept:
        shutil.copytree(file.parent, kept / str(seed), dirs_exist_ok=True)
    return Outcome(seed, system, ended.returncode, ended.stdout + ended.stderr)


declared = Declarations(str(pathlib.Path(sys.argv[1]).resolve()))
count = int(sys.argv[2])
first_seed = int(sys.argv[3]) if len(sys.argv) > 3 else 1
kept = pathlib.Path(sys.argv[4]) if len(sys.argv) > 4 else None
sample = Sample(declared, VariedDraw)
outcomes = sample.try_each(range(first_seed, first_seed + count), outcome_of)

exceptions = [one for one in outcomes if one.reason]
failures = [one for one in outcomes if one.status != 0 and not one.reason]
for one in failures[:100 if kept else 20]:
    print(f"Seed {one.seed}: status {one.status}", *([] if kept else [json.dumps(one.system)]), one.text, sep="\n")
for reason, times in collections.Counter(re.sub(r"\w+_\d+\S*", "X", one.reason) for one in exceptions).most_common():
    print(f"{times} times: {reason}")
print(f"{count} systems, {len(exceptions)} exceptions with a reason, {len(failures)} failures")

wanted = [*FEATURES, *(f"kind: {kind}" for kind in declared.kinds), *(f"like: {one}" for one in declared.products)]
print(sample.summary(FEATURES))
gaps = sample.gaps(wanted if count >= 300 else [])
assert not gaps, gaps
assert len(exceptions) <= max(EXCEPTIONS_MAX * count, 2), "too many exceptions"
sys.exit(1 if failures else 0)
