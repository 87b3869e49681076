"""Each command gives its recorded answer for the designs in small_designs/, and needs less than a fifth more events.

The record is small_designs/answers.csv, and `scripts/renew answers` rewrites it. It has the exit status, the events
and the deciding fields of the JSON. The events are empty if the JSON has none.
NAPKIN_SAMPLE leaves out the slow searches.
"""

import argparse
import csv
import json
import os
import pathlib
import shlex
import shutil
import subprocess
import sys
import tempfile

DESIGNS = pathlib.Path(__file__).resolve().parent / "small_designs"
RECORD = DESIGNS / "answers.csv"
COLUMNS = ["design", "command", "status", "events", "answer"]
GROWTH_MAX = 0.2


def commands_for(part):
    """The arguments of each command without the file. Some commands change or kill the component `part`."""
    return {
        "run": "run",
        "check": "check",
        "why": "why",
        "sweep": "sweep --vary run.seed=1,2",
        "compare": f"compare --set {part}.cores=4",
        "base_new": "compare --base empty",
        "base_changed": "compare --base older",
        "estimate": "estimate",
        "max": "plan --max load",
        "fix": "plan --fix",
        "survive": f"plan --survive 'any 1 of {part}'",
        "min": f"plan --min cost --vary {part}.replicas=1..3",
    }


COMMANDS = {design: commands_for("web") for design in ("busy", "cron", "limiter", "overload", "quota", "catalog")}
COMMANDS["catalog"] |= {"why_3x": "why --load 3x", "fix_3x": "plan --fix --load 3x"}
COMMANDS["reshard"] = commands_for("db") | {"move": "plan --move"}
COMMANDS["likes"] = {"judge": "judge", "judge_async": "judge --set likes.replication=async", "estimate": "estimate"}
# Each of these needs more than ten million events.
SLOW = {"catalog.fix_3x", "catalog.why_3x", "cron.fix", "cron.max", "quota.max", "reshard.max"}
# The older version of a design has more cores, or less load.
OLDER_TEXTS = [("cores: 2", "cores: 4"), ("cores: 1", "cores: 2"), ("poisson: 50/s", "poisson: 40/s")]


def rounded(number):
    return "none" if number is None else f"{float(f'{number:.3g}'):g}"


def verdicts(items):
    return [one["verdict"] for one in items]


def notices(report):
    return sorted({f"{one['code']}/{one['consequence']}" for one in report.get("notices", [])})


def settings(changes):
    return ["+".join(one["settings"]) for one in changes]


def of_run(report):
    busiest = report["bottleneck"] or {}
    return {"objectives": verdicts(report["expectations"]), "notices": notices(report),
            "overloads": [one["address"] for one in report["overloads"]], "busiest": busiest.get("address"),
            "busy": busiest.get("utilisation"), "full_at": busiest.get("full_at_per_s"),
            "fingerprint": report["fingerprint"]}


def of_check(report):
    scenario, = report["scenarios"]
    return {"objectives": verdicts(scenario["objectives"]), "notices": notices(scenario), "runs": scenario["runs"],
            "ran_on_until_s": scenario["later_until_ns"] / 1e9 or None}


def of_why(report):
    return {"causes": [f"{one['cause']['kind']}/{one['cause']['component']}" for one in report["explained"]],
            "remedies": sorted({remedy for one in report["explained"] for remedy in settings(one["remedies"])}),
            "cliffs": len(report["cliffs"]) or None, "notices": notices(report)}


def of_sweep(report):
    return {"points": verdicts(report["points"]),
            "warnings": sum(len(one.get("warnings", [])) for one in report["points"]) or None}


def of_compare(report):
    if "designs" not in report:
        return {"changes": [f"{one['name']}/{one['verdict']}" for one in report["changes"]
                            if one["verdict"] in ("better", "worse")]}
    design, = report["designs"]
    return {"state": design["state"], "doubts": sum(note.startswith("Doubt") for note in design["notes"]) or None,
            "rows": [f"{one['name']}/{one['verdict']}" for one in design["rows"] if one["verdict"] != "passed"]}


def of_estimate(report):
    return {"busy": [f"{one['subject']}/{rounded(one['value'])}" for one in report["lines"] if one["name"] == "busy"],
            "cost": (report.get("bill") or {}).get("total")}


def of_plan(report):
    question = report["question"]
    if question == "max":
        fields = {"load": report["load"], "advised": report["advised_load"],
                  "full_at": [f"{one['name']}/{rounded(one['full_at'])}" for one in report["parts"]]}
    elif question == "fix":
        fields = {"before": report["before"], "fixes": settings(report["fixes"])}
    elif question == "survive":
        fields = {"cases": verdicts(report["cases"])}
    elif question == "min":
        fields = {"tried": verdicts(report["tried"]),
                  "best": [f"{key}={value}" for one in report["configurations"][:1]
                           for key, value in one["values"].items()]}
    else:
        fields = {"objectives": verdicts(report["objectives"]), "seconds": report["written"]["seconds"]}
    return fields | {"notices": notices(report)}


def of_judge(report):
    return {"rounds": [f"{one['name']}/{one['verdict']}" for one in report["rounds"]], "cost": report["cost"]}


DECIDING_FIELDS = {"run": of_run, "check": of_check, "why": of_why, "sweep": of_sweep, "compare": of_compare,
                   "estimate": of_estimate, "plan": of_plan, "judge": of_judge}


def answer_of(command, report):
    """The deciding fields in one line. Empty fields are left out, and numbers have three digits."""
    def text(value):
        return " ".join(value) if isinstance(value, list) else value if isinstance(value, str) else rounded(value)

    fields = {"verdict": report.get("verdict")} | DECIDING_FIELDS[command](report)
    return "; ".join(f"{name}: {text(value)}" for name, value in fields.items() if value not in (None, []))


def events_of(command, report):
    """All events that the JSON reports, with those of pilot runs and of running on; empty if it reports none."""
    parts = [report, *report.get({"check": "scenarios", "judge": "rounds"}.get(command), [])]
    counts = [part[field] for part in parts for field in ("events", "pilot_events", "later_events", "events_of_verdict")
              if field in part]
    return str(sum(counts)) if counts else ""


def make_repository(folder):
    """The tag `empty` has no design, and `older` has another version of each. The commits are the same in each run."""
    environment = {"PATH": os.environ["PATH"], "GIT_CONFIG_NOSYSTEM": "1"}
    for role in ("AUTHOR", "COMMITTER"):
        environment |= {f"GIT_{role}_NAME": "Test", f"GIT_{role}_EMAIL": "test@example.com",
                        f"GIT_{role}_DATE": "2020-01-01T00:00:00Z"}

    def git(*commands):
        for command in commands:
            subprocess.run(["git", *command.split()], cwd=folder, env=environment, capture_output=True, check=True)

    git("init", "commit --allow-empty -m empty", "tag empty")
    for file in DESIGNS.glob("*.yaml"):
        text = file.read_text()
        for new, old in OLDER_TEXTS:
            text = text.replace(new, old)
        (folder / file.name).write_text(text)
    git("add .", "commit -m older", "tag older")
    for file in DESIGNS.glob("*.yaml"):
        shutil.copy(file, folder)


def ask(napkin, folder, design, name, dump):
    """One row of the record."""
    command, *options = shlex.split(COMMANDS[design][name])
    done = subprocess.run([napkin, command, f"{design}.yaml", *options, "--json", "-q", "-j1"], cwd=folder,
                          capture_output=True, text=True, timeout=600, check=False)
    if dump:
        (dump / f"{design}.{name}.json").write_text(done.stdout)
        (dump / f"{design}.{name}.status").write_text(f"{done.returncode}\n")
    if done.returncode not in (0, 1, 3):
        print(f"FAILED {design}.{name} ended with status {done.returncode}: {done.stderr[-2000:]}")
        return None
    report = json.loads(done.stdout)
    return {"design": design, "command": name, "status": str(done.returncode), "events": events_of(command, report),
            "answer": answer_of(command, report)}


def differences(recorded, row):
    if not recorded:
        return ["it has no record"]
    found = [f"{column}\n  - {recorded[column]}\n  + {row[column]}" for column in ("status", "answer")
             if recorded[column] != row[column]]
    if recorded["events"] and not row["events"]:
        found.append("its JSON no longer has the events")
    elif recorded["events"]:
        before, after = int(recorded["events"]), int(row["events"])
        if after > before and after >= before * (1 + GROWTH_MAX):
            found.append(f"the events rose from {before:,} to {after:,}")
    return found


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("napkin", type=lambda path: pathlib.Path(path).resolve())
    parser.add_argument("names", nargs="*", metavar="NAME", help="a design, a command, or both: cron, why, cron.why")
    parser.add_argument("--dump", type=pathlib.Path, metavar="FOLDER", help="also save each whole JSON and its status")
    parser.add_argument("--record", type=pathlib.Path, metavar="FILE", help="write the answers, and check nothing")
    options = parser.parse_intermixed_args()
    known = [(design, name) for design, names in COMMANDS.items() for name in names]
    chosen = [key for key in known if not options.names or {*key, ".".join(key)} & set(options.names)]
    if not chosen or options.record and options.names:
        parser.error("expected names from small_designs/answers.csv, and none with --record")
    if os.environ.get("NAPKIN_SAMPLE") and not options.record:
        chosen = [key for key in chosen if ".".join(key) not in SLOW]
    if options.dump:
        options.dump.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory() as scratch:
        make_repository(pathlib.Path(scratch))
        rows = {key: ask(options.napkin, scratch, *key, options.dump) for key in chosen}
    has_failed = None in rows.values()
    if options.record:
        if not has_failed:
            with options.record.open("w") as file:
                writer = csv.DictWriter(file, COLUMNS, lineterminator="\n")
                writer.writeheader()
                writer.writerows(rows.values())
        return int(has_failed)
    with RECORD.open() as file:
        record = {(row["design"], row["command"]): row for row in csv.DictReader(file)}
    problems = {key: ["it is recorded, but no longer asked"] for key in record if key not in known}
    problems |= {key: found for key, row in rows.items() if row and (found := differences(record.get(key), row))}
    for key, found in problems.items():
        print(*(f"{'.'.join(key)}: {one}" for one in found), sep="\n")
    print(f"{len(problems)} of {len(rows)} answers differ from the record.",
          "If this is intended, run scripts/renew answers." if problems else "")
    return int(has_failed or bool(problems))


if __name__ == "__main__":
    sys.exit(main())
