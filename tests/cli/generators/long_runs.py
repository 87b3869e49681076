"""A run 30 times as long is the oracle of a short verdict. Only JSON and exit statuses are judged.

  a  If `check` has status 0, the long run misses no objective. A third of the systems must miss only there.
  b  `plan --survive` and `check` with the same kill agree on limits far below and far above a count.
  c  The load that `plan --max load` confirms passes the long run.
  d  A sound system has status 0 in `check`, and its long run misses no objective.
  e  If `check` names the settings that show a later miss, it has status 1 with them.

All objectives of a, c, d and e are percentiles, shares, levels or `== 0`.
"""

import argparse
import collections
import hashlib
import json
import operator
import pathlib
import subprocess
import sys
import tempfile

from slow_systems import Choices, counted_failure, slow_system

TIMES = 30
EVENTS_MAX = "20M"  # of a long run; most need about 1M
COMPARISONS = {"<": operator.lt, ">": operator.gt, "==": operator.eq}


class Trials:
    """Runs the program, and counts the outcomes by relation and mechanism."""

    def __init__(self, options, folder):
        self.options, self.folder = options, folder
        self.counts = collections.defaultdict(collections.Counter)
        self.totals = collections.defaultdict(collections.Counter)
        self.events = []

    def napkin(self, text, command, *options):
        """Returns the exit status and the JSON."""
        (self.folder / "it.yaml").write_text(text, encoding="utf-8")
        done = subprocess.run([self.options.napkin.resolve(), command, "it.yaml", "--json", "-q", "-j1", *options],
                              cwd=self.folder, capture_output=True, text=True, timeout=600, check=False)
        if done.returncode not in (0, 1, 3):
            raise ChildProcessError(f"{command} {' '.join(options)} has status {done.returncode}: {done.stderr}")
        return done.returncode, json.loads(done.stdout)

    def run(self, text, *options):
        """The objectives of one replication, from the cache if it has them."""
        key = hashlib.sha256(json.dumps([text, options]).encode()).hexdigest()
        file = self.options.cache and self.options.cache / f"{key}.json"
        if file and file.exists():
            result = json.loads(file.read_text(encoding="utf-8"))
        else:
            whole = self.napkin(text, "run", "--set=run.trace=false", f"--max-events={EVENTS_MAX}", *options)[1]
            result = {field: whole[field] for field in ("events", "expectations")}
            if file:
                file.with_suffix(".part").write_text(json.dumps(result), encoding="utf-8")
                file.with_suffix(".part").replace(file)
        self.events.append(result["events"])
        return result["expectations"]

    def long_misses(self, system, text, *options):
        objectives = self.run(text, f"--duration={TIMES * system.short}s", *options)
        return [one["text"] for one in objectives if one["verdict"] == "missed"]

    def count(self, relation, system, outcome):
        self.totals[relation][outcome] += 1
        for name in system.mechanisms:
            self.counts[relation, name][outcome] += 1

    def fail(self, relation, seed, system, text, outcome, details):
        """Ends the test, unless failing scenarios are kept."""
        self.count(relation, system, outcome)
        self.totals["all"]["failures"] += 1
        print(f"WRONG ({relation}) seed {seed}, {' and '.join(system.mechanisms)}: {outcome}: {details}", flush=True)
        if not self.options.keep:
            sys.exit(text)
        name = "_".join([relation, str(seed), *system.mechanisms])
        (self.options.keep / f"{name}.yaml").write_text(text, encoding="utf-8")

    def print_counts(self):
        rows = [(f"({relation}) {name}", counts) for (relation, name), counts in sorted(self.counts.items())]
        rows = rows if self.options.keep else []
        for title, counts in rows + sorted(self.totals.items()):
            print(f"{title:26}", ", ".join(f"{outcome}: {count}" for outcome, count in sorted(counts.items())))
        print(f"The largest run had {max(self.events, default=0)} events, and all runs had {sum(self.events)}.")


def holds(objective):
    """Whether the measured value is within its limit, however wide its interval is."""
    value = objective["value"]
    return value is not None and COMPARISONS[objective["comparison"]](value, objective["limit"])


def check_verdict(trials, system, text):
    """Yields the failures of the relations a and e."""
    status, answer = trials.napkin(text, "check")
    missed = trials.long_misses(system, text)
    trials.count("a", system, f"status {status}")
    if missed and all(map(holds, trials.run(text))):
        trials.count("a", system, "only the long run misses")
    if status == 0 and missed:
        yield "a", text, "false pass", missed
    named = {notice.get("values", {}).get("settings") for notice in answer["scenarios"][0]["notices"]
             if notice["code"] == "later_overload"}
    for settings in sorted(filter(None, named)):
        status = trials.napkin(text, "check", *(f"--set={pair}" for pair in settings.split()))[0]
        trials.count("e", system, f"status {status}")
        if status != 1:
            yield "e", text, "miss not shown", f"status {status} with {settings}"


def check_sound(trials, system, text):
    """Yields the failures of the relation d. A miss of the long run means that the arithmetic is wrong."""
    status, answer = trials.napkin(text, "check")
    trials.count("d", system, f"status {status}")
    if missed := trials.long_misses(system, text):
        yield "d", text, "not sound", missed
    elif status != 0:
        objectives = answer["scenarios"][0]["objectives"]
        yield "d", text, "false alarm", [one["text"] for one in objectives if one["verdict"] != "met"]


def check_capacity(trials, system, text):
    """Yields the failures of the relation c. A plan that confirms no load promises nothing."""
    plan = trials.napkin(text, "plan", "--max", "load")[1]
    load = plan["load"]
    trials.count("c", system, "confirmed" if load else "no load")
    if load and (missed := trials.long_misses(system, text, f"--load={load}/s")):
        yield "c", text, "false capacity", f"{missed} at {load}/s"


def check_counts(trials, system, part, count):
    """Yields the failures of the relation b. The limits are a fifth of the true count, and five times that count."""
    def limited(limit):
        system.expect = [f"{count} < {limit}"]
        return system.text(f"The death of {part}")

    true_count = trials.run(limited(1), f"--kill={part}@10s")[0]["value"]
    assert true_count >= 20, f"{count} is only {true_count} in {limited(1)}"
    for limit, expected in ((round(true_count / 5), "missed"), (round(5 * true_count), "met")):
        text = limited(limit)
        case = trials.napkin(text, "plan", "--survive", part)[1]["cases"][0]
        checked = trials.napkin(text, "check", f"--set={case['setting']}")[1]["verdict"]
        trials.count("b", system, "limits")
        if not case["verdict"] == checked == expected:
            yield "b", text, "disagreement", (f"{count} is {true_count} and its limit {limit}; --survive says "
                                              f"{case['verdict']}, and check {checked} with {case['setting']}")


def cases_of(trials, declared):
    """Yields the relation, the seed, the system and its failures. Relation c takes every seventh seed."""
    count, first = trials.options.count, trials.options.first
    few = -(-count // 40)
    seeds = {"a": range(first, first + count), "d": range(first + count // 2, first + count // 2 + -(-count // 2)),
             "b": range(first, first + few), "c": range(first, first + 7 * few, 7)}
    tests = {"a": check_verdict, "c": check_capacity, "d": check_sound}
    for relation in trials.options.relations:
        for seed in seeds[relation]:
            if relation == "b":
                system, part, measure = counted_failure(declared, seed)
                yield relation, seed, system, check_counts(trials, system, part, measure)
            else:
                system = slow_system(declared, seed, is_sound=relation == "d")
                yield relation, seed, system, tests[relation](trials, system, system.text(f"Seed {seed}"))


def parsed_options():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("napkin", type=pathlib.Path)
    parser.add_argument("count", type=int, help="systems for a and e; d gets half as many, and b and c a fortieth")
    parser.add_argument("first", type=int, nargs="?", default=0, help="the first seed")
    parser.add_argument("--relations", nargs="+", choices=list("abcd"), default=list("adbc"), help="a includes e")
    parser.add_argument("--keep", type=pathlib.Path, metavar="FOLDER",
                        help="write failing scenarios there, go on, and print the counts of each mechanism")
    parser.add_argument("--cache", type=pathlib.Path, metavar="FOLDER",
                        help="keep the verdicts of `run` there for any build; empty it when a model has changed")
    return parser.parse_args()


def main():
    options = parsed_options()
    for folder in filter(None, (options.keep, options.cache)):
        folder.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory() as scratch:
        trials = Trials(options, pathlib.Path(scratch))
        for relation, seed, system, failures in cases_of(trials, Choices(str(options.napkin.resolve()))):
            try:
                for broken, text, outcome, details in failures:
                    trials.fail(broken, seed, system, text, outcome, details)
            except ChildProcessError as error:
                text = (trials.folder / "it.yaml").read_text(encoding="utf-8")
                trials.fail(relation, seed, system, text, "no answer", error)
    trials.print_counts()
    late = trials.totals["a"]["only the long run misses"]
    assert "a" not in options.relations or 3 * late >= options.count, f"only {late} systems miss late"
    return 1 if trials.totals["all"]["failures"] else 0


if __name__ == "__main__":
    sys.exit(main())
