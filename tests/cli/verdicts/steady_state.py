"""steady_state.py NAPKIN [TEST...]: every command plans the same steady state. The figures follow by arithmetic."""

import json
import os
import subprocess
import unittest

from scenario_case import NAPKIN, Case

IS_SAMPLE = "NAPKIN_SAMPLE" in os.environ

# At most 2,000 misses an hour reach an origin that serves 40 a second.
TILES = """
params: {load: 200/s}
components:
  maps: {kind: clients, arrivals: {poisson: "{load}"}, users: 2k, timeout: 10s, calls: front.get}
  front: {kind: service, cores: 1, on: {get: [{work: 2ms}, {call: cdn.get}]}}
  cdn: {kind: cdn, origin: render.tile, ttl: 1h}
  render: {kind: service, cores: 4, on: {tile: [{work: 100ms}, {respond: ok, bytes: 20kB}]}}
run: {duration: 10s}
expect: [p99(get) < 1s]
"""
ASIDE = """
components:
  users: {kind: clients, arrivals: {poisson: 500/s}, calls: api.get}
  api: {kind: service, on: {get: [{call: memo.get, not_found: [{call: db.read}, {call: memo.put}]}]}}
  memo: {kind: cache}
  db: {kind: sql, cores: 2, read: 5ms}
run: {duration: 10s}
expect: [p99(get) < 50ms]
"""
SHORT = ("users.users=10k", "db.cores=8", "run.duration=1s")
CHECKED = """
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, users: 100, calls: api.get}
  sellers: {kind: clients, arrivals: {poisson: 20/s}, users: 100, calls: db.put}
  api: {kind: cache, ttl: 1s, behind: {call: origin.get}}
  origin:
    kind: service
    on: {get: [{call: db.get, as: row, not_found: [{return: not_found}]}, {return: ok, value: row}]}
  db: {kind: key_value, rows: 0, values: true}
  fresh: {kind: checker, promise: latest, stale_for: 2s, writes: [sellers.put], reads: [users.get]}
run: {duration: 4s}
expect: [wrong_answers(fresh) == 0]
"""
PICTURES = """
components:
  users: {kind: clients, arrivals: {poisson: 20/s}, key: {zipf: {n: 100k}}, calls: web.view}
  web: {kind: service, on: {view: [{call: edge.get}], upload: [{call: bucket.put}]}}
  edge: {kind: cdn, origin: bucket.get}
  bucket: {kind: object_store}
run: {duration: 1s}
"""
PODS = """
params: {load: 20/s}
components:
  users: {kind: clients, arrivals: {poisson: "{load}"}, calls: app.slots, timeout: 5s}
  app: {kind: service, replicas: 2, cores: 1, on: {slots: [{work: 50ms}]}}
  hpa: {kind: controller, like: kubernetes_hpa, watch: utilisation(app), change: app.replicas, from: 2, to: 4,
        keep: 60%}
run: {duration: 60s, warm_up: 20s}
expect: [p99(slots) < 1s]
"""
POOL = """
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, calls: web.get}
  web: {kind: service, on: {get: [{call: api.get}]}}
  api: {kind: service, on: {get: [{wait: 40ms}]}}
run: {duration: 10s}
"""
LANES = """
components:
  agents: {kind: clients, arrivals: {poisson: 100/s}, key: {zipf: {n: 1000, s: 1.5}}, calls: jobs.publish}
  jobs: {kind: queue, partitions: 256, consumers: [{call: pods.take, workers: 64}]}
  pods: {kind: service, replicas: 3, on: {take: [{wait: 50ms}]}}
run: {duration: 60s}
"""


class Steady(Case):
    def json(self, status, command, scenario, *settings):
        return json.loads(self.napkin(status, command + " --json", scenario, *settings))

    def line(self, subject, name, scenario, *settings):
        lines = self.json(0, "estimate", scenario, *settings)["Load"]
        return next(one for one in lines if (one["subject"], one["name"]) == (subject, name))

    def hits(self, *settings):
        """As calculated, and in a run from a settled start."""
        return (self.line("memo", "hit ratio", ASIDE, *settings)["value"],
                *self.values(ASIDE, ["hit_ratio(memo)"], "db.cores=8", *settings))


class Caches(Steady):
    def test_a_store_behind_a_cache_is_full_later_than_in_proportion(self):
        """The misses are r / (1 + r * ttl / keys), so 250 a second at 500/s, and never 500."""
        keys = ("users.users=1000", "users.arrivals.poisson=200/s", "memo.ttl=2s", "db.cores=1",
                "run.duration=60s", "expect=[p99(get) < 1s]")
        limits = [json.loads(self.napkin(0, "run --json", ASIDE, *keys, f"db.read={read}"))["bottleneck"]
                  for read in ("4ms", "1.5ms")]
        self.assertAlmostEqual(limits[0]["full_at_per_s"], 500, delta=40)
        self.assertIsNone(limits[1]["full_at_per_s"])

    def test_estimate_and_a_settled_start_have_the_hits_of_theory(self):
        early = "api.on.get=[{call: memo.get, on: {ok: [{return: ok}]}}, {call: db.read}, {call: memo.put}]"
        drawn = ("api.on.get=[{set: {id: {uniform: {low: 0, high: 200k}}}},"
                 " {call: memo.get, key: id, not_found: [{call: db.read}, {call: memo.put, key: id}]}]")
        for ratio, *settings in ((0.1,), (0.1, early), (0.5, drawn), (0.3, "memo.replicas=3"),
                                 (0.2, "memo.replicas=4", "memo.copies=2"), (0.25, "memo.memory=50MB"),
                                 (0.5, "users.users=30k", "memo.ttl=60s"),
                                 (0.632, "users.users=30k", "memo.ttl=60s", "memo.renew_on_read=true"),
                                 (0.6, "users.users=100M", "memo.capacity=60M"),
                                 (0.4, "users.users=1k", "db.rows=400", "memo.behind={call: db.read}",
                                  "api.on.get=[{call: memo.get}]")):
            with self.subTest(settings):
                for value in self.hits(*settings):
                    self.assertAlmostEqual(value, ratio, delta=0.025)
                self.assertAlmostEqual(self.line("db", "busy", ASIDE, *settings)["value"], 1.25 * (1 - ratio), 2)

    def test_a_settled_cache_loses_what_is_cleared_or_dead(self):
        for event, ratio in (("do: memo.clear", 0), ('kill: "memo[0]"', 0.5)):
            value = self.hits("memo={kind: cache, replicas: 2, capacity: 1M}",
                              "timeline=[{at: 0s, " + event + "}]")[1]
            self.assertAlmostEqual(value, ratio, delta=0.06)

    def test_a_plan_is_settled_and_tells_the_load_of_an_empty_cache(self):
        plan = self.json(0, "plan --max load", TILES)
        self.assertAlmostEqual(plan["load"], 460, delta=30)
        self.assertAlmostEqual(plan["empty_caches"][0]["full_at"], 40, delta=0.5)

    def test_a_cache_is_warm_and_the_answer_says_what_an_empty_one_would_do(self):  # 200/s x 100 ms on 4 cores
        self.assertIn("If cdn is ever empty, its misses overload render, with 500% of its capacity. "
                      "To test that: --set cdn.warm=empty", self.napkin(0, "check --effort 0", TILES))
        self.assertNotIn("empty_cache", self.notices(0, TILES, "render.cores=32"))

    def test_a_written_cold_start_is_a_miss_and_the_answers_say_so(self):
        self.assertIn("instead of about 99.7%. To start with a warm cache, write warm: settled",
                      self.napkin(1, "run", TILES, "cdn.warm=empty"))
        if not IS_SAMPLE:
            self.assertIn("Only the start of the run misses", self.napkin(1, "why", TILES, "cdn.warm=empty"))

    def test_each_kind_of_cache_starts_settled_unless_it_is_written_empty(self):
        held = ("api.holds.near={kind: cache, behind: {call: db.read}}", "api.on.get=[{call: near.get}]")
        for name, key, *settings in (("memo", "memo"), ("memo", "memo", "memo.hit_ratio=100%"),
                                     ("api.near", "api.holds.near", *held)):
            warm, cold = (self.values(ASIDE, [f"hit_ratio({name})"], *SHORT, *settings, *start)[0]
                          for start in ((), (key + ".warm=empty",)))
            self.assertGreater(warm, 0.99, settings)
            self.assertLess(cold, 0.1, settings)

    def test_the_start_has_no_hits_that_a_long_run_would_lack(self):
        through = ("api.on.get=[{call: memo.get}]", "memo.behind={call: origin.get}")
        origin = "components.origin={kind: service, on: {get: [%s]}}"
        row = "{call: db.read, not_found: [{return: not_found}]}"
        for most, *settings in (
                (0, "users.new_keys=100%"), (0, "api.on.get=[{call: memo.get}]"),
                (0, "api.on.get=[{call: memo.get, not_found: [{call: memo.put}]}, {call: memo.delete}]"),
                (0, *through, origin % "{return: not_found}"),
                (0, *through, origin % "{branch: [{when: key >= 0, steps: [{return: not_found}]}]}"),
                (0, *through, "components.origin={kind: members}", "memo.behind.call=origin.contains"),
                (0.35, *through, origin % row, "db.rows=3k"),
                (0.35, "api.on.get=[{call: memo.get, not_found: [%s, {call: memo.put}]}]" % row, "db.rows=3k")):
            with self.subTest(settings):
                self.assertLessEqual(self.values(ASIDE, ["hit_ratio(memo)"], *SHORT, *settings)[0], most)

    def test_the_start_has_no_values_that_a_step_or_a_checker_would_refuse(self):
        fill = "{call: memo.get, not_found: [{call: memo.put, value: 7}, {return: ok}]}"
        refuse = "{branch: [{when: reply.value != 7, steps: [{fail: unavailable}]}]}"
        self.check(0, ASIDE, *SHORT, f"api.on.get=[{fill}, {refuse}, {{work: 1us}}]", "expect=[failed(get) == 0]")
        self.check(0, CHECKED)

    def test_a_miss_is_open_while_a_cache_fills_that_cannot_settle(self):
        steps = ("api.on.get=[{call: memo.get, key: key / 3, "
                 "not_found: [{call: db.read}, {call: memo.put, key: key / 3}]}]")
        filling = (steps, "users.users=3k", "db.cores=4", "run.duration=4s", "expect=[utilisation(db) < 10%]")
        self.assertIn("memo cannot start settled", self.napkin(3, "check --effort 0", ASIDE, *filling))
        self.check(0, ASIDE, *filling, "run={duration: 12s, warm_up: 8s}")
        self.check(1, ASIDE, *filling, "memo.warm=empty")
        self.check(1, ASIDE, *filling, "memo.get=1ms", "expect=[utilisation(memo) < 5%]")  # also with all hits

    def test_warm_objects_that_cannot_last_are_a_doubt(self):
        notices = self.notices(0, ASIDE, "users.users=100k", "memo.ttl=200s", "memo.warm={objects: 100k}")
        self.assertEqual(notices["fading_cache"], "doubt")

    def test_a_fading_cache_and_a_leak_leave_open_only_what_they_could_turn(self):
        other = ("components.staff={kind: clients, arrivals: {poisson: 20/s}, calls: desk.ask}",
                 "components.desk={kind: service, on: {ask: [{work: 1ms}]}}", "users.arrivals.poisson=100/s",
                 "run={duration: 5s, skip_quiet: false}")
        fading = ("users.users=100k", "memo.ttl=200s", "memo.warm={objects: 100k}")  # db will be 21% busy
        leak = ("api.memory={limit: 1GB, leak: 5B}",)
        for settings, objectives in (
                (fading, {"utilisation(db) < 10%": "inconclusive", "utilisation(db) < 50%": "met"}),
                (leak, {"max(get) < 1s": "inconclusive"})):
            objectives["max(ask) < 1s"] = "met"
            answer = self.napkin(3, "check --json --effort 20k", ASIDE, *other, *settings,
                                 "expect=" + json.dumps(list(objectives)))
            self.assertEqual([one["verdict"] for one in json.loads(answer)["scenarios"][0]["objectives"]],
                             list(objectives.values()))

    def test_unknown_keys_leave_a_bound_and_a_notice(self):
        steps = "api.on.get=[{call: memo.get, key: key / 3, not_found: [{call: db.read}, {call: memo.put}]}]"
        self.assertIn("Only a run shows the misses of memo", self.napkin(0, "estimate", ASIDE, steps))
        self.assertIn("unsettled_cache", self.notices(None, ASIDE, steps, "db.cores=8"))
        self.assertEqual(self.line("db", "busy", ASIDE, "memo.policy=lfu")["bound"], "at most")

    def test_the_first_screen_names_the_misses_and_the_default_keys(self):
        text = self.napkin(1, "run", ASIDE)
        for words in ("hits)", "The misses of memo overload db", "1M equally popular keys"):
            self.assertIn(words, text)

    def test_a_stated_ratio_holds_for_any_keys_and_returns_after_a_loss(self):
        for more in ((), ("users.key=7", "memo.lease=1s"), ("memo.replicas=3", "memo.copies=2")):
            for value in self.hits("memo.hit_ratio=80%", *more):
                self.assertAlmostEqual(value, 0.8, delta=0.02)
        windows = [f"hit_ratio(memo, {one})" for one in ("0s..5s", "5s..7s", "25s..30s")]
        for event, after in (("do: memo.clear", 0.04), ('kill: "memo[0]"', 0.42)):
            settings = ("memo={kind: cache, replicas: 2, hit_ratio: 80%, ttl: 20s}", "db.cores=8", "run.duration=30s",
                        "timeline=[{at: 5s, " + event + "}]")
            for value, ratio in zip(self.values(ASIDE, windows, *settings), (0.8, after, 0.8)):
                self.assertAlmostEqual(value, ratio, delta=0.06)
            self.assertIn("stated_hits", self.notices(None, ASIDE, *settings))

    def test_no_shorter_ttl_is_advised_against_a_stated_ratio(self):
        text = self.napkin(1, "why -v", ASIDE, "memo={kind: cache, hit_ratio: 95%, ttl: 1h}", "run.duration=4s",
                           "timeline=[{at: 1s, do: memo.clear}]")
        self.assertIn("db.cores", text)
        self.assertNotIn("memo.ttl", text)

    def test_an_edge_has_only_the_users_of_its_place(self):
        line = self.line("cdn.paris", "hit ratio", TILES, "places={boston: {}, paris: {}}", "maps.calls=cdn.get",
                         "cdn.ttl=20s")
        self.assertAlmostEqual(line["value"], 2 / 3, delta=0.01)

    def test_written_objects_replace_a_settled_start(self):
        hits = self.values(ASIDE, ["hit_ratio(memo)"], "memo.warm=settled", "memo.warm.objects=1")
        self.assertLess(hits[0], 0.01)


class Stores(Steady):
    def test_an_object_store_that_is_only_read_needs_objects(self):
        self.napkin(2, "run", PICTURES)
        for command in ("validate", "run", "check", "estimate", "why", "plan --max load"):
            done = subprocess.run([NAPKIN, *command.split(), "x.yaml"], cwd=self.folder, capture_output=True, text=True)
            self.assertEqual(done.returncode, 2, command)
            self.assertIn("add objects: 100k to it, or call bucket.put", done.stdout + done.stderr)
        for mended in ("bucket.objects=100k", "web.on.view=[{work: 1ms}]",
                       "components.authors={kind: clients, arrivals: {poisson: 1/s}, calls: web.upload}"):
            self.napkin(0, "estimate", PICTURES, mended)


class Fleets(Steady):
    def test_an_estimate_follows_the_autoscaler(self):
        self.assertIn("app is full at 80/s", self.napkin(0, "estimate -v", PODS))
        self.assertAlmostEqual(self.line("app", "busy", PODS, "load=30/s", "app.replicas=9")["value"], 0.5)

    def test_pods_above_the_maximum_go_at_once_and_are_no_fix(self):
        self.check(1, PODS, "load=90/s", "app.replicas=6")
        search = "plan --fix --effort 0" if IS_SAMPLE else "plan --fix"
        fixes = [one["settings"] for one in self.json(0, search, PODS, "load=90/s")["fixes"]]
        self.assertRegex(fixes[0][0], r"^hpa\.to=[56]$")
        for fix in fixes:  # a higher minimum brings its size at the start along
            self.assertEqual("app.replicas" in str(fix), "hpa.from" in str(fix), fix)

    def test_a_fleet_that_will_shrink_into_an_overload_is_not_met(self):
        notices = self.notices(3, PODS, "app.replicas=8", "hpa.to=8", "app.resources={slots: {capacity: 2}}",
                               "app.on.slots=[{work: 5ms}, {hold: slots, steps: [{wait: 250ms}]}]")
        self.assertEqual(notices["later_overload"], "invalid")

    def test_a_question_may_name_more_pods_than_the_settled_fleet_has(self):
        for question in ("app[3]", "any 3 of app"):
            plan = self.napkin(0, ["plan", "--json", "--survive", question], PODS, "app.replicas=4", "load=10/s")
            self.assertEqual(json.loads(plan)["settled"], ["app.replicas=2"])

    def test_machines_keep_their_type_when_others_are_added(self):
        scenario = """
components:
  players: {kind: clients, arrivals: {poisson: 10/s}, calls: db.write}
  db: {kind: sql, like: redis_cluster, shards: 3, cluster-replicas: 1, rows: 1M}
run: {duration: 2h}
timeline: [{at: 10s, do: db.reshard, with: {shards: 4, copy: 5MB/s}}]
planning: {data: {db: {size: 24GB, room: 13GB, in_memory: true}}}
"""
        self.assertIn("$320 a month more", self.napkin(None, "plan --move", scenario))


class Resources(Steady):
    def test_pools_and_locks_follow_littles_law(self):
        for subject, *settings in (
                ("web.connections_api", "api.client={connections: {max: 8}}"),
                ("web.connections_api", "web.on.get=[{call: api.get, client: {connections: {max: 8}}}]"),
                ("web.connections", "web.on.get=[{connections: {max: 8}, steps: [{call: api.get}]}]"),
                ("web.slots", "web.resources={slots: {capacity: 8}}",
                 "web.on.get=[{wait: 1s}, {hold: slots, steps: [{call: api.get}]}]"),
                ("web.row", "web.resources={row: {scope: key}}", "users.users=8",
                 "web.on.get=[{hold: row, steps: [{call: api.get}]}]"),
                ("api.row_lock", "api={kind: sql, cores: 16, write: 40ms, locks: all}", "users.users=8",
                 "web.on.get=[{call: api.write}]")):
            with self.subTest(settings):
                self.assertAlmostEqual(self.line(subject, "busy", POOL, *settings)["value"], 0.5, delta=0.01)

    def test_a_hot_partition_has_its_own_rates(self):
        overload = self.json(None, "run", LANES)["overloads"][0]
        self.assertAlmostEqual(overload["arrivals_per_s"], 39, delta=2)
        self.assertAlmostEqual(overload["capacity_per_s"], 20, delta=0.5)
        self.assertAlmostEqual(self.line("jobs.partition", "busy", LANES)["value"], 1.98, delta=0.03)

    def test_a_slight_overload_shows_in_the_whole_run(self):
        for rate, is_overloaded in ((60, True), (46, False)):  # the hot partition is full at 51/s
            run = self.json(None, "run", LANES, f"agents.arrivals.poisson={rate}/s", "run.duration=90s")
            self.assertEqual(bool(run["overloads"]), is_overloaded)

    def test_workers_that_wait_for_their_batch_promise_no_capacity(self):
        text = self.napkin(0, "run", LANES, "agents.key.zipf.s=0.1", "jobs.partitions=12",
                           "jobs.consumers=[{call: pods.take, workers: 4, group: {max_poll_records: 100}}]")
        self.assertIn("only plan --max finds", text)
        self.assertNotIn("would be full at", text)

    def test_replicas_are_advised_only_for_reads(self):
        for operation in ("read", "write"):
            text = self.napkin(0, "run -v", POOL, "api={kind: sql, replicas: 2, cores: 1, read: 9ms, write: 9ms}",
                               f"web.on.get=[{{call: api.{operation}}}]")
            self.assertEqual("add a replica, and write read_from: replicas" in text, operation == "read")


unittest.main()
