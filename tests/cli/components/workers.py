"""workers.py NAPKIN [TEST...]: the consumers of a queue have the workers of their replicas.

Each expected value follows from the arithmetic or the rule beside it. scenarios/drills/generated has measurements.
"""

import unittest

from run_case import Answers

JOBS = """
components:
  users: {kind: clients, arrivals: {constant: 50/s}, calls: jobs.publish}
  jobs: {kind: queue, partitions: 2, consumers: [{call: web.run, workers_each: 2, in_order: false, timeout: 30s}]}
  web: {kind: service, replicas: 3, on: {run: [{wait: 1s}]}}
run: {duration: 60s}
"""
DEFAULT = "jobs.consumers[0].workers_each=null"
SCALER = "components.hpa={kind: controller, watch: length(jobs), keep: 500, change: web.replicas, to: 10}"


class Workers(Answers):
    def test_each_replica_brings_its_workers(self):
        """A worker does one job a second."""
        for keys in ((), ("jobs.consumers[0].prefetch=3",), ("jobs.consumers[0].batch=2",)):
            for event, after in (("add: {to: web, replicas: 4}", 14), ("remove: {from: web, replicas: 1}", 4),
                                 ("kill: 'web[0]'", 4)):
                rates = self.figures(JOBS, ["rate(run, 5s..20s) > 0/s", "rate(run, 30s..60s) > 0/s"],
                                     f"timeline=[{{at: 20s, {event}}}]", *keys)
                self.assertAlmostEqual(rates[0], 6, delta=0.5, msg=(keys, event))
                self.assertAlmostEqual(rates[1], after, delta=0.5, msg=(keys, event))

    def test_new_replicas_take_a_backlog_without_a_new_message(self):
        timeline = "timeline=[{at: 2s, set: users.rate_factor, to: 0}, {at: 5s, add: {to: web, replicas: 47}}]"
        done = self.figures(JOBS, ["completed(run, 0s..28s) > 0"], timeline, "web.on.run=[{wait: 20s}]")
        self.assertAlmostEqual(done[0], 100, delta=1)

    def test_the_broker_still_limits_all_of_them(self):
        rate = self.figures(JOBS, ["rate(run, after 5s) > 0/s"], "jobs.consumers[0].pending_max=4")[0]
        self.assertAlmostEqual(rate, 4, delta=0.3)

    def test_the_utilisation_is_that_of_the_workers_at_each_time(self):
        """One job a second keeps one worker busy, of 12 and then of 2: 60 of 420 seconds."""
        busy = self.figures(JOBS, ["utilisation(jobs.workers) > 0%"], "users.arrivals.constant=1/s", "web.replicas=6",
                            "timeline=[{at: 30s, remove: {from: web, replicas: 5}}]")[0]
        self.assertAlmostEqual(busy, 60 / 420, delta=0.02)

    def test_a_total_beside_an_autoscaler_is_in_doubt_unless_the_replicas_have_a_limit(self):
        total = ("jobs.consumers[0].workers_each=null", "jobs.consumers[0].workers=20", "run.duration=5s")
        self.assertIn("total_workers", self.codes(JOBS, SCALER, *total))
        for harmless in ((SCALER, "run.duration=5s"), total, (SCALER, *total, "web.requests=2"),
                         (SCALER, *total, "web.on.run=[{work: 1s}]")):
            self.assertNotIn("total_workers", self.codes(JOBS, *harmless), harmless)

    def test_workers_are_given_once(self):
        self.napkin(2, "validate", JOBS, "jobs.consumers[0].workers=3")

    def test_each_replica_has_one_worker_by_default_however_it_gets_its_messages(self):
        grow = "timeline=[{at: 8s, add: {to: web, replicas: 2}}]"
        for keys, before, after in (((), 3, 5), (("jobs.consumers[0].retry={retries: 1}",), 3, 5),
                                    (("web.on_demand={}",), 3, 5), (("jobs.like=nats",), 3, 5),
                                    (("jobs.consumers[0].workers=1",), 1, 1)):
            rates = self.figures(JOBS, ["rate(run, 3s..8s) > 0/s", "rate(run, 11s..16s) > 0/s"], DEFAULT, grow,
                                 "run.duration=16s", "users.arrivals.constant=10/s", *keys)
            self.assertAlmostEqual(rates[0], before, delta=0.5, msg=keys)
            self.assertAlmostEqual(rates[1], after, delta=0.5, msg=keys)

    def test_arithmetic_counts_the_workers_of_all_replicas(self):
        """A job takes a second, so 3 workers are full at 3/s, and 2 at 2/s."""
        for keys, full in (((), "3"), (("jobs.consumers[0].pending_max=9",), "3"),
                           (("jobs.consumers[0].pending_max=2",), "2")):
            answer = self.napkin(None, "estimate -v", JOBS, DEFAULT, "users.arrivals.constant=1/s", *keys)
            self.assertRegex(answer, rf"jobs.workers (is|would be) full at (about )?{full}(\.0\d)?/s", keys)


class IdleKeys(Answers):
    def test_a_pool_for_each_shard_needs_shards(self):
        pool = "connections: {max: 5, per: shard}"
        for callee, is_idle in (("jobs.publish", True), ("other.get", True), ("rows.read", False)):
            parts = ("components.rows={kind: sql, shards: 2}", "components.other={kind: service, on: {get: []}}",
                     f"components.front={{kind: service, on: {{put: [{{call: {callee}, {pool}}}]}}}}",
                     "users.calls=front.put", "run.duration=1s")
            self.assertEqual("no_effect" in self.codes(JOBS, *parts), is_idle, callee)


if __name__ == "__main__":
    unittest.main()
