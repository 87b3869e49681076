"""pods.py NAPKIN [TEST...]: autoscalers and rolls treat pods as Kubernetes does.

Each expected value follows from the arithmetic or the rule beside it. scenarios/drills/generated has measurements.
"""

import re
import unittest

from run_case import Answers

FLEET = """
components:
  users: {kind: clients, arrivals: {constant: 40/s}, calls: web.view, timeout: 2s}
  web: {kind: service, replicas: 4, cores: 1, queue: 5, balance: round_robin, on: {view: [{work: 50ms}]}}
  hpa: {kind: controller, like: kubernetes_hpa, scrape: 0s,
        watch: utilisation(web), keep: 50%, change: web.replicas,
        to: 40, takes: 0s}
run: {duration: 100s}
"""
FIXED = re.sub(r"(?s)  hpa:.*?\n(?=run)", "", FLEET)
PROBED = ("web.start_up=5s", "web.readiness={every: 200ms, failures: 3}")


class Pods(Answers):
    def pods(self, scenario, seconds, *settings):
        return self.figures(scenario, [f"instances(web, {at - 1}s..{at}s) > 0" for at in seconds], *settings)

    def sizes(self, scenario, *settings):
        decisions = self.result(scenario, *settings)["decisions"]
        return [(one["time_ns"] / 1e9, one["value"]) for one in decisions if one["type"] == "scaled"]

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


if __name__ == "__main__":
    unittest.main()
