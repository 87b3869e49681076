"""The program and the files that a part of scripts/renew works with."""

import os
import shlex
import subprocess
from collections.abc import Container
from dataclasses import dataclass, field
from functools import cached_property
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
SCENARIOS = ROOT / "scenarios"
MET, MISSED, INCONCLUSIVE = VERDICTS = (0, 1, 3)  # exit statuses of napkin


class RenewError(Exception):
    """A problem that a new record does not solve."""


def run(*command: str | Path, cwd: Path = ROOT, statuses: Container[int] = (0,)) -> subprocess.CompletedProcess[str]:
    environment = os.environ | {"LC_ALL": "C.UTF-8", "COLUMNS": "80", "NO_COLOR": "1"}
    done = subprocess.run(command, cwd=cwd, env=environment, stdin=subprocess.DEVNULL, capture_output=True,
                          encoding="utf-8", check=False)
    if done.returncode not in statuses:
        raise RenewError(f"{shlex.join(map(str, command))} ended with status {done.returncode}:\n"
                         f"{done.stdout[-2000:]}{done.stderr[-2000:]}")
    return done


def prepare(command: str) -> None:
    """Calls a function of scripts/lib.sh that builds or installs, unless NAPKIN names a finished program."""
    if not os.environ.get("NAPKIN"):
        if status := subprocess.call(["bash", "-euo", "pipefail", "-c", f". scripts/lib.sh; {command}"], cwd=ROOT):
            raise SystemExit(status)


def one_run(scenario: Path) -> list[str]:
    """The options for `check` to run a timeline once, unless the scenario or a neighbour has `replications`."""
    writes_them = any("replications:" in file.read_text(encoding="utf-8") for file in scenario.parent.glob("*.yaml"))
    return [] if writes_them else ["--set", "run.replications=1"]


@dataclass
class Job:
    is_check: bool
    files: list[Path]  # empty means all files of the part
    problems: list[str] = field(default_factory=list)  # they fail the job, but do not stop it

    @cached_property
    def napkin(self) -> Path:
        """Each job builds again, because the program contains the scenarios that an earlier job has renewed."""
        prepare("build_napkin")
        return Path(os.environ.get("NAPKIN") or ROOT / "build/release/napkin").resolve()

    def output(self, *arguments: str | Path, cwd: Path = ROOT) -> str:
        """The standard output of napkin, with any verdict."""
        return run(self.napkin, *arguments, cwd=cwd, statuses=VERDICTS).stdout
