"""kept_meanings.py NAPKIN SOURCE CASE: inputs that rely on the manual of a release still do what that manual said.

`meanings/RELEASE` has one file for each such meaning. It begins with a comment that quotes the manual or the help.
A scenario must pass `check`, so its objectives are the expected outcome. A design must pass `judge`.
Two further comments are optional:

    # warns: PATTERN    `validate` prints this warning; without the comment, it prints none
    # rounds: NAMES     the design is judged in exactly these rounds
"""
import json
import re
import sys
import unittest

from releases import InFolder
from surface import HERE

FILES = sorted(file for file in HERE.glob("meanings/*/*.yaml") if not file.name.endswith(".question.yaml"))


def stated(file, subject):
    found = re.search(rf"^# {subject}: (.*)", file.read_text(encoding="utf-8"), re.M)
    return found[1] if found else None


class Meanings(InFolder):
    def check_scenario(self, file):
        done = self.ends(0, "validate", file)
        printed = " ".join((done.stdout + done.stderr).split())
        if pattern := stated(file, "warns"):
            self.assertRegex(printed, pattern)
        else:
            self.assertNotIn("warning", printed)
        (scenario,) = json.loads(self.ends(0, "check", file, "--json", "-j", "1").stdout)["scenarios"]
        self.assertEqual({one["verdict"] for one in scenario["objectives"]}, {"met"})

    def check_design(self, file, names):
        rounds = json.loads(self.ends(0, "judge", file, "--json", "-j", "1").stdout)["rounds"]
        self.assertEqual([one["name"] for one in rounds], names)

    def test_each_input_has_its_documented_outcome(self):
        self.assertTrue(FILES)
        for file in FILES:
            with self.subTest(str(file.relative_to(HERE))):
                if names := stated(file, "rounds"):
                    self.check_design(file, names.split())
                else:
                    self.check_scenario(file)

    def test_the_estimate_counts_the_calls_of_both_meanings_of_next(self):
        """Ten requests a second take 10ms each of one core if each asks the server."""
        for name, busy in ("0.5.0/next_begins_a_range", 0.1), ("0.6.0/next_gives_one_id", 0.1 / 10):
            done = self.ends(0, "estimate", HERE / f"meanings/{name}.yaml", "--json",
                             "--set", "ids.cores=1", "--set", "ids.work=10ms")
            lines = {(one["name"], one["subject"]): one["value"] for one in json.loads(done.stdout)["lines"]}
            self.assertAlmostEqual(lines["busy", "ids"], busy, msg=name)


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], *sys.argv[3:]])
