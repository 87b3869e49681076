"""slices_and_full_caches.py NAPKIN: a run does not pass if only the whole system or a full cache would miss."""

import unittest

from scenario_case import Case

WEB = """
components:
  users: {kind: clients, arrivals: {poisson: 20/s}, calls: web.get}
  web: {kind: service, cores: 1, on: {get: [{work: 1ms}]}}
run: {duration: 30s, replications: 1}
expect: [error_rate(get) < 1%]
"""
# Each server hears every broadcast, so the whole fleet is 120% busy, and that of a quarter of the users 30%.
BROADCASTS = """
components:
  users: {kind: clients, arrivals: {poisson: 400/s}, calls: sockets.broadcast, users: 80}
  sockets: {kind: push_service, replicas: 8, cores: 1, users: 80, connected: 80, deliver: users.deliver, hear: 3ms}
run: {duration: 5s, replications: 1}
expect: [utilisation(sockets) < 80%]
"""


class OtherStates(Case):
    def test_a_cache_that_evicts_nothing_fills_up(self):  # 20/s x 10 kB fill 40 MB in about 200 s
        parts = ("web.on.get=[{call: cache.put, bytes: 10kB}]", "users.key={uniform: {low: 0, high: 1000M}}",
                 "components.cache={like: redis, memory: 40MB, maxmemory-policy: noeviction}")
        self.assertIn("cache evicts nothing, so it refuses writes after 3", self.napkin(3, "check", WEB, *parts))
        self.napkin(0, "check", WEB, *parts, "cache.ttl=1min")

    def test_a_slice_does_not_pass_for_an_overloaded_system(self):
        self.napkin(1, "check", BROADCASTS)
        self.assertIn("only the whole system is overloaded", self.napkin(3, "check --slice 1/4", BROADCASTS))
        self.napkin(0, "check --slice 1/4", BROADCASTS, "sockets.hear=1ms")


unittest.main()
