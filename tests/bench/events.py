"""events.py NAPKIN [--record] [NAME...]: the events of everyday verdicts, as a ratio to those of release 0.5.0.

A NAME is a recipe or a file in tests/bench/events. Events are the same on every machine. --record writes them to
events.csv, and needs the program of that release. Without a NAME, it leaves out the inputs that take minutes.
"""

import csv
import json
import pathlib
import re
import statistics
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
RECORD = HERE / "events.csv"
COMMANDS = {"helpdesk": "check", "food": "check", "scale_failover": "run", "day": "run",
            "ads": "check", "orders": "run"}
LARGE = ("ads", "orders")
TIMES_MAX = 2  # for helpdesk and for the median recipe


def inputs():
    """The command and the text of each scenario, by its name."""
    found = {name: (command, (HERE / "events" / f"{name}.yaml").read_text()) for name, command in COMMANDS.items()}
    for page in sorted((HERE.parent.parent / "docs/recipes").glob("*.md")):
        if block := re.search(r"```yaml\n(# \w+\.yaml\n.*?)```", page.read_text(), re.DOTALL):
            found[page.stem] = ("check", block[1])
    return found


def events_of(napkin, command, text):
    """The exit status, and the events of all replications and of running on."""
    with tempfile.TemporaryDirectory() as scratch:
        folder = pathlib.Path(scratch)
        (folder / "x.yaml").write_text(text)
        done = subprocess.run([napkin, command, "x.yaml", "-q", "-j1", "--out", "out", "--json"],
                              cwd=folder, capture_output=True, text=True, timeout=900, check=False)
        assert done.returncode in (0, 1, 3), done.stderr
        later = json.loads(done.stdout)["scenarios"][0].get("later_events", 0) if command == "check" else 0
        return done.returncode, json.loads(next(folder.rglob("result.json")).read_text())["events"] + later


def main(napkin, *arguments):
    names = [one for one in arguments if one != "--record"]
    with RECORD.open() as file:
        recorded = {row["name"]: row for row in csv.DictReader(file)}
    if unknown := set(names) - inputs().keys():
        sys.exit(f"expected some of {', '.join(inputs())}, found {', '.join(sorted(unknown))}")
    ratios = {}
    for name, (command, text) in inputs().items():
        if name not in names if names else name in LARGE:
            continue
        status, events = events_of(str(pathlib.Path(napkin).resolve()), command, text)
        if "--record" in arguments:
            recorded[name] = {"name": name, "command": command, "status": status, "events": events}
        if name in recorded:
            ratios[name] = events / int(recorded[name]["events"])
            print(f"{name:18} {command:5} status {status} (was {recorded[name]['status']}) "
                  f"{events:12,} events {ratios[name]:6.2f} times", flush=True)
    if "--record" in arguments:
        with RECORD.open("w") as file:
            writer = csv.DictWriter(file, ["name", "command", "status", "events"], lineterminator="\n")
            writer.writeheader()
            writer.writerows(recorded.values())
    recipes = [ratio for name, ratio in ratios.items() if name not in COMMANDS]
    judged = {"the median recipe": statistics.median(recipes) if recipes else None, "helpdesk": ratios.get("helpdesk")}
    missed = 0
    for title, ratio in judged.items():
        if ratio is not None:
            missed += ratio > TIMES_MAX
            print(f"{'MISSED' if ratio > TIMES_MAX else 'met':7}{title}: {ratio:.2f} times, of at most {TIMES_MAX}")
        elif not names:
            missed += 1
            print(f"MISSED {title}: not measured, or not in {RECORD.name}")
    return int(missed > 0)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
