"""clock_conditions.py NAPKIN: no formula on the clock turns a later miss into a pass."""

import json
import re
import unittest

from scenario_case import Case

WEB = """
components:
  users: {kind: clients, arrivals: {poisson: 20/s}, calls: web.get}
  web: {kind: service, cores: 1, on: {get: [{work: 1ms}]}}
run: {duration: 30s, replications: 1}
expect: [error_rate(get) < 1%]
"""
DB = "components.db={kind: service, on: {get: [{work: 1ms}]}}"
# Arithmetic knows none of the work of web and db. After 4 min, db is full at 67/s, and p99 is about 345 ms at 60/s.
TWO_TURNS = """
components:
  users: {kind: clients, arrivals: {poisson: 60/s}, key: {zipf: {n: 100, s: 1}}, calls: web.view}
  web:
    kind: service
    cores: 1
    on:
      view:
        - branch: [{when: now > 50s, steps: [{work: {constant: 10ms}}]}, {steps: [{work: {constant: 5ms}}]}]
        - {call: cache.get, not_found: [{call: db.read, as: row}, {call: cache.put, value: row}]}
        - branch: [{when: now > 4min, steps: [{call: db.write}]}, {steps: [{wait: 1us}]}]
  cache: {kind: cache, capacity: 2k, warm: settled}
  db: {kind: sql, cores: 1, read: {constant: 2ms}, write: {constant: 15ms}}
run: {duration: 60s}
expect: [p99(view) < 300ms]
"""


class Formulas(Case):
    def later_phase(self, *settings):
        checked = json.loads(self.napkin(3, "check --json", WEB, *settings))["scenarios"][0]
        return next(one["values"] for one in checked["notices"] if one["code"] == "later_overload")

    def test_a_long_wait_fills_its_pool(self):  # 20/s x 300 s need 6,000 slots
        steps = ("web.on.get=[{hold: slot, steps: [{work: 1ms}]}, {respond: ok}, "
                 "{hold: slot, steps: [{wait: 300s + key * 0s}]}]")
        facts = self.later_phase(steps, "web.resources={slot: {capacity: 3000}}")
        self.assertEqual((facts["phase"], facts["time_ns"]), ("waits_end", 300e9))
        self.napkin(0, "check", WEB, steps, "web.resources={slot: {capacity: 9000}}")

    def test_a_condition_on_the_clock_has_its_date(self):
        steps = "web.on.get=[{branch: [{when: now > 20min, steps: [{fail: unavailable}]}]}]"
        facts = self.later_phase(steps)
        self.assertEqual((facts["phase"], facts["time_ns"]), ("timer", 1200e9))
        self.assertEqual(self.notices(0, WEB, steps), {"later_phase": "doubt"})
        self.assertEqual(self.notices(0, WEB, steps.replace("> 20min", "< 0.01s")), {})

    def test_a_condition_that_turns_near_the_end_is_followed(self):  # 20/s x 80 ms need 1.6 cores
        steps = "web.on.get=[{work: 2ms}, {branch: [{when: now > 28s, steps: [{work: 80ms}]}]}]"
        self.assertEqual(self.later_phase(steps, "expect=[p50(get) < 200ms]")["phase"], "timer")

    def test_a_plan_has_the_work_after_a_condition_has_turned(self):  # 2 ms + 10 ms fill a core at 83/s
        steps = "web.on.get=[{work: 2ms}, {branch: [{when: now > 2min, steps: [{work: 10ms}]}]}]"
        answer = self.napkin(0, "plan --max load", WEB, steps)
        self.assertAlmostEqual(float(re.search(r"web after 120s \S+ (\S+)/s", answer)[1]), 83.3, delta=2)
        self.assertTrue(65 < float(re.search(r"carries (\S+)/s", answer)[1]) < 83.3, answer)

    def test_a_busy_later_state_is_followed_until_it_is_decided(self):  # its first minute shows a p99 of 199 ms
        self.assertRegex(self.napkin(3, "check", TWO_TURNS),
                         r"not for long: a condition on now acts after 4min, and over \S+, p99\(view\) is 3\d\dms")
        self.assertIn("MET The objective holds. ", self.napkin(0, "check --load 40/s", TWO_TURNS))

    def test_a_later_state_that_stays_undecided_is_a_known_gap(self):
        self.assertIn("a condition on now acts after 4min", self.napkin(3, "check --effort 200k", TWO_TURNS))

    def test_a_doubt_names_the_turn_that_the_run_lacks(self):
        self.assertIn("acts after 4min. To include it: --duration 21min", self.napkin(0, "run", TWO_TURNS))
        self.assertNotIn("The run ends", self.napkin(None, "run --duration 21min --load 40/s", TWO_TURNS))

    def test_a_miss_names_the_turn_that_causes_it(self):
        steps = ("web.on.get=[{branch: [{when: now > 10min, steps: [{fail: unavailable}]}]},"
                 " {branch: [{when: now > 1min, steps: [{wait: 1ms}]}]},"
                 " {branch: [{when: now > 20min, steps: [{wait: 1ms}]}]}]")
        self.assertEqual(self.later_phase(steps)["time_ns"], 600e9)

    def test_a_plan_finds_the_load_if_arithmetic_knows_none_of_the_work(self):  # 10 ms fill a core at 100/s
        steps = "web.on.get=[{call: cache.get}, {branch: [{when: now > 0s, steps: [{work: 10ms}]}]}]"
        answer = self.napkin(0, "plan --max load", WEB, steps, "components.cache={kind: cache, capacity: 1k}")
        self.assertTrue(80 < float(re.search(r"carries (\S+)/s", answer)[1]) < 100, answer)

    def test_a_plan_takes_its_bottleneck_from_the_run_that_has_the_turn(self):  # web limits the short trials
        self.assertIn("The bottleneck is db.", self.napkin(None, "plan --max load", TWO_TURNS, "db.write=25ms"))

    def test_a_comparison_says_that_it_lacks_the_later_steps(self):
        steps = "web.on.get=[{work: 1ms}, {branch: [{when: now > 2min, steps: [{wait: 9ms}]}]}]"
        self.assertIn("a condition on now acts after 2min", self.napkin(0, "compare", WEB, steps))

    def test_a_turn_is_found_through_formulas_and_variables(self):
        for before, condition in (("", "now - 10min > 30min"), ("", "4 <= now / 10min"),
                                  ("{set: {age: now / 1h}}, {set: {late: 3 * age}}, ", "late > 2"),
                                  ("{set: {limit: 40min}}, ", "now > limit")):
            steps = f"web.on.get=[{before}{{branch: [{{when: {condition}, steps: [{{fail: unavailable}}]}}]}}]"
            self.assertEqual(self.later_phase(steps)["time_ns"], 2400e9, condition)

    def test_steps_that_drift_with_the_clock_are_a_doubt(self):
        for steps in ("{set: {age: now / 1d}}, {wait: 1ms + age * 1ms}",
                      "{set: {row: key * now / 1h}}, {call: db.get, key: row}",
                      "{repeat: now / 1d, steps: [{work: 1ms}]}",
                      "{branch: [{when: key < now / 1h, steps: [{work: 1ms}]}]}"):
            self.assertIn("the steps of web change with now",
                          self.napkin(0, "run", WEB, DB, f"web.on.get=[{steps}]"))

    def test_a_stopwatch_and_a_time_stamp_are_no_drift(self):
        for steps in ("{set: {began: now}}, {work: 1ms}, {wait: now - began}",
                      "{call: db.get, key: key * 1M + now / 1min}",
                      "{set: {until: now + 5ms}}, {repeat: 9, while: now < until, steps: [{wait: 2ms}]}",
                      "{branch: [{when: now - value * 1us > 1d, steps: [{work: 1ms}]}]}"):
            self.assertEqual(self.notices(0, WEB, DB, f"web.on.get=[{{call: db.get}}, {steps}]"), {}, steps)

    def test_why_claims_no_margin_for_a_later_state(self):  # a quarter more load overloads the later core
        steps = "web.on.get=[{work: 1ms}, {branch: [{when: now > 5min, steps: [{work: 41ms}]}]}]"
        self.assertIn("Within the written run, the verdict stays", self.napkin(0, "why", WEB, steps))
        self.assertIn("The verdict stays", self.napkin(0, "why", WEB))

    def test_work_that_grows_with_the_clock_is_followed(self):  # after 250 s, it fills the core
        self.assertEqual(self.later_phase("web.on.get=[{work: now / 5000}]")["phase"], "own_algorithm")


unittest.main()
