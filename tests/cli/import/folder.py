"""A test that runs napkin in a folder of its own. The program is the first argument of the script."""

import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest
from typing import Any

import yaml

from spans import Traces

NAPKIN = str(pathlib.Path(sys.argv[1]).resolve())
CALIBRATED = "x.calibrated.yaml"
IS_SAMPLE = "NAPKIN_SAMPLE" in os.environ
Statuses = tuple[int, ...]
not_in_sample = unittest.skipIf(IS_SAMPLE, "only the long tier has the time")


def one_service(cpu: str, cores: int) -> str:
    return f"""napkin: 1
name: One service
params: {{cpu: {cpu}}}
components:
  users: {{kind: clients, arrivals: {{poisson: 50/s}}, calls: web.get, timeout: 60s}}
  web: {{kind: service, cores: {cores}, on: {{get: [{{work: {{exponential: "{{cpu}}"}}}}]}}}}
expect: [p99(get) < 1s]
"""


class Folder(unittest.TestCase):
    def setUp(self) -> None:
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.folder = pathlib.Path(scratch.name)
        self.write("napkin.schema.json", {})  # init keeps it; writing the real one takes longer than most imports.

    def write(self, name: str, content: object) -> str:
        """Writes a text as it is, traces as OTLP, and other values as JSON."""
        content = content.otlp() if isinstance(content, Traces) else content
        (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
        (self.folder / name).write_text(content if isinstance(content, str) else json.dumps(content), encoding="utf-8")
        return name

    def read(self, name: str) -> str:
        return (self.folder / name).read_text(encoding="utf-8")

    def napkin(self, *arguments: object, status: Statuses = (0,)) -> str:
        """Both outputs, with single spaces."""
        self.done = subprocess.run([NAPKIN, *map(str, arguments)], cwd=self.folder, capture_output=True, text=True,
                                   timeout=900)
        self.assertIn(self.done.returncode, status, self.done.stdout + self.done.stderr)
        return " ".join((self.done.stdout + self.done.stderr).split())

    def create(self, traces: object, *facts: str, status: Statuses = (0,)) -> str:
        """Creates x.yaml from the content of a file of traces, or None, and the names of files with facts."""
        options = ["--from-traces", self.write("traces.json", traces)] if traces else []
        options += [word for name in facts for word in ("--facts", name)]
        return self.napkin("init", "x", "--force", *options, status=status)

    def value(self, path: str, file: str = "x.yaml") -> Any:
        """The value at a path such as components.web.cores, or None."""
        found = yaml.load(self.read(file), yaml.CSafeLoader)
        for key in path.split("."):
            found = (found or {}).get(key)
        return found

    def likely(self, path: str, file: str = "x.yaml") -> float:
        """The first number of a value such as 3ms (2ms to 5ms)."""
        return float(re.findall(r"-?[\d.]+", self.value(path, file))[0])

    def estimates(self, *settings: str) -> dict[str, float]:
        """Runs x.yaml, and returns the estimates of its first operation."""
        options = [word for setting in settings for word in ("--set", setting)]
        self.napkin("run", "x.yaml", "--out", "out", "--force", *options, status=(0, 3))
        self.result = json.loads(self.read("out/result.json"))
        return {one["name"]: one["value"] for one in self.result["operations"][0]["estimates"]}

    def plan(self, file: str = "x.yaml", seconds: int = 100, status: Statuses = (0,), effort: int = 0) -> Any:
        self.napkin("plan", file, "--max", "load", "--json", "-q", "--effort", effort, "--set", "run.warm_up=1s",
                    "--set", f"run.duration={seconds}s", status=status)
        return json.loads(self.done.stdout)

    def calibrate(self, *files: str, status: Statuses = (0,)) -> str:
        (self.folder / CALIBRATED).unlink(missing_ok=True)
        return self.napkin("calibrate", "x.yaml", "--measured", *files, status=status)


def main() -> None:
    """Runs the tests that the further arguments name, or all of them."""
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
