"""limiters.py NAPKIN [TEST...]: the seed draws when a bucket is refilled, and a fixed window follows the clock."""

import unittest

from run_case import Answers

GATE = """
components:
  users: {kind: clients, arrivals: {constant: 1000/s}, calls: gate.pass}
  gate: {kind: limiter, limit: 10, per: 1s}
run: {duration: 3s}
"""


class Phases(Answers):
    def passed_early(self, *settings):
        """For several seeds: the requests that pass in the first half of the third second."""
        return {self.figures(GATE, ["completed(pass, 2s..2.5s) >= 0"], f"run.seed={seed}", *settings)[0] or 0
                for seed in range(1, 9)}

    def test_a_refill_comes_at_any_time_of_its_interval(self):
        self.assertLessEqual({0, 10}, self.passed_early("gate.refill=batches"))

    def test_a_fixed_window_begins_with_the_second(self):
        self.assertEqual(self.passed_early("gate.algorithm=fixed_window"), {10})


if __name__ == "__main__":
    unittest.main()
