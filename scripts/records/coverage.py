"""How often a 95% interval contains the true value. Each experiment is an M/M/1 queue, whose latency is known."""

import json
import math
import os
import tempfile
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

from .job import ROOT, VERDICTS, Job, prepare, run
from .record import Record, marked_record

PAGE = ROOT / "tests/coverage/README.md"
OBJECTIVE_EXPERIMENTS, VALUE_EXPERIMENTS = 300, 2000  # for each row
DESIGNS = [(0.5, 5_000), (0.8, 5_000), (0.8, 20_000), (0.9, 20_000)]  # load, requests
FACTORS = {"mean": 1.0, "p50": math.log(2), "p99": math.log(100)}  # of the mean latency, which is exponential

Interval = tuple[float, float]


def exact_ns(load: float) -> list[float]:
    return [factor * 1e6 / (1 - load) for factor in FACTORS.values()]


def scenario(load: float, requests: int) -> str:
    """A queue with work of 1 ms that starts empty. The first tenth of the run is the warm-up."""
    duration_ms = round(requests / load)
    objectives = [f"{name}(serve) < {round(exact)}ns" for name, exact in zip(FACTORS, exact_ns(load))]
    return f"""napkin: 1
name: Coverage
regions: {{here: {{same_zone: {{latency: 0s}}}}}}
components:
  users: {{kind: clients, arrivals: {{poisson: {round(1000 * load)}/s}}, calls: server.serve, timeout: 1h}}
  server: {{kind: station, service: {{exponential: 1ms}}}}
run: {{duration: {duration_ms}ms, warm_up: {duration_ms // 10}ms}}
expect: {json.dumps(objectives)}
"""


def experiment(napkin: Path, text: str, seed: int) -> list[Interval]:
    """The interval of each objective. A missing end is infinite, because it rules nothing out."""
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "queue.yaml").write_text(text, encoding="utf-8")
        done = run(napkin, "run", "queue.yaml", "--seed", str(seed), "--json", "--quiet", "-j", "1",
                   cwd=Path(folder), statuses=VERDICTS)
    return [(-math.inf if one.get("lowest") is None else one["lowest"],
             math.inf if one.get("highest") is None else one["highest"])
            for one in json.loads(done.stdout)["expectations"]]


def cell(intervals: list[Interval], exact: float) -> str:
    too_low = sum(highest < exact for _, highest in intervals) / len(intervals)
    too_high = sum(lowest > exact for lowest, _ in intervals) / len(intervals)
    unbounded = sum(math.isinf(highest) for _, highest in intervals) / len(intervals)
    note = f"; {unbounded:.0%} without an upper end" if unbounded > 0 else ""
    return f"{1 - too_low - too_high:.1%} ({too_low:.1%} too low{note})"


def of_objectives(job: Job) -> Iterator[Record]:
    lines = [f"| load | requests | experiments | {' | '.join(FACTORS)} |", "|---" * (3 + len(FACTORS)) + "|"]
    seeds = range(1, OBJECTIVE_EXPERIMENTS + 1)
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        for load, requests in DESIGNS:
            runs = list(pool.map(partial(experiment, job.napkin, scenario(load, requests)), seeds))
            cells = [cell([one[index] for one in runs], exact) for index, exact in enumerate(exact_ns(load))]
            lines.append(f"| {load} | {requests} | {len(runs)} | {' | '.join(cells)} |")
    yield marked_record(PAGE, {"verdicts": "\n".join(lines)})


def of_values(job: Job) -> Iterator[Record]:
    """The experiments are a program of their own, in the build folder of napkin."""
    prepare("build_tests napkin_coverage")
    table = run(job.napkin.parent / "tests/coverage/napkin_coverage", str(VALUE_EXPERIMENTS)).stdout
    yield marked_record(PAGE, {"coverage": table.rstrip()})
