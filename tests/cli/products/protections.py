"""protections.py NAPKIN: everyday protections act as arithmetic says."""
import json
import unittest

from product_runs import output_of

PROXY = """
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: front.get, timeout: 9s}
  front: {kind: balancer, to: [web.get]}
  web: {kind: service, replicas: 3, on: {get: [{wait: 100ms}]}}
run: {duration: 20s}
"""
QUERIES = """
components:
  users: {kind: clients, arrivals: {constant: 1/s}, calls: db.read, timeout: 1min}
  db: {kind: sql, cores: 1, read: 30s, write: 30s, statement_timeout: 500ms}
run: {duration: 40s}
"""
JOBS = """
components:
  users: {kind: clients, arrivals: {constant: 5/s}, calls: jobs.publish}
  jobs: {kind: queue, consumers: [{call: worker.job, attempts: 2, retry_delay: 1ms, dead_letters: failed.publish}]}
  failed: {kind: queue, consumers: [{call: worker.mend}]}
  worker: {kind: service, on: {job: [{fail: unavailable}], mend: [{work: 1ms}]}}
run: {duration: 20s}
"""
# One connection, and a round trip of 10 ms. Requests meet its end if their gap is in the last 10 ms before 1 s.
IDLE = """
regions: {east: {same_zone: {latency: 5ms}}}
components:
  users: {kind: clients, arrivals: {poisson: 1/s}, calls: front.get}
  front: FRONT
  web: {kind: service, idle_timeout: 1s, on: {get: [{work: 1ms}]}}
run: {duration: 20000s}
"""
NEW_POD = """
components:
  users: {kind: clients, arrivals: {poisson: 20/s}, calls: web.get, timeout: 10s}
  web: {kind: service, replicas: 2, on: {get: [{call: db.read, timeout: 3s}]}}
  db: {kind: sql, like: rds_multi_az}
run: {duration: 330s}
timeline:
  - {at: 5s, kill: "db.shard[0].primary", power_fails: true}
  - {at: 300s, add: {to: web, instances: 2}}
"""


def run(text, *settings, command=("run", "--json")):
    return output_of("napkin: 1\nname: Protected" + text, *command, *(f"--set={one}" for one in settings))


def value(text, measure, *settings):
    zero = "0%" if measure.startswith("utilisation") else "0"
    return json.loads(run(text, f'expect=["{measure} >= {zero}"]', *settings))["expectations"][0]["value"]


class Protections(unittest.TestCase):
    def test_max_requests_limits_each_instance_and_is_the_named_bottleneck(self):
        limits = "front.max_requests=2", "front.queue_timeout=500ms"
        self.assertAlmostEqual(value(PROXY, "completed(get, 10s..20s)", *limits), 600, delta=10)
        self.assertEqual(json.loads(run(PROXY, *limits))["bottleneck"]["resource"], "max_requests")
        self.assertEqual(value(PROXY, "failed(get)", "front.max_requests=4"), 0)

    def test_a_backup_serves_only_while_all_others_are_out(self):
        faults = 'timeline=[{at: 2s, kill: "web[0]"}, {at: 5s, kill: "web[1]", for: 5s}]'
        for window, count in ("0s..5s", 0), ("6s..10s", 400), ("13s..20s", 0):
            self.assertAlmostEqual(value(PROXY, f"completed(web[2].get, {window})", "front.backups=1", faults), count,
                                   delta=2)

    def test_a_server_ends_its_query(self):
        for operation in "read", "write":
            for copies in ("db.replicas=1",), ("db.replicas=3", "db.replication=raft"):
                settings = f"users.calls=db.{operation}", *copies
                self.assertAlmostEqual(value(QUERIES, f"failed({operation})", *settings), 40, delta=1)
                self.assertAlmostEqual(value(QUERIES, "utilisation(db)", *settings), 0.5, delta=0.03)

    def test_dead_letters_can_be_consumed(self):
        for way in "in_order=true", "in_order=false", "group={}":
            self.assertAlmostEqual(value(JOBS, "completed(mend)", "jobs.consumers[0]." + way), 100, delta=2)

    def test_the_caller_must_close_an_idle_connection_first(self):
        for front in ("{kind: balancer, to: [web.get], eject_for: 0s, idle_timeout: OWN}",
                      "{kind: service, on: {get: [{call: web.get, connections: {idle_timeout: OWN}}]}}"):
            late, early = (IDLE.replace("FRONT", front.replace("OWN", own)) for own in ("60s", "900ms"))
            self.assertAlmostEqual(value(late, "failed(get)"), 20000 * 0.01 / 2.718, delta=26)
            self.assertIn("make its idle_timeout longer", run(late))
            self.assertEqual(value(early, "failed(get)"), 0)

    def test_intervals_say_that_they_leave_out_the_servers_of_open_connections(self):
        for settings, is_named in (["web.client.like=grpc"], True), ([], False):
            assumptions = json.loads(run(PROXY, "users.calls=web.get", *settings))["assumptions"]
            self.assertEqual("the open connections stay with" in " ".join(assumptions), is_named)

    def test_users_share_a_written_pool_but_not_that_of_a_product(self):
        direct = "components.db={like: mongodb, cores: 256, read: 400ms}", "users.arrivals.constant=400/s"
        for written, count in ((), 4000), (("db.maxPoolSize=100",), 2500):
            self.assertAlmostEqual(value(QUERIES, "completed(read, 10s..20s)", *direct, *written), count, delta=110)

    def test_a_new_instance_asks_for_the_primary(self):
        self.assertEqual(value(NEW_POD, "failed(get, after 200s)"), 0)

    def test_an_alias_works_where_its_key_does(self):
        self.assertIn("replicas: 3", run(PROXY, command=("explain", "web.instances")))
        scaler = ('components.scaler={kind: controller, watch: "utilisation(web)", change: web.instances, keep: 50%, '
                  "from: 1, to: 5}")
        self.assertEqual(*(json.loads(run(PROXY, one, "run.duration=200s"))["fingerprint"]
                           for one in (scaler, scaler.replace("instances", "replicas"))))


unittest.main()
