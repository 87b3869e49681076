"""remedy_search.py NAPKIN: why and plan --fix try what the user wrote, mend several flaws, and agree on causes."""

import json
import os
import pathlib
import sys
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "verdicts"))

from scenario_case import Case  # noqa: E402

costly = unittest.skipIf("NAPKIN_SAMPLE" in os.environ, "only in the long tier")

# Two services have one instance each, and one fault kills both.
TWO_LONE = """
regions: {eu: {zones: 3}}
components:
  users: {kind: clients, arrivals: {poisson: 20/s}, calls: web.get}
  web: {kind: service, on: {get: [{call: api.get}]}}
  api: {kind: service, on: {get: [{work: 1ms}]}}
timeline: [{at: 5s, kill: "web[0]"}, {at: 5s, kill: "api[0]"}]
run: {duration: 20s}
expect: ["error_rate(get, after 10s) < 1%"]
"""
# Behind the full tier is a partner whom no setting makes faster.
DEAD_END = """
components:
  users: {kind: clients, arrivals: {poisson: 60/s}, calls: web.get}
  web: {kind: service, cores: 1, on: {get: [{work: 30ms}, {call: bank.pay}]}}
  bank: {kind: service, belongs_to: provider, on: {pay: [{wait: 300ms}]}}
run: {duration: 10s}
expect: [p99(get) < 200ms]
"""
# The backlog comes from a slow server, which the arithmetic of capacities does not see.
SLOWED = """
components:
  users: {kind: clients, arrivals: {poisson: 50/s}, calls: web.get, timeout: 2s}
  web: {kind: service, cores: 1, on: {get: [{work: 11ms}]}}
timeline: [{at: 2s, slow: web, speed: 50%}]
run: {duration: 40s}
expect: [error_rate(get) < 1%]
"""
BACKOFF = """
components:
  users:
    kind: clients
    arrivals: {poisson: 20/s}
    calls: web.get
    retry: {retries: 5, backoff: immediate, base: 500ms, jitter: none}
  web: {kind: service, on: {get: [{work: 1ms}]}}
timeline: [{at: 5s, kill: web, for: 1s}]
run: {duration: 15s}
expect: [error_rate(get) < 1%]
"""
IDLE = """
components:
  users: {kind: clients, arrivals: {poisson: 2/s}, calls: front.get}
  front: {kind: balancer, to: [web.get], idle_timeout: 60s}
  web: {kind: service, replicas: 2, idle_timeout: 1s, on: {get: [{work: 5ms}]}}
run: {duration: 3h}
expect: [failed(get) == 0]
"""
PINNED = """
components:
  users: {kind: clients, arrivals: {poisson: 60/s}, calls: web.get}
  web: {kind: service, replicas: 6, on: {get: [{call: api.get, connections: {max: 1, multiplex: true}}]}}
  api: {kind: service, cores: 1, on: {get: [{work: 20ms}]}}
timeline: [{at: 2s, add: {to: api, replicas: 3}}]
run: {duration: 60s}
expect: ["error_rate(get, after 40s) < 1%"]
"""
KEPT_ERROR = """
regions: {london: {}}
places: {uk: {latency: {london: 8ms}}}
components:
  users: {kind: clients, arrivals: {poisson: 20/s}, key: {zipf: {n: 2k, s: 1.1}}, calls: edge.get}
  edge: {kind: cdn, warm: empty, origin: web.get, ttl: 30s, error_ttl: 5min}
  web: {kind: service, on: {get: [{work: 5ms}]}}
timeline: [{at: 1s, kill: web, for: 5s}]
run: {duration: 40s}
expect: ["error_rate(get, after 20s) < 15%"]
"""
ONE_BROKER = """
components:
  users: {kind: clients, arrivals: {poisson: 10/s}, calls: jobs.publish}
  jobs: {kind: queue}
timeline: [{at: 2s, kill: "jobs[0]"}]
run: {duration: 30s}
expect: ["error_rate(publish, after 20s) < 1%"]
"""
NAGLE = """
components:
  users: {kind: clients, arrivals: {poisson: 20/s}, calls: web.get}
  web: {kind: service, on: {get: [{call: db.read, bytes: 2kB, tcp: {writes: 2}}]}}
  db: {kind: sql}
run: {duration: 10s}
expect: [p50(get) < 15ms]
"""

# One operation fails by itself, and the balancer takes that for a failure of the server.
COUNTED = """
components:
  users:
    kind: clients
    arrivals: {poisson: 40/s}
    requests: [{call: front.list, share: 95%}, {call: front.show, share: 5%}]
  front: {kind: balancer, to: [web.list, web.show], eject: {after: [refused, unavailable], at_most: 100%}}
  web: {kind: service, replicas: 2, on: {list: [{work: 1ms}], show: [{fail: unavailable}]}}
run: {duration: 20s}
expect: [error_rate(list) < 5%]
"""
OWN_QUEUES = """
components:
  users: {kind: clients, arrivals: {poisson: 160/s}, calls: front.get}
  front: {kind: balancer, to: [web.get], balance: random}
  web: {kind: service, replicas: 8, cores: 1, on: {get: [{work: {exponential: 25ms}}]}}
run: {duration: 30s}
expect: [p99(get) < 150ms]
"""
NO_BURST = """
components:
  users: {kind: clients, arrivals: {poisson: 30/s}, calls: gate.get}
  gate: {kind: limiter, algorithm: leaking_bucket, limit: 50, per: 1s, burst: 1, to: [web.get]}
  web: {kind: service, on: {get: [{work: 1ms}]}}
run: {duration: 60s}
expect: [error_rate(get) < 1%]
"""


def scenario(name):
    lines = (pathlib.Path(__file__).parent / "remedy_search" / f"{name}.yaml").read_text().splitlines(keepends=True)
    return "".join(line for line in lines if not line.startswith(("napkin:", "name:")))


def keys_of(settings):
    return sorted(one.split("=")[0] for one in settings)


class Remedies(Case):
    def why(self, text, *settings, status=1):
        return json.loads(self.napkin(status, "why --json", text, *settings))

    def shown(self, report):
        return [one["settings"] for group in report["explained"] for one in group["remedies"]]

    def assert_offers(self, text, key, *settings):
        """The key is among the shown changes, and `check` passes with its value."""
        report = self.why(text, *settings)
        change = next((one for one in self.shown(report) if keys_of(one) == [key]), None)
        self.assertIsNotNone(change, self.shown(report))
        self.napkin(0, "check", text, *settings, *change)
        return report

    def test_a_written_choice_is_changed(self):
        self.assert_offers(BACKOFF, "users.retry.backoff")

    def test_a_word_leaves_a_written_list(self):
        self.assert_offers(COUNTED, "front.eject.after")

    def test_a_wait_beside_free_instances_names_the_balancer(self):
        cause = self.assert_offers(OWN_QUEUES, "front.balance")["explained"][0]["cause"]
        self.assertEqual([one["key"] for one in cause["keys"]], ["front.balance"])

    def test_a_limit_is_not_widened_until_it_protects_nothing(self):
        shown = self.shown(self.assert_offers(NO_BURST, "gate.burst"))
        self.assertEqual([one for one in shown if keys_of(one) == ["gate.limit"] and float(one[0][11:]) > 200], [])

    def test_a_hash_is_compared_with_the_idle_instances(self):
        report = self.assert_offers(scenario("hash"), "front.balance")
        self.assertEqual(keys_of(self.shown(report)[0]), ["front.balance"])
        self.assertCountEqual(report["not_enough"], ["app.replicas", "users.timeout"])
        text = self.napkin(1, "why -v", scenario("hash"))
        self.assertIn("the other instances were idle", text)
        self.assertRegex(text, r"fix now a month \S+ front\.balance=\w+ consistent_hash free")
        self.assertNotIn("Weak setting", text)

    def test_slow_requests_have_missed_the_cache(self):
        text = self.napkin(1, "run", scenario("scan"))
        self.assertRegex(text, r"the slow requests missed the cache rows, and then spent about [23]\.\dms at disk")

    @costly
    def test_a_setting_comes_before_a_capacity(self):
        report = self.assert_offers(scenario("scan"), "rows.policy")
        self.assertEqual([keys_of(one) for one in self.shown(report)], [["rows.policy"], ["rows.capacity"]])

    @costly
    def test_a_word_becomes_a_time_and_a_weaker_guarantee_comes_last(self):
        shown = self.shown(self.assert_offers(scenario("speculate"), "db.speculate_after"))
        self.assertNotIn(["db.r=1"], shown[:-1])

    @costly
    def test_the_reported_settings_are_shown(self):
        self.assert_offers(scenario("scale_in"), "solver.grace")
        self.assert_offers(scenario("storm"), "chat.reconnect_after")
        self.assertIn(["timeline[0].with.row_wait"], map(keys_of, self.shown(self.why(scenario("slots")))))

    def test_no_sentence_comes_from_a_static_rule_or_a_default_address(self):
        self.assertNotIn("Nothing calls", self.napkin(None, "run -v", scenario("storm")))
        text = self.napkin(3, "run", scenario("slow_broker"))
        self.assertIn("topic.partition is overloaded", text)
        self.assertNotIn("topic[0]", text)

    def test_a_longer_timeout_mends_no_overload(self):
        self.napkin(3, "check", SLOWED, "users.timeout=16s")
        shown = self.shown(self.why(SLOWED))
        self.assertIn(["web.cores"], map(keys_of, shown))
        self.assertNotIn(["users.timeout"], map(keys_of, shown))

    @costly
    def test_a_remedy_must_hold_with_another_victim(self):
        self.napkin(0, "check", scenario("shared_limit"), "topic.brokers=13")
        self.assertEqual(self.shown(self.why(scenario("shared_limit"))), [])

    @costly
    def test_what_check_passes_is_not_uncertain(self):
        self.assert_offers(scenario("food"), "api.cores", "api.cores=1")
        self.assert_offers(scenario("food"), "db.cores", "db.cores=1")

    def test_an_idle_timeout_must_outlast_that_of_the_caller(self):
        self.assertIn(["web.idle_timeout=75s"], self.shown(self.why(IDLE)))

    def test_an_absent_key_that_a_notice_names_is_tried(self):
        self.assert_offers(PINNED, "web.on.get[0].connections.max_age")
        self.assertIn("whose connections stay with their instances", self.napkin(1, "why", PINNED))

    def test_a_cold_start_is_not_blamed_for_the_harm_of_a_fault(self):
        self.napkin(0, "check --effort 0", KEPT_ERROR, "edge.warm=settled")
        self.assertNotIn("cold start", self.napkin(1, "why -v", KEPT_ERROR))

    def test_a_delayed_acknowledgement_is_a_cause(self):
        self.assertIn("Cause: web held back the rest of a request for about 41ms", self.napkin(1, "why", NAGLE))

    def test_fix_does_not_dodge_the_victim_either(self):
        self.napkin(0, "check --effort 0", scenario("dead_shard"), "db.shards=3")
        self.assertEqual(json.loads(self.napkin(1, "plan --fix --json", scenario("dead_shard")))["fixes"], [])

    @costly
    def test_a_pool_and_a_limiter_are_tiers_like_others(self):
        best = self.shown(self.why(scenario("limiter_among_tiers")))[0]
        self.assertIn("gate.limit", keys_of(best))
        self.napkin(0, "check", scenario("limiter_among_tiers"), *best)

    def test_the_only_broker_gets_a_second_one_for_its_copy(self):
        self.assertIn(["jobs.brokers", "jobs.replicas"], map(keys_of, self.shown(self.why(ONE_BROKER))))

    def test_a_change_that_breaks_another_objective_is_named(self):
        text = self.napkin(1, "why", SLOWED, "expect=[error_rate(get) < 1%, utilisation(web) > 90%]")
        self.assertRegex(text, r"a change of web\.\w+ meets it, but then utilisation\(web\) > 90% is missed")

    def test_two_single_points_are_mended_at_once(self):
        best = self.shown(self.why(TWO_LONE))[0]
        self.assertCountEqual(best, ["web.replicas=2", "api.replicas=2"])

    def test_a_replica_that_meets_the_objective_is_not_too_late(self):
        text = self.napkin(1, "why", TWO_LONE, 'timeline=[{at: 5s, kill: "api[0]"}]')
        self.assertIn("api is a single point of failure. fix now a month error_rate(get, after 10s) api.replicas=2",
                      text)

    def test_a_search_without_a_remedy_offers_the_next_step(self):
        report = self.why(DEAD_END)
        self.assertEqual(self.shown(report), [])
        (step,) = report["next_step"]["settings"]
        self.assertRegex(step, r"^web\.(cores|replicas)=[34]$")
        self.assertRegex(self.napkin(1, "why", DEAD_END),
                         r"removes the first cause.* What remains: .*bank.* Next napkin why x.yaml --set web\.")
        self.assertRegex(self.napkin(1, "plan --fix", DEAD_END),
                         r"Next napkin why x.yaml --set web\.(cores|replicas)=")

    @costly
    def test_several_full_tiers_are_mended_without_objectives(self):
        report = self.why(scenario("full_tiers"), status=3)
        self.assertEqual(report["assumed_objectives"], ["error_rate(handle) < 1%", "error_rate(deliver) < 1%"])
        self.napkin(0, "check", scenario("full_tiers"), "expect=[error_rate(handle) < 1%]", *self.shown(report)[0])

    @costly
    def test_fix_mends_each_loss_of_the_question(self):
        for name, question, keys in (
                ("catalog", "any 1 of web, db", ["db.replicas", "web.client.check"]),
                ("single_points", "zone", ["lb.replicas", "redis.client.check", "redis.replicas"])):
            with self.subTest(name):
                command = ["plan", "--survive", question]
                answer = self.napkin(0, [*command, "--fix", "--json"], scenario(name))
                self.assertNotIn("changed nothing", answer)
                settings = json.loads(answer)["fixes"][0]["settings"]
                self.assertEqual(keys_of(settings), keys)
                self.napkin(0, command, scenario(name), *settings)


unittest.main()
