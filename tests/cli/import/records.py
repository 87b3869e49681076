"""records.py NAPKIN [TEST...]: the same requests give the same load and the same times in each format."""

import csv

import logs
from folder import Folder, main
from logs import Request
from spans import EPOCH

STEADY = [Request(100 * number, 12) for number in range(200)]
# The server answers nothing from 5 s to 15 s.
STALLED = [one._replace(takes=15_012 - one.start) if 5000 <= one.start < 15_000 else one for one in STEADY]


class Case(Folder):
    def scenario(self, arrivals: str = "constant: 50/s", step: str = "work: 20ms") -> str:
        return self.write("x.yaml", f"""napkin: 1
name: Replay
regions: {{here: {{same_zone: {{latency: 1us}}}}}}
components:
  users: {{kind: clients, arrivals: {{{arrivals}}}, calls: web.get}}
  web: {{kind: service, cores: 1, on: {{get: [{{{step}}}]}}}}
run: {{seed: 1, warm_up: 0s, duration: 22s}}
""")

    def arrived(self, name: str, text: object, key: str = "trace") -> int:
        return self.replay(f"{key}: {self.write(name, text)}")

    def replay(self, arrivals: str) -> int:
        self.scenario(arrivals)
        self.replayed = self.estimates()
        return sum(int(row[3]) for row in csv.reader(self.read("out/series.csv").splitlines()) if row[0] == "get")

    def assert_all_take(self, milliseconds: float, name: str, text: str) -> None:
        self.scenario(step=f"wait: {{empirical: {self.write(name, text)}}}")
        estimates = self.estimates()
        for measure in ("mean", "p99"):
            self.assertAlmostEqual(estimates[measure] / 1e6 / milliseconds, 1, delta=0.02)


class Requests(Case):
    def test_a_stall_of_the_server_is_no_burst_of_the_users(self) -> None:
        """Requests arrive 100 ms apart, so none waits for the 20 ms of another."""
        for name in sorted(logs.FORMATS.keys() - {"traefik.log"}):
            with self.subTest(name):
                self.assertEqual(self.arrived(name, logs.log(name, STALLED)), 200)
                self.assertLess(self.replayed["p99"], 21e6)

    def test_k6_stamps_whole_seconds_by_default(self) -> None:
        self.assertEqual(self.arrived("k6.csv", logs.K6 + "".join(logs.k6(one, 1000) for one in STALLED)), 200)
        self.assertLess(self.replayed["p99"], 100e6)

    def test_traefik_stamps_the_start_in_whole_seconds(self) -> None:
        self.assertEqual(self.arrived("traefik.log", logs.log("traefik.log", STALLED)), 200)
        self.assertLess(self.replayed["p99"], 100e6)

    def test_failed_requests_arrive_too(self) -> None:
        for name in logs.FORMATS:
            with self.subTest(name):
                self.assertEqual(self.arrived(name, logs.log(name, [Request(0, 3, 503), *STEADY[1:]])), 200)

    def test_each_format_gives_the_durations(self) -> None:
        for name in logs.FORMATS:
            with self.subTest(name):
                self.assert_all_take(12, name, logs.log(name, STEADY))

    def test_minus_one_is_no_duration(self) -> None:
        self.assert_all_take(12, "elb.log", logs.log("elb.log", STEADY + [Request(50, 3, 503)] * 50))

    def test_a_websocket_is_no_request(self) -> None:
        for name in ("envoy.log", "haproxy.log", "nginx.jsonl", "envoy.jsonl", "traefik.log", "traefik.jsonl"):
            with self.subTest(name):
                self.assert_all_take(12, name, logs.log(name, [*STEADY, Request(50, 600_000, 101)]))

    def test_a_probe_is_no_request(self) -> None:
        others = [Request(50, 1, agent=agent) for agent in ("kube-probe/1.31", "Envoy/HC", "PrometheusBrowser/1")]
        for name in logs.OF_SERVERS:
            with self.subTest(name):
                self.assertEqual(self.arrived(name, logs.log(name, STEADY + others)), 201)

    def test_the_name_in_k6_is_the_operation(self) -> None:
        for name in ("k6.csv", "k6.json"):
            text = logs.log(name, STEADY).replace("GET,http://shop.example/quote", "GET,Price")
            self.write(name, text.replace('"name": "http://shop.example/quote"', '"name": "Price"'))
            with self.subTest(name):
                self.scenario(f'trace: {{file: {name}, operations: {{"GET Price": price}}}}')
                self.write("x.yaml", self.read("x.yaml").replace(
                    "calls: web.get", "requests: [{call: web.get, as: price}, {call: web.get, as: other}]"))
                self.napkin("validate", "x.yaml")

    def test_containers_add_prefixes_and_other_lines(self) -> None:
        for name in ("envoy.log", "haproxy.log", "envoy.jsonl", "traefik.log", "traefik.jsonl"):
            for prefix in ("proxy-1  | ", "2026-01-01T00:00:00.123456789Z stdout F "):
                with self.subTest(name + prefix):
                    lines = ["starting the proxy", *logs.log(name, STEADY).splitlines()]
                    self.assert_all_take(12, name, "".join(f"{prefix}{line}\n" for line in lines))

    def test_a_pattern_joins_the_files_of_several_nodes(self) -> None:
        self.write("logs/a.log", logs.log("alb.log", STEADY[::2]))
        self.write("logs/b.log", logs.log("alb.log", STEADY[1::2]))
        self.assertEqual(self.replay('trace: "logs/*.log"'), 200)
        self.assertLess(self.replayed["p99"], 21e6)

    def test_other_lines_of_a_log_are_no_requests(self) -> None:
        slow = Request(50, 900)
        for name, line in (("istio.log", logs.istio(slow, "outbound|80||stock.prod.svc.cluster.local")),
                           ("envoy.log", logs.envoy(slow).replace('"GET /quote HTTP/1.1" 200', '"- - -" 0')),
                           ("alb.log", logs.alb(slow).replace("https", "wss", 1)),
                           ("haproxy.log", logs.haproxy(slow).replace("GET /quote HTTP/1.1", "<BADREQ>")),
                           ("haproxy.log", "Jan  1 00:00:00 lb haproxy[7]: Proxy web started.\n")):
            with self.subTest(line):
                self.assertEqual(self.arrived(name, line + logs.log(name, STEADY) + line), 200)

    def test_a_transaction_of_jmeter_is_no_request(self) -> None:
        message = '"Number of samples in transaction : 3, number of failing samples : 0"'
        text = logs.JMETER
        for at in range(0, 20_000, 1000):
            text += "".join(logs.jmeter(Request(at + 100 * page, 100), f"page-{page}") for page in range(3))
            text += logs.jmeter(Request(at, 300), "visit", message)
        self.assertEqual(self.arrived("j.csv", text), 60)
        self.assert_all_take(100, "j.csv", text)

    def test_a_redirect_in_jmeter_is_two_requests(self) -> None:
        text = logs.JMETER + "".join(logs.jmeter(Request(at, 20), "home") + logs.jmeter(Request(at, 10, 302), "home-0")
                                     + logs.jmeter(Request(at + 10, 10), "home-1") for at in range(0, 20_000, 100))
        self.assertEqual(self.arrived("j.csv", text), 400)
        self.assert_all_take(10, "j.csv", text)

    def test_requests_without_a_row_of_their_own_get_a_warning(self) -> None:
        batches = logs.JMETER.replace("\n", ",SampleCount\n") + logs.log("no_header.jtl", STEADY).replace("\n", ",5\n")
        dropped = logs.log("k6.csv", STEADY) + f"dropped_iterations,{EPOCH * 1000 + 20_000},1,,,,,\n"
        in_json = logs.log("k6.json", STEADY) + logs.k6_point("dropped_iterations", 20_000, 1)
        for warning, text in (("SampleCount above 1", batches), ("k6 dropped", dropped), ("k6 dropped", in_json)):
            self.assertIn(warning, self.napkin("run", self.scenario(f"trace: {self.write('r.csv', text)}")))

    def test_empirical_takes_the_name_of_a_plain_table(self) -> None:
        self.assert_all_take(7, "times.csv", "latency (ms)\n7\n7\n7\n")

    def test_empirical_warns_of_failed_requests(self) -> None:
        text = f"timeStamp,elapsed,label,success\n{EPOCH}000,7,get,true\n{EPOCH}100,900,get,false\n"
        scenario = self.scenario(step=f"wait: {{empirical: {self.write('times.csv', text)}}}")
        self.assertIn("failed requests; the file has 1", " ".join(self.napkin("validate", scenario).split()))

    def test_another_format_is_refused_by_its_name(self) -> None:
        for cause, text in (
                ("JSON", '{"data": [{"type": "spans", "attributes": {"service": "web"}}]}'),
                ("XML", '<?xml version="1.0"?>\n<testResults version="1.2">\n<httpSample t="9"/>\n</testResults>\n'),
                ("Gatling", f"RUN\tShop\tshop\t{EPOCH}000\t \t3.9.5\nREQUEST\t\thome\t{EPOCH}000\t{EPOCH}012\tOK\t \n"),
                ("wrk", "Running 30s test @ http://shop.example/\n  2 threads and 10 connections\n"),
                ("Locust", logs.locust_stats(20))):
            with self.subTest(cause):
                message = self.napkin("validate", self.scenario(f"trace: {self.write('results', text)}"), status=(2,))
                self.assertRegex(message, f"error: [^=]*{cause}")


class Curves(Case):
    def test_the_history_of_locust_counts_each_request_once(self) -> None:
        """20/s for 21.5 s, with four standard deviations of the Poisson count."""
        for full in (True, False):
            self.assertAlmostEqual(self.arrived("h.csv", logs.locust_history([(20, 0)], full), "curve"), 430, delta=83)

    def test_smoothed_rates_of_locust_get_a_warning(self) -> None:
        history = logs.locust_history([(20, 0)])
        for text in (history, history.replace("Total Request Count", "Other")):
            answer = self.napkin("run", self.scenario(f"curve: {self.write('h.csv', text)}"))
            self.assertEqual("short peaks are too low" in answer, text != history)

    def test_warnings_and_errors_of_prometheus_are_shown(self) -> None:
        data = {"resultType": "matrix", "result": [{"metric": {}, "values": [[EPOCH, "5"], [EPOCH + 20, "5"]]}]}
        for answer in ({"status": "success", "warnings": ["one store is down"], "data": data},
                       {"status": "error", "errorType": "timeout", "error": "one store is down"}):
            self.scenario(f"curve: {{file: {self.write('p.json', answer)}, unit: /s}}")
            self.assertIn("one store is down", self.napkin("run", "x.yaml", status=(0, 2)))


main()
