"""instances.py NAPKIN [TEST...]: the life of instances, the limits of containers, and credits.

Each expected value is calculated by hand. A round trip within a zone takes 0.5 ms.
"""
import json
import pathlib
import subprocess
import sys
import tempfile
import unittest

import yaml

napkin = sys.argv[1]
INCIDENTS = pathlib.Path(__file__).parents[3] / "scenarios/incidents"
WORK = "on: {get: [{work: 1ms}]}"


class Run:
    """One run of `users`, which call `web.get`. `measures` are read through objectives."""

    def __init__(self, web, arrivals="constant: 100/s", seconds=60, measures=(), more="", top="", calls="web.get",
                 settings=(), command="run"):
        text = (f"napkin: 1\nname: test\n{top}\ncomponents:\n"
                f"  users: {{kind: clients, arrivals: {{{arrivals}}}, calls: {calls}, timeout: 100s}}\n"
                f"  web: {{{web if web.startswith('kind') else 'kind: service, ' + web}}}\n  {more}\n"
                f"run: {{seed: 1, duration: {seconds}s}}\nexpect: {json.dumps(list(measures))}\n")
        with tempfile.TemporaryDirectory() as folder:
            with open(f"{folder}/test.yaml", "w") as file:
                file.write(text)
            options = ["-j", "1", "--out", "out"] if command == "run" else []
            done = subprocess.run([napkin, command, "test.yaml", *options, *(f"--set={one}" for one in settings)],
                                  capture_output=True, text=True, cwd=folder)
            self.status, self.text = done.returncode, " ".join((done.stdout + done.stderr).split())
            if command == "run" and self.status != 2:
                assert self.status in (0, 1, 3), self.text
                with open(f"{folder}/out/result.json") as file:
                    self.result = json.load(file)
                self.values = [one["value"] for one in self.result["expectations"]]

    def times(self, kind, instance=None):
        """The seconds of the decisions of one type."""
        return [one["time_ns"] / 1e9 for one in self.result["decisions"]
                if one["type"] == kind and instance in (None, one["instance"])]

    def decided(self, kind):
        return [one["value"] for one in self.result["decisions"] if one["type"] == kind]


def timeline(*entries):
    return "timeline: [" + ", ".join("{" + entry + "}" for entry in entries) + "]"


class CpuLimit(unittest.TestCase):
    SWEEP = "every: 1001ms", 100.6  # 100 requests, which meet each millisecond of the period once

    def test_stops_work_until_the_next_period(self):
        # With r ms left in the period, 30 ms of work take r + 104 ms from r = 13 on, 117 ms from r = 4 on, and else
        # 204 ms. Of their periods, 2 of 3, 1 of 3 and 2 of 4 are throttled.
        slow = (87 * (56.5 + 104) + 9 * 117 + 4 * 204) / 100 + 0.5
        for work, milliseconds, delta, throttled in (("30ms", slow, 0.5, 191 / 304), ("10ms", 10.5, 0.01, 0),
                                                     ("13ms", 13.5, 0.01, 0)):
            run = Run(f"cpu_limit: 130m, on: {{get: [{{work: {work}}}]}}", *self.SWEEP,
                      ["mean(get) < 1s", "throttled(web) < 100%"])
            self.assertAlmostEqual(run.values[0] / 1e6, milliseconds, delta=delta)
            self.assertAlmostEqual(run.values[1], throttled)

    def test_is_shared_by_all_threads(self):
        # Four threads use 100 ms in 25 ms. So they need r + 5 ms from r = 25 on, 30 ms from r = 5 on, and else 105 ms.
        run = Run("cpu_limit: 1, on: {get: [{parallel: [{work: 30ms}, {work: 30ms}, {work: 30ms}, {work: 30ms}]}]}",
                  *self.SWEEP, ["mean(get) < 1s"])
        self.assertAlmostEqual(run.values[0] / 1e6, (75 * 67.5 + 20 * 30 + 5 * 105) / 100 + 0.5, delta=0.4)

    def test_has_periods_whose_phase_the_seed_draws(self):
        # Each request of a run meets the same phase, and takes between 117 and 204 ms.
        keys = "cpu_limit: 130m, on: {get: [{work: 30ms}]}"
        run = Run(keys, "constant: 1/s", 10.5, ["mean(get) < 1s"], settings=["run.replications=20"])
        mean = run.result["expectations"][0]
        self.assertTrue(mean["lowest"] < 158.8e6 < mean["highest"], mean)
        for arrivals, is_lasting in (("constant: 1/s", True), ("poisson: 1/s", False)):
            assumptions = str(Run(keys, arrivals, 10.5).result["assumptions"])
            self.assertEqual("when the periods of cpu_limit begin" in assumptions, is_lasting, arrivals)

    def test_with_evenly_spaced_requests_is_checked_in_several_runs(self):
        run = Run("cpu_limit: 130m, " + WORK, "constant: 10/s", 10, ["mean(get) < 1s"], command="check")
        self.assertIn("20 runs", run.text)

    def test_is_the_base_of_the_utilisation(self):
        run = Run("cpu_limit: 0.5, " + WORK, seconds=10, measures=["utilisation(web) < 100%"])
        self.assertAlmostEqual(run.values[0], 0.2, delta=0.002)

    def test_advises_replicas_beyond_the_cores(self):
        run = Run("cpu_limit: 1.5, cores: 2, on: {get: [{work: 30ms}]}", seconds=20)
        self.assertIn("web.cpu_limit is overloaded", run.text)
        self.assertIn("--set web.replicas=3", run.text)  # 3 cores of work / 1.5 / 70%

    def test_limits_other_kinds_and_hosts_on_machines(self):
        run = Run("kind: sql, machine: box, read: 30ms, cpu_limit: 130m", *self.SWEEP, ["mean(read) < 1s"],
                  top="machines: {box: {vcpus: 4}}", calls="web.read")
        self.assertAlmostEqual(run.values[0] / 1e6, 158.8, delta=0.6)  # as for a service


class Memory(unittest.TestCase):
    KEYS = "memory: {limit: 1GiB, base: 300MiB, per_request: 500kB}, on: {get: [{wait: 100s}]}"

    def test_kills_at_the_limit(self):
        run = Run(self.KEYS, seconds=20)
        self.assertEqual(run.decided("out_of_memory"), [1519])  # (1024 - 300) MiB / 500 kB = 1518.3
        self.assertIn("ran out of memory at 15.19s, with 1,519 requests in progress", run.text)

    def test_is_safe_with_a_limit_of_requests(self):
        self.assertEqual(Run("requests: 1000, " + self.KEYS, seconds=20).decided("out_of_memory"), [])

    def test_leaks(self):
        keys = "memory: {limit: 100MB, leak: 100kB}, " + WORK
        self.assertAlmostEqual(Run(keys, seconds=15).times("out_of_memory")[0], 10.01, delta=0.001)
        self.assertIn("fills its memory after 10s", Run(keys, seconds=2).text)

    def test_pauses_after_allocation(self):
        # 100/s × 1 MB / 100 MB: one pause of 50 ms a second. The request that arrives next waits 41 ms.
        run = Run("gc: {per_request: 1MB, every: 100MB, pause: 50ms}, " + WORK, seconds=20.5,
                  measures=["utilisation(web.gc) < 100%", "max(get) < 1s", "instances(web, 0s..20.03s) == 1"])
        self.assertAlmostEqual(run.values[0], 20 * 0.05 / 20.5, delta=0.0001)
        self.assertAlmostEqual(run.values[1] / 1e6, 42.5, delta=0.1)
        self.assertEqual(run.values[2], 1)
        self.assertIn("Garbage collection pauses web for 5% of the time", run.text)

    def test_does_not_end_a_pause_of_the_timeline(self):
        run = Run("gc: {per_request: 1MB, every: 100MB, pause: 50ms}, " + WORK, seconds=5, measures=["max(get) < 9s"],
                  top=timeline("at: 1.02s, pause: web, for: 2s"))
        self.assertGreater(run.values[0], 2e9)


class Life(unittest.TestCase):
    def test_gives_a_new_replica_no_requests_while_it_starts(self):
        run = Run("start_up: 5s, balance: round_robin, " + WORK, seconds=10,
                  top=timeline("at: 1s, add: {to: web, replicas: 1}"),
                  measures=["failed(get) == 0", "completed(web[1]) > 0", "instances(web, 0s..5s) > 0"])
        self.assertEqual(run.values[0], 0)
        self.assertAlmostEqual(run.values[1], 4 * 100 / 2, delta=1)
        self.assertEqual(run.values[2], 1)

    def test_starts_again_after_a_kill(self):
        run = Run("start_up: 5s, eject_for: 0s, " + WORK, seconds=10, measures=["failed(get) == 0"],
                  top=timeline("at: 1.005s, kill: web, for: 2s"))
        self.assertAlmostEqual(run.values[0], 700, delta=1)

    def test_warms_up(self):
        run = Run("warm_up: {for: 10s, speed: 25%}, on: {get: [{work: 5ms}]}", seconds=15,
                  top=timeline("at: 1.007s, crash: web"),
                  measures=[f"mean(get, {window}) < 1s" for window in ("1.1s..1.2s", "6.1s..6.2s", "12s..15s")])
        for value, speed in zip(run.values, (0.25, 0.625, 1)):
            self.assertAlmostEqual(value / 1e6, 5 / speed + 0.5, delta=0.01)

    def test_restarts_a_replica_with_a_queue(self):
        # From 60 s to 121 s, the queue takes more than 1 s. The first probe in it comes within 10 s.
        def run(failures):
            return Run(f"cores: 1, liveness: {{failures: {failures}}}, on: {{get: [{{work: 61s}}]}}",
                       "constant: 1/min", 150, top=timeline("at: 61s, kill: users"))
        restarts = run(3).times("failed_liveness")
        self.assertEqual(len(restarts), 1)
        self.assertTrue(60 + 21 <= restarts[0] <= 60 + 31, restarts)
        self.assertEqual(run(12).times("failed_liveness"), [])

    def test_backs_off(self):
        run = Run("start_up: 1min, liveness: {}, " + WORK, "constant: 1/min", 1500, top=timeline("at: 1s, crash: web"))
        self.assertEqual(run.decided("backed_off")[:7], [1000 * wait for wait in (10, 20, 40, 80, 160, 300, 300)])
        self.assertIn("its delay is too short for the start-up", run.text)
        patient = Run("start_up: 1min, liveness: {delay: 1min}, " + WORK, "constant: 1/min", 200,
                      top=timeline("at: 1s, crash: web"))
        self.assertEqual(patient.times("started"), [61])

    def test_takes_an_unready_replica_out(self):
        run = Run("replicas: 2, readiness: {every: 1s, timeout: 100ms}, " + WORK, seconds=20,
                  top=timeline('at: 2s, pause: "web[0]", for: 10s'), measures=["completed(web[1], 6s..12s) > 0"])
        self.assertTrue(4.1 <= run.times("failed_readiness", "web[0]")[0] <= 5.1)
        self.assertTrue(12 <= run.times("returned", "web[0]")[0] <= 13.01)
        self.assertAlmostEqual(run.values[0], 600, delta=1)

    def test_fails_a_deep_probe_with_its_dependency(self):
        run = Run("liveness: {call: health, every: 1s}, on: {get: [{work: 1ms}], health: [{call: rows.read}]}",
                  "constant: 1/s", 10, more="rows: {kind: sql}", top=timeline("at: 2s, kill: rows"))
        self.assertTrue(4 <= run.times("failed_liveness")[0] <= 6)

    def test_kills_requests_at_the_end_of_the_grace(self):
        for grace, failed in (("30s", 0), ("1s", 10)):  # the replica has 5 requests a second, of 3 s each
            run = Run(f"replicas: 2, grace: {grace}, balance: round_robin, on: {{get: [{{wait: 3s}}]}}",
                      "constant: 10/s", 20, ["failed(get) == 0"],
                      top=timeline("at: 5.05s, remove: {from: web, replicas: 1}"))
            self.assertEqual(run.values[0], failed)

    def test_keeps_a_controller_from_replacing_a_starting_replica(self):
        run = Run("cores: 1, start_up: 50s, on: {get: [{work: 90ms}]}", "constant: 10/s", 120, ["instances(web) > 0"],
                  more="fleet: {kind: controller, watch: utilisation(web), keep: 60%, change: web.replicas}")
        self.assertEqual((run.times("replaced"), run.times("started"), run.values[0]), ([], [65], 2))


class Roll(unittest.TestCase):
    def roll(self, keys, front="learns_after: 3s, eject_for: 0s, next_server: false", measures=()):
        return Run("replicas: 4, " + WORK, "constant: 200/s", 50, ["failed(get) == 0", *measures], calls="front.get",
                   more=f"front: {{kind: balancer, to: [web.get], {front}}}",
                   top=timeline(f"at: 1s, do: web.roll, with: {{start_up: 5s, {keys}}}"))

    def test_fails_requests_until_the_balancer_learns(self):
        run = self.roll("surge: 1, unavailable: 0",
                        measures=["instances(web) == 4", "completed(web[3], 40s..50s) == 0"])
        self.assertAlmostEqual(run.values[0], 4 * 3 * 200 / 5, delta=4)
        self.assertEqual(run.values[1:], [4, 0])
        self.assertEqual(run.times("rolled_out"), [1 + 4 * (5 + 3)])

    def test_fails_more_if_it_does_not_wait_for_the_balancer(self):
        run = self.roll("surge: 1, unavailable: 0, waits_for_callers: false")
        self.assertAlmostEqual(run.values[0], 4 * 3 * 200 / 4, delta=4)

    def test_fails_nothing_with_pre_stop(self):
        self.assertEqual(self.roll("surge: 1, unavailable: 0, pre_stop: 5s").values, [0])

    def test_replaces_two_of_four_at_a_time_by_default(self):
        run = self.roll("grace: 30s", "eject_for: 0s", ["instances(web, 0s..3s) > 0"])
        self.assertEqual((run.times("rolled_out"), run.values[1]), ([11], 3))


class OnDemand(unittest.TestCase):
    KEYS = "start_up: 400ms, on: {get: [{wait: 95ms}]}"

    def test_starts_a_replica_for_each_request_that_finds_none(self):
        # The first replica is free after 495 ms, when 50 requests have arrived. Then ten replicas suffice.
        run = Run("replicas: 100, on_demand: {idle: 5s}, " + self.KEYS, seconds=10,
                  measures=["cold_starts(web) > 0", "running(web) > 0", "max(get) < 1s", "failed(get) == 0"])
        self.assertEqual([run.values[index] for index in (0, 1, 3)], [50, 10, 0])
        self.assertAlmostEqual(run.values[2] / 1e6, 495.5, delta=0.5)

    def test_starts_again_after_an_idle_time(self):
        for keys, starts in (("idle: 5s", 6), ("idle: 20s", 1), ("idle: 5s, warm: 1", 0)):
            run = Run(f"on_demand: {{{keys}}}, " + self.KEYS, "constant: 0.1/s", 65, ["cold_starts(web) > 0"])
            self.assertEqual(run.values[0], starts)

    def test_finds_a_replica_for_each_one_way_message(self):
        run = Run("on: {get: [{repeat: 5, steps: [{publish: job.get}]}]}", "constant: 1/s", 3.9,
                  ["cold_starts(job) > 0", "failed(job) == 0"],
                  more="job: {kind: service, replicas: 5, on_demand: {}, " + self.KEYS + "}")
        self.assertEqual(run.values, [5, 0])


class Credits(unittest.TestCase):
    def machine(self, keys, seconds, measures=(), command="run"):
        return Run("machine: box, on: {get: [{work: 1s}]}", "constant: 1.3/s", seconds, measures,
                   top=f"machines: {{box: {{type: t4g.small{keys}}}}}", command=command,
                   settings=["users.timeout=1h"])  # a late answer would not count in the rate

    def test_tells_an_end_after_the_run(self):
        # 576 min / (1.3 - 0.4 vCPUs) = 10.7 h
        self.assertIn("After this run, at about 11h, the CPU credits of box end", self.machine("", 600).text)
        self.assertRegex(self.machine("", 600, command="estimate").text, r"busy full at .* box\.credits \d+% 0\.4/s")
        self.assertNotIn("credits", self.machine(", credits: {baseline: 100%}", 600).text)

    def test_slows_a_machine_to_its_baseline(self):
        run = self.machine(", credits: {balance: 90s}", 600, ["rate(web, 200s..600s) > 0/s"])
        self.assertAlmostEqual(run.times("credits_ended")[0], 90 / 0.9, delta=2)
        self.assertAlmostEqual(run.values[0], 0.4, delta=0.01)
        self.assertIn("The cause is box.credits", run.text)

    def test_slows_a_disk_to_its_baseline(self):
        def disk(seconds, measures=()):
            return Run("kind: sql, disk_credits: {baseline: 20/s, burst: 200/s, balance: 300}", "constant: 50/s",
                       seconds, measures, calls="web.write")
        run = disk(20, ["mean(write, 1s..9s) < 1s", "utilisation(web.disk_credits, 12s..20s) > 0%"])
        self.assertAlmostEqual(run.times("credits_ended")[0], 300 / (50 - 20), delta=0.1)
        self.assertGreater(run.values[0], 5e6)  # one access at the burst rate
        self.assertAlmostEqual(run.values[1], 1, delta=0.01)
        self.assertIn("at about 10s, the disk credits of web end", disk(5).text)


class InProgress(unittest.TestCase):
    def test_obeys_littles_law_and_counts_requests_that_never_end(self):
        run = Run("replicas: 2, balance: round_robin, on: {get: [{wait: 200ms}]}", seconds=10,
                  measures=["in_progress(web) < 99"], settings=["run.warm_up=1s"])
        self.assertAlmostEqual(run.values[0], 50 * 0.2, delta=0.01)
        run = Run("on: {get: [{wait: 1h}]}", seconds=10, measures=["in_progress(web, 8s..10s) < 99"])
        self.assertAlmostEqual(run.values[0], 900, delta=1)

    def test_sizes_a_fleet(self):
        run = Run("on: {get: [{wait: 200ms}]}", seconds=20, measures=["instances(web) > 0"],
                  more="fleet: {kind: controller, every: 5s, watch: in_progress(web), keep: 4, change: web.replicas}")
        self.assertEqual(run.values[0], 100 * 0.2 / 4)


class Incidents(unittest.TestCase):
    """The first screen names the cause, and the settings of the first question end the failure."""

    def check(self, name, cause, *healthy):
        text = (INCIDENTS / f"{name}.yaml").read_text()
        fix = yaml.safe_load(text)["questions"][0]["runs"][0]["set"]
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, "test.yaml").write_text(text.partition("\nquestions:")[0])

            def run(*settings):
                done = subprocess.run([napkin, "run", "test.yaml", "-j", "1", "--out", "out",
                                       *(f"--set={one}" for one in settings)],
                                      capture_output=True, text=True, cwd=folder)
                return done.returncode, " ".join((done.stdout + done.stderr).split())
            status, screen = run()
            self.assertEqual(status, 0, screen)
            self.assertIn(cause, screen)
            status, screen = run(*fix, "expect=" + json.dumps(healthy))
            self.assertEqual(status, 0, screen)
            self.assertNotIn(cause, screen)

    def test_cpu_throttling(self):
        self.check("cpu_throttling", "Its cpu_limit throttles web", "p99(page) < 35ms")

    def test_probe_restarts(self):
        self.check("probe_restarts", "The liveness probe restarted web", "failed(page) == 0", "restarts(web) == 0")

    def test_rolling_deployment(self):
        self.check("rolling_deployment", "stopped 3s before its callers knew", "failed(page) == 0")

    def test_canva_memory(self):
        self.check("canva_memory", "ran out of memory", "restarts(gateway) == 0", "rate(page, 32s..48s) > 280/s")

    def test_slack_waiting_fleet(self):
        self.check("slack_waiting_fleet", "a controller shrank web", "error_rate(page, 150s..210s) < 1%")

    def test_disk_credits(self):
        self.check("disk_credits", "The disk credits of rows end", "p99(read, 100s..120s) < 20ms")


class Mistakes(unittest.TestCase):
    def test_are_reported(self):
        for keys, message in (
                ("cpu_limit: 5ms", "for example, write 2, 0.5 or 500m"),
                ("cpu_limit: 0m", "expected a number of cores"),
                ("cpu_period: 10ms", "cpu_period has no effect without cpu_limit"),
                ("memory: {limit: 1GB}", "per_request is missing"),
                ("memory: {limit: 1GB, base: 2GB, leak: 1B}", "no room for one request"),
                ("liveness: {call: gte}", "expected an operation of this service"),
                ("on_demand: {}, liveness: {}", "liveness has no effect with on_demand"),
                ("on_demand: {warm: 2}", "warm is larger than replicas")):
            run = Run(f"{keys}, {WORK}")
            self.assertEqual(run.status, 2, keys)
            self.assertIn(message, run.text)
        for keys, message in (("surge: 0, unavailable: 0%", "both 0"), ("surge: 1.5", "for example, write 1 or 25%")):
            self.assertIn(message, Run(WORK, top=timeline(f"at: 1s, do: web.roll, with: {{{keys}}}")).text)


unittest.main(argv=[sys.argv[0], *sys.argv[2:]])
