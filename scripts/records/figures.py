"""The figures on accuracy, from the tables of scenarios/TRUST.md and the counts in scenarios/drills."""

import csv
import math
import os
import re
import statistics
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from real_drills.ledger import MEASURES, Ledger, is_near

from .job import ROOT, Job, RenewError
from .record import Record, marked_record, read, record_with_sentences

TRUST = ROOT / "scenarios/TRUST.md"
DRILLS_PAGE = ROOT / "docs/reference/drills.md"
UNITS = {"/s": 1.0, "k/s": 1e3, "us": 1e-6, "ms": 1e-3, "s": 1.0}
GROUPS = {"theory": "queueing theory", "published": "publications", "field": "measured systems"}
VERDICTS = {"met": "met", "confirmed": "met", "qualified": "met", "missed": "missed", "refuted": "missed",
            "inconclusive": "inconclusive"}
LIGHT_LOAD = 0.7  # of the real capacity
BLIND = "scenarios/drills/blind"


@dataclass
class Row:
    file: str
    cells: list[str]
    verdict: str


@dataclass
class System:
    file: str
    name: str
    capacity: float  # of the real system, per second
    error: float  # of the simulated capacity
    latency_errors: dict[float, float]  # of the simulated p95, by load; infinite if the simulated system fails


@dataclass
class Count:
    real: list[int]  # of each run
    simulated: float  # the mean of the seeds

    def agrees(self) -> bool:
        return is_near(statistics.mean(self.real), self.simulated)

    def cells(self) -> list[str]:
        return [", ".join(map(str, self.real)), f"{self.simulated:.0f}"]


@dataclass
class RecordedDrill:
    """The real counts of a drill, beside those of one version of napkin."""
    title: str
    is_blind: bool  # and part of the score
    counts: dict[str, Count]  # by their names, such as "lost writes"

    def agrees(self) -> bool:
        return all(count.agrees() for count in self.counts.values())


def read_recorded_drills() -> list[RecordedDrill]:
    drills: dict[str, RecordedDrill] = {}
    with open(ROOT / "scenarios/drills/recorded.csv", encoding="utf-8") as file:
        for row in csv.DictReader(file):
            title = row["drill"]
            drill = drills.setdefault(title, RecordedDrill(title, row["blind"] == "yes", {}))
            drill.counts[row["count"]] = Count([int(one) for one in row["real"].split()],
                                               statistics.mean(map(int, row["napkin"].split())))
    return list(drills.values())


def title_of(scenario: Path) -> str:
    return str(re.findall(r"^name: (.*)", read(scenario), re.M)[0])


def link_to(scenario: Path) -> str:
    return f"[{title_of(scenario)}]({os.path.relpath(scenario, DRILLS_PAGE.parent)})"


def read_ledger(ledger: Ledger) -> list[RecordedDrill]:
    """The measured drills, each with its first prediction."""
    drills = []
    for name, first in ledger.predictions().items():
        if runs := ledger.runs(name):
            scenario = ledger.scenario(name)
            title = link_to(scenario)
            if ledger.has_changed(name):
                title += " (edited after the prediction)"
            counts = {MEASURES[measure]: Count([run.counts[measure][0] for run in runs],
                                               statistics.mean(first.counts.get(measure, [0])))
                      for measure in runs[0].counts}
            drills.append(RecordedDrill(title, True, counts))
    return drills


def read_rows(text: str) -> list[Row]:
    rows, file = [], ""
    for line in text.replace("\\", "").splitlines():
        if name := re.match(r"((?:theory|published|field|drills)/\S+\.yaml)", line):
            file = name[1]
        cells = [cell.strip(" *") for cell in line.strip("|").split("|")]
        if file and line.startswith("|") and len(cells) > 3 and cells[3] in VERDICTS:
            rows.append(Row(file, cells, VERDICTS[cells[3]]))
    return rows


def heading_of(rows: list[Row]) -> str:
    counts = Counter(row.verdict for row in rows)
    return f"## napkin: {counts['met']} met, {counts['missed']} missed, {counts['inconclusive']} inconclusive"


def quantity(text: str) -> float:
    """The value at the start of a cell; infinite for a run that failed or has no value."""
    if text in ("failed", "-"):
        return math.inf
    found = re.match(r"([\d.]+)(\S+)", text)
    if not found or found[2] not in UNITS:
        raise RenewError(f"expected a rate or a time in {TRUST}, found '{text}'")
    return float(found[1]) * UNITS[found[2]]


def read_systems(rows: list[Row]) -> list[System]:
    systems: list[System] = []
    for row in rows:
        case, expected, simulated = row.cells[:3]
        measure, _, real = expected.partition(" ")
        if row.file.startswith("field/") and measure.startswith("capacity("):
            systems.append(System(row.file, case, quantity(real), quantity(simulated) / quantity(real) - 1, {}))
        elif row.file.startswith("field/") and measure.startswith("p95("):
            load = quantity(case.rpartition("load ")[2])
            systems[-1].latency_errors[load] = abs(quantity(simulated) / quantity(real) - 1)
    return systems


def counts_table(rows: list[Row]) -> str:
    lines = ["| reference | met | missed | inconclusive |", "|---|---:|---:|---:|"]
    for folder, title in GROUPS.items():
        counts = Counter(row.verdict for row in rows if row.file.startswith(folder + "/"))
        lines.append(f"| {title} | {counts['met']} | {counts['missed']} | {counts['inconclusive']} |")
    return "\n".join(lines)


def field_scores(systems: list[System]) -> list[str]:
    errors = [abs(system.error) for system in systems]
    latencies = [error for system in systems for error in system.latency_errors.values()]
    return [f"For {len(systems)} measured systems on one laptop, the capacity is off by "
            f"{statistics.median(errors):.0%} in the median and by {max(errors):.0%} at worst.",
            f"At {len(latencies)} loads below their capacity, the 95th percentile is off by "
            f"{statistics.median(latencies):.0%} in the median."]


def agreeing(drills: list[RecordedDrill]) -> int:
    return sum(drill.agrees() for drill in drills)


def score(blind: list[RecordedDrill]) -> str:
    return f"{agreeing(blind)} of {len(blind)} blind predictions agree with real servers."


def drills_headline(blind: list[RecordedDrill]) -> str:
    return (f"{agreeing(blind)} of {len(blind)} [blind predictions](docs/accuracy.md#blind-results) of the damage of "
            "a fault agree with real servers. Some errors are optimistic.")


def verdict_cell(is_agreed: bool) -> str:
    return "yes" if is_agreed else "**no**"


def drills_table(drills: list[RecordedDrill]) -> str:
    lines = ["| drill | failed requests, real | napkin | lost writes, real | napkin | duplicates, real | napkin "
             "| agrees |", "|---|---:|---:|---:|---:|---:|---:|---|"]
    for drill in drills:
        cells = [drill.title]
        for name in MEASURES.values():
            cells += drill.counts[name].cells() if name in drill.counts else ["", ""]
        cells.append(verdict_cell(drill.agrees()))
        lines.append(f"| {' | '.join(cells)} |")
    return "\n".join(lines)


def median_text(errors: list[float]) -> str:
    if not errors:
        return ""
    return "overloaded" if math.isinf(statistics.median(errors)) else f"{statistics.median(errors):.0%}"


def errors_table(systems: list[System]) -> str:
    lines = [f"| scenario | system | capacity | p95 below {LIGHT_LOAD:.0%} of the capacity | p95 above |",
             "|---|---|---:|---:|---:|"]
    for system in systems:
        limit = LIGHT_LOAD * system.capacity
        light = [error for load, error in system.latency_errors.items() if load < limit]
        heavy = [error for load, error in system.latency_errors.items() if load >= limit]
        lines.append(f"| [{Path(system.file).stem}]({Path(system.file).name}) | {system.name} | {system.error:+.0%} "
                     f"| {median_text(light)} | {median_text(heavy)} |")
    return "\n".join(lines)


def records(_: Job) -> Iterator[Record]:
    rows = read_rows(read(TRUST))
    systems = read_systems(rows)
    blind = [drill for drill in read_recorded_drills() if drill.is_blind] + read_ledger(Ledger(ROOT / BLIND))
    yield marked_record(TRUST, {"counts": counts_table(rows)})
    headlines = [*field_scores(systems), drills_headline(blind)]
    yield marked_record(ROOT / "README.md", {"headline": "\n".join(f"- {line}" for line in headlines)})
    yield marked_record(ROOT / "scenarios/field/README.md", {"errors": errors_table(systems)})
    yield record_with_sentences(ROOT / "docs/accuracy.md", [*field_scores(systems), score(blind)])
