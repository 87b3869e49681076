"""skipped_time.py NAPKIN [TEST...]: a run that skips quiet time has the values that arithmetic predicts."""

import csv
import json
import re
import subprocess
import unittest

from scenario_case import NAPKIN, Case

WEB = """
components:
  users: {kind: clients, arrivals: {poisson: 200/s}, calls: web.view, timeout: 2s}
  web: {kind: service, replicas: 2, cores: 2, on: {view: [{work: {exponential: 8ms}}]}}
run: {duration: 1h}
expect: [p99(view) < 200ms]
"""
DISK = """
components:
  users: {kind: clients, users: 5M, arrivals: {poisson: 400/s}, calls: rows.read, timeout: 2s}
  rows:
    {kind: sql, rows: 5M, read: 100us, engine: {b_tree: {pool: 16MiB}},
     disk_credits: {baseline: 100/s, burst: 3000/s, balance: 600k}}
run: {duration: 36min}
expect: [p99(read) < 50ms]
"""
SHORT = "run.duration=10min"


class Jumping(Case):
    def result(self, status, scenario, *settings, option="--skip-quiet"):
        return json.loads(self.napkin(status, f"run --json --out out {option}", scenario, *settings))

    def series(self):
        with (self.folder / "out/series.csv").open() as file:
            return list(csv.DictReader(file))

    def skipped_seconds(self, result):
        return (result["duration_ns"] - result["simulated_ns"]) / 1e9

    def assert_exact(self, result):
        self.assertEqual((result["simulated_ns"], result["skipped"]), (result["duration_ns"], []))


class Calendar(Jumping):
    def test_a_steady_hour_is_mostly_skipped_and_keeps_its_requests(self):
        result = self.result(0, WEB)
        self.assertEqual(result["duration_ns"], 3600e9)
        self.assertGreater(self.skipped_seconds(result), 0.9 * 3600)
        self.assertAlmostEqual(sum(one["until_ns"] - one["since_ns"] for one in result["skipped"]) / 1e9,
                               self.skipped_seconds(result), delta=0.001)
        self.assertAlmostEqual(result["operations"][0]["requests"]["arrived"], 200 * 3600, delta=0.02 * 200 * 3600)

    def test_the_series_marks_the_rows_that_are_estimates(self):
        skipped = [(one["since_ns"] / 1e9, one["until_ns"] / 1e9) for one in self.result(0, WEB)["skipped"]]
        rows = self.series()
        self.assertEqual(list(rows[0])[-1], "estimated")
        self.assertEqual(float(rows[-1]["until_s"]), 3600)
        self.assertIn("1", [row["estimated"] for row in rows])
        for row in rows:
            start, end = float(row["since_s"]), float(row["until_s"])
            if any(since <= start and end <= until for since, until in skipped):
                self.assertEqual(row["estimated"], "1", row)
            elif all(end <= since or until <= start for since, until in skipped):
                self.assertEqual(row["estimated"], "0", row)

    def test_a_plain_run_is_exact_and_its_series_has_no_further_column(self):
        self.assert_exact(self.result(0, WEB, SHORT, option=""))
        self.assertEqual(",".join(self.series()[0]), "operation,since_s,until_s,arrived,completed,failed,rate_per_s,"
                                                     "error_ratio,p50_ms,p99_ms,replications")

    def test_a_kill_has_its_calendar_time(self):  # 200/s fail for 20 s
        settings = ("timeline=[{at: 30min, kill: web, for: 20s}]", "expect=[error_rate(view) < 0.1%]")
        result = self.result(None, WEB, *settings)
        self.assertGreater(self.skipped_seconds(result), 0.7 * 3600)
        self.assertEqual((result["timeline"][0]["since_ns"], result["timeline"][0]["until_ns"]), (1800e9, 1820e9))
        self.assertAlmostEqual(result["episodes"][0]["since_ns"] / 1e9, 1800, delta=1)
        self.assertAlmostEqual(result["episodes"][0]["failed"], 4000, delta=400)
        story = (self.folder / "out/summary.txt").read_text()
        self.assertRegex(story, re.compile(r"^ +(1,?800(\.0)?s|30min) +web.* (died|killed|crashed)", re.MULTILINE))

    def test_a_window_sees_the_slow_down_within_it(self):  # the p99 of the work alone is 37 ms, and then 74 ms
        expect = json.dumps(["p99(view, 10min..11min) < 70ms", "p99(view, after 12min) < 70ms"])
        result = self.result(1, WEB, "timeline=[{at: 10min, slow: web, speed: 50%, for: 1min}]", f"expect={expect}")
        self.assertGreater(self.skipped_seconds(result), 0.7 * 3600)
        self.assertEqual([one["verdict"] for one in result["expectations"]], ["missed", "met"])

    def test_threads_change_no_byte(self):
        self.assertTrue(self.result(0, WEB, "run.replications=3")["skipped"])
        subprocess.run([NAPKIN, "run", "x.yaml", "-q", "-j2", "--out", "two", "--skip-quiet",
                        "--set=run.replications=3"], cwd=self.folder, capture_output=True, timeout=120, check=True)
        for name in ("result.json", "series.csv", "components.csv"):
            self.assertEqual((self.folder / "out" / name).read_bytes(), (self.folder / "two" / name).read_bytes(), name)

    def test_weights_do_not_narrow_an_interval(self):
        """Each width has a noise of 16%. Weights that counted as requests would leave less than a third of it."""
        def width(result):
            return result["expectations"][0]["highest"] - result["expectations"][0]["lowest"]

        jumping = self.result(0, WEB, "run.replications=20")
        self.assertGreater(self.skipped_seconds(jumping), 0.9 * 3600)
        exact = self.result(0, WEB, "run.replications=20", f"run.duration={jumping['simulated_ns'] / 1e9:.0f}s",
                            option="--exact")
        self.assertGreater(width(jumping), 0.6 * width(exact))


class Refusals(Jumping):
    def test_an_objective_that_one_request_can_break_keeps_the_run_exact(self):
        for objective in ("failed(view) == 0", "max(view) < 1s"):
            with self.subTest(objective):
                result = self.result(None, WEB, SHORT, f"expect=[{objective}]")
                self.assert_exact(result)
                self.assertIn(objective.split()[0], result["skip_refusal"])

    def test_a_nearly_full_server_has_the_fingerprint_of_the_exact_run(self):  # 475/s x 8 ms need 95% of 4 cores
        settings = ("run.duration=5min", "users.arrivals.poisson=475/s", "expect=[p50(view) < 1s]")
        result = self.result(None, WEB, *settings)
        self.assert_exact(result)
        self.assertIn("web", result["skip_refusal"])
        self.assertEqual(result["fingerprint"], self.result(None, WEB, *settings, option="--exact")["fingerprint"])

    def test_a_small_check_keeps_its_fingerprint(self):
        usual, exact = (json.loads(self.napkin(0, f"check --json {option}", WEB, SHORT))["scenarios"][0]
                        for option in ("", "--exact"))
        self.assertEqual((usual["fingerprint"], usual["simulated_ns"]), (exact["fingerprint"], 600e9))

    def test_the_option_overrides_the_key(self):
        scenario = WEB.replace("duration: 1h", "duration: 20min, skip_quiet: true")
        self.assertTrue(self.result(0, scenario, option="")["skipped"])
        self.assert_exact(self.result(0, scenario, option="--exact"))


class SlowProcesses(Jumping):
    def assert_ends(self, result, seconds, predicted):
        """The process ends in time, although most of the time before its end was skipped."""
        self.assertAlmostEqual(seconds, predicted, delta=0.05 * predicted)
        skipped = sum(one["until_ns"] - one["since_ns"] for one in result["skipped"] if one["since_ns"] < seconds * 1e9)
        self.assertGreater(skipped / 1e9, predicted / 2, result["skip_refusal"])

    def first(self, result, decision):
        return next(one["time_ns"] / 1e9 for one in result["decisions"] if one["type"] == decision)

    def test_the_credits_of_a_disk_end(self):
        result = self.result(None, DISK)
        self.assert_ends(result, self.first(result, "credits_ended"), 600_000 / (400 - 100))

    def test_a_large_quota_ends(self):
        result = self.result(1, WEB, "components.quota={kind: limiter, algorithm: fixed_window, limit: 600k, per: 1d}",
                             "web.on.view=[{call: quota.pass}, {work: 8ms}]")
        windows = result["operations"][0]["windows"]
        since = next(since for since, failed in zip(windows["since_ns"], windows["failed"]) if failed)
        self.assert_ends(result, since / 1e9, 600_000 / 200)

    def test_a_leak_fills_the_memory(self):  # each replica gets 100/s
        result = self.result(None, WEB, "web.memory={limit: 1GB, leak: 4kB}")
        self.assert_ends(result, self.first(result, "out_of_memory"), 1e9 / 4e3 / 100)


if __name__ == "__main__":
    unittest.main()
