"""recordings.py NAPKIN [TEST...]: `init` finds the caches of a recording, and `compare` the changes between two."""

import json
import random
from xml.etree import ElementTree

import logs
from folder import IS_SAMPLE, Folder, main, not_in_sample
from spans import CLIENT, SERVER, Traces

REDIS = {"db.system": "redis", "server.address": "redis"}
POSTGRES = {"db.system": "postgresql", "server.address": "pg"}


def cached(keys, ttl, seconds=120, rate=20, sampling=1.0):
    """Reads through a cache that was filled before. Returns the traces and their hit ratio."""
    draw, traces, ends, hits = random.Random(1), Traces(), {}, []
    now = -1000.0 * min(ttl, 600)
    while (now := now + draw.expovariate(rate / 1000)) < 1000 * seconds:
        key = f"user:secret{draw.randrange(keys)}"
        is_hit = ends.get(key, -1e12) > now
        ends[key] = ends[key] if is_hit else now + 1000 * ttl
        if now < 0 or draw.random() >= sampling:
            continue
        hits.append(is_hit)
        root = traces.add("web", None, SERVER, "GET /item", now, now + (3 if is_hit else 25))
        traces.add("web", root, CLIENT, "get", now + 1, now + 2, {**REDIS, "db.statement": f"get {key}"})
        if not is_hit:
            traces.add("web", root, CLIENT, "SELECT items", now + 2.5, now + 22.5, POSTGRES)
            traces.add("web", root, CLIENT, "set", now + 23, now + 24, {**REDIS, "db.statement": f"set {key} ?"})
    return traces, sum(hits) / len(hits)


class Caches(Folder):
    def imported(self, traces, facts="sampling: 100%\n"):
        said = self.create(traces, self.write("facts.yaml", facts), status=(0, 3))
        self.assertNotIn("secret", self.read("x.yaml") + said)
        return said

    def test_expiries_give_the_time_to_live_and_the_keys(self):
        self.imported(cached(200, 10)[0])
        self.assertAlmostEqual(float(self.value("params.redis_ttl").removesuffix("s")), 10, delta=1)
        self.assertAlmostEqual(self.value("params.redis_keys"), 200, delta=30)
        self.assertIsNone(self.value("evidence.fixed_hit_ratios"))

    def test_a_recording_that_hides_them_keeps_its_hit_ratio_and_asks(self):
        for name, traces, facts in (("1% of the traces", cached(2000, 10, rate=500, sampling=0.01), "sampling: 1%\n"),
                                    ("a long time to live", cached(5000, 3600), "sampling: 100%\n"),
                                    ("five keys", cached(5, 2), "sampling: 100%\n")):
            with self.subTest(name):
                said = self.imported(traces[0], facts)
                self.assertEqual(self.value("evidence.fixed_hit_ratios"), ["redis"])
                self.assertIn(f"{traces[1]:.0%}", said)
                self.assertRegex(said, "ttl.*keys")


class AccessLog(Folder):
    def test_it_gives_operations_and_a_rate_but_no_capacity(self):
        requests = [logs.Request(50 * number, 12, path=f"/items/{number}" if number % 4 else "/cart")
                    for number in range(1200)]
        said = self.napkin("init", "x", "--from-traces", self.write("a.log", logs.log("envoy.log", requests)),
                           status=(0, 3))
        self.assertIn("no capacity", said)
        self.assertEqual(self.value("params.load"), "20/s")
        self.assertAlmostEqual(self.estimates("run.duration=60s")["p50"] / 12e6, 1, delta=0.1)
        self.assertEqual(len(self.result["operations"]), 2)
        self.napkin("plan", "x.yaml", "--max", "load", status=(3,))


def orders(seed, queries=1, count=600, slowness=1.0):
    draw, traces = random.Random(seed), Traces()
    for number in range(count):
        times = [draw.uniform(4, 6) * slowness for _ in range(queries)]
        start = 1000.0 * number + draw.uniform(0, 500)
        root = traces.add("web", None, SERVER, "GET /orders", start, start + sum(times) + 4 * slowness)
        start += 2 * slowness
        for time in times:
            traces.add("web", root, CLIENT, "select items", start, start := start + time, POSTGRES)
    return traces


FACTS = """sampling: 100%
latency_limit: 100ms
components:
  web: {unlimited: true, pools: {pg: 1}}
  pg: {unlimited: true}
"""


class Comparison(Folder):
    def compare(self, status, after, *options):
        return self.napkin("compare", self.write("old.json", orders(1)), self.write("new.json", after), "--facts",
                           self.write("facts.yaml", FACTS), "--peak=50/s", "-q", *options, status=(status,))

    @not_in_sample  # The sample of regressions.py has a pair with the same code.
    def test_the_same_code_passes(self):
        self.assertRegex(self.compare(0, orders(2)), "^PASSED.*not the error of the models")

    def test_further_queries_fail_in_each_format(self):
        said = self.compare(1, orders(2, queries=5), "--markdown=a.md", "--junit=a.xml")
        self.assertRegex(said, '^FAILED GET /orders now runs "select items" 5 times instead of once.*capacity')
        self.assertIn("5 times instead of once", self.read("a.md"))
        self.assertIsNotNone(ElementTree.parse(self.folder / "a.xml").find(".//failure"))
        if not IS_SAMPLE:  # The sample of regressions.py reads the JSON.
            self.compare(1, orders(2, queries=5), "--json")
            lowest, _, highest = json.loads(self.done.stdout)["recordings"]["capacity_ratio"]
            self.assertTrue(0.05 < lowest < highest < 0.25, (lowest, highest))

    def test_a_slower_machine_is_no_regression(self):
        self.assertRegex(self.compare(3, orders(2, slowness=1.5)), "^INCONCLUSIVE.*1.5.*machine or shared code")
        if not IS_SAMPLE:
            self.assertIn("5 times", self.compare(1, orders(2, queries=5, slowness=1.5)))

    def test_errors_fail_although_they_raise_the_capacity(self):
        broken = orders(2)
        for at in range(700, 600_000, 1000):
            broken.add("web", None, SERVER, "GET /orders", at, at + 1, {"http.response.status_code": 500})
        self.assertRegex(self.compare(1, broken), "^FAILED.*requests fail")

    def test_a_new_operation_is_part_of_the_load(self):
        grown = orders(2)
        for at in range(700, 600_000, 2000):
            root = grown.add("web", None, SERVER, "GET /tips", at, at + 32)
            grown.add("web", root, CLIENT, "select tips", at + 1, at + 31, POSTGRES)
        self.assertRegex(self.compare(1, grown), "^FAILED.*GET /tips")

    def test_budgets_apply(self):
        self.compare(4, orders(2), "--max-events=1k")
        self.compare(2, orders(2), "--max-wall=banana")

    def test_few_traces_cannot_tell(self):
        self.assertIn("Record about 200", self.compare(3, orders(2, count=30)))

    def test_the_peak_is_needed(self):
        self.assertIn("--peak", self.napkin("compare", self.write("a.json", orders(1)), "a.json", status=(2,)))


if __name__ == "__main__":
    main()
