"""losses.py NAPKIN [TEST...]: what `lost` counts, and when a run proves that nothing is lost."""

import unittest

from scenario_case import Case

MAILS = """
components:
  users: {kind: clients, arrivals: {constant: 5/s}, calls: jobs.publish}
  jobs: {kind: queue, consumers: [{call: mailer.send, attempts: 2, retry_delay: 10ms}]}
  mailer: {kind: service, on: {send: [{call: smtp.send}]}}
  smtp: {kind: service, on: {send: []}}
  parked: {kind: queue}
timeline: [{at: 2.1s, kill: smtp, for: 2s}]
run: {duration: 6s}
expect: [lag(jobs) < 1s]
"""
PARK = "jobs.consumers[0].dead_letters=parked.publish"
WRITES = """
components:
  users: {kind: clients, arrivals: {constant: 5/s}, calls: "db.%s"}
  db: {%s}
  sink: {kind: service, on: {take: []}}
timeline: [{at: 2.1s, %s}]
run: {duration: 6s}
expect: [lost(db) == 0]
"""
SQL = "write", "kind: sql, replicas: 2, fail_over_after: 1s"
COUNTERS = "add", "kind: counters, replicas: 2, fail_over_after: 1s"
QUEUE = "publish", ("kind: queue, brokers: 3, replicas: 3, partitions: 1, fail_over_after: 1s, acknowledge: leader, "
                    "consumers: [{call: sink.take}]")
NODES = "put", "kind: key_value, nodes: 3, w: 1"
CACHE = "put", "kind: cache, behind: {call: sink.take, write: sink.take, write_back: 10ms}"
PRIMARY = '"db.shard[0].primary"'


class GivenUp(Case):
    def test_a_message_without_a_further_queue_is_lost(self):
        """Ten messages arrive in the two seconds of the outage."""
        for way in ((), ("jobs.consumers[0].in_order=false",), ("jobs.consumers[0].group={}",),
                    ("jobs.consumers[0].in_order=false", "jobs.consumers[0].batch=5")):
            self.assertEqual(self.values(MAILS, ["lost(jobs)"], *way), [10], way)
            self.assertEqual(self.values(MAILS, ["lost(jobs)"], PARK, *way), [0], way)

    def test_a_message_is_lost_once(self):
        second = "jobs.consumers[+]={call: mailer.send, attempts: 1}"
        self.assertEqual(self.values(MAILS, ["lost(jobs)", "dead(jobs)"], second), [10, 20])

    def test_a_dead_letter_that_its_queue_refuses_is_lost(self):
        self.assertEqual(self.values(MAILS, ["lost(jobs)"], PARK, "parked={partitions: 1, length: 4}"), [6])
        self.assertEqual(self.values(MAILS, ["lost(jobs)"], PARK, "timeline[+]={at: 1s, kill: parked}"), [10])

    def test_a_lag_is_not_met_by_discarding_messages(self):
        self.assertEqual(self.notices(3, MAILS)["given_up"], "invalid")
        self.assertEqual(self.notices(0, MAILS, PARK)["given_up"], "doubt")
        for counted in ("lost(jobs) < 20", "dead(jobs) < 20"):
            self.assertNotIn("given_up", self.notices(0, MAILS, "expect[+]=" + counted))


class UnsafeWrites(Case):
    def test_a_lucky_run_proves_nothing_and_the_remedy_does(self):
        for store, fault, keys, remedy in (
                (SQL, "kill: " + PRIMARY, (), "replication: semi_sync"),
                (SQL, "pause: " + PRIMARY, (), "replication: semi_sync"),
                (COUNTERS, "kill: " + PRIMARY, (), "replication: semi_sync"),
                (QUEUE, 'kill: "db[0]"', (), "acknowledge: all"),
                (QUEUE, 'pause: "db[0]"', (), "acknowledge: all"),
                (QUEUE, "kill: db.leader", ("db.replication=raft",), "acknowledge: all"),
                (NODES, 'kill: "db[0]", disk_lost: true, for: 1s', (), "w: 2")):
            with self.subTest(store=store, fault=fault):
                scenario = WRITES % (*store, fault)
                self.assertIn(f"write {remedy}", self.check(3, scenario, *keys)["objectives"][0]["reason"])
                self.assertNotIn("best_case_log", self.notices(0, scenario, *keys, "db={%s}" % remedy))

    def test_a_single_copy_proves_nothing(self):
        self.check(3, WRITES % (*CACHE, "crash: db"))
        self.check(3, WRITES % (*QUEUE, "kill: db, for: 1s, disk_lost: true"), "db={brokers: 1, replicas: 1}")

    def test_the_remedy_for_a_single_copy_names_only_what_is_lacking(self):
        scenario = WRITES % (*QUEUE, 'kill: "db[0]", for: 1s, disk_lost: true')
        for keys, remedy in (("brokers: 3, acknowledge: all", "replicas: 3"),
                             ("brokers: 3", "replicas: 3 and acknowledge: all"),
                             ("brokers: 1, acknowledge: all", "brokers: 3 and replicas: 3")):
            with self.subTest(keys=keys):
                settings = "db={partitions: 3, replicas: 1, %s}" % keys, "db.fail_over_after=null"
                reason = self.check(3, scenario, *settings)["objectives"][0]["reason"]
                self.assertIn("counts those that still wait", reason)
                self.assertRegex(reason, f"write {remedy}(?! and)")

    def test_a_server_that_keeps_or_hands_over_its_log_loses_nothing(self):
        for store, event, keys in (
                (SQL, "do: db.switch_over", ()), (SQL, "do: db.roll", ()),
                (SQL, f"kill: {PRIMARY}, for: 100ms", ()),
                (SQL, 'kill: "db.shard[0].node[1]"', ()),
                (QUEUE, "do: db.roll", ()), (QUEUE, "do: db.roll", ("db.replication=raft",)),
                (QUEUE, 'kill: "db[1]"', ()),
                (QUEUE, "crash: db", ("db={brokers: 1, replicas: 1}",)),
                (NODES, 'kill: "db[0]", for: 1s', ())):
            with self.subTest(store=store, event=event):
                self.assertNotIn("best_case_log", self.notices(0, WRITES % (*store, event), "run.duration=12s", *keys))

    def test_only_limits_within_the_last_writes_are_at_risk(self):
        """At 300 writes a second, 10 ms have three."""
        scenario = WRITES % (*SQL, "kill: " + PRIMARY)
        for limit, status in (("lost(db) < 1", 3), ("lost(db) <= 2", 3), ("lost(db) < 10", 0),
                              ("lost(db, 0s..2s) == 0", 0)):
            self.check(status, scenario, "users.arrivals.constant=300/s", "db.write=1ms", f'expect=["{limit}"]')


LATE = """
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: api.track}
  api: {kind: service, replicas: 2, on: {track: [%s]}}
  db: {kind: sql}
  jobs: {kind: queue}
  cache: {kind: cache, warm: empty}
  saver: {kind: service, on: {save: [{call: db.write}]}}
timeline: [{at: 2.02s, %s}]
run: {duration: 6s}
expect: [lost(db) == 0, lost(jobs) == 0, error_rate(track) < 50%%]
"""
API_DIES, DB_DIES = 'kill: "api[0]", for: 1s', "kill: db, for: 1s"


class OwedAfterTheReply(Case):
    def verdicts(self, steps, event, *settings):
        objectives = self.check(None, LATE % ("{respond: ok}, " + steps, event), *settings)["objectives"]
        return " ".join(one["verdict"] for one in objectives)

    def test_a_write_that_never_came_withholds_only_its_store(self):
        for steps, event in (
                ("{wait: 1s}, {call: db.write}", API_DIES), ("{wait: 1s}, {publish: db.write}", API_DIES),
                ("{parallel: [{steps: [{wait: 1s}, {call: db.write}]}, {work: 1ms}]}", API_DIES),
                ("{call: db.write}, {call: cache.put}", DB_DIES), ("{call: db.write, ignore_failure: true}", DB_DIES),
                ("{call: saver.save}", DB_DIES), ("{publish: db.write}", DB_DIES), ("{publish: saver.save}", DB_DIES),
                ("{parallel: [{call: db.write}, {call: jobs.publish}]}", DB_DIES),
                ("{steps: [{call: db.read}, {call: db.write}], ignore_failure: true}", DB_DIES)):
            self.assertEqual(self.verdicts(steps, event), "inconclusive met met", steps)
        self.assertEqual(self.verdicts("{wait: 1s}, {call: jobs.publish}", API_DIES), "met inconclusive met")

    def test_harmless_background_work_withholds_nothing(self):
        retry = "retry: {retries: 20, backoff: fixed, base: 200ms}"
        for steps, event in (
                ("{call: db.read}, {call: cache.put}", DB_DIES), ("{call: db.write}, {wait: 1s}", API_DIES),
                (f"{{call: db.write, {retry}}}", DB_DIES), (f"{{steps: [{{call: db.write}}], {retry}}}", DB_DIES),
                ("{call: db.write, otherwise: [{call: jobs.publish}]}", DB_DIES),
                ("{branch: [{when: value < 0, steps: [{call: db.write}]}]}, {wait: 1s}", API_DIES)):
            self.assertEqual(self.verdicts(steps, event), "met met met", steps)

    def test_the_writes_are_weighed_against_the_limit_and_the_window(self):
        """Ten writes come in the second of the outage."""
        limits = 'expect=["lost(db) < 8", "lost(db) < 12", "lost(db, 0s..2s) == 0"]'
        self.assertEqual(self.verdicts("{call: db.write}", DB_DIES, limits), "inconclusive met met")


class Headlines(Case):
    def test_a_rare_loss_is_counted_in_runs(self):
        """The outage meets a message in about every fifth run."""
        text = self.napkin(1, "check", MAILS.replace("constant", "poisson"), "run.replications=20",
                           "timeline[0].for=50ms", 'expect=["lost(jobs) == 0"]')
        self.assertRegex(text, r"lost\(jobs\) is above 0 in \d+ of 20 runs")

    def test_a_rebuild_is_no_restore(self):
        text = self.napkin(3, "run", WRITES % (*SQL, 'kill: "db.shard[0].node[1]", disk_lost: true, for: 1s'),
                           "db={rows: 1000M, row_bytes: 1kB}", 'expect=["restore_time(db) < 10min"]')
        self.assertIn("has not finished its new copy", text)


if __name__ == "__main__":
    unittest.main()
