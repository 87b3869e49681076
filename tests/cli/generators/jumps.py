"""The exact run is the oracle of a run that skips quiet time. Only JSON is judged.

  a  No command passes an objective if the value of the exact replications misses its limit. A command with one
     replication is excused if that replication passes without jumps too.
  b  p50, p99, the utilisation of the busiest component and the length of the outages are within 5%, and the mean fleet
     is within 2%, or else within the spread of exact runs with several seeds. Lumpy systems are exempt, because a run
     may leave out the harm that fits into the margin of an objective.
  c  At least 60% of the systems skip more than half of their time. Unsound lumpy systems do not count.
  d  An ordinary quiet system and a sound lumpy one have status 0 in `check`, if their limits leave clear room.
  e  A lumpy system is as it was drawn. An unsound one misses an objective that holds in most spans of five minutes.
  f  Each class of lumps in the schema has a family, and the keys of each family have its class.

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
from lumpy_systems import DELAYS, LumpySystem, declared_classes, disagreements, lumpy_system
from quiet_systems import QuietSystem, quiet_system
from slow_systems import Choices

Json = dict[str, Any]

TOLERANCES = {"p50": 0.05, "p99": 0.05, "utilisation": 0.05, "outage": 0.05, "fleet": 0.02}
OF_FIRST_REPLICATION = ("outage", "fleet")
JUMPING_SHARE_MIN = 0.6
MISSED_FACTORS = (0.5, 0.8, 0.9)  # of a limit to the exact value
MET_FACTORS = (1.1, 1.2, 2)
# These limits serve the exact run, and any measure whose exact value is zero or missing.
FIRST_LIMITS = {"error_rate": "< 0.1%", "utilisation": "< 90%", "hit_ratio": "> 10%", "failed": "< 1",
                "availability": "> 99.9%"}
ROOM = 2  # of the limits of a sound system to its exact values
ERROR_ROOM = 0.005  # further room for a share of failures
SPANS = 15  # of five minutes each, spread over a lumpy run
TIMES_LONGER = 12  # no command can afford an exact run of this length
CHECKS = ("check --skip-quiet", "check --duration={long}")
# These cost more, so the unsound lumpy systems take them in turn.
FURTHER_COMMANDS = ("check --duration=5min", "why --skip-quiet", "check --duration=5min", "plan --fix --skip-quiet")


@dataclasses.dataclass
class Outcome:
    line: str
    skipped_share: float = 0
    exact_events: int = 0
    jumping_events: int = 0
    missed: int = 0
    should_jump: bool = True
    text: str = ""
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

    def passes(self, text: str, command: str) -> bool:
        status, answer = self.napkin(text, *command.split())
        return answer["before"] == "met" if command.startswith("plan") else status == 0

    def checked(self, text: str, option: str) -> list[Json]:
        return self.napkin(text, "check", option)[1]["scenarios"][0]["objectives"]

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


def false_passes(command: str, exact: list[Json], jumping: list[Json]) -> list[str]:
    return [f"(a) {command}: {one['text']} is MET with {one['value']}, but the exact value is {true['value']} "
            f"({true['lowest']} to {true['highest']})"
            for true, one in zip(exact, jumping, strict=True)
            if one["verdict"] == "met" and not holds(true | {"limit": one.get("limit", true["limit"])})]


def passes_of_check(runs: Runs, text: str, exact: list[Json]) -> list[str]:
    """`check` may have only one replication. What that one meets without jumps too is no fault of a jump."""
    jumping = runs.checked(text, "--skip-quiet")
    if not false_passes("check", exact, jumping):
        return []
    unmet = [number for number, one in enumerate(runs.checked(text, "--exact")) if one["verdict"] != "met"]
    return false_passes("check", [exact[number] for number in unmet], [jumping[number] for number in unmet])


def false_alarms(runs: Runs, text: str, command: str) -> list[str]:
    status, answer = runs.napkin(text, *command.split())
    unmet = [f"{one['text']} is {one['verdict']} {one['reason']}".rstrip()
             for one in answer["scenarios"][0]["objectives"] if one["verdict"] != "met"]
    return [f"(d) {command} has status {status}: {'; '.join(unmet)}"] if status else []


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


def compared(exact: Json, jumping: Json, words: str, text: str) -> Outcome:
    line = (f"skipped {jumping['skipped_share']:4.0%}, gain {exact['events'] / jumping['events']:5.1f}, {words}  "
            f"{jumping['refusal']}")
    return Outcome(line, jumping["skipped_share"], exact["events"], jumping["events"], text=text)


def quiet_outcome(runs: Runs, system: QuietSystem) -> Outcome:
    replications = f"--set=run.replications={runs.options.seeds}"
    first_text = system.text_with([first_objective(one) for one in system.measures])
    exact = runs.exact(first_text, replications)
    fixed, measured = exact["objectives"][:len(system.expect)], exact["objectives"][len(system.expect):]
    drawn = objectives_of(system, measured)
    text = system.text_with([one["text"] for one in drawn])
    jumping = runs.jumping(text, replications)
    worst, failures = compare_figures(runs, (first_text, text), exact, jumping)
    outcome = compared(exact, jumping, worst, text)
    outcome.missed = sum(not holds(one) for one in fixed + drawn)
    outcome.failures = false_passes("run", fixed + drawn, jumping["objectives"]) + failures
    outcome.failures += passes_of_check(runs, text, fixed + drawn)
    if not system.is_dangerous and all(map(holds, fixed)):
        roomy = system.text_with([with_room(measure, one) for measure, one in zip(system.measures, measured)
                                  if measure.endswith("(get)") and one["value"] is not None])
        # A percentile at the edge of an outage varies so much that even the exact check finds no room.
        if (alarms := false_alarms(runs, roomy, CHECKS[0])) and runs.passes(roomy, "check --exact"):
            outcome.text = outcome.text if outcome.failures else roomy
            outcome.failures += alarms
    return outcome


def harm_of(objective: Json) -> float:
    """A value that grows with the harm. A percentile has no value if too many requests fail."""
    value = objective["value"]
    return math.inf if value is None else 1 - value if objective["comparison"] == ">" else value


def allowing(measure: str, exact: Json, harm: float) -> str:
    if exact["unit"] == "ns":
        return f"{measure} < {harm:.0f}ns"
    return f"{measure} {exact['comparison']} {100 * (1 - harm if exact['comparison'] == '>' else harm):.4f}%"


def with_room(measure: str, exact: Json) -> str:
    """The highest lag varies much more than other measures, and a run jumps only far below its limit."""
    room = 10 if measure.startswith("lag") else ROOM
    return allowing(measure, exact, room * harm_of(exact) + ERROR_ROOM * (exact["unit"] == "ratio"))


def missed_only_by_lumps(runs: Runs, system: LumpySystem, measured: list[Json]) -> list[str]:
    """Objectives whose limit lies clearly between the exact values of five usual minutes and of the whole run."""
    starts = range(300, system.short - 300, system.short // SPANS)
    spans = [first_objective(measure.replace(")", f", {start}s..{start + 300}s)"))
             for measure in system.measures for start in starts]
    values = runs.exact(system.text_with(spans), "--set=run.replications=1")["objectives"]
    draw, objectives = random.Random(f"limits {system.seed}"), []
    for number, (measure, exact) in enumerate(zip(system.measures, measured, strict=True)):
        usual = statistics.median(map(harm_of, values[number * len(starts):(number + 1) * len(starts)]))
        whole = min(harm_of(exact), 100 * usual) if measure in DELAYS else harm_of(exact)
        if whole > 1.8 * usual:
            objectives.append(allowing(measure, exact, usual + draw.uniform(0.25, 0.5) * (whole - usual)))
    return objectives


def lumpy_passes(runs: Runs, system: LumpySystem, text: str, commands: list[str]) -> list[str]:
    """A single exact run may have few lumps by luck. If it passes too, only the longer run is judged."""
    passing = [command for command in commands if runs.passes(text, command)]
    if passing and runs.passes(text, "run --exact"):
        passing = [command for command in passing if command == CHECKS[1].format(long=longer(system))]
    return [f"(a) {command} passes" for command in passing]


def longer(system: LumpySystem) -> str:
    return f"{TIMES_LONGER * system.short}s"


def lumpy_outcome(runs: Runs, system: LumpySystem) -> Outcome:
    """An unsound system gets one objective, so that no other one hides a false pass in the status."""
    first_text = system.text_with([first_objective(one) for one in system.measures])
    exact = runs.exact(first_text, f"--set=run.replications={runs.options.seeds}")
    if system.is_sound:
        objectives = [with_room(*pair) for pair in zip(system.measures, exact["objectives"], strict=True)]
        is_as_drawn = all(harm_of(one) < (5e9 if one["unit"] == "ns" else 0.05) for one in exact["objectives"])
    else:
        objectives = missed_only_by_lumps(runs, system, exact["objectives"])
        is_as_drawn = bool(objectives)
    if not is_as_drawn:
        values = [one["value"] for one in exact["objectives"]]
        return Outcome("", text=first_text, failures=[f"(e) the exact values of {system.measures} are {values}"])
    objectives = objectives if system.is_sound else [random.Random(system.seed).choice(objectives)]
    text = system.text_with(objectives)
    jumping = runs.jumping(text, "--set=run.replications=1")
    outcome = compared(exact | {"events": exact["events"] // runs.options.seeds}, jumping,
                       f"{'sound' if system.is_sound else objectives[0]:19}", text)
    outcome.should_jump, outcome.missed = system.is_sound, int(not system.is_sound)
    commands = [command.format(long=longer(system)) for command in CHECKS]
    if system.is_sound:
        outcome.failures = [alarm for command in commands for alarm in false_alarms(runs, text, command)]
        return outcome
    if system.shape == "constant" and system.seed % 4 == 2:
        commands.append(FURTHER_COMMANDS[system.seed // 4 % len(FURTHER_COMMANDS)])
    if jumping["objectives"][0]["verdict"] == "met":
        commands.insert(0, "run --skip-quiet")
    outcome.failures = lumpy_passes(runs, system, text, commands)
    return outcome


def outcome_of(options: argparse.Namespace, system: QuietSystem) -> Outcome:
    with tempfile.TemporaryDirectory() as scratch:
        runs = Runs(options, pathlib.Path(scratch))
        try:
            outcome = lumpy_outcome(runs, system) if isinstance(system, LumpySystem) else quiet_outcome(runs, system)
        except ChildProcessError as error:
            outcome = Outcome("", text=(runs.folder / "it.yaml").read_text(encoding="utf-8"),
                              failures=[f"no answer: {error}"])
    outcome.line = f"{system.seed:3} {' '.join(system.labels):31} {outcome.line}"
    if options.keep and (outcome.failures or outcome.should_jump and outcome.skipped_share <= 0.5):
        (options.keep / f"{system.seed}_{'_'.join(system.labels)}.yaml").write_text(outcome.text, encoding="utf-8")
    return outcome


def parsed_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("napkin", type=pathlib.Path)
    parser.add_argument("count", type=int, help="quiet systems")
    parser.add_argument("--lumpy", type=int, metavar="COUNT",
                        help="lumpy systems; default: three for five quiet ones, if the program declares lumps")
    parser.add_argument("--seeds", type=int, default=5, help="replications of each run")
    parser.add_argument("--first", type=int, default=0, help="the seed of the first system of each sort")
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
    classes = declared_classes(declared)
    lumpy = options.lumpy if options.lumpy is not None else options.count * 3 // 5 if classes else 0
    systems += [lumpy_system(declared, seed) for seed in range(options.first, options.first + lumpy)]
    undeclared = disagreements(declared) if classes else []
    for words in undeclared:
        print(f"WRONG (f) {words}")
    outcomes = []
    with concurrent.futures.ThreadPoolExecutor(options.jobs) as pool:
        for outcome in pool.map(lambda system: outcome_of(options, system), systems):
            print(outcome.line.rstrip(), *(f"    WRONG {one}" for one in outcome.failures), sep="\n", flush=True)
            outcomes.append(outcome)
    jumped = sum(one.skipped_share > 0.5 for one in outcomes)
    wrong = sum(bool(one.failures) for one in outcomes)
    print(f"Of {len(outcomes)} systems, {jumped} jumped and {wrong} were wrong. "
          f"The exact runs missed {sum(one.missed for one in outcomes)} objectives.")
    passes, alarms = (sum(any(words.startswith(relation) for words in one.failures) for one in outcomes)
                      for relation in ("(a)", "(d)"))
    print(f"{passes} systems had a false pass, and {alarms} sound ones did not have status 0.")
    print(f"The exact replications had {sum(one.exact_events for one in outcomes):,} events, "
          f"and the jumping ones {sum(one.jumping_events for one in outcomes):,}.")
    expected = [one for one in outcomes if one.should_jump]
    too_few = sum(one.skipped_share > 0.5 for one in expected) < JUMPING_SHARE_MIN * len(expected)
    if too_few:
        print(f"WRONG (c) fewer than {JUMPING_SHARE_MIN:.0%} of the systems skip more than half of their time")
    return int(too_few or wrong > 0 or bool(undeclared))


if __name__ == "__main__":
    sys.exit(main())
