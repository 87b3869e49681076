"""generated_drills.py NAPKIN SOURCE: how drills are drawn, repeated, reduced and scored. No server starts."""

import argparse
import contextlib
import importlib
import io
import json
import sys
import tempfile
import unittest
from itertools import combinations, product
from pathlib import Path
from typing import Any
from unittest import mock

NAPKIN, SOURCE = sys.argv[1], Path(sys.argv[2])
sys.dont_write_bytecode = True
sys.path.insert(0, str(SOURCE / "scripts"))
drills, comparison, drawing, proxies, real_runs = (
    importlib.import_module(f"real_drills.generated.{name}")
    for name in ("__main__", "comparison", "proxy_drawing", "proxies", "real_runs"))

# The only server is down for 5 s, so 100 requests fail.
OUTAGE = {"product": "nginx", "settings": {}, "weights": [1], "backups": 0, "method": "GET", "rate": 20, "work": 0.02,
          "timeout": 2.8, "faults": [{"kind": "kill", "server": 0, "at": 5, "for": 5}]}


class Drawing(unittest.TestCase):
    def test_each_hundred_seeds_cover_each_pair_for_both_products(self) -> None:
        for first, name in product((1, 101, 5001), drawing.PRODUCTS):
            plans = [levels for drawn, levels in map(drawing.plan_of, range(first, first + 100)) if drawn == name]
            factors = drawing.factors_of(name)
            for one, other in combinations(factors, 2):
                self.assertEqual({(plan[one], plan[other]) for plan in plans},
                                 set(product(factors[one], factors[other])))

    def test_a_description_has_the_algorithm_and_the_retry_rule_of_its_plan(self) -> None:
        for seed in range(1, 301):
            (name, levels), settings = drawing.plan_of(seed), drawing.draw(seed)["settings"]
            for variants in (drawing.ALGORITHMS[name][levels["algorithm"]], drawing.RETRY_RULES[name][levels["retry"]]):
                self.assertTrue(any(variant.items() <= settings.items() for variant in variants), seed)
            self.assertEqual(settings.keys().isdisjoint({"maxconn", "max_conns"}), levels["limit"] == "none")

    def test_descriptions_are_plain_data_that_a_seed_decides(self) -> None:
        for family, seed in product(drills.FAMILIES, range(1, 101)):
            self.assertEqual(json.loads(json.dumps(family.draw(seed))), family.draw(seed))

    def test_a_simpler_drill_keeps_a_fault_and_a_server_that_is_no_backup(self) -> None:
        for description in map(drawing.draw, range(1, 101)):
            for simpler in proxies.Proxies().simpler(description):
                self.assertNotEqual(simpler, description)
                self.assertLess(max(fault["server"] for fault in simpler["faults"]),
                                len(simpler["weights"]) - simpler["backups"])


class Scripted(proxies.Proxies):
    """Its real runs are lines of a file, since each drill has a process of its own."""

    def __init__(self, script: Path, description: dict) -> None:
        self.script, self.description, self.at_once = script, description, 1

    def draw(self, seed: int) -> dict:
        return self.description

    async def versions(self, lab: Any, description: dict) -> str:
        return "none"

    async def measure(self, lab: Any, description: dict) -> Any:
        (failed, lateness), *rest = json.loads(self.script.read_text())
        self.script.write_text(json.dumps(rest))
        return real_runs.Counts(500, set(range(500 - failed)), slow=0, lateness=lateness)


class Scoring(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.records = drills.Records(self.folder / "proxies.jsonl")
        self.enterContext(mock.patch("real_drills.generated.predictions.SEEDS", [1]))

    def perform(self, *runs: Any, description: dict = OUTAGE, **options: bool) -> tuple[int, str]:
        """A run is the number of its failed requests, or that and the lateness. All of them must be needed."""
        script = self.folder / "script.json"
        script.write_text(json.dumps([run if isinstance(run, tuple) else (run, 0) for run in runs]))
        modes = dict.fromkeys(("scenario", "replay", "reduce", "accept", "all"), False) | options
        arguments = argparse.Namespace(napkin=NAPKIN, records=self.folder, scratch=self.folder, drills=["1"], **modes)
        with contextlib.redirect_stdout(io.StringIO()) as output, contextlib.redirect_stderr(output):
            status = drills.perform(Scripted(script, description), arguments)
        self.assertEqual(script.read_text(), "[]")
        return status, output.getvalue()

    def test_a_late_run_is_discarded_and_a_record_keeps_its_description(self) -> None:
        self.assertEqual(self.perform((300, 1), 100)[0], drills.AGREES)
        self.assertEqual(self.perform(description=OUTAGE | {"rate": 40}, accept=True)[0], drills.AGREES)
        record = self.records.read()["1"]
        self.assertEqual((record.description, len(record.runs), record.discarded, record.agreed), (OUTAGE, 1, 1, True))

    def test_a_difference_that_does_not_repeat_counts_only_at_first(self) -> None:
        status, output = self.perform(300, 100)
        self.assertEqual(status, drills.AGREES)
        self.assertIn("1 of 1 agree; by the first real run alone, 0.", output)

    def test_a_repeated_difference_is_checked_and_gets_no_third_run(self) -> None:
        for status, output in (self.perform(300, 310), self.perform(), self.perform(replay=True)):
            self.assertEqual(status, drills.DIFFERS)
            self.assertIn("too hopeful WITHOUT a doubt: 1", output)
            self.assertRegex(output, r"error_rate\(page\) < (39|40)\.\d+% is met")

    def test_a_harmless_fault_is_not_scored(self) -> None:
        harmless = OUTAGE | {"faults": [{"kind": "slow", "server": 0, "at": 5, "for": 5, "takes": 0.1}]}
        self.assertIn("harms something in 0 of 1", self.perform(0, description=harmless)[1])

    def test_a_refused_scenario_differs(self) -> None:
        self.assertIn("refused: 1", self.perform(100, description=OUTAGE | {"settings": {"no such setting": 1}})[1])

    def test_a_replay_without_a_record_fails(self) -> None:
        self.assertEqual(self.perform(replay=True)[0], drills.BROKEN)

    def test_a_reduction_keeps_only_what_the_difference_needs(self) -> None:
        description = OUTAGE | {"settings": {"max_fails": 2, "keepalive": 16}}
        # Two runs of the whole; one without each setting; a second one without keepalive; one without both.
        self.perform(300, 300, 100, 300, 300, 100, description=description, reduce=True)
        self.assertEqual(self.records.read()["1_reduced"].description["settings"], {"max_fails": 2})

    def test_slow_requests_are_counted(self) -> None:
        slow = OUTAGE | {"faults": [{"kind": "slow", "server": 0, "at": 5, "for": 10, "takes": 1.3}]}
        counts = drills.Predictor(NAPKIN, proxies.Proxies()).counts(slow)
        self.assertAlmostEqual(counts["slow"], 20 * (10 - 0.8), delta=3)

    def test_a_share_may_differ_by_a_tenth_of_all_requests(self) -> None:
        real = {"sent": 500, "failed": 0, "server 0": 250, "server 1": 250}
        for moved, wanted in ((50, []), (51, [comparison.Difference(comparison.UNEVEN)])):
            simulated = {"failed": 0, "server 0": 250 + moved, "server 1": 250 - moved}
            self.assertEqual(comparison.differences(real, simulated), wanted)


unittest.main(argv=sys.argv[:1])
