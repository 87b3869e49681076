"""quoted_sentences.py NAPKIN: small inputs do what a sentence of the manual says.

Each file in `quoted` begins with a comment that quotes the manual or the help. Its outcome follows from that quotation,
not from a run. A scenario must pass `check` without a warning, so its objectives are the expected outcome.
A design must pass `judge`, in exactly the rounds that its comment `# rounds: NAMES` lists.
"""
import json
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

NAPKIN = Path(sys.argv.pop(1)).resolve()
QUOTED = Path(__file__).resolve().parent / "quoted"
FILES = sorted(file for file in QUOTED.glob("*.yaml") if not file.name.endswith(".question.yaml"))


class QuotedSentences(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.folder = Path(scratch.name)

    def ends(self, status, *arguments):
        done = subprocess.run([NAPKIN, *arguments], cwd=self.folder, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return done

    def check_scenario(self, file):
        done = self.ends(0, "validate", file)
        self.assertNotIn("warning", (done.stdout + done.stderr).replace(str(file), ""))
        (scenario,) = json.loads(self.ends(0, "check", file, "--json", "-j", "1").stdout)["scenarios"]
        self.assertEqual({one["verdict"] for one in scenario["objectives"]}, {"met"})

    def check_design(self, file, names):
        rounds = json.loads(self.ends(0, "judge", file, "--json", "-j", "1").stdout)["rounds"]
        self.assertEqual([one["name"] for one in rounds], names)

    def test_each_input_has_its_documented_outcome(self):
        self.assertTrue(FILES)
        for file in FILES:
            with self.subTest(file.name):
                if rounds := re.search(r"^# rounds: (.*)", file.read_text(encoding="utf-8"), re.M):
                    self.check_design(file, rounds[1].split())
                else:
                    self.check_scenario(file)

    def test_the_estimate_counts_one_call_for_each_range_of_ids(self):
        """Ten requests a second need one range, which takes 10ms of one core."""
        done = self.ends(0, "estimate", QUOTED / "next_gives_one_id.yaml", "--json",
                         "--set", "ids.cores=1", "--set", "ids.work=10ms")
        lines = {(one["name"], one["subject"]): one["value"] for one in json.loads(done.stdout)["lines"]}
        self.assertAlmostEqual(lines["busy", "ids"], 0.01)

    def test_trust_checks_the_named_folder(self):
        """--scenarios: "Check this folder instead of the shipped scenarios"."""
        (self.folder / "own/published").mkdir(parents=True)
        self.ends(2, "trust", "--scenarios", "own")
        text = (QUOTED / "warm_up_is_part_of_the_duration.yaml").read_text(encoding="utf-8")
        (self.folder / "own/published/wrong.yaml").write_text(text.replace("<= 61", "<= 1"), encoding="utf-8")
        self.assertIn("published/wrong.yaml", self.ends(1, "trust", "-q", "--scenarios", "own").stdout)


unittest.main()
