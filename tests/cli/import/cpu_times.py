"""cpu_times.py NAPKIN [TEST...]: how requests share the cores, and what they cost near the limit."""

import itertools
from collections.abc import Iterable

from exact_traces import light_and_heavy, web
from folder import CALIBRATED, Folder, main, not_in_sample, one_service
from spans import CLIENT, EPOCH, Traces

FULL = 20 * 5**1.25  # 150/s by `busy`; the utilisation law gives 100/s
LOADS = [20] * 6 + [40] * 6 + [60] * 6  # for 20 s each; the traces have the first one


def busy(load: float) -> float:
    """The cores that web uses."""
    return 0.2 * (load / 20)**0.8


def node() -> Traces:
    return web(resource=lambda draw, at: {"telemetry.sdk.language": "nodejs"})


def counter(name: str, rates: Iterable[float], first: int = 0, **labels: str) -> object:
    totals = itertools.accumulate((20 * rate for rate in rates), initial=1000)
    return {"metric": {"__name__": name, "job": "web", "instance": "a", **labels},
            "values": [[EPOCH + 20 * step, str(total)] for step, total in enumerate(totals, first)]}


def pod(loads: list[float], first: int = 0, **labels: str) -> list[object]:
    return [counter("process_cpu_seconds_total", map(busy, loads), first, **labels),
            counter("http_requests_total", loads, first, **labels)]


class Case(Folder):
    def facts(self, of_web: str, others: str = "") -> str:
        return self.write("f.yaml", "sampling: 100%\nlatency_limit: 300ms\n"
                                    f"components: {{web: {{cores: 1, replicas: 1, {of_web}}}, {others}}}")

    def assert_follows_the_law(self, file: str = "x.yaml") -> None:
        self.assertAlmostEqual(self.likely("params.cpu_saving", file), 100 * (1 - 100 / FULL), delta=1.5)


class Threads(Case):
    def test_a_light_request_passes_a_heavy_one_only_with_threads(self) -> None:
        """At 60% load, sharing makes 1 ms 2.5 times as long. In order, it waits 25 ms (Pollaczek and Khinchine)."""
        for threads, mean in ((50, 2.5), (1, 26), ("none", 2.5)):
            with self.subTest(threads):
                self.create(light_and_heavy(), self.facts(f"cpu_seconds: 2, threads: {threads}"))
                self.assertEqual(self.value("components.web.order"), None if threads == 1 else "processor_sharing")
                light = self.estimates("load=120/s", "run.duration=200s")
                self.assertAlmostEqual(light["mean"] / 1e6 / mean, 1, delta=0.2)

    @not_in_sample
    def test_the_threads_are_a_parameter_and_few_of_them_hurt(self) -> None:
        self.create(light_and_heavy(), self.facts("cpu_seconds: 2, threads: 50"))
        self.assertEqual(self.value("params.web_threads"), 50)
        few, many = (self.estimates("load=120/s", "run.duration=100s", f"web_threads={threads}")["p99"]
                     for threads in (2, 50))
        self.assertGreater(few, 5 * many)

    def test_a_database_shares_its_cores_unless_it_is_redis(self) -> None:
        traces = web()
        for root in list(traces.spans):
            for system, start in (("redis", 1), ("mysql", 4)):
                traces.add("web", root, CLIENT, "GET", root.start + start, root.start + start + 2,
                           {"db.system": system})
        self.create(traces, self.facts("cpu_seconds: 2, threads: 1",
                                       "redis: {cpu_seconds: 0.6}, mysql: {cpu_seconds: 0.6, cores: 2}"))
        self.assertEqual([self.value(f"components.{name}.order") for name in ("redis", "mysql")],
                         [None, "processor_sharing"])
        self.assertCountEqual(self.value("evidence.one_thread"), ["web", "redis"])

    @not_in_sample
    def test_no_advice_gives_cores_to_one_thread(self) -> None:
        overload = ("x.yaml", "--set", "load=130/s", "--set", "run.duration=40s", "--set", "run.warm_up=1s")
        self.create(web(), self.facts("cpu_seconds: 4, threads: none"))
        self.assertIn("web.cores=", self.napkin("why", *overload, status=(0, 1)))
        self.create(node(), self.facts("cpu_seconds: 4"))
        for command in (["run"], ["why"], ["plan", "--fix"]):
            with self.subTest(command):
                advice = self.napkin(*command, *overload, status=(0, 1))
                self.assertIn("web.replicas=", advice)
                self.assertNotIn("web.cores=", advice)


class Tables(Case):
    def table(self, *loads: float) -> str:
        return self.write("cpu.csv", "load,cores(web)\n" + "".join(f"{load},{busy(load):.4f}\n" for load in loads))

    @not_in_sample
    def test_one_load_gives_an_assumption_and_asks_for_a_second(self) -> None:
        self.assertIn("CPU time of web at a second load", self.create(node(), self.facts(""), self.table(20, 22)))
        self.assertEqual(self.value("params.cpu_saving"), "0% (0% to 50%)")

    def test_each_form_of_a_table_gives_the_saving(self) -> None:
        for text in ("load,utilisation(web)\n20,20%\n60,48.2%\n", "load,cores(web)\n20/s,0.2\n60/s,0.482\n",
                     "load,seconds,cpu_seconds(web)\n20,30,6\n60,10,4.82\n",
                     "\ufeffCPU of web\r\nLoad;Utilization (web) %\r\n20;20\r\n60;48,2\r\n;\r\n"):
            with self.subTest(text):
                self.create(node(), self.facts(""), self.write("cpu.csv", text))
                self.assert_follows_the_law()
                self.assertIn("(20% to", self.value("params.cpu_saving"))  # as measured at 60/s

    @not_in_sample
    def test_a_constant_cost_saves_nothing_and_a_growing_one_less(self) -> None:
        """The second table has the exponent 1.2, so 76.5/s fill the core."""
        for cores, saving in ((0.6, 0), (0.7474, -31)):
            self.create(node(), self.facts("cpu_seconds: 4"), self.write("cpu.csv", f"load,cores(web)\n60,{cores}\n"))
            self.assertAlmostEqual(self.likely("params.cpu_saving"), saving, delta=1.5)

    def test_a_run_has_the_cpu_time_of_its_utilisation(self) -> None:
        self.create(node(), self.facts(""), self.table(20, 60))
        for load, replicas in (20, 1), (100, 1), (240, 4):
            near = [f"utilisation(web) {sign} {factor * busy(load / replicas):.1%}"
                    for sign, factor in ((">", 0.93), ("<", 1.07))]
            self.napkin("check", "x.yaml", f"--load={load}/s", "--duration=200s", f"--set=web.replicas={replicas}",
                        f"--set=expect={near}")

    def test_calibrate_derives_the_same_saving(self) -> None:
        self.create(node(), self.facts("cpu_seconds: 4"))
        self.calibrate(self.table(40, 60))
        self.assert_follows_the_law(CALIBRATED)

    @not_in_sample
    def test_the_same_table_changes_nothing_the_second_time(self) -> None:
        """At 55% utilisation, an assumed saving would apply only by half, and at 75% not at all."""
        for load, rows in ((55, "20,0.245\n55,0.55"), (75, "30,0.36\n75,0.75")):
            with self.subTest(load):
                self.create(web(load), self.facts("threads: 1"), self.write("cpu.csv", f"load,cores(web)\n{rows}\n"))
                self.calibrate("cpu.csv")
                self.assertAlmostEqual(self.likely("params.cpu_saving", CALIBRATED), self.likely("params.cpu_saving"),
                                       delta=2)

    @not_in_sample
    def test_cpu_times_fit_the_range_of_a_written_scenario(self) -> None:
        self.write("x.yaml", one_service("1ms to 200ms", cores=4))
        for text in ("load,utilisation(web)\n50,8.75%\n100,17.5%\n", "load,cores(web)\n50,0.35\n100,0.7\n"):
            self.calibrate(self.write("cpu.csv", text))
            self.assertAlmostEqual(self.likely("params.cpu", CALIBRATED) / 7, 1, delta=0.05)

    @not_in_sample
    def test_a_wrong_table_is_refused_with_its_cause(self) -> None:
        self.create(node(), self.facts("cpu_seconds: 4"))
        for text, cause in (("load,cores(wbe)\n20,0.2\n", "no component .wbe"),
                            ("load,cpu_seconds(web)\n20,4\n", "add a column seconds"),
                            ("load,utilisation(web)\n20,140%\n", "cpu.csv:2.*100%"),
                            ("load,cores(web)\n20,0\n", "cpu.csv:2.*positive")):
            with self.subTest(text):
                self.assertRegex(self.calibrate(self.write("cpu.csv", text), status=(2,)), cause)
                self.assertRegex(self.create(node(), "f.yaml", "cpu.csv", status=(2,)), cause)


class Metrics(Case):
    def export(self, *series: object, traces: Traces | None = None) -> None:
        self.create(traces or node(),
                    self.write("m.json", {"status": "success", "data": {"resultType": "matrix", "result": series}}))
        self.assertIsNone(self.value("unknown"))
        self.assert_follows_the_law()

    @not_in_sample
    def test_traces_and_one_export_are_enough_for_a_plan(self) -> None:
        self.export(*pod(LOADS))
        self.assertAlmostEqual(self.plan()["load"] / FULL, 0.9, delta=0.1)

    def test_the_counters_give_the_sampling_and_the_replicas(self) -> None:
        self.export(*pod(LOADS), *pod(LOADS, instance="b"), counter("http_requests_total", [5] * 18, route="/healthz"))
        self.assertEqual((self.value("params.load"), self.value("components.web.replicas")), ("40/s", 2))

    @not_in_sample
    def test_gauges_give_the_threads_and_the_cores(self) -> None:
        gauges = [{"metric": {"__name__": name, "job": "web"}, "values": [[EPOCH, value]]}
                  for name, value in (("tomcat_threads_config_max_threads", "200"), ("system_cpu_count", "2"))]
        self.export(*gauges, counter("process_cpu_seconds_total", [2 * busy(load) for load in LOADS]),
                    counter("http_server_requests_seconds_count", [2 * load for load in LOADS]), traces=web())
        self.assertEqual((self.value("params.web_threads"), self.value("components.web.cores")), (200, 2))

    @not_in_sample
    def test_a_series_that_rests_during_the_traces_counts_at_other_times(self) -> None:
        self.export(pod(LOADS)[0], counter("http_requests_total", [20] * 18, code="200"),
                    counter("http_requests_total", [load - 20 for load in LOADS], code="201"))

    def test_a_pod_of_a_later_peak_is_no_traced_replica(self) -> None:
        self.export(*pod(LOADS), *pod([60] * 6, first=12, instance="b"))
        self.assertEqual((self.value("components.web.replicas"), self.value("cpu_measured_at.web")), (1, "20.0%"))

    def test_requests_of_later_pods_are_no_saving(self) -> None:
        loads = [20] * 20 + LOADS
        self.export(pod(loads)[0], pod([60] * 6, first=32, instance="b")[0],
                    counter("http_requests_total", loads[:32] + [120] * 6))


main()
