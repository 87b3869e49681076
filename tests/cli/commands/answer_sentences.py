"""answer_sentences.py NAPKIN: the sentences of an answer are exact about a fault and a limit."""

import pathlib
import sys
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "verdicts"))

from scenario_case import Case  # noqa: E402

WEB = """
components:
  users: {kind: clients, arrivals: {poisson: 20/s}, calls: web.get}
  web: {kind: service, cores: 1, on: {get: [{work: 1ms}]}}
run: {duration: 30s, replications: 1}
expect: [error_rate(get) < 1%]
"""


class Sentences(Case):
    def test_only_a_dead_process_refuses_connections(self):
        idle = ("components.idle={kind: service, on: {get: [{work: 1ms}]}}",
                "web.on.get=[{branch: [{when: now < 5s, steps: [{call: idle.get}]}]}]")
        for fails, sentence in ("false", "It refused connections, and caused no"), ("true", "died. It caused no"):
            fault = f"timeline=[{{at: 10s, kill: idle, power_fails: {fails}}}]"
            self.assertIn(sentence, self.napkin(0, "run", WEB, *idle, fault))

    def test_a_fine_limit_has_its_digits(self):
        failing = "web.on.get=[{branch: [{when: now > 5s and now < 5.001s, steps: [{fail: unavailable}]}]}]"
        answer = self.napkin(1, "check", WEB, failing, "users.arrivals={constant: 1k/s}", "run.warm_up=0s",
                             "web.cores=2", "expect=[error_rate(get) < 0.002%]")
        self.assertIn("0.0033% of get requests fail; the limit is 0.002%", answer)


unittest.main()
