"""The table of docs/reference/drills.md that compares the present program with the real counts of all drills."""

import csv
import json
import statistics
import tempfile
from collections.abc import Iterator
from pathlib import Path

from real_drills.ledger import MEASURES, Ledger
from real_drills.simulation import SEEDS

from .figures import (BLIND, DRILLS_PAGE, Count, RecordedDrill, drills_table, link_to, read_ledger,
                      read_recorded_drills, title_of)
from .job import ROOT, SCENARIOS, Job, RenewError
from .record import Record, marked_record

FITTED = ROOT / "tests/cli/products/drills"
PUSHES_SENT = {"push_hang": 40 * 45}  # its objectives count the delivered messages, and all others have failed


def counts_of_run(job: Job, scenario: Path, seed: int) -> dict[str, float]:
    with tempfile.TemporaryDirectory() as out:
        result = job.output("run", scenario, "--json", "--out", out, f"--seed={seed}", "--set=run.replications=1")
    values = {one["text"].partition("(")[0]: one["value"] for one in json.loads(result)["expectations"]}
    if scenario.stem in PUSHES_SENT:
        values["failed"] = PUSHES_SENT[scenario.stem] - values["completed"]
    return {name: values[measure] for measure, name in MEASURES.items() if measure in values}


def simulated(job: Job, scenario: Path, title: str, real: dict[str, list[int]]) -> RecordedDrill:
    runs = [counts_of_run(job, scenario, seed) for seed in SEEDS]
    if missing := real.keys() - runs[0].keys():
        raise RenewError(f"expected an objective on {min(missing)} in {scenario}")
    return RecordedDrill(title, False, {name: Count(counts, statistics.mean(run[name] for run in runs))
                                        for name, counts in real.items()})


def real_counts(drill: RecordedDrill) -> dict[str, list[int]]:
    return {name: count.real for name, count in drill.counts.items()}


def drills(job: Job) -> Iterator[RecordedDrill]:
    with open(SCENARIOS / "drills/measured.csv", encoding="utf-8") as file:
        measured = {name: cells for name, *cells in csv.reader(file)}
    for scenario in SCENARIOS.glob("drills/*.yaml"):
        real = {name: [int(one) for one in cell.split()]
                for name, cell in zip(MEASURES.values(), measured[scenario.stem]) if cell}
        yield simulated(job, scenario, link_to(scenario), real)
    recorded = {drill.title: drill for drill in read_recorded_drills()}
    for scenario in FITTED.glob("*.yaml"):
        if title_of(scenario) not in recorded:
            raise RenewError(f"expected the name of {scenario} in scenarios/drills/recorded.csv")
        yield simulated(job, scenario, link_to(scenario), real_counts(recorded[title_of(scenario)]))
    ledger = Ledger(ROOT / BLIND)
    for name, drill in zip(filter(ledger.runs, ledger.predictions()), read_ledger(ledger)):
        yield simulated(job, ledger.scenario(name), drill.title + " †", real_counts(drill))


def records(job: Job) -> Iterator[Record]:
    table = drills_table(sorted(drills(job), key=lambda drill: (drill.agrees(), drill.title.lower())))
    yield marked_record(DRILLS_PAGE, {"drills": table})
