"""reviewed_changes.py NAPKIN: compare --base sees what the objectives see, under one test, and says why."""

import json
import os
import pathlib
import re
import subprocess
import sys
import unittest
from xml.etree import ElementTree

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "verdicts"))

from scenario_case import NAPKIN, Case  # noqa: E402

IS_SAMPLE = "NAPKIN_SAMPLE" in os.environ
SMALL = """napkin: 1
name: Small
components:
  users: {kind: clients, arrivals: {poisson: 40/s}, calls: web.get, timeout: 500ms}
  web: {kind: service, replicas: 3, cores: 1, on: {get: [{work: 8ms}, {call: db.read}]}}
  db: {kind: sql, replicas: 2, read: 2ms}
timeline:
  - {at: 10s, slow: db, speed: 0.1%, for: 3s}
run: {seed: 4, duration: 30s}
expect: ["p95(get, before 9s) < 100ms", "error_rate(get, 9s..20s) < 60%"]
"""
SHOP = """napkin: 1
name: Two operations that share nothing
components:
  readers: {kind: clients, arrivals: {constant: 4/s}, calls: index.search}
  index: {kind: service, on: {search: [{work: 5ms}]}}
  buyers: {kind: clients, arrivals: {constant: 10/s}, calls: orders.buy}
  orders: {kind: service, start_up: 1s, on: {buy: [{work: 5ms}]}}
timeline: [{at: 5s, crash: orders}]
run: {duration: 20s, replications: 5}
"""
# The design, the edit, the status, and a row that must not pass.
CITED = (("drill", "wait: 0ms", "wait: 150ms", 1, "p99(pay, before 39s)"),
         ("drill", "every: 1s", "every: 2s", 1, "outage(kill api[0])"),
         ("orders", "every: 1s", "every: 2s", 1, "harmed(kill api[0])"),
         ("orders", "duration: 80s", "duration: 70s", 0, None),
         ("orders", r"\bdb\b", "store", 0, None),
         ("orders", "semi_sync", "async", 3, "guarantee lost(db) == 0"))


def design(name):
    return (pathlib.Path(__file__).parent / "reviewed_changes" / f"{name}.yaml").read_text()


def unpassed(report):
    return [row["name"] for row in report["rows"] if row["verdict"] in ("failed", "undecided")]


class Review(Case):
    def git(self, *arguments):
        clean = {name: value for name, value in os.environ.items() if not name.startswith("GIT_")}
        subprocess.run(["git", "-c", "user.name=Test", "-c", "user.email=test@example.org", *arguments], check=True,
                       cwd=self.folder, capture_output=True, env=clean | {"GIT_CONFIG_NOSYSTEM": "1"})

    def propose(self, text, *edits):
        file = self.folder / "x.yaml"
        file.write_text(text)
        self.git("init", "--initial-branch=main")
        self.git("add", "x.yaml")
        self.git("commit", "--allow-empty", "--message=Base")
        for old, new in zip(edits[::2], edits[1::2], strict=True):
            text, count = re.subn(old, new, text)
            self.assertGreater(count, 0, old)
        file.write_text(text)

    def compare(self, status, *options):
        clean = {name: value for name, value in os.environ.items() if not name.startswith("GIT_")}
        done = subprocess.run([NAPKIN, "compare", "--base=main", "x.yaml", "-q", "-j1", *options], cwd=self.folder,
                              capture_output=True, text=True, timeout=120, check=False, env=clean)
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return json.loads(done.stdout)["designs"][0] if "--json" in options else " ".join(done.stdout.split())

    def test_edits_of_designs_with_faults(self):
        for name, old, new, status, row in CITED[::5] if IS_SAMPLE else CITED:
            self.propose(design(name), old, new)
            for seed in (1,) if IS_SAMPLE else range(1, 6):
                with self.subTest(new=new, seed=seed):
                    rows = unpassed(self.compare(status, "--json", f"--seed={seed}"))
                    self.assertTrue(row in rows if row else not rows, rows)

    @unittest.skipIf(IS_SAMPLE, "only in the long tier")
    def test_a_small_pool_fails_at_the_peak_load(self):
        self.propose(design("shop"), "max: 20", "max: 3")
        self.compare(0)
        self.assertRegex(self.compare(1, "--load=4x"), r"Cause: at p99, search spends about \S+ more waiting at web")

    def test_a_percentile_among_failures_is_not_compared(self):
        self.propose(SMALL, "work: 8ms", "work: 7.9ms")
        self.assertIn("not compared p99(get) failed failed", self.compare(0, "-v"))
        self.assertEqual(unpassed(self.compare(3, "--json", "--fail-if=p99(get) > +10%")), ["p99(get)"])

    def test_a_limit_takes_any_measure(self):
        self.propose(SMALL, "work: 8ms", "work: 8.3ms")
        self.compare(0)
        for measure in ("p50(get, ok)", "p75(get, 20s..30s)", "utilisation(web)", "p50(get, outside outages)"):
            limit = f"--fail-if={measure} > +{'0.1' if measure.startswith('util') else '1'}%"
            self.assertEqual(unpassed(self.compare(1, "--json", limit)), [measure])
        self.compare(2, "--fail-if=p50(gte, ok) > +1%")

    def test_a_regression_does_not_hide_behind_new_names_or_another_test(self):
        self.propose(SMALL, "work: 8ms", "work: 12ms", r"\bget\b", "view", r"\bweb\b", "site", "40/s", "50/s",
                     "seed: 4", "seed: 5")
        report = self.compare(1, "--json")
        self.assertIn("p95(view, before 9s)", unpassed(report))
        self.assertEqual(report["renames"], ["web to site", "get to view"])
        self.assertEqual(report["changes"], ["site.on.view[0].work from 8ms to 12ms"])
        self.assertEqual(report["test_changes"], ["users.arrivals.poisson from 40/s to 50/s", "run.seed from 4 to 5"])

    def test_a_weaker_test_must_be_accepted(self):
        for old, new, row in (("40/s", "30/s", "load"), ("for: 3s", "for: 1s", "faults"),
                              ("at: 10s", "at: 22s", "faults"), ("speed: 0.1%", "speed: 50%", "faults")):
            with self.subTest(new):
                self.propose(SMALL, old, new)
                self.assertEqual(unpassed(self.compare(1, "--json")), [row])

    def test_a_split_group_of_users_is_the_same_load(self):
        second = "\n  phones: {kind: clients, arrivals: {poisson: 20/s}, calls: web.get, timeout: 500ms}\n  web:"
        self.propose(SMALL, "40/s", "20/s", "\n  web:", second, "500ms", "0.5s")
        self.assertEqual(self.compare(0, "--json")["changes"], [])
        self.propose(SMALL, "40/s", "10/s", "\n  web:", second)
        (row,) = [one for one in self.compare(1, "--json")["rows"] if one["verdict"] == "failed"]
        self.assertEqual((row["name"], row["before"], row["after"]), ("load", 40, 30))

    def test_a_removed_deployment_still_tests_the_design(self):
        rolled = SMALL.replace("run:", "  - {at: 20s, do: web.roll}\nrun:")
        self.propose(rolled, "  - {at: 20s, do: web.roll}\n", "")
        report = self.compare(1, "--json")
        self.assertIn("event web.roll", unpassed(report))
        self.assertEqual(report["test_changes"], ["the event {at: 20s, do: web.roll} removed"])

    def test_the_new_design_takes_its_own_test(self):
        self.propose(SMALL, "40/s", "60/s")
        self.compare(0)
        self.propose(SMALL, "40/s", "420/s")
        self.assertIn("objective p95(get, before 9s) < 100ms", unpassed(self.compare(1, "--json")))

    def test_the_old_design_takes_a_test_that_it_alone_can_share(self):
        fault = '  - {at: 25s, kill: "web[2]", for: 1s}\nrun:'
        self.propose(SMALL.replace("run:", fault), r"web\[2\]", "web[0]", "replicas: 3", "replicas: 2")
        report = self.compare(1, "--json", "--fail-if=cost < -1%")
        self.assertEqual(report["test_changes"], ["timeline[1].kill from web[2] to web[0]"])
        self.assertEqual(report["changes"], ["web.replicas from 3 to 2"])

    def test_the_summary_has_costs_and_improvements(self):
        self.propose(SMALL, "replicas: 3", "replicas: 9", "work: 8ms", "work: 4ms")
        text = self.compare(1, "-v", "--junit=gate.xml")
        self.assertIn("Changed: web.replicas from 3 to 9; web.on.get[0].work from 8ms to 4ms.", text)
        self.assertRegex(text, r"Cost a month: web from \$89\S* to \$268\.")
        self.assertIn("better p50(get)", text)
        properties = ElementTree.parse(self.folder / "gate.xml").iter("property")
        facts = {one.get("name"): one.get("value") for one in properties}
        self.assertEqual((facts["seed"], int(facts["runs"])), ("4", self.compare(1, "--json")["runs"]))

    def test_accept_writes_the_lines(self):
        self.propose(SMALL, "work: 8ms", "work: 12ms")
        accepted = self.folder / "napkin.accepted"
        accepted.write_text("# Without a final line break")
        failed = unpassed(self.compare(1, "--json"))
        self.compare(2, "--accept= ")
        self.assertIn(f"Added {len(failed)} lines", self.compare(0, "--accept=a new template engine"))
        lines = [f"x.yaml: {row} # a new template engine" for row in failed]
        self.assertEqual(accepted.read_text().splitlines(), ["# Without a final line break", *lines])
        self.compare(0)

    def test_lines_for_the_whole_run_accept_its_parts(self):
        self.propose(SMALL, "work: 8ms", "work: 12ms")
        (self.folder / "napkin.accepted").write_text("x.yaml: p50(get) # slower\n")
        self.assertEqual(unpassed(self.compare(1, "--json")), ["mean(get)"])
        self.propose(SMALL, "40/s", "30/s")
        (self.folder / "napkin.accepted").write_text("x.yaml: rate(get) # fewer users\n")
        self.compare(0)

    def test_a_line_accepts_only_its_own_operation(self):
        accepted = self.folder / "napkin.accepted"
        self.propose(SHOP, "start_up: 1s", "start_up: 4s")
        accepted.write_text("x.yaml: rate(buy) # fewer answers\nx.yaml: error_rate(buy) # slower\n")
        rows = {row["name"]: row for row in self.compare(0, "--json", "--effort=0")["rows"]}
        self.assertEqual(rows["outage(crash orders)"]["accepted"], "slower")
        accepted.write_text("x.yaml: p50(search) # a better ranking\n")
        self.assertIn("outage(crash orders)", unpassed(self.compare(1, "--json", "--effort=0")))
        self.propose(SHOP, "10/s", "5/s")
        for operation, status in ("search", 1), ("buy", 0):
            accepted.write_text(f"x.yaml: rate({operation}) # fewer users\n")
            self.compare(status, "--effort=0")

    def test_accept_writes_what_is_read_for_any_name(self):
        names = ["shop #2", "#1", "a: b # c", '"it\'s"', "no\u00a0break", " lead", "two\nlines", "back\\slash"]
        for name in names:
            (self.folder / f"{name}.yaml").write_text(SHOP)
        # The change removes this line, and needs one like it.
        accepted = self.folder / "napkin.accepted"
        accepted.write_text("shop #2.yaml: design # C:\\old #1: gone\n")
        self.git("init", "--initial-branch=main")
        self.git("add", ".")
        self.propose(SHOP)
        for file in [accepted, *(self.folder / f"{name}.yaml" for name in names)]:
            file.unlink()
        self.compare(1, ".")
        self.compare(2, ".", "--accept=\u00a0")
        self.compare(0, ".", "--accept= C:\\old\u00a0#1:\ngone")
        text = self.compare(0, ".", "-v")
        self.assertEqual(text.count("C:\\old #1: gone"), len(names), text)
        self.assertNotIn("accepts nothing", text)


unittest.main()
