"""Selects drawn systems that work without faults, and keeps count of what they contain and of what was discarded."""

import collections
import concurrent.futures
import json
import os
import pathlib
import re
import subprocess
import tempfile
from collections.abc import Callable, Iterator, Sequence

from drawn_systems import Declarations, Draw, Node, write_valid

DRAWS_MAX = 100
BATCH = 25  # one start of the program validates so many files
BUSY_MAX = 0.3  # of each resource
WAITING_MAX = 20  # requests at the end
SIGNS_OF_LOAD = {"time_out", "overloaded", "refused", "reset"}
FORWARDERS = ("balancer", "dns")  # without a fault, they have no reason to fail all requests
# The largest share of the draws whose reason for a discard begins with a text.
DISCARDS_MAX = {"invalid": 0.03, "no answer": 0.02, "idle": 0.03, "high load": 0.22}


def call(declared: Declarations, command: str, file: pathlib.Path, *arguments: str) -> subprocess.CompletedProcess:
    return subprocess.run([declared.napkin, command, file.name, "-j", "1", *arguments], cwd=file.parent,
                          capture_output=True, text=True, check=False)


def features_of(node: Node) -> Iterator[str]:
    """Each key, alone and with its value. An address is cut to its last word, as in "do: reshard"."""
    if isinstance(node, list):
        for item in node:
            yield from features_of(item)
    elif isinstance(node, dict):
        for key, value in node.items():
            yield key
            if isinstance(value, str):
                yield f"{key}: {value.rpartition('.')[2]}"
            yield from features_of(value)


def lacks_copies(part: dict) -> bool:
    """A store that needs more copies than it has refuses all writes."""
    replicas = part.get("replicas")
    return isinstance(replicas, int) and part.get("in_sync_min", 1) > replicas


def ailment_of(result: dict, system: dict) -> str:
    """Why a run without faults is unhealthy; empty if it is healthy, or if nothing explains its failures."""
    requests = [operation["requests"] for operation in result["operations"]]
    instances = [instance for component in result["components"] for instance in component["instances"]]
    counts = requests + [operation["requests"] for instance in instances for operation in instance["operations"]]
    failures = [failure for one in counts for failure in one["failed"]]
    failures += [drop for component in result["components"] for drop in component.get("one_way", {}).get("dropped", [])]
    if signs := SIGNS_OF_LOAD & {failure["kind"] for failure in failures}:
        return f"high load: {min(signs)}"
    if any(one["in_flight"] >= WAITING_MAX for one in counts):
        return "high load: requests pile up"
    if any(resource["utilisation"] >= BUSY_MAX for instance in instances for resource in instance["resources"]):
        return "high load: a busy resource"
    if any(one["failed"] and not one["completed"] for one in requests):
        causes = [(failure["count"], f"no answer: {failure['kind']} from {component['kind']}")
                  for component in result["components"] for failure in component["failures_caused"]
                  if component["kind"] not in FORWARDERS]
        # A result does not list the parts of a provider.
        if not causes and any(failure["kind"] == "rate_limited" for failure in failures):
            return "no answer: rate_limited from a provider"
        if not causes and any(lacks_copies(part) for part in system["components"].values()):
            return "no answer: too few copies at a provider"
        return max(causes)[1] if causes else ""
    return "" if all(one["completed"] for one in requests) else "idle: an operation has no requests"


class Sample:
    """Each seed draws systems until one is valid and healthy."""

    def __init__(self, declared: Declarations, draw: type[Draw]) -> None:
        self.declared, self.draw = declared, draw
        self.kept: list[set[str]] = []  # the features of each system
        self.discarded: list[str] = []  # the reason for each system

    def reason_to_discard(self, file: pathlib.Path, system: dict) -> str:
        """A system that meets a defect of napkin is kept, so that the test reports it."""
        ended = call(self.declared, "run", file, "--json", "--set", "run.trace=false", "--max-events", "300k")
        if ended.returncode in (0, 1, 3):
            return ailment_of(json.loads(ended.stdout), system)
        return {2: "invalid: only the run refuses it", 4: "high load: too many events"}.get(ended.returncode, "")

    def try_batch(self, seeds: range, test: Callable) -> list:
        outcomes = {}
        with tempfile.TemporaryDirectory() as scratch:
            pending = {pathlib.Path(scratch, str(seed), "system.yaml"): seed for seed in seeds}
            for file in pending:
                file.parent.mkdir()
            for attempt in range(DRAWS_MAX):
                draws = {file: self.draw(self.declared, f"{seed} {attempt}", seed) for file, seed in pending.items()}
                valid = write_valid(draws, self.declared)
                for file, draw in draws.items():
                    if file not in valid:
                        self.discarded.append("invalid: " + re.sub(r"\w+_\d+\S*", "X", draw.last_mistake))
                    elif reason := draw.flaw_of(valid[file]) or self.reason_to_discard(file, valid[file]):
                        self.discarded.append(reason)
                    else:
                        seed = pending.pop(file)
                        self.kept.append(set(features_of(valid[file])))
                        outcomes[seed] = test(seed, valid[file], file)
        assert not pending, f"the seeds {list(pending.values())} give no healthy system"
        return [outcomes[seed] for seed in seeds]

    def try_each(self, seeds: range, test: Callable) -> list:
        """The results of test(seed, system, file), in the order of the seeds."""
        with concurrent.futures.ThreadPoolExecutor(int(os.environ.get("NAPKIN_TEST_JOBS", "1"))) as pool:
            batches = pool.map(lambda at: self.try_batch(seeds[at:at + BATCH], test), range(0, len(seeds), BATCH))
            return [outcome for batch in batches for outcome in batch]

    def systems_with(self, feature: str) -> int:
        return sum(feature in features for features in self.kept)

    def summary(self, features: Sequence[str]) -> str:
        return "\n".join([
            "Systems with " + ", ".join(f"{feature} ({self.systems_with(feature)})" for feature in features),
            f"Discarded {len(self.discarded)} of {len(self.discarded) + len(self.kept)} draws:",
            *(f"{times:5} {reason}" for reason, times in sorted(collections.Counter(self.discarded).items()))])

    def gaps(self, features: Sequence[str]) -> list[str]:
        """Missing features, and discards that exceed their share by more than two standard deviations."""
        gaps = [f"no system has {feature}" for feature in features if not self.systems_with(feature)]
        for start, share in DISCARDS_MAX.items():
            count = sum(reason.startswith(start) for reason in self.discarded)
            allowed = share * (len(self.discarded) + len(self.kept))
            if count > allowed + 2 * allowed ** 0.5:
                gaps.append(f"{count} draws are discarded, more than {share:.0%}: {start}")
        return gaps
