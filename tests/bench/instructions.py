"""Counts the instructions of short scenarios with callgrind, and fails if one needs 5% more than instructions.csv says.

Usage: instructions.py NAPKIN [--update]. Unlike a time, a count does not depend on other programs on the machine.
"""

import argparse
import csv
import pathlib
import re
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[2]
RECORD = ROOT / "tests" / "bench" / "instructions.csv"
GROWTH_MAX = 0.05


def count_instructions(napkin, row):
    with tempfile.TemporaryDirectory() as folder:
        command = ["valgrind", "--tool=callgrind", f"--callgrind-out-file={folder}/counts", napkin, "run",
                   f"scenarios/{row['scenario']}.yaml", *row["arguments"].split(), "-j", "1", "--quiet",
                   "--out", f"{folder}/result"]
        done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True)
        if done.returncode not in (0, 1, 3):
            sys.exit(f"{row['scenario']} ended with status {done.returncode}:\n{done.stderr}")
        return int(re.search(r"^summary: (\d+)$", pathlib.Path(folder, "counts").read_text(), re.MULTILINE)[1])


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("napkin", type=pathlib.Path)
    parser.add_argument("--update", action="store_true", help="record the counts")
    options = parser.parse_args()
    with RECORD.open(newline="") as file:
        rows = list(csv.DictReader(file))
    has_grown = False
    for row in rows:
        count = count_instructions(options.napkin.resolve(), row)
        growth = count / int(row["instructions"]) - 1
        is_too_many = growth > GROWTH_MAX and not options.update
        print(f"{row['scenario']:<24}{count:>15,}{growth:>+8.1%}{'   MISSED' if is_too_many else ''}", flush=True)
        has_grown = has_grown or is_too_many
        row["instructions"] = count
    if options.update:
        with RECORD.open("w", newline="") as file:
            writer = csv.DictWriter(file, list(rows[0]), lineterminator="\n")
            writer.writeheader()
            writer.writerows(rows)
    if has_grown:
        print("If the further instructions are intended, record them: scripts/bench instructions --update")
    return 1 if has_grown else 0


sys.exit(main())
