"""members.py NAPKIN: copies have the size of their store, and new servers meet the earlier events."""

import json
import pathlib
import sys
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "verdicts"))

from scenario_case import Case  # noqa: E402

REGIONS = """regions: {eu: {}, us: {}, asia: {}}
links: [{between: [eu, us], latency: 40ms}, {between: [eu, asia], latency: 60ms}, {between: [us, asia], latency: 60ms}]
"""
WEB = "kind: service, replicas: 2, on: {write: [{work: 1ms}]}"
LOG = "kind: queue, like: kafka, brokers: 3, replicas: 3, partitions: 3"


def system(store, *events, call="write", seconds=60, size=None, more=""):
    return (f"""components:
  users: {{kind: clients, users: 10k, arrivals: {{constant: 50/s}}, timeout: 1s, calls: db.{call}}}
  db: {{{store}}}
timeline: [{", ".join("{" + one + "}" for one in events)}]
run: {{duration: {seconds}s}}
{more}
""" + (f"planning: {{data: {{db: {{size: {size}}}}}}}" if size else ""))


class Members(Case):
    def result(self, scenario, *settings):
        return json.loads(self.napkin(None, "run --json", scenario, *settings))

    def decided(self, result, what):
        return [one["instance"] for one in result["decisions"] if one["type"] == what]

    def test_the_data_of_the_start_is_lost_with_its_last_copy(self):
        for store, call, member in (("kind: key_value, nodes: 3", "get", "db"), (LOG, "publish", "db"),
                                    (LOG.replace("kafka", "nats"), "publish", "db"),
                                    ("kind: sql, replicas: 3", "read", "db.shard[0].node"),
                                    ("kind: sql, replicas: 3, replication: raft", "read", "db.shard[0].node"),
                                    ("kind: counters, replicas: 3", "read", "db.shard[0].node")):
            with self.subTest(store):
                disks = [f'at: {5 + 20 * one}s, kill: "{member}[{one}]", disk_lost: true, for: 1s' for one in range(3)]
                file = system(store, *disks, call=call, size="300MB")
                self.assertAlmostEqual(self.values(file, ["lost(db)"], "db.copy_rate=1MB/s")[0], 300e3, delta=10e3)
                self.assertEqual(self.values(file, ["lost(db)"], "db.copy_rate=100MB/s"), [0])

    def test_a_structure_promotes_no_replica_without_its_data(self):
        file = system("kind: counters, replicas: 2", 'at: 1s, kill: "db.shard[0].node[1]", disk_lost: true, for: 5s',
                      'at: 11s, kill: "db.shard[0].primary"', call="add", size="200GB")
        self.assertEqual(self.values(file, ["error_rate(add, after 30s)"]), [1])

    def test_the_timeline_changes_the_rate_of_each_copy(self):
        for store, call, event, size in (
                ("kind: sql", "read", "add: {to: db, replicas: 1}", 100),
                ("kind: sql, replication: raft", "read", "add: {to: db, replicas: 1}", 100),
                ("kind: sql, rows: 10k", "read", "do: db.reshard, with: {shards: 2, copy: 1MB/s, step: 0s}", 200),
                ("kind: key_value, nodes: 5", "get", "add: {to: db, nodes: 1}", 200),
                ("kind: key_value, nodes: 5, topology: gossip", "get", "add: {to: db, nodes: 1}", 200),
                (LOG, "publish", "add: {to: db, nodes: 1}", 150)):
            with self.subTest(store):  # 20 MB in the first 20s, and the other 80 MB in 16s
                file = system(store + ", copy_rate: 1MB/s", "at: 5s, " + event, "at: 25s, set: db.copy_rate, to: 5MB/s",
                              call=call, size=f"{size}MB")
                self.assertAlmostEqual(self.result(file)["moves"][0]["caught_up_ns"] / 1e9, 41, delta=2.5)

    def test_no_server_starts_in_a_dead_region_until_it_is_back(self):
        places = "regions: {eu: {zones: 2}}\nplaces: {paris: {latency: {eu: 10ms}}}"
        for events, right in ((["at: 5s, kill: eu"], [1, 0]), (["at: 5s, kill: eu, for: 10s"], [0, 4]),
                              (["at: 5s, kill: eu", "at: 7s, restart: eu"], [0, 4]),
                              (["at: 5s, isolate: db"], [1, 0]),
                              (["at: 5s, isolate: db", "at: 7s, heal: true"], [0, 4])):
            with self.subTest(events):
                file = system(WEB, *events, "at: 10s, add: {to: db, replicas: 2}", seconds=30, more=places)
                self.assertEqual(self.values(file, ["error_rate(write, after 20s)"]), right[:1])
                if "kill" in events[0]:
                    self.assertEqual(self.values(file, ["instances(db, after 20s)"]), right[1:])

    def test_new_servers_avoid_a_dead_zone(self):
        for store in (WEB, "kind: sql, replicas: 2"):
            file = system(store, 'at: 5s, kill: "eu.zone[1]"', "at: 10s, add: {to: db, replicas: 3}",
                          more="regions: {eu: {zones: 3}}")
            self.assertEqual(self.values(file, ["instances(db, after 20s)"]), [4])

    def test_new_servers_have_the_present_cores(self):
        for event in ("set: db.cores, to: 8", "do: db.roll, with: {cores: 8}"):
            result = self.result(system("kind: sql, cores: 1, rows: 10k", "at: 2s, " + event,
                                        "at: 15s, do: db.reshard, with: {shards: 2}"))
            store = next(one for one in result["components"] if one["name"] == "db")
            self.assertEqual([one["resources"][0]["capacity"] for one in store["instances"]], [8, 8])

    def test_a_restore_undoes_the_writes_since_the_backup(self):
        reshard = ["at: 22s, do: db.reshard, with: {shards: 3, step: 0s}"]
        for mode in ("async", "raft"):
            for every, before, right in (("1d", [], 1500), ("20s", [], 500), ("1d", reshard, 1500),
                                         ("20s", reshard, 500), ("26s", reshard, 200)):
                with self.subTest((mode, every, before)):
                    store = (f"kind: sql, shards: 2, replicas: 3, replication: {mode}, rows: 10k, "
                             f"backup: {{every: {every}}}")
                    lost, failing = self.values(system(store, *before, "at: 30s, do: db.restore"),
                                                ["lost(db)", "error_rate(write, after 45s)"])
                    self.assertAlmostEqual(lost, right, delta=25)
                    self.assertEqual(failing, 0)

    def test_a_switchover_to_another_region_loses_no_write_of_an_asynchronous_store(self):
        for mode in ("async", "raft"):
            file = system(f"kind: sql, rows: 10k, replication: {mode}, regions: {{eu: 1, us: 1, asia: 1}}",
                          "at: 10s, do: db.switch_over, with: {to: asia}", more=REGIONS)
            self.assertEqual(self.values(file, ["lost(db)", "violations(db)", "error_rate(write, after 12s)"]), [0] * 3)
            self.assertIn("has moved from eu to asia", self.napkin(None, "run --json", file))

    def test_a_primary_stays_if_it_is_where_it_should_be(self):
        result = self.result(system("kind: sql, shards: 2, replicas: 3", more="regions: {eu: {zones: 3}}"),
                             'timeline=[{at: 5s, do: db.switch_over, with: {to: "eu.zone[1]"}}]')
        self.assertEqual(result["timeline"][0]["outcome"], "done")
        self.assertEqual(self.decided(result, "handed_over"), ["db.shard[0].node[0]"])

    def test_raft_pays_nothing_for_the_length_of_its_log(self):
        """A new leader commits before its first heartbeat, and a restarted member repeats no work."""
        file = system("kind: sql, replicas: 3, replication: raft", "at: 200s, do: db.roll", seconds=226)
        self.assertEqual(self.result(file)["timeline"][0]["outcome"], "done")
        self.napkin(0, "run", file, "expect=[max(write) < 200ms]")

    def test_raft_reshards_after_its_first_leader_was_replaced(self):
        file = system("kind: sql, replicas: 3, replication: raft, rows: 10k",
                      'at: 2s, do: "db.shard[0].primary.replace"', "at: 15s, do: db.reshard, with: {shards: 2}")
        self.assertEqual({one["outcome"] for one in self.result(file)["timeline"]}, {"done"})

    def test_members_change_by_name_by_shard_and_by_region(self):
        file = system("kind: sql, shards: 2, rows: 10k, regions: {eu: 1, us: 1}",
                      'at: 5s, add: {to: "db.shard[1]", replicas: 1, region: us}',
                      'at: 10s, remove: {from: "db.shard[1].primary"}', "at: 50s, kill: us", more=REGIONS)
        result = self.result(file)
        self.assertEqual([self.decided(result, one) for one in ("joined", "handed_over", "left")],
                         [["db.shard[1].node[2]"], ["db.shard[1].node[0]"], ["db.shard[1].node[0]"]])
        self.assertEqual(self.values(file, ["instances(db, after 55s)", "lost(db)"]), [1, 0])

    def test_a_roll_waits_for_a_dead_member_until_it_is_replaced(self):
        events = ['at: 2s, kill: "db.shard[0].node[2]"', "at: 5s, do: db.roll"]
        waiting = self.result(system("kind: sql, replicas: 3", *events))["timeline"][1]
        self.assertEqual(waiting["outcome"], "waiting")
        self.assertIn("db.shard[0].node[2]", waiting["reason"])
        result = self.result(system("kind: sql, replicas: 3", *events, "at: 20s, do: db.replace"))
        self.assertEqual(self.decided(result, "rolled"), ["db.shard[0].node[1]", "db.shard[0].node[0]"])

    def test_a_pool_follows_a_switchover(self):
        file = system("kind: sql, like: patroni, client: {like: hikaricp}", "at: 10s, do: db.switch_over").replace(
            "calls: db.write}", "calls: api.write}\n  api: {kind: service, on: {write: [{call: db.write}]}}")
        self.assertEqual(self.values(file, ["error_rate(write, after 20s)", "lost(db)"]), [0, 0])

    def test_shards_that_share_hosts_roll_each_host_once(self):
        file = system("kind: sql, replicas: 3, rows: 10k", "at: 2s, do: db.reshard, with: {shards: 2, by: splitting}",
                      "at: 10s, do: db.roll", "at: 50s, add: {to: db, replicas: 1}")
        result = self.result(file)
        self.assertEqual({one["outcome"] for one in result["timeline"]}, {"done"})
        self.assertEqual(len(self.decided(result, "rolled")), 3)
        self.assertLess(self.values(file, ["error_rate(write)"])[0], 0.005)

    def test_an_order_without_a_subject_is_refused(self):
        for event in ("do: db.switch_over", "do: db.replace", "remove: {from: db, replicas: 1}"):
            self.assertEqual(self.result(system("kind: sql", "at: 5s, " + event))["timeline"][0]["outcome"], "refused")
        for event in ('do: "db.shard[0].restore"', 'do: "db.shard[7].roll"', "add: {to: db, replicas: 1, region: eu}",
                      'add: {to: "db.shard[0].node[0]", replicas: 1}', "do: db.switch_over, with: {to: nowhere}"):
            self.napkin(2, "run", system("kind: sql", "at: 5s, " + event))


if __name__ == "__main__":
    unittest.main()
