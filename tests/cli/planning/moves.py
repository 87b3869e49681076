"""moves.py NAPKIN: a move of data keeps its rate, has a forecast, and is planned at its real size."""

import json
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

NAPKIN = sys.argv.pop()
IS_SAMPLE = "NAPKIN_SAMPLE" in os.environ

ORDERS = """
regions: {east: {zones: 3}}
components:
  users:
    kind: clients
    arrivals: {poisson: 200/s}
    timeout: 1s
    key: {uniform: {low: 0, high: 10k}}
    requests: [{call: db.read, share: 50%}, {call: db.write, share: 50%}]
  db: {kind: sql, shards: 2, replicas: 2, cores: 2, rows: 200M, row_bytes: 1kB}
timeline: [{at: 2s, do: db.reshard, with: {shards: 4, copy: 100MB/s}}]
run: {duration: 12s}
expect: [p90(read) < 20ms]
"""
RING = """
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, calls: db.put}
  db: {kind: key_value, nodes: 5, rows: 20M, move_bytes: 1kB, copy_rate: 10MB/s}
timeline: [{at: 2s, add: {to: db, nodes: 1}}]
run: {duration: 12s}
expect: [p90(put) < 20ms]
"""
TOPIC = """
components:
  users: {kind: clients, arrivals: {poisson: 50/s}, calls: api.send}
  api: {kind: service, replicas: 3, on: {send: [{call: topic.publish}]}}
  topic: {kind: queue, brokers: 3, partitions: 4, metadata_every: 2s, consumers: [{call: worker.handle, group: {}}]}
  worker: {kind: service, replicas: 2, on: {handle: [{work: 5ms}]}}
timeline: [{at: 5s, set: topic.partitions, to: 8}]
run: {duration: 40s}
expect: [lag(topic) < 10s, failed(send) == 0, lost(topic) == 0]
"""
ADD = "{at: 2s, add: {to: db, replicas: 1}}"


def napkin(text, command, *settings):
    with tempfile.TemporaryDirectory() as folder:
        pathlib.Path(folder, "s.yaml").write_text("napkin: 1\nname: Move" + text, encoding="utf-8")
        return subprocess.run([NAPKIN, *command.split(), "s.yaml", *(f"--set={one}" for one in settings)], cwd=folder,
                              capture_output=True, text=True, timeout=100, check=False)


def document(text, command, *settings):
    done = napkin(text, command + " --json", *settings)
    assert done.returncode in (0, 1, 3), done.stderr
    return json.loads(done.stdout)


def screen(*arguments):
    return " ".join(napkin(*arguments).stdout.split())


def verdicts(text, *settings):
    return [one["verdict"] for one in document(text, "run", *settings)["expectations"]]


class Runs(unittest.TestCase):
    def test_the_copy_has_its_written_rate(self):
        for replication in ("async", "semi_sync", "raft"):
            for rate in (300e6,) if IS_SAMPLE else (1e6, 30e6, 300e6):
                move = document(ORDERS, "run", f"timeline[0].with.copy={rate:.0f}B/s", "db.replicas=3",
                                f"db.replication={replication}")["moves"][0]
                self.assertAlmostEqual(move["bytes_per_second"] / rate, 1, delta=0.05, msg=(replication, rate))

    def test_the_answer_names_what_holds_it_back(self):
        for setting, resource in (("db.bandwidth=10MB/s", "network"), ("timeline[0].with.row_work=100us", "cores"),
                                  ("db.disk=hard_disk", "disk")):
            self.assertIn(f"stays below 100MB/s, because the {resource} of", screen(ORDERS, "run", setting))

    def test_estimate_and_run_agree_with_arithmetic(self):  # each move is 1,000 s of its rate
        for text, *settings in ((ORDERS, "timeline[0].with.step=0s"), (RING,),
                                (ORDERS, f"timeline=[{ADD}]", "db.copy_rate=100MB/s", "db.apply=10us")):
            lines = {line["name"]: line["value"] for line in document(text, "estimate", *settings)["Moves"]}
            self.assertAlmostEqual(lines["duration"] / 1e9, 1000, delta=20)
            self.assertAlmostEqual(document(text, "run", *settings)["moves"][0]["seconds_left"], 990, delta=80)

    def test_writes_that_outrun_the_copy(self):
        for command in ("estimate", "run") if IS_SAMPLE else ("estimate", "run", "plan --move"):
            self.assertIn("never ends", screen(ORDERS, command, "db.row_bytes=60kB", "timeline[0].with.copy=2MB/s"))

    def test_a_switched_move_does_not_look_stuck(self):
        self.assertRegex(screen(ORDERS, "run", "db.rows=200k", "timeline[0].with.step=1s"),
                         r"had copied 100MB.*The writes switched.*1h later \(keep\)")

    def test_a_move_without_its_source_has_no_forecast(self):
        dies = 'timeline=[{at: 2s, do: db.reshard, with: {shards: 4}}, {at: 9s, kill: "db.shard[0]"}]'
        self.assertIsNone(document(ORDERS, "run", dies)["moves"][0]["seconds_left"])

    def test_replication_is_no_loop(self):
        self.assertRegex(screen(ORDERS, "run --max-events 20k"), r"run\.duration\. Most of the next")

    def test_the_default_between_zones_is_named(self):
        self.assertIn("between zones is a default", screen(ORDERS, "run", "db.read=100us"))
        self.assertNotIn("is a default",
                         screen(ORDERS, "run", "db.read=100us", "regions.east.between_zones.latency=2ms"))


class AddedReplicas(unittest.TestCase):
    SMALL = ("db.shards=1", "db.rows=50k", "db.copy_rate=10MB/s", "run.duration=30s")

    def test_it_takes_over_only_when_it_has_its_copy(self):
        for death, verdict in (("4s", "missed"), ("12s", "met")):
            self.assertEqual([verdict], verdicts(
                ORDERS, *self.SMALL, "db.replicas=1", 'expect=["error_rate(write, after 22s) < 5%"]',
                f'timeline=[{ADD}, {{at: {death}, kill: "db.shard[0].primary"}}]'))

    def test_it_gets_the_values_of_the_product(self):  # PostgreSQL promotes no standby by itself
        self.assertEqual(["missed"], verdicts(
            ORDERS, *self.SMALL, "db.replicas=1", "db.like=postgresql", 'expect=["error_rate(write, after 22s) < 5%"]',
            f'timeline=[{ADD}, {{at: 12s, kill: "db.shard[0].primary"}}]'))

    def test_it_harms_nobody_before_it_is_ready(self):
        for replication in ("async", "semi_sync", "sync"):
            for replicas in (1,) if IS_SAMPLE else (1, 2):
                done = napkin(ORDERS, "run", *self.SMALL, f"timeline=[{ADD}]", f"db.replicas={replicas}",
                              f"db.replication={replication}", "db.read_from=replicas",
                              "expect=[failed(read) == 0, failed(write) == 0, p90(write) < 50ms, lag(db) < 1s, "
                              f'"throughput(db.shard[0].node[{replicas}].read, after 15s) > 20/s"]')
                self.assertEqual((done.returncode, done.stderr), (0, ""), done.stdout)

    def test_readers_avoid_a_replica_without_its_data(self):
        self.assertEqual(["met"], verdicts(
            ORDERS, *self.SMALL, "db.read_from=replicas", "expect=[failed(read) < 5]",
            'timeline=[{at: 2s, kill: "db.shard[0].node[1]", disk_lost: true, for: 1s}]'))

    def test_it_can_join_raft_and_leave_again(self):
        for count, *settings in ((3, f"timeline=[{ADD}]", "db.replication=raft"),
                                 (2, "timeline=[{at: 2s, for: 1s, add: {to: db, replicas: 1}}]"),
                                 (1, "timeline=[{at: 2s, remove: {from: db, replicas: 1}}]")):
            expect = f'expect=["instances(db, after 20s) == {count}"]'
            self.assertEqual(verdicts(ORDERS, *self.SMALL, "db.replicas=2", expect, *settings), ["met"], settings)

    def test_what_cannot_work_is_refused(self):
        self.assertEqual(napkin(ORDERS, "validate", "timeline=[{at: 2s, add: {to: db, replicas: 15}}]").returncode, 2)


class AddedPartitions(unittest.TestCase):
    BLIND = "topic.consumers[0].group.metadata_every=1y"

    def test_clients_follow(self):
        for copies in (["topic.replicas=1"], ["topic.replicas=2"], ["topic.replicas=3", "topic.replication=raft"]):
            self.assertEqual(verdicts(TOPIC, *copies), ["met"] * 3, copies)

    def test_messages_wait_for_a_group_that_does_not_look(self):
        self.assertEqual(verdicts(TOPIC, self.BLIND), ["missed", "met", "met"])

    def test_a_restart_makes_it_look(self):
        restart = 'timeline=[{at: 5s, set: topic.partitions, to: 8}, {at: 9s, kill: "worker[0]", for: 1s}]'
        self.assertEqual(verdicts(TOPIC, self.BLIND, restart), ["met"] * 3)

    def test_they_only_grow(self):
        self.assertIn("can only grow", napkin(TOPIC, "validate", "timeline[0].to=2").stderr)


class Plans(unittest.TestCase):
    def test_the_fastest_copy_holds_and_twice_that_does_not(self):
        plan = document(ORDERS, "plan --move")
        self.assertEqual(verdicts(ORDERS, plan["fastest"]["setting"], "run={duration: 60s, seed: 9}"), ["met"])
        twice = f"timeline[0].with.copy={2 * plan['fastest']['bytes_per_second']:.0f}B/s"
        self.assertEqual(verdicts(ORDERS, twice), ["missed"])
        self.assertLess(plan["recommended"]["bytes_per_second"], 0.75 * plan["fastest"]["bytes_per_second"])
        self.assertIn("row_work", plan["assumed"])
        self.assertEqual((plan["lost_source"]["course"], plan["lost_source"]["starts_again"]), ("goes_on", False))

    def test_ten_times_the_rows_cost_no_more_and_the_forecast_judges_the_end(self):
        small, large = (document(ORDERS, "plan --move", f"db.rows={rows}", "db.like=mysql", "run.duration=3h",
                                 "expect=[p90(read) < 20ms, moving(db) == 0%]") for rows in ("200M", "2000M"))
        self.assertLess(large["events"], 1.01 * small["events"])
        self.assertEqual((small["verdict"], large["verdict"]), ("met", "missed"))
        self.assertEqual(large["lost_source"]["course"], "waits_for_failover")

    def test_a_new_server_that_dies_starts_again(self):
        stores = (RING,), (ORDERS, f"timeline=[{ADD}]", "db.copy_rate=100MB/s")
        for text, *settings in stores[1:] if IS_SAMPLE else stores:
            loss = document(text, "plan --move", *settings)["lost_target"]
            self.assertEqual((loss["course"], loss["starts_again"]), ("waits_for_server", True))

    def test_too_few_shards_miss_after_the_move(self):
        plan = document(ORDERS, "plan --move", "db.shards=4", "db.write=20ms", "timeline[0].with.shards=1",
                        "expect=[p90(read) < 200ms]")
        self.assertEqual(plan["verdict"], "missed")

    def test_an_objective_is_judged_in_the_phase_of_its_window(self):  # only the old shards are too busy
        plan = document(ORDERS, "plan --move", "db.write=28ms", "timeline[0].with.shards=8", "run.duration=3h",
                        'expect=["p90(read, 1min..2min) < 20ms", "p90(read, after 2h) < 20ms", duplicated(db) == 0]')
        self.assertEqual([one["verdict"] for one in plan["objectives"]], ["missed", "met", "met"])

    def test_without_a_move(self):
        self.assertIn("napkin help reshard", napkin(ORDERS, "plan --move", "timeline=[]").stderr)


class Methods(unittest.TestCase):
    def move(self, text, *settings):
        return document(text, "run", *settings)["moves"][0]

    def test_postgresql_starts_again_and_mysql_does_not(self):  # 60 MB at 2 MB/s, with a crash after 20 s
        for product, seconds in (("postgresql", 53), ("mysql", 34)):
            for shard in (0, 1):
                settings = (f"db={{like: {product}, shards: 1, replicas: 1, rows: 120k}}", "run.duration=70s",
                            "timeline=[{at: 2s, do: db.reshard, with: {shards: 2, copy: 2MB/s}}, "
                            f'{{at: 22s, kill: "db.shard[{shard}]", for: 2s}}]')
                self.assertAlmostEqual(self.move(ORDERS, *settings)["switched_ns"] / 1e9 - 2, seconds, delta=3)
            plan = document(ORDERS, "plan --move", *settings)
            self.assertEqual({plan[one]["starts_again"] for one in ("lost_source", "lost_target")}, {seconds == 53})

    def test_mongodb_moves_a_third_or_rewrites_all(self):
        small = ("db={kind: sql, like: mongodb, shards: 2, rows: 30k, row_bytes: 1kB}", "users.arrivals.poisson=5/s")
        self.assertAlmostEqual(self.move(ORDERS, *small, "timeline[0].with={shards: 3}")["bytes"], 10e6, delta=1e5)
        small += ("timeline[0].with={shards: 3, by: reshardCollection}",)
        move = self.move(ORDERS, *small, "run.duration=340s")
        self.assertAlmostEqual(move["bytes"], 30e6, delta=1e5)
        for seconds in (move["switched_ns"] / 1e9 - 2, self.move(ORDERS, *small)["seconds_left"] + 10,
                        document(ORDERS, "plan --move", *small)["written"]["seconds"]):
            self.assertAlmostEqual(seconds, 330, delta=3)

    def test_threads_limit_the_rate(self):  # two pairs of shards, and 10 MB/s for each thread
        for threads, rate in (("per_pair", 20e6), ("one", 10e6)):
            keys = f"timeline[0].with={{shards: 4, copy: unlimited, threads: {threads}, kb_work: 45us, row_wait: 50us}}"
            self.assertAlmostEqual(self.move(ORDERS, keys)["bytes_per_second"] / rate, 1, delta=0.05)
        self.assertIn("because the threads", screen(ORDERS, "run", "db.like=mysql"))

    def test_writes_wait_for_the_routers(self):
        for key in ("db.discovery_takes=10s", "timeline[0].with.discovery_takes=10s"):
            plan = document(ORDERS, "plan --move", "db.rows=100k", key, "expect=[error_rate(write) < 1%]")
            self.assertAlmostEqual(plan["write_pause_seconds"], 10, delta=0.2)
            self.assertEqual(plan["verdict"], "missed")

    def test_a_cut_over_after_the_end_of_the_run_is_no_remedy(self):
        why = document(ORDERS, "why", "db.rows=20k", "users.arrivals.poisson=30/s", "run.replications=1",
                       "timeline[0].with={copy: 5MB/s, step: 0s, discovery_takes: 6s}", "expect=[failed(write) == 0]")
        keys = [one["changes"][0]["key"] for one in why["explained"][0]["remedies"]]
        self.assertIn("timeline[0].with.discovery_takes", keys)
        self.assertNotIn("timeline[0].with.copy", keys)

    def test_each_sender_of_cassandra_has_its_limit(self):
        ring = "db={kind: key_value, like: cassandra, copy_rate: null}"
        for change, senders in (("add: {to", 5), ("remove: {from", 1)):
            move = self.move(RING, ring, f"timeline=[{{at: 2s, {change}: db, nodes: 1}}}}]")
            self.assertAlmostEqual(move["bytes_per_second"] / (senders * 24 * 2**20), 0.9, delta=0.12)

    def test_new_messages_count_against_the_throttle_of_kafka(self):  # a quarter of 200 MB and of 5 MB/s
        settings = ("topic.like=kafka", "api.on.send=[{call: topic.publish, bytes: 100kB}]", "run.duration=100s",
                    "timeline=[{at: 40s, add: {to: topic, nodes: 1}}]")
        self.assertAlmostEqual(self.move(TOPIC, *settings, "topic.copy_rate=2.5MB/s")["ended_ns"] / 1e9, 80, delta=12)
        self.assertTrue(self.move(TOPIC, *settings, "topic.copy_rate=1MB/s")["never_ends"])


class Sequences(unittest.TestCase):
    def test_each_step_finds_the_store_that_the_earlier_ones_leave(self):
        plan = document(ORDERS, "plan --move", "db.rows=400k", "db.copy_rate=10MB/s", "run.duration=9h",
                        "timeline=[{at: 1h, do: db.reshard, with: {shards: 4}}, {at: 3h, add: {to: db, replicas: 1}}, "
                        "{at: 5h, do: db.roll, with: {start_up: 10s}}]", "expect=[instances(db) == 12]")
        self.assertEqual([(one["kind"], one["extra_servers"]) for one in plan["steps"]],
                         [("resharding", 4), ("replica_copy", 4), ("roll", 0)])
        for step, seconds in zip(plan["steps"], (40, 10, 33), strict=True):
            self.assertAlmostEqual(step["written"]["seconds"], seconds, delta=4)
        self.assertEqual(plan["verdict"], "met")
        self.assertLess(plan["steps"][-1]["events"], 2e6)

    def test_the_end_of_the_run_finds_an_unfinished_step(self):  # 20 s of copy, and the old rows stay for a minute
        for length, verdict in (("15s", "missed"), ("70s", "missed"), ("90s", "met")):
            self.assertEqual(verdict, document(
                ORDERS, "plan --move", "db.rows=800k", f"run.duration={length}", "expect=[moving(db) == 0%]",
                "timeline=[{at: 2s, do: db.reshard, with: {shards: 4, step: 0s, keep: 1min}}, "
                "{at: 9s, do: db.switch_over}]")["verdict"], length)

    def test_a_roll_without_replicas_is_an_outage(self):
        for replicas, verdict in ((1, "missed"), (2, "met")):
            self.assertEqual(verdict, document(ORDERS, "plan --move", f"db.replicas={replicas}",
                                               "timeline=[{at: 2s, do: db.roll}]")["verdict"])

    def test_a_ring_goes_on_without_a_dead_source(self):
        self.assertEqual(document(RING, "plan --move", "db.rows=600k")["lost_source"]["course"], "goes_on")


unittest.main()
