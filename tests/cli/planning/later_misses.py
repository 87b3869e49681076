"""later_misses.py NAPKIN: a plan names a miss that comes after its trials, and leaves room at a limiter."""

import pathlib
import re
import sys
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "verdicts"))

from scenario_case import Case  # noqa: E402

WEB = """
components:
  users: {kind: clients, arrivals: {poisson: 20/s}, calls: web.get}
  web: {kind: service, cores: 1, on: {get: [{work: 1ms}]}}
run: {duration: 30s, replications: 1}
expect: [error_rate(get) < 1%]
"""
# All keys are loaded in the first seconds, so they expire together, when the database has long been slow.
EXPIRING = """
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, key: {uniform: {low: 1, high: 500}}, calls: web.get}
  web: {kind: service, on: {get: [{call: cache.get, not_found: [{call: db.read}, {call: cache.put}]}]}}
  cache: {kind: cache, warm: empty, ttl: 10min}
  db: {kind: sql, cores: 1, read: 1ms}
run: {duration: 90s, warm_up: 60s, replications: 1}
timeline: [{at: 50s, slow: db, speed: 2%}]
expect: [error_rate(get) < 0.5%]
"""
# Two thirds of the load meet a limit of 30/s. Its small burst lets it pass only 90% of that.
LIMITED = """
components:
  users: {kind: clients, arrivals: {poisson: 60/s}, calls: api.view}
  bots: {kind: clients, arrivals: {poisson: 120/s}, calls: gate.export}
  gate: {kind: limiter, limit: 30, burst: 5, to: [api.export]}
  api: {kind: service, cores: 2, on: {view: [{work: 10ms}], export: [{work: 10ms}]}}
run: {duration: 40s, warm_up: 2s}
expect: [p99(view) < 80ms]
"""


class Plans(Case):
    def test_only_a_cold_start_makes_the_objects_expire_together(self):
        self.napkin(3, "check", EXPIRING)
        self.napkin(0, "plan --fix --effort 0", EXPIRING, "cache.warm=settled")

    def test_a_later_miss_does_not_blame_the_busiest_part(self):  # the jobs at db make the requests fail
        job = ("components.cron={kind: clients, arrivals: {every: 100s}, calls: db.job, timeout: 1h}",
               "components.db={kind: service, cores: 1, on: {get: [{work: 1ms}], job: [{work: 3s}]}}",
               "web.on.get=[{work: 20ms}, {call: db.get}]")
        answer = self.napkin(None, "plan --max load", WEB, *job)
        self.assertIn("but not for long", answer)
        self.assertNotIn("The bottleneck is web", answer)
        self.assertIn("The load also changes how often cron calls", answer)

    def test_the_largest_load_leaves_room_at_a_limiter(self):
        load = re.search(r"carries (\S+)/s", self.napkin(1, "plan --max load", LIMITED))[1]
        self.assertAlmostEqual(float(load), 0.93 * 45, delta=1.5)
        self.napkin(0, f"check --load {load}/s", LIMITED)


unittest.main()
