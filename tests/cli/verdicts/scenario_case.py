"""A test that runs the program, which is the first argument of its script, on the text of a scenario."""

import json
import pathlib
import subprocess
import sys
import tempfile
import unittest

NAPKIN = str(pathlib.Path(sys.argv.pop(1)).resolve())


class Case(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.folder = pathlib.Path(scratch.name)

    def napkin(self, status, command, scenario, *settings):
        """The standard output with single spaces. A status of None allows any verdict."""
        (self.folder / "x.yaml").write_text("napkin: 1\nname: Test\n" + scenario)
        name, *options = command.split() if isinstance(command, str) else command
        done = subprocess.run([NAPKIN, name, "x.yaml", "-q", "-j1", *options, *(f"--set={one}" for one in settings)],
                              cwd=self.folder, capture_output=True, text=True, timeout=120, check=False)
        self.assertIn(done.returncode, (0, 1, 3) if status is None else (status,), done.stdout + done.stderr)
        return " ".join(done.stdout.split())

    def check(self, status, scenario, *settings):
        return json.loads(self.napkin(status, "check --json --effort 0", scenario, *settings))["scenarios"][0]

    def values(self, scenario, measures, *settings):
        units = {"rate": "/s", "error_rate": "%", "availability": "%", "hit_ratio": "%"}
        expect = json.dumps([f"{one} > 0{units.get(one.split('(')[0], '')}" for one in measures])
        return [one["value"] for one in self.check(None, scenario, "expect=" + expect, *settings)["objectives"]]

    def notices(self, status, scenario, *settings):
        return {one["code"]: one["consequence"] for one in self.check(status, scenario, *settings)["notices"]}
