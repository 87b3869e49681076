"""pods_workers_and_networks.py NAPKIN [TEST...]: pods, workers, phones, network cards and managed balancers behave as real ones.

Each expected value follows from the arithmetic or the rule beside it. scenarios/drills/generated has measurements.
"""

import json
import pathlib
import re
import sys
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "verdicts"))

from scenario_case import Case  # noqa: E402


class Answers(Case):
    def result(self, scenario, *settings):
        return json.loads(self.napkin(None, "run --json", scenario, *settings))

    def figures(self, scenario, objectives, *settings):
        expect = "expect=" + json.dumps(objectives)
        return [one["value"] for one in self.result(scenario, expect, *settings)["expectations"]]

    def pods(self, scenario, seconds, *settings):
        return self.figures(scenario, [f"instances(web, {at - 1}s..{at}s) > 0" for at in seconds], *settings)

    def sizes(self, scenario, *settings):
        decisions = self.result(scenario, *settings)["decisions"]
        return [(one["time_ns"] / 1e9, one["value"]) for one in decisions if one["type"] == "scaled"]

    def codes(self, scenario, *settings):
        return [one["code"] for one in self.result(scenario, *settings)["notices"]]


FLEET = """
components:
  users: {kind: clients, arrivals: {constant: 40/s}, calls: web.view, timeout: 2s}
  web: {kind: service, replicas: 4, cores: 1, queue: 5, balance: round_robin, on: {view: [{work: 50ms}]}}
  hpa: {kind: controller, like: kubernetes_hpa, watch: utilisation(web), keep: 50%, change: web.replicas,
        to: 40, takes: 0s}
run: {duration: 100s}
"""
FIXED = re.sub(r"(?s)  hpa:.*?\n(?=run)", "", FLEET)
PROBED = ("web.start_up=5s", "web.readiness={every: 200ms, failures: 3}")


class Pods(Answers):
    def test_kubernetes_waits_for_a_whole_sample_of_young_pods(self):
        overload = ("users.arrivals.constant=400/s", "hpa.takes=5s", "run.duration=85s")
        self.assertEqual(self.sizes(FLEET, *overload), [(20, 8), (50, 16), (80, 32)])
        self.assertEqual([at for at, _ in self.sizes(FLEET, *overload, "hpa.rules=plain")][:3], [20, 35, 50])

    def test_kubernetes_goes_straight_to_its_minimum(self):
        self.assertEqual(self.sizes(FLEET, "hpa.from=20"), [(15, 20)])
        self.assertEqual(self.sizes(FLEET, "hpa.from=20", "hpa.rules=plain"), [(15, 8), (30, 16), (45, 20)])

    def test_an_autoscaler_goes_on_from_a_size_that_the_timeline_has_set(self):
        """The load needs 4 pods. The timeline acts at 20 s, and the next check is at 30 s."""
        added = "timeline=[{at: 20s, add: {to: web, replicas: 6}}]"
        removed = "timeline=[{at: 20s, remove: {from: web, replicas: 1}}]"
        self.assertEqual(self.pods(FLEET, [25, 50], added), [10, 4])  # no recommendation in the window is higher
        self.assertEqual(self.pods(FLEET, [25, 35], added, "hpa.to=7"), [10, 7])
        for rules in ("kubernetes", "plain"):
            self.assertEqual(self.pods(FLEET, [25, 50], removed, f"hpa.rules={rules}"), [3, 4], rules)

    def test_a_temporary_change_is_undone_only_once(self):
        added = "timeline=[{at: 20s, add: {to: web, replicas: 6}, for: 150s}]"
        self.assertEqual(self.pods(FLEET, [165, 175], added, "hpa.scale_down.window=0s", "run.duration=180s"), [10, 4])

    def test_an_autoscaler_does_not_undo_the_change_of_another(self):
        other = "components.least={kind: controller, watch: utilisation(web), keep: 90%, change: web.replicas, from: 4}"
        self.assertEqual(self.sizes(FLEET, other, "hpa.keep=25%", "run.duration=200s"), [(15, 8)])

    def test_a_decision_uses_the_last_scrape(self):
        """The scrapes are at 7.5 s and 67.5 s."""
        step = "timeline=[{at: 8s, set: users.rate_factor, to: 1.5}]"
        self.assertEqual(self.sizes(FLEET, step)[0][0], 15)
        self.assertEqual(self.sizes(FLEET, step, "hpa.scrape=60s"), [(75, 6)])

    def test_a_hung_pod_is_replaced_only_if_the_scenario_says_so(self):
        def final(fault, *settings):
            return self.pods(FLEET, [420], "run.duration=420s", "hpa.from=4", "hpa.to=4",
                             f"timeline=[{{at: 5s, {fault}}}]", "web.start_up=5s", "web.readiness={}", *settings)[0]
        self.assertEqual(final("pause: 'web[0]'"), 3)
        self.assertEqual(final("pause: 'web[0]'", "hpa.tolerationSeconds=30"), 3)
        self.assertEqual(final("pause: 'web[0]'", "hpa.replace_after=1min"), 4)
        self.assertEqual(final("pause: 'web[0]'", "hpa.rules=plain"), 4)
        self.assertEqual(final("kill: 'web[0]', power_fails: true"), 4)

    def test_kubernetes_removes_a_hung_pod_first(self):
        shrinks = ("timeline=[{at: 5s, pause: 'web[0]'}]", "hpa.to=3", *PROBED)
        self.assertEqual(self.pods(FLEET, [30], *shrinks), [3])

    def test_both_versions_share_a_change_of_the_size(self):
        """Of 8 pods, 2 may be missing and 2 more may exist: 6 old ones, and 4 new ones that never start. With 16, the
        limit doubles from 10 to 20, and so does each version. With 4, it falls to 5, of which 3 are old."""
        for by, old in (("add: {to: web, replicas: 8}", 12), ("remove: {from: web, replicas: 4}", 3)):
            timeline = f"timeline=[{{at: 5s, do: web.roll, with: {{start_up: 1h}}}}, {{at: 20s, {by}}}]"
            self.assertEqual(self.pods(FIXED, [15, 40], "web.replicas=8", timeline, *PROBED), [6, old])

    def test_a_replacement_has_the_version_of_the_lost_pod(self):
        timeline = ("timeline=[{at: 5s, do: web.roll, with: {start_up: 1h, surge: 1, unavailable: 0}}, "
                    "{at: 20s, kill: 'web[2]'}]")
        self.assertEqual(self.pods(FLEET, [25, 60], timeline, "hpa.from=4", "hpa.to=4", "web.start_up=5s"), [3, 4])

    def test_a_roll_has_the_limits_of_its_service_unless_it_gives_others(self):
        def during(keys, *settings):
            return self.pods(FIXED, [9], f"timeline=[{{at: 5s, do: web.roll{keys}}}]", *PROBED, *settings)
        self.assertEqual(during(""), [3])
        self.assertEqual(during("", "web.unavailable=0"), [4])
        self.assertEqual(during("", "web.surge=0", "web.unavailable=100%"), [0])
        self.assertEqual(during(", with: {unavailable: 50%}", "web.unavailable=0"), [2])


JOBS = """
components:
  users: {kind: clients, arrivals: {constant: 50/s}, calls: jobs.publish}
  jobs: {kind: queue, partitions: 2, consumers: [{call: web.run, workers_each: 2, in_order: false, timeout: 30s}]}
  web: {kind: service, replicas: 3, on: {run: [{wait: 1s}]}}
run: {duration: 60s}
"""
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

    def test_workers_of_a_replica_need_one(self):
        for setting in ("jobs.consumers[0].workers=3", "web.on_demand={}", "jobs.consumers[0].hedge_after=1s"):
            self.napkin(2, "validate", JOBS, setting)


CHAT = """
components:
  writers: {kind: clients, users: 210, arrivals: {constant: 40/s}, calls: chat.send}
  chat: {kind: service, on: {send: [{call: sockets.push, not_found: [{publish: phones.stored}]}]}}
  phones: {kind: clients, users: 210, on: {stored: []}}
  sockets:
    {kind: push_service, replicas: 2, users: 210, connected: 210, deliver: phones.deliver, reconnect_after: 1s,
     client: {check: {every: 2s, timeout: 2s, failures: 1}, timeout: 1s}}
timeline: [{at: 10s, partition: [phones, sockets], for: 30s}]
run: {duration: 60s}
"""
ROOMS = """
components:
  phones: {kind: clients, users: 2k, arrivals: {constant: 100/s}, key: {uniform: {low: 0, high: 1k}},
           calls: rooms.publish}
  rooms: {kind: channel_service, channels: 1k, members: 2, users: 2k, users_online: 2k, push: sockets.push}
  sockets: {kind: push_service, replicas: 4, cores: 1, users: 2k, connected: 2k, push: 2ms, hear: 3ms,
            deliver: phones.deliver}
run: {duration: 10s}
"""


class Phones(Answers):
    def stored(self, *settings):
        return self.figures(CHAT, ["completed(stored) > 0"], *settings)[0] or 0

    def test_a_server_stores_messages_only_after_its_own_ping_has_failed(self):
        """A ping fails after half of its period and its timeout. The devices are back 2 s after their network."""
        self.assertEqual(self.stored("sockets.ping.every=never"), 0)
        self.assertAlmostEqual(self.stored("sockets.ping={every: 10s, timeout: 10s}"), 40 * (32 - 15), delta=120)
        self.assertAlmostEqual(self.stored(), 40 * (32 - 3), delta=80)

    def test_a_message_into_a_dead_socket_is_a_failed_delivery(self):
        failed = self.figures(CHAT, ["failed(deliver) > 0"], "sockets.ping.every=never")[0]
        self.assertAlmostEqual(failed, 40 * 32, delta=80)

    def test_devices_return_if_only_the_server_has_noticed(self):
        rare = ("sockets.client.check={every: 10s, failures: 5}", "sockets.ping={every: 1s, timeout: 1s}",
                "timeline[0].for=4s")
        during, after = self.figures(CHAT, ["connections(sockets, 13s..14s) > 0", "connections(sockets, end) > 0"],
                                     *rare)
        self.assertEqual((during, after), (0, 210))

    def test_a_run_says_if_it_rests_on_a_server_that_knows_without_pings(self):
        self.assertIn("dead_sockets", self.codes(CHAT))
        for harmless in ("sockets.ping.every=5s", "timeline=[{at: 10s, kill: 'sockets[0]'}]",
                         "chat.on.send=[{publish: sockets.push}]"):
            self.assertNotIn("dead_sockets", self.codes(CHAT, harmless), harmless)

    def test_more_servers_do_not_share_a_broadcast(self):
        """Each server hears 100 messages a second, for 30%. Together, they also spend 40% on 200 pushes."""
        for settings, busy in (((), 0.1), (("rooms.broadcast=true",), 0.4),
                               (("rooms.broadcast=true", "sockets.replicas=20"), 0.32)):
            use, done = self.figures(ROOMS, ["utilisation(sockets) > 0%", "completed(deliver) > 0"], *settings)
            self.assertAlmostEqual(use, busy, delta=0.02, msg=settings)
            self.assertAlmostEqual(done, 2000, delta=5)


UPLOAD = """
components:
  users: {kind: clients, arrivals: {constant: 0.1/s}, bytes: 100MB, calls: api.put, timeout: 5min}
  api: {kind: service, bandwidth: 1Gbps, on: {put: [], ping: []}}
run: {duration: 200s}
"""
FRONT = ("users.bytes=100B", "users.calls=front.put")


class Cards(Answers):
    def seconds(self, *settings):
        return self.figures(UPLOAD, ["mean(put) > 0s"], *settings)[0] / 1e9

    def front(self, steps, bandwidth):
        return self.seconds(*FRONT, f"components.front={{kind: service, bandwidth: {bandwidth}, on: {{put: {steps}}}}}")

    def test_a_transfer_takes_the_time_of_its_slower_end(self):
        self.assertAlmostEqual(self.seconds(), 0.8, delta=0.01)
        self.assertAlmostEqual(self.seconds("users.bandwidth=500Mbps"), 1.6, delta=0.01)
        for bandwidth, time in (("10Gbps", 0.8), ("1Gbps", 0.8), ("250Mbps", 3.2)):
            measured = self.front("[{call: api.put, bytes: 100MB, timeout: 1min}]", bandwidth)
            self.assertAlmostEqual(measured, time, delta=0.01)

    def test_a_part_of_others_has_a_receiving_card_only_if_it_gives_its_bandwidth(self):
        def by_default(*settings):
            return self.figures(UPLOAD.replace("bandwidth: 1Gbps, ", ""), ["mean(put) > 0s"], *settings)[0] / 1e9
        for owner in ("users", "provider"):
            self.assertAlmostEqual(self.seconds(f"api.belongs_to={owner}"), 0.8, delta=0.01)
            self.assertLess(by_default(f"api.belongs_to={owner}"), 0.01)
        self.assertAlmostEqual(by_default(), 0.08, delta=0.01)

    def test_a_reply_waits_for_the_card_of_its_caller(self):
        """The caller is outside, so no overload explains the wait."""
        front = ("components.front={kind: service, belongs_to: users, bandwidth: 1Gbps, "
                 "on: {put: [{call: api.put}, {return: ok, bytes: 1B}]}}")
        text = self.napkin(1, "run", UPLOAD, *FRONT, front, "api.bandwidth=1Tbps", "users.arrivals.constant=20/s",
                           "api.on.put=[{return: ok, bytes: 100MB}]", "users.timeout=1s", "run.duration=20s",
                           "expect=[error_rate(put) < 1%]")
        self.assertIn("waited about 1s for front[0].network_in", text)

    def test_so_does_a_reply(self):
        reply = ("api.bandwidth=10Gbps", "api.on.put=[{return: ok, bytes: 100MB}]")
        front = ("components.front={kind: service, bandwidth: 1Gbps, "
                 "on: {put: [{call: api.put}, {return: ok, bytes: 1B}]}}")
        self.assertAlmostEqual(self.seconds(*FRONT, front, *reply), 0.8, delta=0.01)

    def test_the_card_works_while_an_object_store_sends(self):
        """The store takes 1 s for the object, and the card 0.8 s of that."""
        steps = "[{call: api.put, bytes: 100MB, timeout: 9s}, {call: api.get, timeout: 9s}, {return: ok, bytes: 1B}]"
        scenario = UPLOAD.replace("service, bandwidth: 1Gbps, on: {put: [], ping: []}",
                                  "object_store, bandwidth: 100MB/s, latency: 1ms")
        time = self.figures(scenario, ["mean(put) > 0s"], *FRONT,
                            f"components.front={{kind: service, bandwidth: 1Gbps, on: {{put: {steps}}}}}")[0]
        self.assertAlmostEqual(time / 1e9, 0.8 + 1 + 1, delta=0.02)

    def test_senders_share_a_card_whatever_the_size_of_their_messages(self):
        """150% of 10 MB/s arrive."""
        for size, rate in (("500B", 30000), ("150kB", 100), ("5MB", 3)):
            done = self.figures(UPLOAD, ["rate(put, after 1s) > 0/s"], f"users.bytes={size}", "api.bandwidth=10MB/s",
                                f"users.arrivals.constant={rate}/s", f"run.duration={3 if rate > 3 else 30}s")[0]
            self.assertAlmostEqual(done / rate, 2 / 3, delta=0.03, msg=size)

    def test_hosts_share_the_card_of_their_machine(self):
        shared = ("machines={box: {vcpus: 4, bandwidth: 500Mbps}}", "api.machine=box")
        self.assertAlmostEqual(self.seconds(*shared), 1.6, delta=0.01)
        full = (*shared, "users.bytes=1MB", "users.arrivals.constant=80/s", "run.duration=20s",
                "expect=[p99(put) < 1s]")
        self.assertIn("box.network_in is overloaded", self.napkin(None, "estimate", UPLOAD, *full))
        cause = self.result(UPLOAD, *full)["causes"][0]
        self.assertEqual((cause["component"], cause["resource"]), ("box", "network_in"))

    def test_a_small_request_does_not_wait_for_an_upload(self):
        others = "components.others={kind: clients, arrivals: {constant: 20/s}, calls: api.ping}"
        slowest = self.figures(UPLOAD, ["max(ping) > 0s"], others, "users.arrivals.constant=1/s")[0]
        self.assertLess(slowest, 1e6)

    def test_arithmetic_and_a_run_agree_on_its_load(self):
        lines = json.loads(self.napkin(0, "estimate --json", UPLOAD))["lines"]
        calculated = [one["value"] for one in lines if (one["name"], one["resource"]) == ("busy", "network_in")]
        self.assertAlmostEqual(calculated[0], 0.08)
        self.assertAlmostEqual(self.figures(UPLOAD, ["utilisation(api.network_in) > 0%"])[0], 0.08, delta=0.005)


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

    def test_a_size_or_the_first_node_keeps_its_meaning(self):
        self.assertEqual(self.nodes("lb.replicas=1"), (1, True))
        self.assertEqual(self.nodes("lb.replicas=5"), (5, False))
        self.assertEqual(self.nodes("timeline=[{at: 5s, kill: 'lb[0]'}]"), (1, True))

    def test_the_loss_of_one_server_is_that_of_one_node(self):
        self.napkin(0, "run --kill lb", MANAGED, "expect=[error_rate(view) < 5%]")
        answer = self.napkin(None, "plan --survive lb --json", MANAGED)
        self.assertIn("lb[1]", answer)
        self.assertNotIn('kill: \\"lb[0]', answer)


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
