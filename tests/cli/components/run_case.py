"""A test that reads the figures, decisions and notices of a run."""

import json
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "verdicts"))

from scenario_case import Case  # noqa: E402


class Answers(Case):
    def result(self, scenario, *settings):
        return json.loads(self.napkin(None, "run --json", scenario, *settings))

    def figures(self, scenario, objectives, *settings):
        expect = "expect=" + json.dumps(objectives)
        return [one["value"] for one in self.result(scenario, expect, *settings)["expectations"]]

    def codes(self, scenario, *settings):
        return [one["code"] for one in self.result(scenario, *settings)["notices"]]
