"""misleading_trials.py NAPKIN [TEST...]: searches give no false pass for systems that pass a short run or a lower load.

Each test says what a long run at full size shows. With NAPKIN_SAMPLE, only the cheap ones run.
"""

import json
import os
import pathlib
import subprocess
import sys
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "verdicts"))

from scenario_case import NAPKIN, Case  # noqa: E402

HERE = pathlib.Path(__file__).resolve().parent
dear = unittest.skipIf("NAPKIN_SAMPLE" in os.environ, "it takes over 10M events")


def text_of(file):
    return "\n".join(line for line in file.read_text().splitlines() if not line.startswith(("napkin:", "name:")))


class Plans(Case):
    def plan(self, status, name, *options):
        text = text_of(HERE / "misleading_trials" / f"{name}.yaml")
        return json.loads(self.napkin(status, ["plan", "--json", *options], text))

    def missed_zones(self, name):
        cases = self.plan(1, name, "--survive=zone")["cases"]
        missed = [case for case in cases if case["verdict"] == "missed"]
        self.assertEqual({case["load_share"] for case in missed}, {1})
        return [case["kills"][0] for case in missed]


class Failures(Plans):
    def test_the_loss_that_diverts_requests_to_a_quota_runs_at_the_full_load(self):
        """The quota rejects 5,000 of 8,000 requests a second. That zone has neither the longest outage nor the busiest
        survivor."""
        self.assertEqual(self.missed_zones("fallback"), ["eu.zone[1]"])

    def test_milder_losses_stay_at_the_lower_load(self):
        report = self.plan(0, "fallback", "--survive=zone", "--set=quota.limit=20000", "--set=quota.burst=20000")
        self.assertLess(min(case["load_share"] for case in report["cases"]), 0.2)
        self.assertEqual(max(report["cases"], key=lambda case: case["outage_seconds"])["load_share"], 1)

    def test_retries_keep_a_database_overloaded_after_its_failover(self):
        self.assertIn("eu.zone[0]", self.missed_zones("storm"))

    @dear
    def test_the_last_replica_of_a_popular_key_is_full(self):
        self.assertTrue(self.missed_zones("hot"))

    @dear
    def test_pools_exceed_the_connections_of_the_survivors(self):
        """Idle connections fill the servers even without a loss, and after one the outage takes minutes."""
        report = self.plan(1, "connections", "--survive=zone")
        worst = max(report["cases"], key=lambda case: case["outage_seconds"])
        self.assertGreater(worst["outage_seconds"], 100)
        self.assertNotEqual(worst["verdict"], "met")

    @dear
    def test_consumers_that_have_fallen_behind_are_slower(self):
        self.assertTrue(self.missed_zones("feed_posts"))


class Loads(Plans):
    @dear
    def test_four_attempts_leave_a_quarter_of_the_capacity(self):
        """The database is full at 5,000/s."""
        self.assertAlmostEqual(self.plan(1, "storm", "--max=load")["load"], 1250, delta=0.05 * 1250)

    @dear
    def test_a_burst_meets_the_whole_fleet(self):
        """The whole fleet collapses at 1,500/s, which a quarter of it does not."""
        self.assertAlmostEqual(self.plan(1, "small_storm", "--max=load")["load"], 1330, delta=0.05 * 1330)

    @dear
    def test_a_trial_covers_the_period_of_a_job(self):
        """A few seconds between two jobs pass at 8,820/s."""
        self.assertLess(self.plan(0, "single", "--max=load")["load"], 6100)

    @dear
    def test_a_memory_that_open_requests_fill_gets_a_burst(self):
        """At 1,050/s, a third of the seeds collapse within an hour."""
        self.assertLess(self.plan(0, "memory", "--max=load")["load"], 1000)


class Fleets(Case):
    POOLS = """
components:
  users: {kind: clients, arrivals: {poisson: 300/s}, calls: app.page, timeout: 1s}
  app: {kind: service, replicas: 2, cores: 1, on: {page: [{work: {exponential: 10ms}}, {call: db.read}]}}
  db: {kind: sql, cores: 8, read: 1ms, max_connections: 60, client: {connections: {min: 10, max: 10}}}
run: {duration: 10s, warm_up: 2s}
expect: [p99(page) < 110ms, error_rate(page) < 0.5%]
"""

    @dear
    def test_a_fleet_whose_pools_are_too_many_rules_out_no_smaller_one(self):
        """The smallest fleets are too slow, and the pools of 15 servers want 150 of 100 connections."""
        saas = text_of(HERE.parents[1] / "bench" / "large_plans" / "saas.yaml")
        text = self.napkin(0, "plan --min=cost --for=load=680/s --vary=app.replicas=5..15", saas, "db.cores=16",
                           "run.duration=20s", "expect=[p99(page) < 110ms, error_rate(page) < 0.5%]")
        self.assertRegex(text, r"^The cheapest .*? a month: app\.replicas=(8|9|10)\.")

    def test_the_pools_of_a_client_section_count_against_the_connections(self):
        file = self.folder / "pools.yaml"
        file.write_text("napkin: 1\nname: Pools" + self.POOLS)
        done = subprocess.run([NAPKIN, "validate", file, "--set=app.replicas=7"], capture_output=True, text=True,
                              check=True)
        self.assertIn("can open 70 connections (7 x 10 of app)", done.stderr)

    def test_an_overloaded_fleet_gets_no_run_and_a_full_fix_names_a_roomier_one(self):
        report = json.loads(self.napkin(0, "plan --fix --json", self.POOLS, "expect=[p99(page) < 500ms]"))
        self.assertTrue(report["cause"].startswith("By arithmetic: app needs "), report["cause"])
        self.assertEqual(report["fixes"][0]["settings"], ["app.replicas=4"])
        self.assertAlmostEqual(report["busiest"]["busy"], 0.75, delta=0.01)
        self.assertEqual(report["with_room"]["settings"], ["app.replicas=5"])

    def test_a_fix_is_not_blamed_for_being_slower_than_a_lower_load(self):
        """Five workers are 82% busy, so their jobs take far longer than at the load that three can carry."""
        text = self.napkin(0, "plan --fix -v --effort 300000", """
regions: {eu: {zones: 3}}
components:
  users: {kind: clients, arrivals: {poisson: 7/s}, calls: web.buy, timeout: 30s}
  web: {kind: service, replicas: 4, cores: 1, on: {buy: [{work: 470ms}, {call: jobs.publish}]}}
  jobs: {kind: queue, consumers: [{call: worker.run, workers: 32, in_order: false, timeout: 30s}]}
  worker: {kind: service, replicas: 3, cores: 1, readiness: {every: 5s, timeout: 5s}, on: {run: [{work: 587ms}]}}
run: {duration: 140s, warm_up: 20s, seed: 3}
expect: [lag(jobs) < 1min]
""")
        self.assertTrue(text.startswith("Growing worker from 3 to 5 servers meets the objectives"), text)
        self.assertNotIn("p99(run)", text)


if __name__ == "__main__":
    unittest.main()
