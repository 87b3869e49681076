"""separate_users.py NAPKIN [TEST...]: each written user has their own retry budget, breaker and throttle.

Each expected value follows from the arithmetic beside it.
"""

import subprocess
import unittest

from run_case import Answers
from scenario_case import NAPKIN

FAILING = """
components:
  phones: {kind: clients, users: 10, arrivals: {constant: 100/s}, calls: api.get}
  api: {kind: service, on: {get: [{fail: overloaded}]}}
run: {duration: 10s}
"""
STORM = """
components:
  phones: {kind: clients, users: 100k, arrivals: {poisson: 150/s}, calls: api.get, timeout: 500ms,
           retry: {retries: 3, budget: 10%}}
  api: {kind: service, cores: 1, on: {get: [{work: 4ms}]}}
timeline: [{at: 5s, pause: api, for: 3s}]
run: {duration: 30s}
"""


class SeparateUsers(Answers):
    def arrived(self, *settings):
        """The attempts that the 1,000 requests have sent."""
        return 1000 * self.figures(FAILING, ["attempts(phones) > 0"], *settings)[0]

    def test_only_a_shared_budget_ends_a_storm_of_retries(self):
        late = ["error_rate(get, 20s..25s) < 1%"]
        self.assertEqual(self.figures(STORM, late), [1])
        self.assertEqual(self.figures(STORM, late, "phones.retry.budget_scope=component"), [0])

    def test_each_budget_has_its_share_and_its_floor(self):
        """The share allows 100 retries, less half of one for each user. Each floor allows 10 more."""
        retry = "phones.retry={backoff: immediate, budget: 10%, budget_floor: 1/s}"
        self.assertAlmostEqual(self.arrived(retry), 1000 + 95 + 10 * 10, delta=6)
        self.assertAlmostEqual(self.arrived(retry, "phones.retry.budget_scope=component"), 1000 + 100 + 10, delta=2)

    def test_the_first_request_of_a_user_counts(self):
        """Each of 500 users has two requests, and can repeat only the second one."""
        turns = ("phones.users=500", "phones.arrivals={constant: null, each_user: 4s}", "run.duration=7.99s")
        retry = "phones.retry={backoff: immediate, budget: 50%, budget_floor: 0/s}"
        self.assertAlmostEqual(self.arrived(retry, *turns), 1500, delta=5)

    def test_each_breaker_opens_after_its_own_failures(self):
        breaker = "phones.breaker={failures: 5, open_for: 1min}"
        self.assertAlmostEqual(self.arrived(breaker), 10 * 5, delta=0.5)
        self.assertAlmostEqual(self.arrived(breaker, "phones.breaker.scope=component"), 5, delta=0.5)
        self.assertAlmostEqual(self.arrived(breaker, "phones.breaker.scope=server", "api.replicas=3"), 150, delta=0.5)

    def test_each_throttle_counts_its_own_requests(self):
        """The n-th request passes with the probability 1/n, so 5.2 of 100 do. The sum of ten varies by 6."""
        self.assertAlmostEqual(self.arrived("phones.throttle={}"), 52, delta=18)

    def test_clients_without_users_are_one_caller(self):
        self.assertAlmostEqual(self.arrived("phones.breaker={failures: 5}", "phones.users=null"), 5, delta=0.5)

    def test_explain_does_not_make_separate_users_of_one_caller(self):
        by_callee = FAILING.replace("users: 10,", "").replace("service,", "service, client: {retry: {budget: 10%}},")
        for guard, scenario in (("breaker:", FAILING.replace("users: 10,", "breaker: {},")), ("budget:", by_callee)):
            (self.folder / "x.yaml").write_text("napkin: 1\nname: Test\n" + scenario)
            explained = subprocess.run([NAPKIN, "explain", "x.yaml"], cwd=self.folder, capture_output=True, text=True,
                                       check=True).stdout
            self.assertIn(guard, explained)
            self.assertNotIn("users:", explained)


if __name__ == "__main__":
    unittest.main()
