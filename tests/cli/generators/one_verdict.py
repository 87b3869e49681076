"""All commands judge a system in the same way. Half of the systems of judged_systems.py are unsound.

  verdicts  No command passes a design that `check` refuses at the same load, except `run` with a doubt.
            `run`, `why`, `sweep` and `compare` also find no miss in a design that `check` passes.
  check     It refuses each unsound system, and passes each sound one.
  full at   The loads at which a part is full, by `run`, `estimate`, `plan --max` and arithmetic, are within 10%.

A command that a budget stops has not agreed. Each stop is listed, and stops in over a tenth of the systems fail.
"""

import argparse
import collections
import json
import os
import pathlib
import re
import resource
import subprocess
import sys
import tempfile

from judged_systems import API_CORES, JudgedSystem
from slow_systems import Choices

FULL_AT_RATIO_MAX = 1.1
BELOW_CONFIRMED = 0.95
STOPPED_SHARE_MAX = 0.1
STOPPED = 4  # exit status
# An overload, a healthy system, an intended limiter, a kill, and a periodic job.
SAMPLE = (0, 3, 5, 9, 18)


class NoAnswer(Exception):
    """A command was stopped, or has failed."""

    def __init__(self, status, text):
        super().__init__(text)
        self.status = status


class Questions:
    """Asks the commands about one system. Each question returns how its command contradicts `check`, if it does."""

    def __init__(self, options, folder, system, text):
        self.options, self.folder, self.system = options, folder, system
        (folder / "it.yaml").write_text(text, encoding="utf-8")
        self.is_refused = False
        self.passes = set()  # the commands that have passed the system
        self.reports = {}

    def napkin(self, command, *options):
        """The exit status and the JSON."""
        done = subprocess.run([self.options.napkin, command, "it.yaml", *options, "--json", "-q", "-j1",
                               f"--max-events={self.options.max_events}"],
                              cwd=self.folder, capture_output=True, text=True, timeout=600, check=False)
        if done.returncode not in (0, 1, 3):
            raise NoAnswer(done.returncode, f"{' '.join([command, *options])} has status {done.returncode}: "
                                            f"{done.stderr[-300:].strip()}")
        return done.returncode, json.loads(done.stdout)

    def contradicts(self, name, has_passed, *same_design):
        """`same_design` are the options with which `check` gets what the command has judged."""
        if has_passed:
            self.passes.add(name)
        is_wrong = has_passed and self.is_refused and (not same_design or self.napkin("check", *same_design)[0] != 0)
        return f"it passes what {' '.join(['check', *same_design])} refuses" if is_wrong else None

    def blames(self, has_missed):
        return "it finds a miss in what check passes" if has_missed and not self.is_refused else None

    def check(self):
        status, _ = self.napkin("check")
        self.is_refused = status != 0
        if not self.is_refused:
            self.passes.add("check")
        return f"it has status {status}" if self.is_refused == self.system.is_sound else None

    def run(self):
        status, self.reports["run"] = self.napkin("run")
        has_doubt = any(one["consequence"] == "doubt" for one in self.reports["run"]["notices"])
        return self.contradicts("run", status == 0 and not has_doubt) or self.blames(status == 1)

    def why(self):
        status, _ = self.napkin("why")
        return self.contradicts("why", status == 0) or self.blames(status == 1)

    def sweep(self):
        points = self.napkin("sweep", "--vary", "run.seed=1,2", "--force")[1]["points"]
        assert len(points) == 2, points
        found = [self.contradicts("sweep", one["verdict"] == "met", f"--seed={one['values'][0]}") for one in points]
        return next(filter(None, found), None) or self.blames(any(one["verdict"] == "missed" for one in points))

    def compare(self):
        status, report = self.napkin("compare", "--base", "HEAD")
        assert [one["state"] for one in report["designs"]] == ["new"], report
        return self.contradicts("compare", status == 0) or self.blames(status == 1)

    def max(self):
        """`check` must also find no flaw just below the confirmed load. At that load itself, chance decides."""
        status, report = self.napkin("plan", "--max", "load")
        self.reports["max"] = report
        if (found := self.contradicts("max", status == 0)) or not report["load"]:
            return found
        load = f"{BELOW_CONFIRMED * report['load']:.4f}{'/s' if report['units']['load'] == '1/s' else 'x'}"
        status, checked = self.napkin("check", f"--load={load}")
        is_invalid = any(one["consequence"] == "invalid" for one in checked["scenarios"][0]["notices"])
        return f"it confirms more than {load}, which check refuses" if status == 1 or is_invalid else None

    def survive(self):
        """Its own faults replace those of the timeline."""
        timeline = [f"--set=timeline={json.dumps(self.system.timeline_without_faults())}"] * self.system.has_faults()
        return self.contradicts("survive", self.napkin("plan", "--survive", "any 1 of api")[0] == 0, *timeline)

    def fix(self):
        return self.contradicts("fix", self.napkin("plan", "--fix")[1]["before"] == "met")

    def full_at(self):
        loads = self.full_loads()
        wrong = [f"{part}: " + ", ".join(f"{name} {load:.0f}/s" for name, load in of_part.items())
                 for part, of_part in loads.items()
                 if max(of_part.values()) > FULL_AT_RATIO_MAX * min(of_part.values())]
        if any({"run", "estimate", "plan"} <= of_part.keys() for of_part in loads.values()):
            self.passes.add("full_at")
        return "; ".join(wrong)

    def full_loads(self):
        """The load at which each part is full in the worst lasting state, by part and by command.

        `api` is compared in every system with a constant load. Other parts are compared only if they have one state,
        and if their load is proportional to that of the users.
        """
        system, loads = self.system, collections.defaultdict(dict)
        if system.day:
            return loads
        has_lost_api = any(entry.get("kill") == "api[0]" for entry in system.timeline)
        has_one_state = system.is_sound and not system.timeline and system.sort not in ("autoscaler", "cached_store")
        loads["api"]["arithmetic"] = system.load * (2 - has_lost_api) / API_CORES
        estimate = self.napkin("estimate")[1]
        if has_lost_api:  # only the notes have this state
            found = re.findall(r"\bapi is full at ([\d.]+)(k?)/s", " ".join(estimate["notes"]))
            assert found, f"expected 'api is full at' in {estimate['notes']}"
            loads["api"]["estimate"] = min(float(number) * (1000 if kilo else 1) for number, kilo in found)
        else:
            for line in estimate["lines"]:
                if line["name"] == "busy" and line["resource"] == "cores" and line["value"]:
                    loads[line["subject"]]["estimate"] = system.load / line["value"]
        for part in self.reports.get("max", {}).get("parts", []):
            if part["full_at"]:
                loads[part["name"]]["plan"] = part["full_at"]
        if has_one_state or has_lost_api:
            # The chance in the work of a thousand requests would be about 6%.
            run = self.napkin("run", "--duration=15min", "--force")[1] if has_one_state else self.reports.get("run", {})
            if (busiest := run.get("bottleneck")) and busiest["full_at_per_s"] and busiest["resource"] == "cores":
                loads[busiest["component"]]["run"] = busiest["full_at_per_s"]
        # The small work of the other parts includes probes and jobs, which do not grow with the load.
        return {part: of_part for part, of_part in loads.items()
                if part == "api" or has_one_state and min(of_part.values()) < 4 * system.load}


QUESTIONS = ("check", "run", "why", "sweep", "compare", "max", "survive", "fix", "full_at")


def cpu_seconds():
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def ask_all(questions, counts, title):
    """Counts the outcome of each question, and returns whether all have agreed."""
    has_agreed = True
    for name in QUESTIONS:
        began = cpu_seconds()
        try:
            problem = getattr(questions, name)()
            outcome = "wrong" if problem else "agreed"
        except NoAnswer as error:
            problem, outcome = str(error), "stopped" if error.status == STOPPED else "wrong"
        counts[name].update({outcome: 1, "passed": name in questions.passes, "seconds": cpu_seconds() - began})
        if problem:
            print(f"{outcome.upper():8}{title}, {name}: {problem}", flush=True)
            has_agreed = False
    return has_agreed


def print_counts(counts):
    columns = ("agreed", "wrong", "stopped", "passed", "seconds")
    print(f"{'':8}", *(f"{column:>8}" for column in columns))
    for name in QUESTIONS:
        print(f"{name:8}", *(f"{counts[name][column]:8.0f}" for column in columns))


def parsed_options():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("napkin", type=lambda path: pathlib.Path(path).resolve())
    parser.add_argument("seeds", type=int, nargs="*", help="0 to 99 by default, or a few with NAPKIN_SAMPLE")
    parser.add_argument("--keep", type=pathlib.Path, metavar="FOLDER", help="save the systems that disagree")
    parser.add_argument("--max-events", default="100M", metavar="COUNT", help="the budget of each command")
    return parser.parse_intermixed_args()


def main():
    options = parsed_options()
    seeds = options.seeds or (SAMPLE if os.environ.get("NAPKIN_SAMPLE") else range(100))
    declared, counts, disagreeing = Choices(str(options.napkin)), collections.defaultdict(collections.Counter), 0
    for seed in seeds:
        system = JudgedSystem(declared, seed)
        name = f"{seed}_{'sound' if system.is_sound else 'unsound'}_{system.sort}"
        text = system.text(name)
        with tempfile.TemporaryDirectory() as scratch:
            for command in ("init", "-c user.name=Test -c user.email=test@example.com commit --allow-empty -m empty"):
                subprocess.run(["git", *command.split()], cwd=scratch, capture_output=True, check=True,
                               env={"PATH": os.environ["PATH"], "GIT_CONFIG_NOSYSTEM": "1"})
            if not ask_all(Questions(options, pathlib.Path(scratch), system, text), counts, name):
                disagreeing += 1
                if options.keep:
                    options.keep.mkdir(parents=True, exist_ok=True)
                    (options.keep / f"{name}.yaml").write_text(text, encoding="utf-8")
    print_counts(counts)
    print(f"{disagreeing} of {len(seeds)} systems have a wrong answer or a stopped command.")
    # A command that refuses everything would agree too.
    silent = [] if options.seeds else [name for name in QUESTIONS if not counts[name]["passed"]]
    if silent:
        print(f"WRONG   no system has passed, or had all its figures, in: {', '.join(silent)}")
    return int(bool(silent) or any(one["wrong"] or one["stopped"] > STOPPED_SHARE_MAX * len(seeds)
                                   for one in counts.values()))


if __name__ == "__main__":
    sys.exit(main())
