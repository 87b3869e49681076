"""evidence.py NAPKIN [TEST...]: no capacity contradicts the traces or a load test."""

import json
import math
import re
import unittest

import logs
from exact_traces import busy_loop, fan_out, locked_row, web
from folder import CALIBRATED, IS_SAMPLE, Folder, main, not_in_sample, one_service
from logs import Request
from reference import Call, Server, System, Time, Work, capacity
from spans import CLIENT, EPOCH, SERVER, Traces

FACTS = "sampling: 100%\nlatency_limit: 100ms\ncomponents:\n"
TICKETS = FACTS + "  tickets: {cpu_seconds: 0.36, threads: 200, cores: 2, replicas: 1}\n"
MYSQL = TICKETS.replace("}", ", pools: {mysql: 50}}") + "  mysql: {cpu_seconds: 0.3, cores: 2}\n"
WEB = FACTS + "  web: {cpu_seconds: 4, threads: none, cores: 2, replicas: 4}\n"
HEADER = "load (1/s),p50 (ms),p99 (ms)"
LOCK_LADDER = HEADER + "\n30,11.3,30.2\n50,12.2,44.0\n70,17.9,76.3\n80,23.3,114.5\n90,41.7,220.0\n"
LOCK_CAPACITY = 77


def steps(*loads: int) -> list[Request]:
    """Each load lasts 20 s, and each request 10 ms."""
    return [Request(20_000 * step + 1000 * number // load, 10)
            for step, load in enumerate(loads) for number in range(20 * load)]


class Waits(Folder):
    def test_the_overlap_of_spans_shows_a_lock(self) -> None:
        for tagged, facts in ((True, MYSQL), (False, TICKETS)):
            with self.subTest(tagged=tagged):
                printed = self.create(locked_row(tagged), self.write("f.yaml", facts))
                self.assertIn("a lock or a pool in mysql that admits 1 at once", printed)
                if tagged or not IS_SAMPLE:
                    self.assertAlmostEqual(self.plan()["load"] / LOCK_CAPACITY, 1, delta=0.2)

    def test_an_event_loop_is_no_lock_of_its_database(self) -> None:
        facts = MYSQL.replace("200, cores: 2", "1, cores: 1").replace("0.36", "8")
        self.assertNotIn("suggest a lock", self.create(busy_loop(), self.write("f.yaml", facts)))
        self.assertNotEqual(self.value("params.mysql_places"), 1)

    def test_a_real_lock_behind_an_event_loop_is_found(self) -> None:
        facts = MYSQL.replace("200, cores: 2", "1, cores: 1")
        self.assertIn("mysql: {places: none}", self.create(locked_row(), self.write("f.yaml", facts)))
        self.assertEqual(self.value("params.mysql_places"), 1)
        self.write("f.yaml", facts.replace("0.3,", "0.3, places: none,"))
        self.assertNotIn("suggest a lock", self.create(locked_row(), "f.yaml"))
        self.assertIsNone(self.value("params.mysql_places"))

    def test_the_queue_of_a_callee_counts_once(self) -> None:
        traces = fan_out()
        self.create(traces, self.write("f.yaml", FACTS + "  page: {cpu_seconds: 0.1, replicas: 1}\n"
                                                         "  thumbs: {cpu_seconds: 4.8, replicas: 1}\n"))
        times = sorted(span.end - span.start for span in traces.spans if not span.parent)
        self.assertAlmostEqual(self.estimates("run.duration=200s")["p50"] / 1e6 / times[len(times) // 2], 1, delta=0.1)

    def test_a_median_between_two_operations_refutes_nothing(self) -> None:
        for slow in (199, 200, 201):
            traces = Traces()
            for number in range(400):
                name, time = ("GET /slow", 20) if number < slow else ("GET /fast", 1)
                traces.add("web", None, SERVER, name, 50 * number, 50 * number + time)
            self.assertNotIn("differs", self.create(traces, self.write("f.yaml", WEB)))
            self.assertEqual([self.value(f"evidence.traced.{key}") for key in ("p50", "p90")], [None, "20ms"])

    def test_a_model_that_misses_its_traces_gives_no_capacity(self) -> None:
        """The facts allow one connection, and the traces have two queries at once."""
        traces = web()
        for root in traces.spans * 2:
            traces.add("web", root, CLIENT, "SELECT", root.start + 0.1, root.end - 0.1, {"db.system": "mysql"})
        facts = MYSQL.replace("tickets", "web").replace("50", "1").replace("0.36", "0.08")
        self.create(traces, self.write("f.yaml", facts), status=(0, 3))
        self.assertIsNone(self.plan(status=(3,)).get("load"))


class HiddenLock(Folder):
    def setUp(self) -> None:
        """Requests arrive 100 ms apart, so the traces cannot show that they would wait for each other."""
        super().setUp()
        traces = Traces()
        for number in range(200):
            at, held = 100 * number, 8 + number / 50
            root = traces.add("tickets", None, SERVER, "POST /seats", at, at + held + 0.6)
            traces.add("tickets", root, CLIENT, "SQL", at + 0.3, at + held + 0.3, {"peer.service": "mysql"})
        self.create(traces, self.write("f.yaml", TICKETS.replace("0.36", "0.12")))

    def test_a_wait_with_unknown_places_gives_an_upper_bound(self) -> None:
        answer = self.plan(seconds=4, status=(0, 3))
        self.assertTrue(answer["upper_bound"])
        self.assertIn("mysql", str(answer["unknown_waits"]))

    def test_a_load_test_gives_the_places(self) -> None:
        self.calibrate(self.write("m.csv", LOCK_LADDER))
        answer = self.plan(CALIBRATED)
        self.assertTrue(0.8 * LOCK_CAPACITY < answer["load"] < 80, answer["load"])
        self.assertFalse(answer.get("upper_bound"))

    @not_in_sample
    def test_a_fact_gives_the_places(self) -> None:
        self.create(self.read("traces.json"), self.write("f.yaml", self.read("f.yaml") + "  mysql: {places: 1}"))
        self.assertAlmostEqual(self.plan()["load"] / LOCK_CAPACITY, 1, delta=0.2)


class LoadTests(Folder):
    """By its facts, web takes about 750/s."""

    has_searched = False  # the sample searches one capacity in each test

    def setUp(self) -> None:
        super().setUp()
        self.create(web(), self.write("f.yaml", WEB))
        self.write("x.yaml", re.sub(r"duration: \w+", "duration: 60s", self.read("x.yaml")))

    def assert_refutes_80(self, *files: str) -> None:
        self.assertRegex(self.calibrate(*files, status=(1, 3)), r"\b50(\.0)?(/[\d.]+)?%")
        if not (IS_SAMPLE and self.has_searched):
            self.assertLess(self.plan(CALIBRATED, 20, (0, 1, 3)).get("load") or 0, 80)
        self.has_searched = True

    def test_failures_in_a_table_count(self) -> None:
        for name in ("errors (%)", "failed requests (%)"):
            self.assert_refutes_80(self.write("m.csv", f"{HEADER},{name}\n20,10,12,0\n40,10,12,0\n80,10,12,50\n"))

    def test_a_load_that_missed_an_objective_is_not_confirmed(self) -> None:
        """The objective allows 1% of errors."""
        self.calibrate(self.write("m.csv", HEADER + ",errors (%)\n40,10,12,0\n80,10,12,1.5\n"), status=(0, 1))
        self.assertLess(self.plan(CALIBRATED, status=(0, 3)).get("load") or 0, 80)

    def test_failed_requests_count_in_each_format(self) -> None:
        requests = [one._replace(status=503) if one.start >= 40_000 and number % 2 else one
                    for number, one in enumerate(steps(20, 40, 80))]
        for name in ("k6.csv", "jmeter.csv", "alb.log", "envoy.log", "haproxy.log", "k6.json", "traefik.log"):
            with self.subTest(name):
                self.assert_refutes_80(self.write(name, logs.log(name, requests)))

    def test_failures_of_locust_count(self) -> None:
        ladder = [(20, 0), (40, 0), (80, 40)]
        self.assert_refutes_80(*(self.write(f"{step[0]}_stats.csv", logs.locust_stats(*step)) for step in ladder))
        self.assert_refutes_80(self.write("history.csv", logs.locust_history(ladder)))

    def test_cumulative_percentiles_of_locust_are_not_those_of_a_step(self) -> None:
        self.calibrate(self.write("history.csv", logs.locust_history([(20, 0), (40, 0)], full=False)))
        self.assertEqual(self.value("evidence.tests", CALIBRATED),
                         [{"load": load, "mean": "10ms", "errors": "0%", "completed": True}
                          for load in ("20/s", "40/s")])

    def test_the_logs_of_two_balancers_add_up(self) -> None:
        self.calibrate(*(self.write(f"{node}.log", logs.log("alb.log", steps(40, 80)[node::2])) for node in (0, 1)))
        self.assertEqual([one["load"] for one in self.value("evidence.tests", CALIBRATED)], ["40/s", "80/s"])

    def test_dropped_iterations_are_load_that_failed(self) -> None:
        dropped = "".join(f"dropped_iterations,{EPOCH * 1000 + at},1,,,,,\n" for at in range(20_000, 40_000, 25))
        self.assert_refutes_80(self.write("k6.csv", logs.log("k6.csv", steps(20, 40)) + dropped))
        dropped = "".join(logs.k6_point("dropped_iterations", at, 1) for at in range(20_000, 40_000, 25))
        self.assert_refutes_80(self.write("k6.json", logs.log("k6.json", steps(20, 40)) + dropped))

    def test_the_summary_of_a_ramp_is_no_steady_load(self) -> None:
        metrics = {"vus": {"value": 1, "min": 1, "max": 400}, "http_reqs": {"count": 18000, "rate": 60},
                   "http_req_failed": {"value": 0.4, "passes": 7200, "fails": 10800},
                   "dropped_iterations": {"count": 9000, "rate": 30}, "http_req_duration": {"med": 10.1, "p(90)": 11.7}}
        self.assertIn("400", self.calibrate(self.write("k6.json", {"metrics": metrics}), status=(3,)))
        self.assertFalse((self.folder / CALIBRATED).exists())

    def test_a_latency_that_no_fit_explains_gives_no_capacity(self) -> None:
        self.calibrate(self.write("m.csv", LOCK_LADDER), status=(1, 3))
        self.assertIsNone(self.plan(CALIBRATED, 20, (3,)).get("load"))

    def test_a_test_that_agrees_keeps_the_capacity(self) -> None:
        self.calibrate(self.write("m.csv", HEADER + ",errors (%)\n20,10,12,0\n40,10,12,0\n80,10,12,0\n"))
        if not IS_SAMPLE:
            self.assertAlmostEqual(self.plan(CALIBRATED, 20)["load"] / 750, 1, delta=0.2)


class Misses(Folder):
    def test_five_milliseconds_matter_only_for_a_tight_limit(self) -> None:
        self.write("m.csv", HEADER + "\n10,15,17\n20,15,18\n")
        facts, short = WEB.replace("replicas: 4", "replicas: 1"), ("--set", "run.duration=100s")
        self.create(web(), self.write("f.yaml", facts.replace("100ms", "300ms")))
        self.assertIn("too small to matter", self.calibrate("m.csv", *short))
        if not IS_SAMPLE:
            self.assertAlmostEqual(self.plan(CALIBRATED, effort=3_000_000)["load"] / 190, 1, delta=0.15)
        self.create(web(), self.write("f.yaml", facts.replace("100ms", "30ms")))
        self.calibrate("m.csv", *short, status=(1,))

    def test_a_route_that_is_nine_times_off_gives_no_capacity(self) -> None:
        """The route has a tenth of the requests, and 8 ms more change no percentile of the whole."""
        traces = web()
        for span in traces.spans[::10]:
            span.name, span.end = "GET /light", span.start + 1
        self.create(traces, self.write("f.yaml", WEB.replace("100ms", "300ms")))
        self.assertIsNone(self.value("evidence.differs"))
        self.write("x.yaml", re.sub(r"(GET_light:  #.*\n)", r"\1        - wait: 8ms\n", self.read("x.yaml")))
        self.assertIsNone(self.plan(status=(3,)).get("load"))
        self.assertIn("of GET_light was 1ms", self.done.stdout)


class Throughput(Folder):
    """900 users without a pause keep one core full. They complete 150/s, so a request needs 6.67 ms."""

    def scenario(self, cpu: str) -> None:
        self.write("x.yaml", one_service(cpu, cores=1))
        self.write("history.csv", logs.locust_history([(150, 0)], full=False).replace(",10.0,", ",6000,"))

    def test_a_saturated_closed_loop_gives_its_throughput(self) -> None:
        self.scenario("1ms to 200ms")
        self.assertIn("its throughput counts", self.calibrate("history.csv", status=(3,)))
        self.assertAlmostEqual(self.likely("params.cpu", CALIBRATED) / 6.67, 1, delta=0.05)

    @not_in_sample
    def test_the_throughput_in_a_table_gives_the_capacity(self) -> None:
        self.scenario("1ms to 200ms")
        self.calibrate(self.write("m.csv", "throughput,p50 (ms)\n150,6000\n"), status=(3,))
        self.napkin("plan", CALIBRATED, "--max", "load", "--json", "-q")
        self.assertAlmostEqual(json.loads(self.done.stdout)["load"] / 145, 1, delta=0.1)

    @not_in_sample
    def test_no_model_is_full_below_a_sustained_load(self) -> None:
        self.scenario("10ms to 20ms")
        self.assertIn("the real system completed 150/s", self.calibrate("history.csv", status=(1,)))
        self.assertIsNone(self.plan(CALIBRATED, status=(3,)).get("load"))


class Mix(Folder):
    def test_the_fit_sends_the_operations_of_the_test(self) -> None:
        """The test sends only quotes. With the mix of the scenario, the median would be that of the pages."""
        self.write("x.yaml", """napkin: 1
name: Mix
regions: {here: {same_zone: {latency: 1us}}}
params: {quote: 5ms to 30ms}
components:
  users:
    kind: clients
    arrivals: {poisson: 20/s}
    requests: [{call: web.GET_page, share: 90%}, {call: web.GET_quote, share: 10%}]
  web: {kind: service, cores: 8, on: {GET_page: [{work: 1ms}], GET_quote: [{work: "{quote}"}]}}
run: {duration: 60s, warm_up: 1s}
""")
        self.calibrate(self.write("k6.csv", logs.log("k6.csv", steps(20, 40))))
        self.assertAlmostEqual(self.likely("params.quote", CALIBRATED), 10, delta=0.5)
        self.assertEqual(self.value("components.users", CALIBRATED), self.value("components.users"))


class Reference(Folder):
    @unittest.skipIf(IS_SAMPLE, "a search without napkin")
    def test_the_simulator_of_the_planted_systems_agrees_with_theory(self) -> None:
        """In an M/M/1 queue that serves 250/s, p99 is ln 100 / (250/s - load)."""
        server = Server("web")
        system = System([server], [Call(server, "GET /", [Work(Time("exponential", 4))])], [1], network=0)
        self.assertAlmostEqual(capacity(system, 80, 250) / (250 - math.log(100) / 0.08), 1, delta=0.05)


main()
