"""Rewrites the records of napkin's own output, and prints each change beside the text that depends on it.
Objectives, claims, measured drills and stored releases stay as they are."""

import argparse
import sys
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path

from . import (answers, availability, coverage, faults, figures, instructions, ladder, manual, reference, shows,
               transcripts, trust)
from .job import ROOT, Job, RenewError
from .record import Record, read

CURRENT, STALE, FAILED = 0, 1, 2  # exit statuses


@dataclass
class Part:
    about: str
    records: Callable[[Job], Iterator[Record]]
    is_slow: bool = False
    files: Callable[[], list[Path]] = list  # the files that the part can renew singly


# In the order of their runs: the reference quotes scenarios, and the figures come from TRUST.md.
PARTS = {
    "examples": Part("`shows` of the help and of the short incidents", shows.examples),
    "shows": Part("`shows` of all scenarios, if off by more than 3%", shows.records, True, shows.scenarios),
    "reference": Part("the generated pages of docs/reference", reference.pages),
    "schema": Part("scenarios/napkin.schema.json", reference.schema),
    "sample": Part("the output in README.md", transcripts.sample),
    "manual": Part("the output in the tutorial, the guides and the recipes", manual.records, files=manual.pages),
    "drills": Part("the simulated drills in scenarios/TRUST.md", trust.drills),
    "trust": Part("all of scenarios/TRUST.md", trust.records, True, trust.scenarios),
    "figures": Part("the figures on accuracy; also runs after drills and trust", figures.records),
    "ladder": Part("the tables of scenarios/edge/ladder/README.md", ladder.records, files=ladder.rungs),
    "transcripts": Part("the output of commands in the pages of scenarios", transcripts.records, True,
                        transcripts.pages),
    "plans": Part("the output in the guides on planning and calibration", manual.slow_records, True, manual.slow_pages),
    "faults": Part("the table in docs/reference/drills.md", faults.records, True),
    "availability": Part("the table of availability in docs/accuracy.md", availability.records, True),
    "verdicts": Part("the coverage of objectives in tests/coverage", coverage.of_objectives, True),
    "coverage": Part("the coverage of reported values in tests/coverage", coverage.of_values, True),
    "answers": Part("the answers for small designs; their test allows a fifth more events", answers.records, True),
    "instructions": Part("tests/bench/instructions.csv; --check allows 5% more", instructions.records, True),
}


def listing(is_slow: bool) -> str:
    return "\n".join(f"  {name:<14}{part.about}" for name, part in PARTS.items() if part.is_slow == is_slow)


def chosen_parts(words: list[str]) -> dict[str, list[Path]]:
    """The parts to run, each with its named files."""
    names = [word for word in words if word in PARTS]
    if not words:
        names = [name for name, part in PARTS.items() if not part.is_slow]
    chosen: dict[str, list[Path]] = {name: [] for name in names}
    for word in (word for word in words if word not in PARTS):
        found = [(name, file) for name in names or PARTS for file in PARTS[name].files()
                 if file.is_relative_to(Path(word).resolve())]
        if not found:
            raise RenewError(f"expected a part, or a file that it renews singly, found '{word}'; --help lists them")
        for name, file in found:
            chosen.setdefault(name, []).append(file)
    if chosen.keys() & {"drills", "trust"}:
        chosen["figures"] = []
    return {name: chosen[name] for name in PARTS if name in chosen}


def save(record: Record) -> None:
    if record.text is None:
        record.path.unlink()
    else:
        record.path.parent.mkdir(parents=True, exist_ok=True)
        record.path.write_text(record.text, encoding="utf-8")


def renew(name: str, job: Job) -> int:
    began, has_changed = time.monotonic(), False
    command = " ".join(["scripts/renew", name, *(str(file.relative_to(ROOT)) for file in job.files)])
    try:
        for record in PARTS[name].records(job):
            if record.text != (read(record.path) if record.path.exists() else None):
                has_changed = True
                print(record.path.relative_to(ROOT), *record.changes, sep="\n  ")
                if not job.is_check:
                    save(record)
    except (RenewError, OSError) as error:
        job.problems.append(str(error))
    for problem in job.problems:
        print(f"FAILED: {problem}")
    if job.problems:
        status, outcome = FAILED, f"failed; correct the cause, then run {command}"
    elif has_changed and job.is_check:
        status, outcome = STALE, f"out of date; run {command}"
    else:
        status, outcome = CURRENT, "renewed" if has_changed else "current"
    print(f"== {name} ({time.monotonic() - began:.0f} s): {outcome}")
    return status


def main() -> int:
    parser = argparse.ArgumentParser(
        prog="scripts/renew", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter,
        epilog=f"The gate checks these parts, and they run by default:\n{listing(False)}\n\n"
               f"Slow parts:\n{listing(True)}\n\nNAPKIN=PATH names a program to use without a build.\n"
               "Exit status: 0 current or renewed; 1 out of date, with --check; 2 failed.")
    parser.add_argument("--check", action="store_true", help="change no file, and fail if a record is out of date")
    parser.add_argument("words", nargs="*", metavar="PART|FILE",
                        help="a scenario, a page or their folder limits a part to these files")
    options = parser.parse_intermixed_args()
    try:
        chosen = chosen_parts(options.words)
    except RenewError as error:
        parser.error(str(error))
    return max(renew(name, Job(options.check, files)) for name, files in chosen.items())


if __name__ == "__main__":
    sys.exit(main())
