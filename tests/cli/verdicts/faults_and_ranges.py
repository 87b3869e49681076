"""faults_and_ranges.py NAPKIN: what `check` and `run` say about faults, ranges and stopped runs of known systems."""

import json
import pathlib
import subprocess
import sys
import tempfile
import unittest

NAPKIN = str(pathlib.Path(sys.argv.pop(1)).resolve())

# After the flush, the misses queue for the pool. With the seed 1 no request times out; with most others 5 to 10% do.
FLUSH = """
components:
  users: {kind: clients, arrivals: {constant: 60/s}, key: {zipf: {n: 1000, s: 1}}, calls: web.page, timeout: 2s}
  web:
    kind: service
    on:
      page:
        - call: objects.get
          not_found:
            - {call: rows.read, timeout: 1000s, connections: {max: 5, timeout: 1000s, idle_timeout: 10s}}
            - {call: objects.put}
  objects: {kind: cache, like: redis, warm: {objects: 1000}}
  rows: {kind: sql, like: postgresql, cores: 16, read: 200ms}
run: {seed: 1, duration: 40s}
timeline: [{at: 5s, do: objects.clear}]
expect: [error_rate(page) < 1%]
"""
# A paused cache costs each request 10 ms.
CLEAR = """
components:
  users: {kind: clients, arrivals: {poisson: 1000/s}, calls: web.get}
  web:
    kind: service
    cores: 8
    on: {get: [{call: cache.get, timeout: 10ms, ignore_failure: true}, {work: {exponential: 2ms}}]}
  cache: {kind: cache}
run: {duration: 30s}
timeline: [{at: 10s, pause: cache, for: 3s}]
expect: [p99(get) < 500ms]
"""
# Nobody gets an answer from 20 s to 40 s.
PAUSED = """
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, calls: web.get, timeout: 60s}
  web: {kind: service, replicas: 4, on: {get: [{work: 1ms}, {call: db.read, timeout: 60s}]}}
  db: {kind: sql, read: 1ms}
run: {duration: 100s}
timeline: [{at: 20s, pause: db, for: 20s}]
expect: [error_rate(get) < 1%]
"""
# Two cores carry 300 reads a second up to 6.7 ms each.
RANGE = """
components:
  users: {kind: clients, arrivals: {poisson: 300/s}, calls: rows.read}
  rows: {kind: sql, cores: 2, read: {constant: 1ms to 9ms}}
run: {duration: 30s}
expect: [p99(read) < 60ms]
"""


def call(command, scenario, *options, files=()):
    """The status, the standard output, and all text in one line."""
    with tempfile.TemporaryDirectory() as folder:
        for name, text in [("it.yaml", "napkin: 1\nname: It\n" + scenario), *files]:
            pathlib.Path(folder, name).write_text(text)
        ended = subprocess.run([NAPKIN, command, "it.yaml", "-j", "1", *options],
                               cwd=folder, capture_output=True, text=True, check=False)
    return ended.returncode, ended.stdout, " ".join((ended.stdout + ended.stderr).split())


def checked(scenario, *options):
    return json.loads(call("check", scenario, "--json", *options)[1])["scenarios"][0]


def result_of(scenario, *options):
    return json.loads(call("run", scenario, "--json", *options)[1])


def timeline(*entries):
    return "--set=timeline=[" + ", ".join(entries) + "]"


class Case(unittest.TestCase):
    def ends(self, answer, status, pattern):
        self.assertEqual(answer[0], status, answer[2])
        self.assertRegex(answer[2], pattern)


class SeveralRuns(Case):
    def test_a_lucky_run_does_not_decide(self):
        self.ends(call("run", FLUSH), 0, "The objective holds in this run")
        self.ends(call("check", FLUSH, "-v"), 1, r" 0% to 1\d(\.\d)?% in 20 runs; 1\d missed.* 20 runs from seed 1")
        self.ends(call("why", FLUSH), 1, "MISSED")
        spread = checked(FLUSH)["objectives"][0]["spread"]
        self.assertEqual((spread["lowest"], spread["runs"]), (0, 20))

    def test_the_effort_or_a_written_number_allows_fewer(self):
        self.ends(call("check", FLUSH, "--effort", "0", "-v"), 0, "1 run with seed 1")
        self.assertEqual(checked(FLUSH, "--set=run.replications=1")["runs"], 1)
        self.assertEqual(checked(FLUSH, "--set=timeline=[]")["runs"], 1)

    def test_expensive_runs_are_five(self):
        self.assertEqual(checked(CLEAR, "--set=run.duration=70s")["runs"], 5)


class Obvious(Case):
    def test_a_planned_change_is_no_noise(self):
        self.ends(call("run", CLEAR), 0, "^MET")
        self.ends(call("run", PAUSED, timeline("{at: 20s, pause: db, for: 4500ms}"), "--set=expect=[p99(get) < 100ms]"),
                  1, "^MISSED .* This is one run")
        killed = timeline("{at: 20s, kill: db, for: 1s}")  # about 100 requests fail
        self.ends(call("run", PAUSED, killed, "--set=expect=[failed(get) < 10]"), 1, "^MISSED")

    def test_a_close_value_or_a_few_requests_stay_open(self):
        killed = timeline("{at: 20s, kill: db, for: 1s}")
        self.ends(call("run", PAUSED, killed, "--set=expect=[failed(get) < 60]"), 3, "^INCONCLUSIVE")
        self.ends(call("run", CLEAR, "--set=users.arrivals.poisson=2/s"), 3, "^INCONCLUSIVE")

    def test_a_stopped_run_keeps_only_a_certain_miss(self):
        objectives = ["failed(get) < 10", "error_rate(get) == 0%", "max(get) < 1ms",  # no later request undoes these
                      "error_rate(get) < 5%", "p90(get) < 1s", "completed(get) > 9k", "mean(get) < 1ms"]
        stopped = checked(PAUSED, timeline("{at: 5s, kill: db, for: 4s}"), "--max-events", "10k",
                          f"--set=expect={json.dumps(objectives)}")
        self.assertEqual([one["verdict"] for one in stopped["objectives"]], ["missed"] * 3 + ["inconclusive"] * 4)

    def test_calibrate_accepts_an_exact_model_with_few_requests(self):
        scenario = """
params: {cpu: 50ms to 1500ms}
components:
  users: {kind: clients, arrivals: {poisson: 0.2/s}, calls: web.get, timeout: 60s}
  web: {kind: service, cores: 1, on: {get: [{work: {exponential: "{cpu}"}}]}}
"""
        # M/M/1 with 400 ms of work: the percentile q is -ln(1 - q) / (2.5/s - load).
        table = "load,p50 (ms),p90 (ms),p99 (ms)\n0.1/s,289,959,1919\n0.2/s,301,1001,2002\n0.3/s,315,1047,2093\n"
        self.ends(call("calibrate", scenario, "--measured", "test.csv", files=[("test.csv", table)]), 0, "Fitted")


class Ranges(Case):
    def test_an_end_that_turns_the_verdict_is_named(self):
        answer = call("check", RANGE)
        self.ends(answer, 0, r"With rows.read.constant=9ms instead of 5ms, p99\(read\) < 60ms is missed")
        self.ends(answer, 0, r"^MET The objective holds\. However, that may depend on rows\.read\.constant\.")
        scenario = checked(RANGE)
        self.assertEqual([(end["value"], end["verdict"], end["turned"]) for end in scenario["range_ends"]],
                         [("1ms", "met", []), ("9ms", "missed", ["p99(read) < 60ms"])])
        self.assertEqual((scenario["verdict"], len(scenario["warnings"])), ("met", 1))

    def test_a_harmless_range_has_no_warning(self):
        answer = call("check", RANGE, "--set=rows.read.constant=1ms to 3ms")
        self.ends(answer, 0, "same at both ends")
        self.assertNotRegex(answer[2], "warning|Caveat")


class Episodes(Case):
    def test_harmless_faults_hide_no_outage(self):
        slow = [f'{{at: {at}s, slow: "web[{index}]", speed: 90%, for: 2s}}'
                for index, at in enumerate([10, 60, 70, 80])]
        faults = timeline(slow[0], "{at: 20s, pause: db, for: 20s}", *slow[1:])
        self.ends(call("run", PAUSED, faults), 0, r"outage of 2[01]s.* 20.0s db was paused.* caused no outage: web")
        result = result_of(PAUSED, faults)
        (episode,) = result["episodes"]
        self.assertEqual((result["timeline"][episode["began_with"]]["verb"], episode["state"]), ("pause", "ended"))
        self.assertAlmostEqual(episode["slow"], 2050, delta=150)

    def test_a_calm_separates_two_outages_with_exact_times(self):
        episodes = result_of(PAUSED, timeline("{at: 10200ms, kill: web, for: 1500ms}",
                                              "{at: 70s, kill: web, for: 400ms}"))["episodes"]
        self.assertEqual([(one["began_with"], one["state"]) for one in episodes], [(0, "ended"), (1, "ended")])
        for episode, (since, until) in zip(episodes, [(10.2, 11.7), (70, 70.4)]):
            self.assertAlmostEqual(episode["since_ns"] / 1e9, since, delta=0.1)
            self.assertAlmostEqual(episode["until_ns"] / 1e9, until, delta=0.1)

    def test_one_failed_request_is_no_outage(self):
        rare = PAUSED.replace("poisson: 100/s", "constant: 1/s")
        result = result_of(rare, timeline("{at: 30500ms, kill: web, for: 1s}"))
        self.assertEqual((sum(result["operations"][0]["windows"]["failed"]), result["episodes"]), (1, []))

    def harm_in(self, *options, scenario=PAUSED):
        """The start and the end of each episode, in whole seconds."""
        return [(round(one["since_ns"] / 1e9), round(one["until_ns"] / 1e9))
                for one in result_of(scenario, *options)["episodes"]]

    def test_an_early_fault_is_not_the_usual_service(self):
        self.assertEqual(self.harm_in(timeline("{at: 0s, kill: db, for: 10s}", "{at: 10s, kill: web, for: 10s}")),
                         [(0, 20)])

    def test_a_slight_slowdown_hides_no_later_outage(self):
        faults = timeline("{at: 10s, slow_link: db, by: 90ms}", "{at: 50s, pause: web, for: 900ms}")
        self.assertEqual(self.harm_in(faults), [(50, 51)])

    def test_usual_errors_after_an_early_harmless_fault_are_no_outage(self):
        flaky = PAUSED.replace("{work: 1ms}", "{wait: {exponential: 25ms}}").replace(
            "poisson: 100/s}, calls: web.get, timeout: 60s", "poisson: 10/s}, calls: web.get, timeout: 100ms")
        harmless = timeline('{at: 2s, slow: "web[0]", speed: 99%}')
        for seed in "12345":  # about 2% time out
            self.assertEqual(self.harm_in(harmless, "--seed", seed, scenario=flaky), [])

    def test_the_wide_windows_of_a_long_run_blur_no_outage(self):
        faults = timeline("{at: 10s, kill: web, for: 30s}", "{at: 100s, kill: web, for: 2s}",
                          "{at: 125s, kill: web, for: 2s}")
        rare = PAUSED.replace("poisson: 100", "constant: 9")
        self.assertEqual(self.harm_in(faults, "--set=run.duration=30min", scenario=rare),
                         [(10, 40), (100, 102), (125, 127)])

    def test_the_only_user_hangs(self):
        lonely = PAUSED.replace("arrivals: {poisson: 100/s}", "population: 1, think_time: 100ms")
        self.ends(call("run", lonely), 0, "outage of 20s")

    def test_a_recurring_fault_is_told_once(self):
        answer = call("run", PAUSED, timeline("{at: 20s, every: 20s, kill: web, for: 2s}"), "--set=expect=[]")
        self.ends(answer, 0, "3 more outages until 82s")
        self.assertNotIn("no outage", answer[2])

    def test_an_open_episode_lasts_or_recovers(self):
        self.assertEqual([one["state"] for one in result_of(PAUSED, timeline("{at: 50s, kill: db}"))["episodes"]],
                         ["lasting"])
        late = result_of(PAUSED, timeline("{at: 97600ms, kill: web, for: 2s}"))
        self.assertEqual([one["state"] for one in late["episodes"]], ["undecided"])
        # The backlog of 2,000 reads drains at 25 a second, so the wait falls from 20 s to 4 s.
        draining = result_of(PAUSED, "--set=db={cores: 1, read: 8ms, queue: 10k}", "--set=run.duration=105s")
        self.assertEqual([one["state"] for one in draining["episodes"]], ["recovering"])

    def test_a_failover_ends_when_the_new_primary_has_applied_its_log(self):
        # The standby applies 100 of the 200 writes of each second. After 20 s, the other 2,000 take it 20 s.
        scenario = """
components:
  users: {kind: clients, arrivals: {constant: 200/s}, calls: db.write}
  db: {kind: sql, cores: 4, replicas: 2, replication: async, write: 1ms, apply: 10ms, fail_over_after: 2s}
run: {duration: 50s}
timeline: [{at: 20s, kill: "db.shard[0].primary"}]
expect: [fail_over_time(db) < 10s]
"""
        result = result_of(scenario)
        self.assertAlmostEqual(result["expectations"][0]["value"] / 1e9, 20, delta=1)
        self.assertAlmostEqual(result["episodes"][0]["until_ns"] / 1e9, 40, delta=2)

    def test_lost_pushes_are_named(self):
        scenario = """
components:
  phones: {kind: clients, users: 150, arrivals: {constant: 40/s}, calls: api.send}
  api: {kind: service, on: {send: [{publish: sockets.push}]}}
  sockets: {kind: push_service, users: 150, connected: 150, deliver: phones.deliver}
run: {duration: 20s}
"""
        self.ends(call("run", scenario, timeline("{at: 10s, kill: sockets}")), 0, "400 deliver messages found no")
        for fault in ("kill: sockets", "pause: sockets", "partition: [sockets, phones]"):
            episode, = result_of(scenario, timeline(f"{{at: 10s, {fault}}}"))["episodes"]
            self.assertEqual((episode["kind"], episode["state"], episode["began_with"]), ("undelivered", "lasting", 0))
            self.assertAlmostEqual(episode["failed"], 400, delta=2)
        # Users who were never online miss nothing.
        self.assertEqual(result_of(scenario, "--set=sockets.connected=50",
                                   timeline("{at: 10s, slow: sockets, speed: 90%}"))["episodes"], [])
        self.ends(call("run", scenario, timeline("{at: 10s, slow: sockets, speed: 90%}")), 0, "It caused no outage")

    def test_a_pause_in_an_overload_is_neither_harmless_nor_part_of_the_capacity(self):
        scenario = """
components:
  users: {kind: clients, arrivals: {poisson: 300/s}, calls: jobs.publish}
  jobs: {kind: queue, consumers: [{call: mail.send, workers: 4, in_order: false, timeout: 10s}]}
  mail: {kind: service, on: {send: [{wait: 20ms}, {call: db.write, timeout: 8s}]}}
  db: {kind: sql}
run: {duration: 40s}
"""
        pause = timeline("{at: 10s, pause: db, for: 4s}")
        self.assertRegex(call("run", scenario, pause)[2], r"db was paused\. (?!It caused no)")
        sound, paused = (result_of(scenario, *more)["overloads"][0]["capacity_per_s"] for more in ([], [pause]))
        self.assertAlmostEqual(paused / sound, 1, delta=0.01)
        caused, = result_of(RANGE.replace("1ms to 9ms", "2ms"),
                            timeline("{at: 5s, slow: rows, speed: 10%, for: 25s}"))["overloads"]
        self.assertAlmostEqual(caused["capacity_per_s"], 100, delta=5)

    def test_repeated_jobs_are_named(self):
        scenario = """
components:
  shop: {kind: clients, arrivals: {poisson: 2/s}, calls: invoices.publish}
  invoices: {kind: queue, like: sqs, consumers: [{call: printer.render, workers: 300}]}
  printer: {kind: service, replicas: 2, on: {render: [{wait: 40s}]}}
run: {duration: 5min}
expect: [lag(invoices) < 2min]
"""
        answer = call("run", scenario)
        self.ends(answer, 0, "invoices delivered messages again")
        self.assertNotIn("control plane", answer[2])
        self.assertNotIn("messages again", call("run", scenario, "--set=printer.on.render=[{wait: 1s}]")[2])

    def test_jobs_that_a_fault_repeats_are_an_episode(self):
        scenario = """
components:
  shop: {kind: clients, arrivals: {constant: 10/s}, calls: jobs.publish}
  jobs: {kind: queue, like: sqs, consumers: [{call: printer.render, workers: 300}]}
  printer: {kind: service, replicas: 2, on: {render: [{wait: 4s}]}}
run: {duration: 2min}
timeline: [{at: 30s, kill: "printer[0]", power_fails: true}]
expect: [duplicated(jobs) < 1000]
"""
        result = result_of(scenario)
        episode, = (one for one in result["episodes"] if one["kind"] == "repeated")
        self.assertEqual((episode["failed"], episode["began_with"]), (round(result["expectations"][0]["value"]), 0))
        self.ends(call("run", scenario), 0, r"printer\[0\] died.* render messages were delivered again")
        # SQS may deliver each of the 20 once more.
        self.ends(call("run", scenario, "--set=expect=[duplicated(jobs) < 30]"), 3, r"accept_gaps: \[late_delete\]")


class FirstScreen(Case):
    TWO = """
components:
  users: {kind: clients, arrivals: {poisson: 200/s}, calls: lb.save, timeout: 2s}
  lb: {kind: balancer, like: envoy, to: [web.save], check: {every: 2s}}
  web: {kind: service, replicas: 4, on: {save: [{call: rows.write}]}}
  rows: {kind: sql, like: rds_multi_az, shards: 4, fail_over_after: 3s, demote_after: null, promotion_takes: 1s}
run: {duration: 60s}
timeline: [{at: 10s, kill: "web[0]", power_fails: true}, {at: 30s, kill: "rows.shard[1].primary"}]
expect: [error_rate(save) < 50%]
"""

    def test_two_faults_are_told_once_each(self):
        screen = call("run", self.TWO)[1].split("error_rate")[0]
        self.assertEqual(screen.count("died"), 2, screen)
        self.assertIn("partial outages", screen)
        self.assertLessEqual(len([line for line in screen.splitlines()[:-1] if line]), 8, screen)

    def test_gaps_are_folded_and_the_details_have_them(self):
        self.ends(call("run", self.TWO), 0, r"\d (more|remarks): -v")
        self.ends(call("run", self.TWO, "-v"), 0, "Large transactions")

    def test_it_names_the_next_command(self):
        self.ends(call("run", FLUSH), 0, "Next napkin check it.yaml")
        self.ends(call("run", CLEAR, "--set=expect=[p50(get) < 1us]", "--seed=2"), 1, "Next napkin why it.yaml .* 2")


unittest.main()
