"""blind_drills.py NAPKIN SOURCE: scripts/drills predicts before it measures, and the first prediction stays."""

import argparse
import contextlib
import contextvars
import importlib
import io
import sys
import tempfile
import unittest
from datetime import datetime, timezone
from pathlib import Path
from typing import Any

NAPKIN, SOURCE = sys.argv[1], Path(sys.argv[2])
sys.dont_write_bytecode = True
sys.path.insert(0, str(SOURCE / "scripts"))
drills = importlib.import_module("real_drills.__main__")
figures = importlib.import_module("records.figures")

# All requests fail: ten in each second.
SCENARIO = """napkin: 1
name: A slow server
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: web.page, timeout: 10ms}
  web: {kind: service, on: {page: [{wait: 50ms}]}}
run: {duration: %ds}
expect: [failed(page) >= 0]
"""


class BlindDrills(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.output = self.enterContext(contextlib.redirect_stdout(io.StringIO()))
        self.ledger = drills.Ledger(self.folder / "blind")
        self.ledger.folder.mkdir()
        self.ledger.scenario("slow").write_text(SCENARIO % 10)
        self.seen: list[list[str]] = []  # the predicted drills at the start of each measurement

    def perform(self, drill: Any, **options: bool) -> int:
        drills.DRILLS["slow"] = drill
        arguments = argparse.Namespace(napkin=NAPKIN, scenarios=self.folder, scratch=self.folder,
                                       **{"predict": False, "rehearse": False} | options)
        return contextvars.copy_context().run(drills.perform, "slow", arguments)

    def failing(self, requests: int, lateness: float = 0) -> Any:
        async def drill(_: object) -> Any:
            self.seen.append(list(self.ledger.predictions()))
            return drills.Counts(sent=requests, lateness=lateness)
        return drill

    def test_the_prediction_is_on_disk_before_the_measurement(self) -> None:
        self.assertEqual(self.perform(self.failing(100)), drills.AGREES)
        self.assertEqual(self.seen, [["slow"]])
        first = self.ledger.predictions()["slow"]
        self.assertEqual([round(count, -1) for count in first.counts["failed"]], [100] * 5)
        self.assertLess(abs(datetime.now(timezone.utc) - datetime.fromisoformat(first.time)).total_seconds(), 600)
        self.assertFalse(self.ledger.has_changed("slow"))

    def test_a_fitted_scenario_is_visible_and_keeps_the_score(self) -> None:
        self.assertEqual(self.perform(self.failing(200)), drills.DIFFERS)
        first = (self.ledger.folder / "predictions.csv").read_text()
        self.ledger.scenario("slow").write_text(SCENARIO % 20)
        self.assertEqual(self.perform(self.failing(200)), drills.AGREES)
        self.assertEqual((self.ledger.folder / "predictions.csv").read_text(), first)
        self.assertIn("the scenario has changed since", self.output.getvalue())
        recorded = figures.read_ledger(self.ledger)
        self.assertRegex(figures.score(recorded), "^0 of 1 blind predictions")
        self.assertRegex(figures.drills_table(recorded), r"edited after the prediction\) \| 200, 200 .*\*\*no")

    def test_nothing_is_measured_without_a_prediction(self) -> None:
        self.ledger.scenario("slow").write_text("napkin: 1\ncomponents: 3\n")
        with contextlib.redirect_stderr(self.output):
            self.assertEqual(self.perform(self.failing(100)), drills.BROKEN)
        self.assertEqual(self.seen, [])
        self.assertRaises(ValueError, self.ledger.add_run, "slow", {"failed": 1})

    def test_only_the_first_three_valid_runs_count(self) -> None:
        self.assertEqual(self.perform(self.failing(100, lateness=1)), drills.INVALID)
        for failed in (1, 2, 3, 100):
            self.ledger.add_run("slow", {"failed": failed})
        self.assertEqual([run.counts["failed"] for run in self.ledger.runs("slow")], [[1], [2], [3]])

    def test_predict_measures_nothing(self) -> None:
        self.perform(self.failing(100), predict=True)
        self.assertEqual((list(self.ledger.predictions()), self.seen), (["slow"], []))
        self.assertEqual(figures.read_ledger(self.ledger), [])

    def test_a_rehearsal_has_no_fault_and_no_record(self) -> None:
        events = []

        async def note(event: object = "fault") -> None:
            events.append(event)

        self.assertEqual(self.perform(lambda _: drills.Load(0.1).send(note, note), rehearse=True), drills.AGREES)
        self.assertEqual((events, list(self.ledger.folder.glob("*.csv"))), ([0, 1], []))

    def test_each_count_agrees_within_30_percent_or_5(self) -> None:
        for measure in drills.MEASURES:
            for real, simulated, wanted in ((100, 130, True), (100, 131, False), (100, 69, False), (0, 5, True),
                                            (0, 6, False)):
                self.assertEqual(drills.agrees({measure: real}, {measure: simulated}, is_blind=True), wanted)

    def test_each_shipped_drill_was_predicted_before_its_runs(self) -> None:
        ledger = drills.Ledger(SOURCE / figures.BLIND)
        self.assertCountEqual(ledger.predictions(), [file.stem for file in ledger.folder.glob("*.yaml")])
        for name, first in ledger.predictions().items():
            self.assertIn(name, drills.DRILLS)
            for run in ledger.runs(name):
                self.assertLess(first.time, run.time)
                self.assertEqual(first.counts.keys(), run.counts.keys())


unittest.main(argv=sys.argv[:1])
