"""guilty_settings.py NAPKIN [SEED...]: why finds the setting that did the harm, and tells a cure from a deception."""

import json
import pathlib
import subprocess
import sys
import tempfile
import unittest

NAPKIN, *SEEDS = sys.argv[1:]
del sys.argv[1:]

EJECTED = """
components:
  users: {kind: clients, arrivals: {poisson: 20/s}, calls: proxy.get}
  proxy: {kind: balancer, to: [app.get], eject_for: "{memory}", eject: {failures: 1}}
  app: {kind: service, on: {get: [{work: 5ms}]}}
params: {memory: 30s}
timeline: [{at: 10s, kill: app, for: 300ms}]
run: {duration: 100s}
expect: ["error_rate(get) < 2%"]
"""
SMALL_POOL = """
components:
  users: {kind: clients, arrivals: {poisson: 7/s}, calls: web.get}
  web: {kind: service, on: {get: [{call: api.get, connections: {max: 1}}]}}
  api: {kind: service, on: {get: [{wait: 30ms}]}}
run: {duration: 300s}
timeline: [{at: 20s, slow: api, speed: 99%}]
expect: [p99(get) < 45ms]
"""
LAGGING = """
components:
  users: {kind: clients, arrivals: {poisson: 40/s}, calls: db.write}
  db: {kind: sql, replicas: 2, write: 10ms, apply: 50ms, fail_over_after: 2s}
timeline: [{at: 30s, kill: "db.shard[0].primary"}]
run: {duration: 70s}
expect: ["error_rate(write, after 40s) < 1%", fail_over_time(db) < 10s]
"""
HOT_ROW = """
components:
  users: {kind: clients, arrivals: {poisson: 30/s}, calls: web.buy}
  web: {kind: service, on: {buy: [{call: db.write, key: 7}]}}
  db: {kind: sql, cores: 16, write: 50ms}
run: {duration: 60s}
expect: [p99(buy) < 900ms]
"""
TWICE = """
components:
  shop: {kind: clients, arrivals: {poisson: 1/s}, calls: invoices.publish}
  invoices: {kind: queue, like: sqs, consumers: [{call: printer.render, workers: 300}]}
  printer: {kind: service, on: {render: [{wait: 40s}]}}
run: {duration: 3min}
expect: [duplicated(invoices) == 0]
"""
NO_REPLICA = """
components:
  users: {kind: clients, arrivals: {poisson: 50/s}, calls: db.write}
  db: {kind: sql, shards: 2, cores: 1, write: 15ms}
timeline: [{at: 10s, kill: "db.shard[0].primary"}]
run: {duration: 60s}
expect: ["error_rate(write, after 30s) < 20%"]
"""
TWO_POOLS = """
components:
  users: {kind: clients, arrivals: {poisson: 50/s}, calls: web.get}
  web: {kind: service, on: {get: [{call: api.get, connections: {max: 1}}]}}
  api: {kind: service, on: {get: [{call: far.get, connections: {max: 1}}]}}
  far: {kind: service, on: {get: [{wait: 40ms}]}}
run: {duration: 30s}
expect: [p99(get) < 200ms]
"""
SHARED_POOL = """
components:
  users: {kind: clients, arrivals: {poisson: 40/s}, timeout: 9s,
          requests: [{call: api.look, share: 50%}, {call: api.pay, share: 50%}]}
  api:
    kind: service
    on:
      look: [{call: db.read, connections: {name: pool, max: 4}}]
      pay: [{connections: {name: pool}, steps: [{call: fraud.score}, {call: db.write}]}]
  fraud: {kind: service, on: {score: [{wait: 20ms}]}}
  db: {kind: sql}
timeline: [{at: 10s, slow_link: fraud, by: 200ms, for: 10s}]
run: {duration: 30s}
expect: [p99(look) < 100ms]
"""
ALWAYS_OVERLOADED = """
components:
  users: {kind: clients, arrivals: {poisson: 600/s}, timeout: 2s, calls: web.buy}
  web: {kind: service, replicas: 3, on: {buy: [{connections: {max: 7}, steps: [{wait: 20ms}, {call: db.write}]}]}}
  db: {kind: sql, replicas: 2, cores: 1, write: 4ms, fail_over_after: 3s}
timeline: [{at: 20s, kill: "db.shard[0].primary"}]
run: {duration: 60s}
expect: ["p99(buy, after 30s) < 200ms"]
"""
SLOW_ANYWAY = """
components:
  users: {kind: clients, arrivals: {poisson: 20/s}, calls: web.get}
  web: {kind: service, on: {get: [{work: 50ms}]}}
timeline: [{at: 0s, slow: web, speed: 99%}]
run: {duration: 30s}
expect: [p50(get) < 40ms]
"""
NO_TIMEOUT = """
components:
  users: {kind: clients, arrivals: {poisson: 20/s}, timeout: 5s, calls: web.get}
  web: {kind: service, on: {get: [{call: db.read, ignore_failure: true}]}}
  db: {kind: sql, like: postgresql, client: {like: hikaricp, maximumPoolSize: 90}}
timeline: [{at: 10s, pause: db, for: 4s}]
run: {duration: 40s}
expect: [p99(get) < 1500ms]
"""
FAR_TOO_SLOW = """
components:
  users: {kind: clients, arrivals: {poisson: 20/s}, timeout: 9s, calls: web.get}
  web: {kind: service, on: {get: [{call: api.get, timeout: 100ms}]}}
  api: {kind: service, on: {get: [{wait: 3s}]}}
run: {duration: 30s}
expect: [error_rate(get) < 1%]
"""
SLOW_COPY = """
components:
  users: {kind: clients, arrivals: {poisson: 30/s}, key: {uniform: {low: 0, high: 1k}}, calls: db.write}
  db: {kind: sql, rows: 1k, row_bytes: 20kB}
timeline: [{at: 2s, do: db.reshard, with: {shards: 2, copy: 200kB/s, step: 1s, keep: 2s}}]
run: {duration: 30s}
expect: [moving(db) == 0%]
"""
LATE_HEDGE = """
components:
  users: {kind: clients, arrivals: {poisson: 200/s}, calls: web.get}
  web: {kind: service, on: {get: [{call: api.get, hedge_after: 900ms}]}}
  api: {kind: service, replicas: 3, on: {get: [{wait: {p50: 5ms, p99: 150ms}}]}}
run: {duration: 20s}
expect: [p99(get) < 100ms, arrival_rate(api) < 235/s]
"""
ONLY_A_PART = """
components:
  users: {kind: clients, arrivals: {poisson: 20/s}, timeout: 9s, calls: web.get}
  web: {kind: service, cores: 1, on: {get: [{work: 45ms}]}}
run: {duration: 60s}
expect: [p90(get) < 40ms]
"""
TWO_IN_A_ZONE = """
regions: {eu: {zones: 3}}
components:
  users: {kind: clients, arrivals: {poisson: 20/s}, calls: web.buy}
  web: {kind: service, replicas: 1, on: {buy: [{call: db.write}]}}
  db: {kind: sql, replicas: 2, fail_over_after: 3s}
timeline: [{at: 5s, kill: "eu.zone[0]", power_fails: false}]
run: {duration: 20s}
expect: [p90(buy) < 200ms]
"""


def napkin(text, *arguments, command="why"):
    with tempfile.TemporaryDirectory() as folder:
        pathlib.Path(folder, "s.yaml").write_text("napkin: 1\nname: Weak" + text, encoding="utf-8")
        return subprocess.run([NAPKIN, command, "s.yaml", "-j", "1", *arguments], cwd=folder, capture_output=True,
                              text=True, timeout=100, check=False)


def explained(text):
    for seed in SEEDS:
        yield json.loads(napkin(text, "--json", "--seed", seed).stdout)["explained"][0]


def keys_of(cures):
    return [change["key"] for cure in cures for change in cure["changes"]]


class Weaknesses(unittest.TestCase):
    def test_it_names_the_parameter_and_check_agrees(self):
        for found in explained(EJECTED):
            best = found["remedies"][0]
            self.assertEqual((keys_of([best]), best["extra_dollars_per_month"]), (["proxy.eject_for"], 0))
            self.assertRegex(best["settings"][0], "^memory=")
            self.assertEqual(napkin(EJECTED, "--set", best["settings"][0], "--seed", "9",
                                    command="check").returncode, 0)

    def test_fix_has_the_same_remedy_and_tells_it_at_once(self):
        done = napkin(EJECTED, "--fix", "-v", command="plan")
        self.assertRegex(done.stdout, r"^Setting memory=\S+ meets the objectives")
        self.assertRegex(done.stderr, r"So far: memory=\S+ is enough")

    def test_a_protection_can_be_switched_off(self):
        for setting in "proxy.eject=null", "proxy.eject_for=0s":
            self.assertEqual(napkin(EJECTED, "--set", setting, command="check").returncode, 0)
        self.assertEqual(napkin(EJECTED, "--set", "proxy.ejcet=null", command="check").returncode, 2)

    def test_a_wait_has_its_resource_even_if_that_is_mostly_idle(self):
        for found in explained(SMALL_POOL):
            self.assertEqual(found["cause"]["resource"], "connections_api")
            self.assertEqual(keys_of(found["remedies"])[0], "web.on.get[0].connections.max")

    def test_a_pool_knows_what_its_holders_wait_for(self):
        self.assertIn("pay requests held pool while they waited for fraud",
                      " ".join(napkin(SHARED_POOL).stdout.split()))

    def test_a_fault_that_interrupts_an_overload_is_not_its_cause(self):
        text = " ".join(napkin(ALWAYS_OVERLOADED, command="run").stdout.split())
        self.assertIn("Since 0s", text)
        self.assertNotRegex(text, "after the primary|ervice returned|as long as before")

    def test_a_failure_is_not_blamed_on_the_last_server(self):
        for found in explained(LAGGING):
            self.assertEqual((found["cause"]["address"], found["cause"]["resource"]), ("db.shard[0].node[1]", "log"))
            self.assertIn("db.apply", keys_of(found["givens"]))

    def test_no_setting_widens_a_row_lock(self):
        for found in explained(HOT_ROW):
            self.assertEqual(found["remedies"], [])
            self.assertIn("db.write", keys_of(found["givens"]))
        self.assertIn("No setting helps", napkin(HOT_ROW).stdout)

    def test_any_measure_gets_a_weakness_in_the_words_of_its_product(self):
        for found in explained(TWICE):
            self.assertEqual(found["remedies"][0]["changes"][0]["product_setting"], "VisibilityTimeout")

    def test_the_timeout_of_a_library_replaces_the_default_of_its_calls(self):
        for found in explained(NO_TIMEOUT):
            self.assertNotIn("web.on.get[0].timeout", keys_of(found["remedies"]))
            self.assertIn("socketTimeout", [one["changes"][0]["product_setting"] for one in found["remedies"]])

    def test_a_given_far_beyond_a_threshold_is_named_beside_a_cure(self):
        for found in explained(FAR_TOO_SLOW):
            self.assertEqual(keys_of(found["remedies"])[0], "web.on.get[0].timeout")
            self.assertEqual(keys_of(found["givens"]), ["api.on.get[0].wait"])

    def test_the_keys_of_an_action_are_settings_too(self):
        for found in explained(SLOW_COPY):
            self.assertRegex(found["remedies"][0]["settings"][0], r"^timeline\[0\].with.copy=[\d.]+[kM]B/s$")
            self.assertEqual(found["remedies"][0]["extra_dollars_per_month"], 0)

    def test_a_far_value_may_lie_between_two_objectives(self):
        for found in explained(LATE_HEDGE):
            self.assertEqual(keys_of(found["remedies"])[0], "web.on.get[0].hedge_after")

    def test_a_change_that_helps_is_named_although_it_is_not_enough(self):
        self.assertRegex(" ".join(napkin(ONLY_A_PART).stdout.split()),
                         r"web\.(cores|replicas)=2 \([^)]*\) removes the first cause, but is not enough")

    def test_a_cure_that_ends_the_harm_replaces_one_that_thins_it(self):
        for found in explained(NO_REPLICA):
            cures = {keys_of([one])[0]: one["gives_up"] for one in found["remedies"]}
            self.assertEqual(next(iter(cures.items())), ("db.replicas", []))
            self.assertNotIn("db.shards", cures)

    def test_it_combines_changes_that_are_not_enough_alone(self):
        for found in explained(TWO_POOLS):
            self.assertCountEqual(keys_of(found["remedies"][:1]),
                                  [f"{name}.on.get[0].connections.max" for name in ("web", "api")])

    def test_a_change_that_leaves_an_objective_undecided_is_a_step_to_a_cure(self):
        for found in explained(TWO_IN_A_ZONE):
            self.assertCountEqual(keys_of(found["remedies"][:1]), ["web.replicas", "db.fail_over_after"])

    def test_it_withdraws_a_fault_whose_removal_changes_nothing(self):
        for found in explained(SLOW_ANYWAY):
            self.assertIn("web", found["withdrawn"])
            self.assertNotEqual(found["cause"]["kind"], "fault")

    def test_a_met_objective_has_its_nearest_cliff(self):
        for wait, cliffs in ("27s", ["printer.on.render[0].wait=31s"]), ("20s", []):
            answer = json.loads(napkin(TWICE.replace("40s", wait), "--json").stdout)
            self.assertEqual([one["setting"].replace("31.1", "31") for one in answer["cliffs"]], cliffs)

    def test_the_time_of_a_provider_can_be_the_nearest_cliff(self):
        scenario = """
components:
  users: {kind: clients, arrivals: {constant: 9/s}, calls: web.get}
  web: {kind: service, on: {get: [{call: bank.pay}]}}
  bank: {kind: service, belongs_to: provider, on: {pay: [{wait: 200ms}]}}
run: {duration: 60s}
expect: [p99(get) < 225ms]
"""
        answer = json.loads(napkin(scenario, "--json").stdout)
        self.assertEqual([one["setting"] for one in answer["cliffs"]], ["bank.on.pay[0].wait=230ms"])

    def test_a_stopped_search_does_not_say_that_nothing_helps(self):
        self.assertNotIn("No setting helps", napkin(HOT_ROW, "--max-events", "5000").stdout)


unittest.main()
