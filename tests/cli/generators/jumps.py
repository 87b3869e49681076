"""The exact run is the oracle of a run that skips quiet time. Only JSON is judged.

  a  No objective is MET in the jumping run if the value of the exact replications misses its limit.
  b  p50, p99, the utilisation of the busiest component and the length of the outages are within 5%, and the mean fleet
     is within 2%, or else within the spread of exact runs with several seeds.
  c  At least 60% of the systems skip more than half of their time.

The limits lie on both sides of the exact values. They do not change an exact run, so that run is made only once.
"""

import argparse
import concurrent.futures
import dataclasses
import hashlib
import json
import math
import pathlib
import random
import re
import statistics
import sys
import tempfile
from typing import Any

from long_runs import Trials, holds
from quiet_systems import QuietSystem, quiet_system
from slow_systems import Choices

Json = dict[str, Any]

TOLERANCES = {"p50": 0.05, "p99": 0.05, "utilisation": 0.05, "outage": 0.05, "fleet": 0.02}
OF_FIRST_REPLICATION = ("outage", "fleet")
JUMPING_SHARE_MIN = 0.6
MISSED_FACTORS = (0.5, 0.8, 0.9)  # of a limit to the exact value
MET_FACTORS = (1.1, 1.2, 2)
# These limits serve the exact run, and any measure whose exact value is zero or missing.
FIRST_LIMITS = {"error_rate": "< 0.1%", "utilisation": "< 90%", "hit_ratio": "> 10%", "failed": "< 1"}


@dataclasses.dataclass
class Outcome:
    line: str
    skipped_share: float = 0
    exact_events: int = 0
    jumping_events: int = 0
    missed: int = 0
    failures: list[str] = dataclasses.field(default_factory=list)


class Runs(Trials):
    """Runs one system exactly or with jumps, and keeps what the relations need."""

    def summary(self, text: str, *options: str) -> Json:
        result = self.napkin(text, "run", "--set=run.trace=false", *options)[1]
        return {"events": result["events"] + result.get("pilot_events", 0), "objectives": result["expectations"],
                "skipped_share": 1 - result.get("simulated_ns", result["duration_ns"]) / result["duration_ns"],
                "refusal": result.get("skip_refusal", ""), "figures": figures_of(result),
                "utilisations": {one["name"]: utilisation_of(one) for one in result["components"]}}

    def jumping(self, text: str, option: str) -> Json:
        return self.summary(text, "--skip-quiet", option)

    def exact(self, text: str, option: str) -> Json:
        if not self.options.cache:
            return self.summary(text, *self.options.exact, option)
        file = self.options.cache / f"{hashlib.sha256(json.dumps([text, option]).encode()).hexdigest()}.json"
        if not file.exists():
            summary = self.summary(text, *self.options.exact, option)
            file.with_suffix(".part").write_text(json.dumps(summary), encoding="utf-8")
            file.with_suffix(".part").replace(file)
        return json.loads(file.read_text(encoding="utf-8"))


def utilisation_of(component: Json) -> float:
    return max((resource["utilisation"] for instance in component["instances"] for resource in instance["resources"]
                if resource["name"] in ("cores", "disk")), default=0)


def figures_of(result: Json) -> dict[str, float]:
    """The percentiles are those of successful requests, so an outage does not take them away."""
    latency = next(one["latency"] for one in result["operations"] if one["name"] == "get")
    outage = sum(one["until_ns"] - one["since_ns"] for one in result["episodes"] if one["operation"] == "get")
    figures = {"p50": latency["p50_ns"] or 0, "p99": latency["p99_ns"] or 0, "outage": outage}
    components = {one["name"]: one for one in result["components"]}
    if "hpa" in components:
        sizes = next((one["values"] for one in components["api"]["series"] if one["name"] == "instances"), None)
        figures["fleet"] = statistics.mean(sizes) if sizes else len(components["api"]["instances"])
    return figures


def first_objective(measure: str) -> str:
    return f"{measure} {FIRST_LIMITS.get(measure.split('(')[0], '< 1s')}"


def limited(measure: str, exact: Json, factor: float) -> Json:
    """The exact result of an objective with another limit. It is missed if the factor is below 1."""
    if not exact["value"]:
        return exact
    is_upper = exact["comparison"] == "<"
    limit = exact["value"] * factor if is_upper else min(exact["value"] / factor, 0.999)
    words = {"ns": f"{limit:.0f}ns", "ratio": f"{100 * min(limit, 1):.6f}%"}.get(exact["unit"], f"{math.ceil(limit)}")
    return exact | {"text": f"{measure} {exact['comparison']} {words}", "limit": limit}


def objectives_of(system: QuietSystem, measured: list[Json]) -> list[Json]:
    """Each measure gets a limit on one side. A danger must not escape by luck, so it gets a limit on each side."""
    draw = random.Random(f"limits {system.seed}")
    sides = [MISSED_FACTORS, MET_FACTORS] if system.is_dangerous else [MISSED_FACTORS + MET_FACTORS]
    objectives = [limited(measure, exact, draw.choice(factors))
                  for measure, exact in zip(system.measures, measured, strict=True) for factors in sides]
    return list({one["text"]: one for one in objectives}.values())


def false_passes(exact: list[Json], jumping: list[Json]) -> list[str]:
    return [f"(a) {one['text']} is MET with {one['value']}, but the exact value is {true['value']} "
            f"({true['lowest']} to {true['highest']})"
            for true, one in zip(exact, jumping, strict=True)
            if one["verdict"] == "met" and not holds(true | {"limit": one["limit"]})]


def deviation(exact: float, jumping: float) -> float:
    return (jumping - exact) / exact if exact else math.inf if jumping else 0


def compare_figures(runs: Runs, texts: tuple[str, str], exact: Json, jumping: Json) -> tuple[str, list[str]]:
    """The worst deviation in words, and the failures of the relation b.

    A result has no spread of these figures, and some of them come from its first replication only. So a figure beyond
    its tolerance is judged with single runs, which give the spread and the means.
    """
    busiest = max(exact["utilisations"], key=exact["utilisations"].get)

    def figure(summary: Json, name: str) -> float:
        return summary["utilisations"][busiest] if name == "utilisation" else summary["figures"][name]

    pairs = {name: (figure(exact, name), figure(jumping, name)) for name in ("utilisation", *exact["figures"])}
    doubtful = [name for name, pair in pairs.items() if abs(deviation(*pair)) > TOLERANCES[name]]
    seeds = [f"--seed={seed}" for seed in range(1, runs.options.seeds + 1)]
    exact_runs = [runs.exact(texts[0], seed) for seed in seeds if doubtful]
    jumping_runs = [runs.jumping(texts[1], seed) for seed in seeds if set(doubtful) & set(OF_FIRST_REPLICATION)]
    failures = []
    for name in doubtful:
        values = [figure(one, name) for one in exact_runs]
        if name in OF_FIRST_REPLICATION:
            pairs[name] = statistics.mean(values), statistics.mean(figure(one, name) for one in jumping_runs)
        true, estimate = pairs[name]
        if abs(estimate - true) > max(TOLERANCES[name] * true, max(values) - min(values)):
            failures.append(f"(b) {name} is {estimate:.4g} instead of {true:.4g}; "
                            f"single exact runs have {min(values):.4g} to {max(values):.4g}")
    worst = max(pairs, key=lambda name: abs(deviation(*pairs[name])) / TOLERANCES[name])
    return f"{worst:>11} {deviation(*pairs[worst]):+7.1%}", failures


def outcome_of(options: argparse.Namespace, system: QuietSystem) -> Outcome:
    title = f"{system.seed:3} {' '.join(system.labels):28}"
    replications = f"--set=run.replications={options.seeds}"
    text = first_text = system.text_with([first_objective(one) for one in system.measures])
    with tempfile.TemporaryDirectory() as scratch:
        runs = Runs(options, pathlib.Path(scratch))
        try:
            exact = runs.exact(first_text, replications)
            fixed = exact["objectives"][:len(system.expect)]
            drawn = objectives_of(system, exact["objectives"][len(fixed):])
            text = system.text_with([one["text"] for one in drawn])
            jumping = runs.jumping(text, replications)
            worst, failures = compare_figures(runs, (first_text, text), exact, jumping)
        except ChildProcessError as error:
            outcome = Outcome(title, failures=[f"no answer: {error}"])
        else:
            line = (f"{title} skipped {jumping['skipped_share']:4.0%}, gain {exact['events'] / jumping['events']:5.1f},"
                    f" {worst}  {jumping['refusal']}")
            outcome = Outcome(line, jumping["skipped_share"], exact["events"], jumping["events"],
                              sum(not holds(one) for one in fixed + drawn),
                              false_passes(fixed + drawn, jumping["objectives"]) + failures)
    if options.keep and (outcome.failures or outcome.skipped_share <= 0.5):
        (options.keep / f"{system.seed}_{'_'.join(system.labels)}.yaml").write_text(text, encoding="utf-8")
    return outcome


def parsed_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("napkin", type=pathlib.Path)
    parser.add_argument("count", type=int, help="systems")
    parser.add_argument("--seeds", type=int, default=5, help="replications of each run")
    parser.add_argument("--first", type=int, default=0, help="the seed of the first system")
    parser.add_argument("--jobs", type=int, default=1, help="systems that run at the same time")
    parser.add_argument("--keep", type=pathlib.Path, metavar="FOLDER",
                        help="write the scenarios there that fail or do not jump")
    parser.add_argument("--cache", type=pathlib.Path, metavar="FOLDER",
                        help="keep the exact results there for any build; empty it when a model has changed")
    return parser.parse_args()


def main() -> int:
    options = parsed_options()
    for folder in filter(None, (options.keep, options.cache)):
        folder.mkdir(parents=True, exist_ok=True)
    declared = Choices(str(options.napkin.resolve()))
    options.exact = re.findall(r"--exact\b", declared.output("run", "--help"))[:1]  # older programs are always exact
    systems = [quiet_system(declared, seed) for seed in range(options.first, options.first + options.count)]
    outcomes = []
    with concurrent.futures.ThreadPoolExecutor(options.jobs) as pool:
        for outcome in pool.map(lambda system: outcome_of(options, system), systems):
            print(outcome.line.rstrip(), *(f"    WRONG {one}" for one in outcome.failures), sep="\n", flush=True)
            outcomes.append(outcome)
    jumped = sum(one.skipped_share > 0.5 for one in outcomes)
    wrong = sum(bool(one.failures) for one in outcomes)
    print(f"Of {len(outcomes)} systems, {jumped} jumped and {wrong} were wrong. "
          f"The exact runs missed {sum(one.missed for one in outcomes)} objectives.")
    print(f"The exact replications had {sum(one.exact_events for one in outcomes):,} events, "
          f"and the jumping ones {sum(one.jumping_events for one in outcomes):,}.")
    too_few = jumped < JUMPING_SHARE_MIN * len(outcomes)
    if too_few:
        print(f"WRONG (c) fewer than {JUMPING_SHARE_MIN:.0%} of the systems skip more than half of their time")
    return int(too_few or wrong > 0)


if __name__ == "__main__":
    sys.exit(main())
