"""large_systems.py NAPKIN [TEST...]: a large system gets its answers early, and its figures are those of arithmetic."""

import json
import os
import pathlib
import re
import sys
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "verdicts"))

from scenario_case import Case  # noqa: E402

# 47 servers with 4 cores are full at 18,800/s.
FLEET = """
params: {load: 10k/s}
regions: {us: {zones: 3}}
components:
  users: {kind: clients, arrivals: {poisson: "{load}"}, key: {uniform: {low: 0, high: 10M}}, calls: web.view}
  web:
    {kind: service, replicas: 47, cores: 4, readiness: {every: 1s},
     on: {view: [{work: {exponential: 10ms}}, {call: db.read}]}}
  db: {kind: sql, shards: 5, cores: 8, read: 500us}
run: {duration: 30s, warm_up: 2s}
expect: [p99(view) < 500ms]
"""
SHORT = ("run.duration=1200ms", "run.warm_up=200ms")
GROWING = """
params: {load: 100/s}
components:
  users: {kind: clients, arrivals: {poisson: "{load}"}, calls: web.view}
  web: {kind: service, replicas: 2, cores: 1, on: {view: [{work: 10ms}, {respond: ok, bytes: 50kB}]}}
run: {duration: 20s, warm_up: 2s}
expect: [p90(view) < 500ms]
planning: {start: 2027-01, months: 12, growth: {per_year: 100%}, reserve: 20%, vary: [web.replicas=2..4]}
"""


class Large(Case):
    def json(self, status, command, scenario, *settings):
        return json.loads(self.napkin(status, command + " --json", scenario, *settings))


class Pools(Large):
    def test_equal_servers_have_their_mean_load_in_a_short_run(self):
        self.assertRegex(self.napkin(0, "run --out out", FLEET, *SHORT),
                         r"The busiest part is web, 5[1-5]% busy; it would be full at about 1[89]k/s")

    def test_a_shard_with_a_popular_key_keeps_its_own_load(self):
        """The first of these keys gets 61% of the reads: 6,100/s x 1ms are 76% of 8 cores."""
        text = self.napkin(0, "run --out out", FLEET, *SHORT, "users.key={zipf: {n: 1000, s: 2}}", "db.read=1ms")
        self.assertRegex(text, r"The busiest part is node 0 of db shard \d, (7[5-9]|[89]\d)% busy")

    def test_equal_partitions_have_their_mean_load(self):
        """Each of 200 partitions gets 20 messages a second, and holds them for 20ms and the network."""
        text = self.napkin(0, "run --out out", """
components:
  users: {kind: clients, arrivals: {poisson: 4k/s}, key: {uniform: {low: 0, high: 10M}}, calls: jobs.publish}
  jobs: {kind: queue, partitions: 200, consumers: [{call: worker.run, workers: 400, in_order: true}]}
  worker: {kind: service, on: {run: [{wait: 20ms}]}}
run: {duration: 1500ms, warm_up: 500ms}
expect: [lag(jobs) < 5s]
""")
        self.assertRegex(text, r"The busiest part is jobs\S*partition, [45]\d% busy")


class Searches(Large):
    @unittest.skipIf("NAPKIN_SAMPLE" in os.environ, "the sample searches this fleet with a hot key")
    def test_the_largest_load_gets_better_and_is_confirmed_on_the_whole_system(self):
        report = self.json(0, "plan --max load", FLEET)
        arithmetic, first = report["so_far"][:2]
        self.assertEqual((arithmetic["finding"], arithmetic["events"]), ("web is full at 18800/s", 0))
        self.assertLess(first["events"], 3e6)
        self.assertEqual(report["full_run"]["load"], report["load"])
        self.assertAlmostEqual(report["load"], 0.94 * 18_800, delta=0.02 * 18_800)
        self.assertAlmostEqual(report["parts"][0]["busy"], report["load"] / 18_800, delta=0.02)
        self.assertEqual(report["advised_load"], 13_200)

    def test_a_hot_key_limits_the_load_although_a_slice_would_hide_it(self):
        """The first key gets 61% of the reads, so its shard is full below 8 / (61% x 1ms)."""
        report = self.json(None, "plan --max load", FLEET, "users.key={zipf: {n: 1000, s: 2}}", "db.read=1ms")
        self.assertLess(report["load"], 0.95 * 8 / 0.608e-3)
        self.assertEqual(report["parts"][0]["name"], "db")

    def test_short_runs_do_not_confirm_a_load_at_which_a_leak_kills_the_servers(self):
        """Each server dies after 100,000 requests, and is then away for 30 s. A low load shows that in a run."""
        report = self.json(1, "plan --max load --effort 100000", """
params: {load: 4k/s}
components:
  users: {kind: clients, arrivals: {poisson: "{load}"}, calls: web.get}
  web: {kind: service, replicas: 4, cores: 4, start_up: 30s, memory: {limit: 1GB, leak: 10kB}, on: {get: [{work: 2ms}]}}
run: {duration: 60s, warm_up: 2s}
expect: [error_rate(get) < 0.1%]
""")
        self.assertIsNone(report["load"])
        self.assertIn("the leak of web fills its memory", report["breaks_first"])

    def test_a_rare_job_that_holds_a_lock_for_long_is_a_doubt(self):
        self.assertEqual(self.notices(0, """
components:
  users: {kind: clients, arrivals: {poisson: 200/s}, calls: web.get}
  cron: {kind: clients, arrivals: {every: 10min}, calls: web.job, timeout: 60s}
  web:
    kind: service
    resources: {table: {scope: component}}
    on:
      get: [{hold: table, mode: shared, steps: [{work: 2ms}]}]
      job: [{hold: table, mode: exclusive, steps: [{wait: 15s}]}]
run: {duration: 30s}
expect: [p99(get) < 100ms]
""")["later_phase"], "doubt")

    def test_a_stopped_search_keeps_its_best_answer(self):
        for question, finding in (("--max load", "web is full at 18800/s"),
                                  ("--survive zone", "without us.zone[0], no part is busier than web, at 81%"),
                                  ("--fix --for load=20k/s", "web.replicas=59 may be enough, at $"),
                                  ("--min cost --vary web.replicas=20..40", "web.replicas=30 may be enough, at $")):
            with self.subTest(question):
                command = f"plan {question} --max-events 1k"
                self.assertRegex(self.napkin(4, command, FLEET),
                                 rf"^INCONCLUSIVE .* So far, {re.escape(finding)}[^.]* \(by arithmetic\)")
                self.assertFalse(self.json(4, command, FLEET)["best_so_far"]["has_run"])

    def test_a_slice_names_the_whole_system(self):
        whole = "1/4 of the system. The whole system gets 10k/s, and by arithmetic web is full at 19k/s."
        self.assertIn(whole, self.napkin(0, "run --out out --slice 1/4", FLEET, *SHORT))
        self.assertIn(whole, self.napkin(0, "estimate --slice 1/4", FLEET))
        total = self.json(0, "estimate --slice 1/4", FLEET)["The whole system"][0]["value"]
        self.assertEqual(total, self.json(0, "estimate", FLEET)["bill"]["total"])


class Estimates(Large):
    def test_a_ring_serves_reads_in_the_region_of_their_callers(self):
        text = self.napkin(0, "estimate -v", """
regions: {east: {}, west: {}}
links: [{between: [east, west], latency: 30ms}]
components:
  users: {kind: clients, region: west, arrivals: {poisson: 200/s}, key: {uniform: {low: 0, high: 1M}}, calls: ring.get}
  ring: {kind: key_value, regions: {east: 4, west: 4}, copies: {east: 2, west: 2}, r: 1, read_from: quorum, cores: 1,
         read: 10ms}
timeline: [{at: 5s, remove: {from: ring, nodes: 2, region: west}}]
""")
        self.assertIn("ring in west is full at 400/s", text)
        self.assertIn("After the changes of the timeline, ring in west is full at 200/s", text)


class Decisions(Large):
    def test_a_plan_gives_its_reason_its_bill_an_alternative_and_a_sign(self):
        """Two cores are 95% busy at 190/s. With the reserve, that is a load of 158/s, in the ninth month."""
        text = self.napkin(0, "plan -v", GROWING)
        self.assertRegex(text, r"^Grow web from 2 to 3 servers before September 2027, for \$30 more a month\. ")
        self.assertRegex(text, r"From September 2027 on, without the purchase, web would be 9\d% busy")
        self.assertRegex(text, r"before September 2027\. Without that, at 19\d/s: web")
        self.assertRegex(text, r"The whole bill rises from [^:]*: \+\$30 for machines, \+\$[\d,]+ for what is paid")
        self.assertIn("The next best choice is to use up the reserve, and have the servers only by the start of "
                      "December 2027.", text)
        self.assertRegex(text, r"Order when web is over 7[4-6]% busy at the daily peak, "
                               r"which the plan expects in August 2027")
        self.assertIn("That is above the advised 70%", text)

    def test_a_stopped_plan_keeps_its_best_fleet(self):
        text = self.napkin(4, "plan --max-events 1k --page plan.html", GROWING)
        self.assertRegex(text, r"^INCONCLUSIVE The search was stopped .* So far, web\.replicas=3 may be enough")
        self.assertIn("INCONCLUSIVE: The search was stopped", (self.folder / "plan.html").read_text())

    def test_the_alternative_does_without_the_purchase(self):
        self.assertIn("The next best choice is to grow web from 1 to 2 cores each",
                      self.napkin(0, "plan -v", GROWING, 'planning.vary=[web.replicas=2..4, "web.cores=1,2"]'))


if __name__ == "__main__":
    unittest.main()
