"""managed_balancers.py NAPKIN [TEST...]: a managed balancer has the nodes of a real one.

Each expected value follows from the arithmetic or the rule beside it. scenarios/drills/generated has measurements.
"""

import unittest

from run_case import Answers

MANAGED = """
regions: {eu: {zones: 3}}
components:
  users: {kind: clients, arrivals: {constant: 30/s}, calls: lb.view}
  lb: {kind: balancer, like: aws_alb, to: [web.view]}
  web: {kind: service, replicas: 3, on: {view: [{work: 1ms}]}}
run: {duration: 10s}
"""


class ManagedBalancer(Answers):
    def nodes(self, *settings):
        result = self.result(MANAGED, *settings)
        has_note = any("too few nodes" in one["text"] for one in result["notices"])
        return len(next(one for one in result["components"] if one["name"] == "lb")["instances"]), has_note

    def test_it_has_a_node_in_each_zone_and_at_least_two(self):
        self.assertEqual(self.nodes(), (3, False))
        self.assertEqual(self.nodes("regions.eu.zones=1"), (2, False))
        self.assertEqual(self.nodes("timeline=[{at: 5s, kill: 'lb[2]'}]"), (3, False))

    def test_only_replicas_changes_its_size(self):
        self.assertEqual(self.nodes("lb.replicas=1"), (1, True))
        self.assertEqual(self.nodes("lb.replicas=5"), (5, False))
        self.assertEqual(self.nodes("timeline=[{at: 5s, kill: 'lb[0]'}]"), (3, False))

    def test_the_loss_of_one_server_is_that_of_one_node(self):
        self.napkin(0, "run --kill lb", MANAGED, "expect=[error_rate(view) < 5%]")
        self.napkin(0, "run", MANAGED, "timeline=[{at: 5s, kill: 'lb[0]'}]", "expect=[error_rate(view) < 5%]")
        self.napkin(1, "run", MANAGED, "timeline=[{at: 5s, kill: lb}]", "expect=[error_rate(view) < 5%]")
        self.assertIn("lb[0]", self.napkin(None, "plan --survive lb --json", MANAGED))


if __name__ == "__main__":
    unittest.main()
