"""kept_results.py NAPKIN: a stopped or different command never destroys a complete result."""

import json
import pathlib
import signal
import subprocess
import sys
import tempfile
import time
import unittest

NAPKIN = pathlib.Path(sys.argv.pop(1)).resolve()
SMALL = """napkin: 1
name: Small
components:
  users: {kind: clients, arrivals: {poisson: 50/s}, calls: web.get}
  web: {kind: service, replicas: 2, on: {get: [{work: {exponential: 2ms}}]}}
run: {duration: 5s}
expect: [p50(get) < 1s]
"""
RUN = "run x.yaml --out r"
SWEEP = "sweep x.yaml --vary web.cores=1,2 --effort 0 --out r"
GRAPH = "graph x.yaml --out r"
COMPARE = "compare x.yaml --set web.cores=2 --effort 0 --out r"
STOP = " --max-events 100"


class KeptResults(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / "x.yaml").write_text(SMALL)

    def napkin(self, statuses, command):
        done = subprocess.run([NAPKIN, *command.split()], cwd=self.folder, capture_output=True, text=True, timeout=60,
                              check=False)
        self.assertIn(done.returncode, statuses, command + "\n" + done.stdout + done.stderr)
        return done.stdout + done.stderr

    def files(self, name="r"):
        return {file.name: file.read_bytes() for file in (self.folder / name).iterdir()}

    def test_a_budget_leaves_the_partial_result_beside_the_complete_one(self):
        for command, page in (RUN, "report.html"), (SWEEP, "sweep.html"), (GRAPH, "graph.svg"):
            with self.subTest(command):
                self.napkin([0], command + " --force")
                complete = self.files()
                text = self.napkin([4], command + "/" + STOP)
                self.assertEqual(self.files(), complete)
                self.assertIn("keeps its complete result; the partial one is in r.partial.", text)
                self.assertIn("r.partial/" + page, text)
                self.assertTrue(json.loads(self.files("r.partial")["manifest.json"])["partial"])
                for file in (self.folder / "r.partial").iterdir():
                    file.unlink()

    def test_a_partial_result_is_replaced_in_its_place(self):
        self.napkin([4], RUN + STOP)
        self.assertNotIn("keeps", self.napkin([4], RUN + STOP + "0 --duration 1h"))
        self.napkin([0], RUN)
        self.assertTrue(json.loads(self.files()["result.json"])["complete"])
        self.assertFalse((self.folder / "r.partial").exists())

    def test_a_signal_keeps_the_complete_result(self):
        self.napkin([0], RUN)
        complete = self.files()
        with subprocess.Popen([NAPKIN, *RUN.split(), "--duration=1y", "--exact", "-j1", "--max-wall=60s"],
                              cwd=self.folder, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as process:
            time.sleep(0.5)
            process.send_signal(signal.SIGINT)
            text, messages = process.communicate()
        self.assertIn(process.returncode, (130, -signal.SIGINT))
        self.assertEqual(self.files(), complete)
        if text:  # on a busy machine, the signal may come before the run
            self.assertIn("r keeps its complete result", messages)
            self.assertFalse(json.loads(self.files("r.partial")["result.json"])["complete"])

    def test_only_force_replaces_the_result_of_another_command(self):
        commands = (RUN, SWEEP, GRAPH, COMPARE)
        for command in commands:
            self.napkin([0, 3], command + " --force")
            complete = self.files()
            for other in commands:
                if other != command:
                    self.assertIn("holds the result of another command", self.napkin([2], other))
            self.assertEqual(self.files(), complete)

    def test_a_merge_with_missing_points_keeps_the_whole_sweep(self):
        self.napkin([0], SWEEP)
        complete = self.files()
        self.napkin([0], SWEEP + "1 --shard 1/2")
        self.assertIn("r.partial/sweep.html", self.napkin([4], "merge r1 --out r"))
        self.assertEqual(self.files(), complete)

    def test_a_partial_file_replaces_no_earlier_one(self):
        plan = "plan x.yaml --max load"
        for command, name in (plan + " --page", "p.html"), (plan + " --markdown", "p.md"), (RUN + " --history", "h.x"):
            with self.subTest(command):
                (self.folder / name).write_text("complete")
                beside = name.replace(".", ".partial.")
                self.assertIn(f"the partial one is in {beside}", self.napkin([4], f"{command} {name}{STOP}"))
                self.assertEqual((self.folder / name).read_text(), "complete")
                self.assertTrue((self.folder / beside).exists())

    def test_a_report_for_ci_never_keeps_an_earlier_verdict(self):
        (self.folder / "junit.xml").write_text("passed")
        self.napkin([4], "check x.yaml --junit junit.xml" + STOP)
        self.assertIn("<error", (self.folder / "junit.xml").read_text())


unittest.main()
