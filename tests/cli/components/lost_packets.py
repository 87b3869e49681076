"""lost_packets.py NAPKIN [TEST...]: TCP sends lost packets again, so light loss delays and heavy loss cuts a link.

Each expected value follows from the arithmetic beside it. A round trip takes 40 ms, so the first timeout is 240 ms.
"""

import unittest

from run_case import Answers

FAR = """
regions: {east: {}, west: {}}
links: [{between: [east, west], latency: 20ms, packet_loss: 1%}]
components:
  users: {kind: clients, region: east, arrivals: {poisson: 500/s}, calls: web.view, timeout: 5s}
  web: {kind: service, region: west, on: {view: []}}
run: {duration: 40s}
"""


class PacketLoss(Answers):
    def test_light_loss_delays_some_requests_by_a_timeout_and_fails_none(self):
        """2% of the calls lose their request or their reply."""
        failed, usual, tail = self.figures(FAR, ["failed(view) == 0", "p95(view) > 0s", "p99(view) > 0s"])
        self.assertEqual(failed, 0)
        self.assertAlmostEqual(usual / 1e6, 40, delta=1)
        self.assertAlmostEqual(tail / 1e6, 280, delta=3)

    def test_heavy_loss_cuts_the_link(self):
        """Within the timeout, the two messages together can wait for 4.96 s, and n losses cost (2^n - 1) × 240 ms."""
        for loss in (0.5, 0.9, 1):
            passes = sum(loss ** (there + back) * (1 - loss) ** 2 for there in range(6) for back in range(6)
                         if (2 ** there + 2 ** back - 2) * 0.24 < 4.96)
            failing = self.figures(FAR, ["error_rate(view, after 10s) > 0%"], f"links[0].packet_loss={100 * loss:g}%")
            self.assertAlmostEqual(failing[0], 1 - passes, delta=0.01, msg=loss)  # over three standard deviations

    def test_a_large_message_flows_at_the_throughput_of_tcp(self):
        """Mathis and others give 1460 B / 40 ms × 1.22 / sqrt(1%) = 445 kB/s. Timeouts take a further eighth."""
        upload = ("users.bytes=10MB", "users.arrivals.poisson=1/s", "users.timeout=1min", "run.duration=2min")
        self.assertAlmostEqual(self.figures(FAR, ["p50(view) > 0s"], *upload)[0] / 1e9, 10e6 / 445e3 * 1.125, delta=1)

    def test_a_fault_of_a_line_or_a_card_loses_packets_while_it_lasts(self):
        near = ("web.region=east", "users.region=east")
        for target, settings in (("[east, west]", ()), ("[web]", near)):
            fault = f"timeline=[{{at: 5s, degrade: {target}, packet_loss: 5%, for: 5s}}]"
            failed, during, after = self.figures(
                FAR, ["failed(view) == 0", "p95(view, 5s..10s) > 0s", "max(view, after 15s) > 0s"],
                "links[0].packet_loss=0%", "run.duration=20s", fault, *settings)
            self.assertEqual(failed, 0, target)
            self.assertGreater(during, 200e6, target)
            self.assertLess(after, 50e6, target)

    def test_the_assumptions_do_not_deny_that_tcp_slows_down(self):
        assumptions = " ".join(self.result(FAR, "run.duration=1s")["assumptions"])
        self.assertIn("slows down only for packet_loss", assumptions)

    def test_loss_drops_whole_messages(self):
        failing = self.figures(FAR, ["error_rate(view, after 10s) > 0%"], "links[0].packet_loss=0%", "links[0].loss=1%")
        self.assertAlmostEqual(failing[0], 0.02, delta=0.005)


if __name__ == "__main__":
    unittest.main()
