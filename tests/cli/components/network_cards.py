"""network_cards.py NAPKIN [TEST...]: transfers share the network cards of both ends.

Each expected value follows from the arithmetic or the rule beside it. scenarios/drills/generated has measurements.
"""

import json
import unittest

from run_case import Answers

UPLOAD = """
components:
  users: {kind: clients, arrivals: {constant: 0.1/s}, bytes: 100MB, calls: api.put, timeout: 5min}
  api: {kind: service, bandwidth: 1Gbps, on: {put: [], ping: []}}
run: {duration: 200s}
"""
FRONT = ("users.bytes=100B", "users.calls=front.put")


class Cards(Answers):
    def seconds(self, *settings):
        return self.figures(UPLOAD, ["mean(put) > 0s"], *settings)[0] / 1e9

    def front(self, steps, bandwidth):
        return self.seconds(*FRONT, f"components.front={{kind: service, bandwidth: {bandwidth}, on: {{put: {steps}}}}}")

    def test_a_transfer_takes_the_time_of_its_slower_end(self):
        self.assertAlmostEqual(self.seconds(), 0.8, delta=0.01)
        self.assertAlmostEqual(self.seconds("users.bandwidth=500Mbps"), 1.6, delta=0.01)
        for bandwidth, time in (("10Gbps", 0.8), ("1Gbps", 0.8), ("250Mbps", 3.2)):
            measured = self.front("[{call: api.put, bytes: 100MB, timeout: 1min}]", bandwidth)
            self.assertAlmostEqual(measured, time, delta=0.01)

    def test_a_part_of_others_has_a_receiving_card_only_if_it_gives_its_bandwidth(self):
        def by_default(*settings):
            return self.figures(UPLOAD.replace("bandwidth: 1Gbps, ", ""), ["mean(put) > 0s"], *settings)[0] / 1e9
        for owner in ("users", "provider"):
            self.assertAlmostEqual(self.seconds(f"api.belongs_to={owner}"), 0.8, delta=0.01)
            self.assertLess(by_default(f"api.belongs_to={owner}"), 0.01)
        self.assertAlmostEqual(by_default(), 0.08, delta=0.01)

    def test_a_reply_waits_for_the_card_of_its_caller(self):
        """The caller is outside, so no overload explains the wait."""
        front = ("components.front={kind: service, belongs_to: users, bandwidth: 1Gbps, "
                 "on: {put: [{call: api.put}, {return: ok, bytes: 1B}]}}")
        text = self.napkin(1, "run", UPLOAD, *FRONT, front, "api.bandwidth=1Tbps", "users.arrivals.constant=20/s",
                           "api.on.put=[{return: ok, bytes: 100MB}]", "users.timeout=1s", "run.duration=20s",
                           "expect=[error_rate(put) < 1%]")
        self.assertIn("waited about 1s for front[0].network_in", text)

    def test_so_does_a_reply(self):
        reply = ("api.bandwidth=10Gbps", "api.on.put=[{return: ok, bytes: 100MB}]")
        front = ("components.front={kind: service, bandwidth: 1Gbps, "
                 "on: {put: [{call: api.put}, {return: ok, bytes: 1B}]}}")
        self.assertAlmostEqual(self.seconds(*FRONT, front, *reply), 0.8, delta=0.01)

    def test_the_card_works_while_an_object_store_sends(self):
        """The store takes 1 s for the object, and the card 0.8 s of that."""
        steps = "[{call: api.put, bytes: 100MB, timeout: 9s}, {call: api.get, timeout: 9s}, {return: ok, bytes: 1B}]"
        scenario = UPLOAD.replace("service, bandwidth: 1Gbps, on: {put: [], ping: []}",
                                  "object_store, bandwidth: 100MB/s, latency: 1ms")
        time = self.figures(scenario, ["mean(put) > 0s"], *FRONT,
                            f"components.front={{kind: service, bandwidth: 1Gbps, on: {{put: {steps}}}}}")[0]
        self.assertAlmostEqual(time / 1e9, 0.8 + 1 + 1, delta=0.02)

    def test_senders_share_a_card_whatever_the_size_of_their_messages(self):
        """150% of 10 MB/s arrive."""
        for size, rate in (("500B", 30000), ("150kB", 100), ("5MB", 3)):
            done = self.figures(UPLOAD, ["rate(put, after 1s) > 0/s"], f"users.bytes={size}", "api.bandwidth=10MB/s",
                                f"users.arrivals.constant={rate}/s", f"run.duration={3 if rate > 3 else 30}s")[0]
            self.assertAlmostEqual(done / rate, 2 / 3, delta=0.03, msg=size)

    def test_hosts_share_the_card_of_their_machine(self):
        shared = ("machines={box: {vcpus: 4, bandwidth: 500Mbps}}", "api.machine=box")
        self.assertAlmostEqual(self.seconds(*shared), 1.6, delta=0.01)
        full = (*shared, "users.bytes=1MB", "users.arrivals.constant=80/s", "run.duration=20s",
                "expect=[p99(put) < 1s]")
        self.assertIn("box.network_in is overloaded", self.napkin(None, "estimate", UPLOAD, *full))
        cause = self.result(UPLOAD, *full)["causes"][0]
        self.assertEqual((cause["component"], cause["resource"]), ("box", "network_in"))

    def test_a_small_request_does_not_wait_for_an_upload(self):
        others = "components.others={kind: clients, arrivals: {constant: 20/s}, calls: api.ping}"
        slowest = self.figures(UPLOAD, ["max(ping) > 0s"], others, "users.arrivals.constant=1/s")[0]
        self.assertLess(slowest, 1e6)

    def test_arithmetic_and_a_run_agree_on_its_load(self):
        lines = json.loads(self.napkin(0, "estimate --json", UPLOAD))["lines"]
        calculated = [one["value"] for one in lines if (one["name"], one["resource"]) == ("busy", "network_in")]
        self.assertAlmostEqual(calculated[0], 0.08)
        self.assertAlmostEqual(self.figures(UPLOAD, ["utilisation(api.network_in) > 0%"])[0], 0.08, delta=0.005)


if __name__ == "__main__":
    unittest.main()
