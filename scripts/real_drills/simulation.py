"""The counts of napkin for the scenario of a drill."""

import json
import subprocess
import tempfile
from pathlib import Path
from typing import Any

from .lab import DrillError

SEEDS = range(1, 6)


def answer_of(napkin: str, *arguments: str) -> Any:
    """What a command that ends with a verdict prints as JSON."""
    try:
        done = subprocess.run([napkin, *arguments, "--json"], capture_output=True, text=True, check=False, timeout=300)
    except (OSError, subprocess.TimeoutExpired) as error:
        raise DrillError(str(error)) from error
    if done.returncode not in (0, 1, 3):  # the verdicts
        raise DrillError(done.stderr.strip() or f"napkin ended with status {done.returncode}")
    return json.loads(done.stdout)


def output_of(napkin: str, scenario: Path, scratch: Path, *options: str) -> Any:
    """The content of result.json."""
    with tempfile.TemporaryDirectory(dir=scratch) as results:
        return answer_of(napkin, "run", str(scenario), "--out", results, *options)


def simulate(napkin: str, scenario: Path, scratch: Path, *options: str) -> dict[str, float]:
    """The values of the measures in the objectives of the scenario, such as "failed"."""
    objectives = output_of(napkin, scenario, scratch, *options)["expectations"]
    values = {one["text"].partition("(")[0]: one["value"] for one in objectives}
    if "failed" not in values:
        raise DrillError(f"{scenario} has no objective on failed requests")
    return values


def predict(napkin: str, scenario: Path, scratch: Path) -> dict[str, list[int]]:
    """The values of these measures for each seed."""
    runs = [simulate(napkin, scenario, scratch, f"--seed={seed}", "--set=run.replications=1") for seed in SEEDS]
    return {measure: [round(run[measure]) for run in runs] for measure in runs[0]}
