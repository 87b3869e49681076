"""push_servers.py NAPKIN [TEST...]: push servers notice lost phones, and hear broadcasts, as real ones do.

Each expected value follows from the arithmetic or the rule beside it. scenarios/drills/generated has measurements.
"""

import unittest

from run_case import Answers

CHAT = """
components:
  writers: {kind: clients, users: 210, arrivals: {constant: 40/s}, calls: chat.send}
  chat: {kind: service, on: {send: [{call: sockets.push, not_found: [{publish: phones.stored}]}]}}
  phones: {kind: clients, users: 210, on: {stored: []}}
  sockets:
    {kind: push_service, replicas: 2, users: 210, connected: 210, deliver: phones.deliver, reconnect_after: 1s,
     client: {check: {every: 2s, timeout: 2s, failures: 1}, timeout: 1s}}
timeline: [{at: 10s, partition: [phones, sockets], for: 30s}]
run: {duration: 60s}
"""
ROOMS = """
components:
  phones: {kind: clients, users: 2k, arrivals: {constant: 100/s}, key: {uniform: {low: 0, high: 1k}},
           calls: rooms.publish}
  rooms: {kind: channel_service, channels: 1k, members: 2, users: 2k, users_online: 2k, push: sockets.push}
  sockets: {kind: push_service, replicas: 4, cores: 1, users: 2k, connected: 2k, push: 2ms, hear: 3ms,
            deliver: phones.deliver}
run: {duration: 10s}
"""


class Phones(Answers):
    def stored(self, *settings):
        return self.figures(CHAT, ["completed(stored) > 0"], *settings)[0] or 0

    def test_a_server_stores_messages_only_after_its_own_ping_has_failed(self):
        """A ping fails after half of its period and its timeout. The devices are back 2 s after their network."""
        self.assertEqual(self.stored("sockets.ping.every=never"), 0)
        self.assertAlmostEqual(self.stored("sockets.ping={every: 10s, timeout: 10s}"), 40 * (32 - 15), delta=120)

    def test_a_server_pings_by_default(self):
        """Every 25 s with a timeout of 20 s. The 14 groups of devices have random phases, which vary by 2 s."""
        stored = self.stored("timeline[0].for=60s", "run.duration=80s")
        self.assertAlmostEqual(stored, 40 * (62 - 32.5), delta=40 * 5)

    def test_an_outage_within_the_timeout_of_a_ping_closes_no_connection(self):
        short = ("sockets.client.check={every: 10s, failures: 5}", "sockets.ping.every=1s", "timeline[0].for=4s")
        self.assertEqual(self.stored(*short), 0)

    def test_a_message_into_a_dead_socket_is_a_failed_delivery(self):
        failed = self.figures(CHAT, ["failed(deliver) > 0"], "sockets.ping.every=never")[0]
        self.assertAlmostEqual(failed, 40 * 32, delta=80)

    def test_devices_return_if_only_the_server_has_noticed(self):
        rare = ("sockets.client.check={every: 10s, failures: 5}", "sockets.ping={every: 1s, timeout: 1s}",
                "timeline[0].for=4s")
        during, after = self.figures(CHAT, ["connections(sockets, 13s..14s) > 0", "connections(sockets, end) > 0"],
                                     *rare)
        self.assertEqual((during, after), (0, 210))

    def test_more_servers_do_not_share_a_broadcast(self):
        """Each server hears 100 messages a second, for 30%. Together, they also spend 40% on 200 pushes."""
        for settings, busy in (((), 0.1), (("rooms.broadcast=true",), 0.4),
                               (("rooms.broadcast=true", "sockets.replicas=20"), 0.32)):
            use, done = self.figures(ROOMS, ["utilisation(sockets) > 0%", "completed(deliver) > 0"], *settings)
            self.assertAlmostEqual(use, busy, delta=0.02, msg=settings)
            self.assertAlmostEqual(done, 2000, delta=5)


if __name__ == "__main__":
    unittest.main()
