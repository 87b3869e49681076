"""Tries the `questions` and `fails_without` of shipped scenarios: variations.py NAPKIN SOURCE MODE [SCENARIO...]

valid    all their settings can be loaded; each scenario of applications, data and edge has both keys
fails    without each of its mechanisms, `napkin check` of the scenario or its slice ends with status 1

`scripts/renew --check shows` compares the values that the questions show.
"""

import re
import subprocess
import sys
from pathlib import Path

import yaml

NAPKIN, SOURCE, MODE = sys.argv[1], Path(sys.argv[2]), sys.argv[3]
SCENARIOS = SOURCE / "scenarios"
COMPLETE = ("applications/", "data/", "edge/")


def variations_of(name):
    # All values stay texts, as they are written.
    return yaml.load((SCENARIOS / name).read_text(), Loader=yaml.CBaseLoader)


def napkin(command, path, settings, *options):
    words = [word for setting in settings for word in ("--set", setting)]
    done = subprocess.run([NAPKIN, command, str(path), *words, *options], capture_output=True, text=True, check=False)
    return done.returncode, done.stdout + done.stderr


def runs_of(name):
    path = SCENARIOS / name
    for question in variations_of(name).get("questions", []):
        for run in question.get("runs", []):
            yield path.parent / run.get("of", path.name), run.get("set", []), run.get("shows", {})


def valid(name):
    mechanisms = variations_of(name).get("fails_without", {})
    runs = list(runs_of(name))
    if name.startswith(COMPLETE):
        if not any(shows for _, _, shows in runs):
            yield "expected a question whose run shows a value"
        if not mechanisms:
            yield "expected fails_without"
    for path, settings in [run[:2] for run in runs] + [(SCENARIOS / name, one) for one in mechanisms.values()]:
        status, output = napkin("validate", path, settings)
        if status != 0:
            yield output


def slice_of(name):
    lines = (SOURCE / "scripts/shortened_scenarios.txt").read_text().splitlines()
    return next((line.split()[1:] for line in lines if line.startswith(name + " ")), [])


def fails(name):
    for mechanism in variations_of(name).get("fails_without", {}):
        # Further replications would mostly decide other objectives than the one that is missed.
        for effort in (["--effort", "0"], []):
            status, output = napkin("check", SCENARIOS / name, slice_of(name), "--without", mechanism, *effort)
            if status == 1:
                break
        print(f"{name} without {mechanism}:", *re.findall(r"^.*(?:MISSED|REFUTED).*", output, re.M), sep="\n")
        if status != 1:
            yield f"status {status} without {mechanism}:\n{output}"


def main():
    names = sys.argv[4:] or sorted(str(path.relative_to(SCENARIOS)) for path in SCENARIOS.rglob("*.yaml")
                                   if not path.is_relative_to(SCENARIOS / "questions"))
    test = {"valid": valid, "fails": fails}[MODE]
    faults = [f"FAILED: {name}: {fault}" for name in names for fault in test(name)]
    print(*faults, sep="\n")
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())
