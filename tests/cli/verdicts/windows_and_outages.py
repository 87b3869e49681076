"""windows_and_outages.py NAPKIN: "met" and "survives" hold for small systems whose right answers are known."""

import json
import pathlib
import resource
import subprocess
import sys
import tempfile
import unittest

NAPKIN = str(pathlib.Path(sys.argv.pop(1)).resolve())
INPUTS = pathlib.Path(__file__).resolve().parent / "windows_and_outages"


def call(command, name, *settings, options=(), memory=None):
    """The status, the standard output, and all text in one line."""
    def limit():
        resource.setrlimit(resource.RLIMIT_AS, (memory, memory))

    file = name if "/" in name else str(INPUTS / f"{name}.yaml")
    with tempfile.TemporaryDirectory() as folder:
        ended = subprocess.run([NAPKIN, command, file, "-j", "1", *options, *(f"--set={one}" for one in settings)],
                               cwd=folder, capture_output=True, text=True, check=False,
                               preexec_fn=limit if memory else None)
    return ended.returncode, ended.stdout, " ".join((ended.stdout + ended.stderr).split())


def result_of(name, *settings):
    return json.loads(call("run", name, *settings, options=["--json"])[1])


def judged(name, objective, *settings):
    return result_of(name, f"expect={json.dumps([objective])}", *settings)["expectations"][0]


def survival(name, parts, *settings):
    return json.loads(call("plan", name, *settings, options=["--survive", parts, "--json"])[1])["cases"]


def estimate_of(result, name):
    return next(one for one in result["operations"][0]["estimates"] if one["name"] == name)


class Case(unittest.TestCase):
    def ends(self, answer, status, words):
        self.assertEqual(answer[0], status, answer[2])
        self.assertIn(words, answer[2])


class Draws(Case):
    def test_users_are_independent(self):
        for seed in (2, 16):  # a separate simulation of independent users gives 80.5 ms
            self.assertAlmostEqual(judged("phase", "p99(page) < 1s", f"run.seed={seed}")["value"], 80.5e6, delta=4e6)

    def test_round_robins_in_a_row_drift(self):
        means = [judged("phase", "mean(page) < 1s", "front.client.balance=round_robin", f"run.seed={seed}")
                 for seed in range(1, 7)]
        self.assertLess(max(one["lowest"] for one in means), min(one["highest"] for one in means))

    def test_a_lasting_draw_is_named_until_replications_cover_it(self):
        def check(*settings):
            return call("check", "world", "timeline=[]", *settings, options=["-v"])

        # The median is about 17 ms, so no draw can take it to a second.
        self.assertNotIn("answers of DNS", check("expect=[p50(page) < 1s]")[2])
        steady = "expect=[p50(page) < 30ms]"
        self.ends(check(steady, "run.replications=1"), 0, "The intervals leave out the cached answers of DNS")
        self.assertNotIn("answers of DNS", check(steady)[2])  # check adds replications
        self.assertNotIn("answers of DNS", check(steady, "run.replications=5")[2])


class Windows(Case):
    def test_a_lag_counts_with_its_highest_value(self):
        result = result_of("lag")
        for objective in result["expectations"]:
            self.assertEqual(objective["verdict"], "missed")
            self.assertAlmostEqual(objective["value"], 45e9, delta=0.3e9)
        self.assertLess(next(one["value"] for one in result["values"] if one["name"] == "lag(db)"), 1e9)
        self.assertEqual(judged("lag", "lag(db, after 140s) < 3s")["verdict"], "met")

    def test_a_backlog_that_drains_has_missed_its_limit(self):
        pause = "timeline=[{at: 60s, pause: worker, for: 25s}]"  # 50 messages arrive meanwhile
        self.assertEqual(judged("puller", "length(jobs) < 30", pause)["verdict"], "missed")
        self.assertEqual(judged("puller", "length(jobs, after 3min) < 30", pause)["verdict"], "met")
        self.assertLess(judged("puller", "length(jobs, end) < 30", pause)["value"], 10)
        self.assertLess(judged("puller", "lag(jobs, end) < 3s", pause)["value"], 1e9)

    def test_connections_must_last(self):
        objective = judged("unjudged_end", "connections(sockets) >= 100", "timeline=[{at: 5s, kill: sockets, for: 1s}]")
        self.assertEqual((objective["verdict"], objective["value"]), ("missed", 0))

    def test_a_final_value_says_that_it_was_different_before(self):
        objective = judged("rare", "instances(web) == 3", "timeline=[{at: 60s, kill: 'web[0]', for: 5s}]")
        self.assertEqual(objective["reason"], "at the end; before, it was between 2 and 3")

    def test_requests_that_hang_count_everywhere(self):
        hang = ("users.timeout=1h", "users.calls=web.save", "timeline=[{at: 5min, pause: web}]")
        result = result_of("rare", *hang)
        self.assertEqual(estimate_of(result, "p90")["value"], result["expectations"][0]["value"])
        self.assertGreater(result["expectations"][0]["value"], 200e9)
        for objective in ("error_rate(save) < 5%", "failed(save) == 0", "availability(save) > 95%", "mean(save) < 1s",
                          "max(save) < 1s", "p90(save) < 10min", "error_rate(save, 1min..8min) < 5%"):
            self.assertEqual(judged("rare", objective, *hang)["verdict"], "inconclusive", objective)
        self.ends(call("run", "rare", *hang, "run.replications=5"), 1, "save requests are still open")

    def test_requests_that_hang_in_a_component(self):
        hang = "web.on.save=[{branch: [{share: 30%, steps: [{wait: 1h}]}, {share: 70%, steps: [{work: 1ms}]}]}]"
        patient = ("users.timeout=1h", "users.calls=web.save")
        for objective in ("error_rate(web) < 5%", "p90(web) < 1s"):
            self.assertEqual(judged("rare", objective, hang, *patient)["verdict"], "inconclusive", objective)
            self.assertEqual(judged("rare", objective, hang)["verdict"], "missed", objective)  # the callers give up
            self.assertEqual(judged("rare", objective)["verdict"], "met", objective)

    def test_requests_that_succeed_after_their_window_are_judged(self):
        pause = ("users.timeout=1h", "users.calls=web.save", "timeline=[{at: 5min, pause: web, for: 20s}]")
        self.assertEqual(judged("rare", "failed(save, before 315s) == 0", *pause)["verdict"], "met")


class Unjudged(Case):
    def test_a_checker_judges_the_last_messages(self):
        result = result_of("unjudged_end")
        self.assertAlmostEqual(result["expectations"][0]["value"], 950, delta=1)
        self.assertIn(result["expectations"][0]["value"],
                      [one["value"] for one in result["values"] if one["name"] == "wrong_answers(screens)"])
        self.ends(call("check", "unjudged_end", "timeline=[{at: 25s, pause: sockets, for: 10s}]"), 0,
                  "MET The objective holds")
        self.ends(call("check", "unjudged_end", "screens.stale_for=1h"), 3, "could not judge 950 of its messages")

    def test_an_overload_is_no_success_unless_it_is_expected(self):
        overload = ("params.load=110/s", "run.duration=40s")
        self.ends(call("check", "poll", *overload), 3, "NOT STABLE")
        self.ends(call("check", "poll", *overload, "expect=[lag(events) > 5s]"), 0, "as the scenario expects")

    def test_no_recovery_without_answers(self):
        for setting in ("users.arrivals.poisson=0/s", "run.duration=1ns", "api.on.item=[{fail: unavailable}]"):
            self.ends(call("swarm", "world", setting, options=["--recovery", "--seeds=1"]), 3, "page: no answer")

    def test_recovery_compares_levels_over_a_window_and_names_its_gaps(self):
        self.ends(call("swarm", "saw", options=["--recovery", "--seeds=40"]), 0, "KEPT")
        self.ends(call("swarm", "phase", options=["--recovery", "--seeds=1"]), 0, "a silent host of web")


class Outages(Case):
    def test_rare_requests_have_an_outage(self):
        case = survival("rare", "web[0]")[0]  # two checks, 30 s apart, and a third of the requests
        self.assertTrue(30 <= case["outage_seconds"] <= 75 and 10 <= case["failed_requests"] <= 25, case)

    def test_waiting_is_an_outage(self):
        case = survival("hidden_outage", "east")[0]  # three checks, 10 s apart, and a ttl of 10 s
        self.assertTrue(30 <= case["outage_seconds"] <= 48 and case["down_seconds"] >= 20, case)
        self.assertTrue(case["failed_requests"] == 0 and case["slow_requests"] > 1000, case)
        self.ends(call("run", "hidden_outage", case["setting"]), 1, "page requests took over")

    def test_rare_failures_without_an_end_are_no_survival(self):
        case = survival("phase", "web[0]", "params.load=1/s", "expect=[p50(page) < 1s]")[0]
        self.assertEqual((case["verdict"], case["manner"]), ("missed", "silent"))

    def test_an_empty_zone_is_no_failed_case(self):
        self.assertEqual(survival("rare", "zone", "regions={eu: {zones: 4}}")[3]["verdict"], "met")


class Limits(Case):
    def test_an_object_above_the_largest_message(self):
        self.ends(call("check", "large_object"), 4, "at most 4095MiB")

    def test_lack_of_memory_is_no_defect(self):
        for settings in (("mesh", "params.hosts=3000", "params.client={check: {}}"),
                         ("world", "names.check.every=1ns")):
            self.ends(call("run", *settings, memory=500 << 20), 4, "memory")

    def test_a_budget_above_the_machine(self):
        self.ends(call("run", "whole/chat", memory=500 << 20), 4, "allows 450MiB; for a smaller one, run whole/slice")

    def test_repetitions_are_reported(self):
        self.ends(call("run", "world", "files.regions=[east, east]"), 2, "found east twice")
        self.ends(call("run", "world", "api.eject_for=3s", "api.client.eject_for=5s"), 0, "client.eject_for overrides")


unittest.main()
