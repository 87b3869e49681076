"""The loads, costs, latencies and single points of failure in scenarios/edge/ladder/README.md."""

import json
import re
import tempfile
from collections.abc import Iterator
from functools import cache
from pathlib import Path

from .job import MISSED, SCENARIOS, VERDICTS, Job, RenewError, run
from .record import Record, page_record, read

PAGE = SCENARIOS / "edge/ladder/README.md"
LIGHT_LOAD = 150  # per second, as in the heading of the table
STEPS_MAX = 15  # of the search for a load


def rungs() -> list[Path]:
    return sorted(PAGE.parent.glob("*.yaml"))


def first_match(pattern: str, text: str) -> str:
    found = re.search(pattern, text, re.M)
    if not found:
        raise RenewError(f"expected a line like '{pattern}', found:\n{text}")
    return found[1]


def at_load(load: int) -> list[str]:
    return ["--quiet", "--set", "claims=[]", "--set", "run.replications=1", "--set", f"params.load={load}/s"]


def handled_load(job: Job, rung: Path, load: int) -> int:
    """The rung keeps its objectives at this load, and misses them at a quarter more. A true `load` stays."""
    @cache
    def misses(tried: int) -> bool:
        return run(job.napkin, "check", rung, *at_load(tried), statuses=VERDICTS).returncode == MISSED

    for _ in range(STEPS_MAX):
        if not misses(load) and misses(load * 5 // 4):
            return load
        load = round(float(f"{load * (0.9 if misses(load) else 1.1):.2g}"))
    raise RenewError(f"the search for the limit of {rung.name} ended at {load}/s; write a closer load into {PAGE}")


def monthly_cost(job: Job, rung: Path) -> int:
    lines = json.loads(job.output("estimate", rung, "--json"))["Monthly cost"]
    return round(sum(float(line["value"]) for line in lines if line["name"] == "machines"))


def weak_points(job: Job, rung: Path) -> str:
    with tempfile.TemporaryDirectory() as folder:
        output = job.output("graph", rung, "--set", f"params.load={LIGHT_LOAD}/s", "--out", Path(folder, "graph"))
    points = first_match(r"\A.*points? of failure: (.*)\.$", output)
    return "none" if points.startswith("the system survives") else points


def records(job: Job) -> Iterator[Record]:
    text = read(PAGE)
    costs = {rung: monthly_cost(job, rung) for rung in rungs()}
    for rung in job.files or rungs():
        row = first_match(rf"^(\| \[.*\]\({rung.name}\) .*)", text)
        title, written_load, *_, remark = row.split(" | ")
        load = handled_load(job, rung, int(re.sub(r"\D", "", written_load)))
        p99 = first_match(r"^  [✓✗?]  p99\(page\) .* ([\d.]+m?s)$", job.output("check", rung, *at_load(LIGHT_LOAD)))
        cells = [title, f"{load:,}/s", f"${costs[rung]:,}", p99, weak_points(job, rung), remark]
        text = text.replace(row, " | ".join(cells))
    by_number = {str(number): cost for number, cost in enumerate(costs.values(), 1)}
    text = re.sub(r"(?m)^(\| (\d+) to (\d+) \| )\S+",
                  lambda step: f"{step[1]}${by_number[step[3]] - by_number[step[2]]:,}", text)
    yield page_record(PAGE, text)
