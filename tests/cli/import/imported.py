"""imported.py NAPKIN SOURCE [--long | --search]: from traces, facts and load tests to a capacity.

With an option, only the capacities of the two measured stacks are checked, with runs of full length. --long tries the
two bounds of each tolerance. --search lets `plan` find the capacities, which takes several times as long.
"""

import gzip
import json
import pathlib
import random
import re
import sys
import unittest

from folder import Folder
from spans import CLIENT, CONSUMER, EPOCH, PRODUCER, SERVER, attributes

STACKS = pathlib.Path(sys.argv[2]).resolve() / "tests/data/stacks"
POSTGRES = {"db.system": "postgresql", "server.address": "pg"}


def span(service, name, start, length, *children, kind=SERVER, failed=False, tags=None):
    """Times are in milliseconds from the start of the trace."""
    return dict(service=service, name=name, start=start, length=length, children=children, kind=kind, failed=failed,
                tags=tags or {})


def flat(roots):
    """The spans with identifiers, and times in microseconds. A trace starts every 100 ms."""
    spans = []

    def add(one, trace, parent):
        own = f"{len(spans) + 10:016x}"
        spans.append({**one, "trace": f"{trace + 1:032x}", "id": own, "parent": parent,
                      "at": EPOCH * 10**6 + trace * 100_000 + round(one["start"] * 1000),
                      "us": round(one["length"] * 1000)})
        for child in one["children"]:
            add(child, trace, own)
    for number, root in enumerate(roots):
        add(root, number, "")
    return spans


def otlp(spans):
    return "".join(json.dumps({"resourceSpans": [{
        "resource": {"attributes": attributes({"service.name": one["service"]})},
        "scopeSpans": [{"spans": [{
            "traceId": one["trace"], "spanId": one["id"], "parentSpanId": one["parent"].upper(), "name": one["name"],
            "kind": one["kind"], "startTimeUnixNano": str(one["at"] * 1000), "attributes": attributes(one["tags"]),
            "endTimeUnixNano": str((one["at"] + one["us"]) * 1000), "status": {"code": 2 * one["failed"]}}]}]}]}) + "\n"
        for one in spans)


def jaeger(spans):
    return json.dumps({"data": [{"spans": [{
        "traceID": one["trace"], "spanID": one["id"], "operationName": one["name"], "startTime": one["at"],
        "duration": one["us"], "processID": "p" + one["service"],
        "references": [{"refType": "CHILD_OF", "spanID": one["parent"]}] if one["parent"] else [],
        "tags": [{"key": key, "value": value} for key, value in
                 {**one["tags"], "span.kind": "server" if one["kind"] == SERVER else "client"}.items()]}
                                           for one in spans],
        "processes": {"p" + one["service"]: {"serviceName": one["service"]} for one in spans}}]})


def zipkin(spans):
    return json.dumps([{
        "traceId": one["trace"], "id": one["id"], "parentId": one["parent"], "name": one["name"],
        "timestamp": one["at"],
        "duration": one["us"], "kind": "SERVER" if one["kind"] == SERVER else "CLIENT", "tags": one["tags"],
        "localEndpoint": {"serviceName": one["service"]}} for one in spans])


def query(start, length, name="SELECT items", service="web"):
    return span(service, name, start, length, kind=CLIENT, tags=POSTGRES)


ITEM = span("web", "item", 0, 32, query(1, 30))
ITEM_FACTS = """sampling: 10%
components:
  web: {cpu_seconds: 0.2, threads: 1, replicas: 1, pools: {pg: 8}}
  pg: {cpu_seconds: 0.2, cores: 4}
"""
COMPOSE = """services:
  proxy: {image: "nginx:1.25", depends_on: [web]}
  web: {image: shop/web, deploy: {replicas: 3, resources: {limits: {cpus: "2"}}}, depends_on: [db, cache]}
  db: {image: "postgres:15", cpus: 4}
  cache: {image: "redis:7"}
  events: {image: "bitnami/kafka:3.7"}
  carts: {image: "cassandra:4"}
"""
KUBERNETES = """apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  template:
    spec:
      containers:
        - {name: web, image: shop/web, resources: {limits: {cpu: 2000m}, requests: {cpu: 500m}},
           readinessProbe: {periodSeconds: 7}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
spec:
  scaleTargetRef: {name: web}
  minReplicas: 2
  maxReplicas: 9
  metrics: [{resource: {name: cpu, target: {averageUtilization: 80}}}]
"""
QUEUE = """napkin: 1
name: Queue
regions: {here: {same_zone: {latency: 1us}}}
components:
  users: {kind: clients, arrivals: {poisson: 50/s}, calls: web.page}
  web: {kind: service, cores: 1, on: {page: [{work: {exponential: 1ms to 6ms}}]}}
run: {duration: 60s, warm_up: 1s}
"""


class Case(Folder):
    def init(self, traces, *facts, status=(0,)):
        traces = self.write("t.jsonl", otlp(flat(traces))) if isinstance(traces, list) else traces
        given = [word for file in facts for word in ("--facts", file)]
        return self.napkin("init", "x", "--force", "--from-traces", traces, *given, status=status)

    def simulated(self, seconds=40):
        """The estimates of a run, by operation."""
        self.napkin("run", "x.yaml", "--out", "out", "--force", "--set", f"run={{duration: {seconds}s, warm_up: 2s}}",
                    status=(0, 3))
        return {one["name"]: {value["name"]: value["value"] for value in one["estimates"]}
                for one in json.loads(self.read("out/result.json"))["operations"]}

    def takes(self, traces, milliseconds, *parts):
        """All requests take this time, and the scenario has these parts."""
        self.assertIn("within 15%", self.init(traces))
        estimates = next(iter(self.simulated().values()))
        for name in ("p50", "p99"):
            self.assertAlmostEqual(estimates[name] / 1e6 / milliseconds, 1, delta=0.02)
        for part in parts:
            self.assertIn(part, self.read("x.yaml"))


class Structure(Case):
    def test_parallel_calls_stay_parallel(self):
        self.takes([span("web", "search", 0, 22, *[span("shard", "query", 1, 20)] * 8)] * 2, 22,
                   "for_each: 8, at_once: 8")

    def test_a_limit_of_parallel_calls_stays(self):
        calls = [span("shard", "query", 1 + 20 * (number // 3), 20) for number in range(8)]
        self.takes([span("web", "search", 0, 62, *calls)] * 2, 62, "for_each: 8, at_once: 3")

    def test_stages_keep_their_order(self):
        calls = [span(name, "do", start, 50) for name, start in (("auth", 1), ("ads", 51), ("feed", 51), ("log", 101))]
        self.takes([span("web", "page", 0, 152, *calls)] * 2, 152)
        self.assertRegex(self.read("x.yaml"), r"(?s)auth\.do.*parallel.*((ads|feed)\.do.*){2}log\.do")

    def test_calls_that_exclude_each_other(self):
        self.takes([span("web", "pay", 0, 52, span(name, "charge", 1, 50)) for name in ("card", "wallet")], 52,
                   "share: 50%")

    def test_a_user_does_not_wait_for_a_consumer(self):
        mail = span("mailer", "orders process", 30, 400, kind=CONSUMER)
        self.takes([span("web", "order", 0, 10, span("web", "orders publish", 8, 1, mail, kind=PRODUCER))] * 2, 10,
                   "kind: queue", "call: mailer.process_orders",
                   "mailer: cpu_seconds, threads, cores, replicas, workers")

    def test_a_long_request_has_no_timeout(self):
        self.takes([span("reports", "export", 0, 1500)] * 2, 1500)

    def test_a_database_becomes_a_component(self):
        self.takes([ITEM] * 2, 32, "call: pg.SELECT_items", "wait: 30ms")

    def test_a_second_visit_is_no_recursion(self):
        inner = span("gateway", "GET", 4, 22, span("stock", "count", 6, 18))
        self.takes([span("gateway", "GET", 0, 30, span("shop", "cart", 2, 26, inner))] * 2, 30)

    def test_the_network_comes_from_the_spans(self):
        calls = [span("web", "GET", 0.1 + 0.2 * number, 0.2, span("cache", "get", 0.18 + 0.2 * number, 0.04),
                      kind=CLIENT)
                 for number in range(10)]
        self.takes([span("web", "page", 0, 2.2, *calls)] * 2, 2.2, "latency: 80us", "repeat: 10")

    def test_starts_in_whole_milliseconds_are_no_overlap(self):
        self.takes([span("web", "page", 0, 3.3, query(1, 0.7, "first"), query(1, 0.8, "second"))] * 2, 3.3)
        self.assertNotIn("parallel", self.read("x.yaml"))

    def test_failures_keep_their_share(self):
        self.init([span("web", "pay", 0, 10, span("bank", "charge", 1, 5, failed=failed), failed=failed)
                   for failed in (True, False, False, False)] * 2)
        self.assertAlmostEqual(self.simulated(200)["pay"]["error_ratio"], 0.25, delta=0.03)  # three standard errors

    def test_a_tolerated_failure_fails_no_request(self):
        self.takes([span("web", "page", 0, 10, span("ads", "pick", 1, 5, failed=failed)) for failed in (True, False)],
                   10)

    def test_a_callee_that_fails_for_other_callers_fails_no_request(self):
        self.init([span("web", name, 0, 10, span("ads", "pick", 1, 5, failed=failed), failed=failed)
                   for name, failed in (("page", False), ("buy", True))])
        self.assertEqual(self.simulated()["page"]["error_ratio"], 0)

    def test_a_timeout_comes_from_the_failed_calls(self):
        def page(length):
            call = span("web", "GET", 1, min(length, 200), span("ads", "pick", 1, length), kind=CLIENT,
                        failed=length > 200)
            return span("web", "page", 0, min(length, 200) + 2, call, failed=length > 200)
        self.assertIn("within 15%", self.init([page(length) for length in (10, 10, 10, 700) * 4]))
        self.assertIn("timeout: 200ms", self.read("x.yaml"))

    def test_two_speeds_stay(self):
        self.init([span("web", "image", 0, 100 if number % 5 == 0 else 5) for number in range(10)])
        image = self.simulated()["image"]
        self.assertEqual((round(image["p50"] / 1e6), round(image["p90"] / 1e6)), (5, 100))

    def test_names_with_identifiers_form_one_operation(self):
        words = ["".join(random.Random(number).choices("ghijklmn", k=9)) for number in range(60)]
        names = [f"GET /users/{number}" for number in range(1100)] + [f"GET /tags/{word}" for word in words]
        self.init([span("магазин", name, 0, 5) for name in names + ["com.example." * 20 + "List"]])
        self.assertEqual(re.findall(r"call: service\.(GET\w+)", self.read("x.yaml")), ["GET_users_id", "GET_tags_name"])

    def test_a_transaction_holds_its_connection(self):
        connect = span("web", "HikariDataSource.getConnection", 1, 0.05, kind=1)
        self.init([span("web", "item", 0, 42, connect, query(2, 5), query(35, 5, "COMMIT"))] * 200,
                  self.write("f.yaml", ITEM_FACTS))
        self.assertRegex(self.read("x.yaml"), r"(?s)one connection.*SELECT_items.*COMMIT.*\n {12}- wait")
        self.assertNotIn("getConnection", self.read("x.yaml"))

    def test_a_difference_is_reported(self):
        """One connection cannot serve two queries at once, as the traces show."""
        self.write("f.yaml", "components: {web: {pools: {pg: 1}}}")
        report = self.init([span("web", "item", 0, 12, query(1, 10), query(1, 10))] * 2, "f.yaml")
        self.assertRegex(report, r"item differs from its 2 traces: p50 by \+8\d%")


class Files(Case):
    def scenario(self, name):
        self.init(name)
        return self.read("x.yaml")

    def test_all_formats_give_one_scenario(self):
        spans = flat([span("web", "page", 0, 40, span("stock", "count", 1, 5), query(7, 30))] * 3)
        expected = self.scenario(self.write("otlp.jsonl", otlp(spans)))
        batches = [json.loads(line)["resourceSpans"][0] for line in otlp(spans).splitlines()]
        texts = {"jaeger": jaeger(spans), "zipkin": zipkin(spans), "tempo": json.dumps({"batches": batches}, indent=1),
                 "v3": json.dumps({"result": {"resourceSpans": batches}}),
                 "metrics": '{"resourceMetrics": []}\n' + otlp(spans)}
        for name, text in texts.items():
            self.assertEqual(self.scenario(self.write(name, text)), expected, name)
        (self.folder / "many").mkdir()
        self.write("many/first.json", otlp(spans[:4]))
        (self.folder / "many/second.json.gz").write_bytes(gzip.compress(otlp(spans[4:]).encode()))
        self.assertEqual(self.scenario("many"), expected)

    def test_bad_spans_are_counted(self):
        spans = flat([ITEM] * 4)
        spans[7]["parent"] = "ffff"
        cycle = {**spans[0], "id": "aa", "parent": "aa"}
        backwards = {**spans[0], "id": "bb", "us": -5}
        report = self.init(self.write("t", otlp(spans + spans[:3] + [cycle, backwards]) + '{"resourceSpans": [{"res'))
        for part in ("3 duplicate spans", "2 impossible spans", "1 span with a missing parent", "ends within line 14"):
            self.assertIn(part, report)
        self.assertIn("load: 10/s", self.read("x.yaml"))
        self.assertNotIn("branch", self.read("x.yaml"))

    def test_broken_files_get_their_place(self):
        for text, message in ((otlp(flat([ITEM])) + '{"a": x}\n', "t:3:7: error"), ("[" * 9999, "more than 64 levels"),
                              (COMPOSE, "found a Compose file"), ("", "no spans"),
                              ('{"data": [', "the file is incomplete")):
            self.assertIn(message, self.init(self.write("t", text), status=(2,)))
        self.assertFalse((self.folder / "x.yaml").exists())


class Facts(Case):
    def test_no_capacity_rests_on_a_placeholder(self):
        self.init([ITEM] * 200)
        self.assertIn("web: cpu_seconds, threads, cores, replicas, pool for pg",
                      self.napkin("plan", "x.yaml", "--max", "load", status=(3,)))
        self.assertIn("      pg: unknown", self.read("x.facts.yaml"))
        self.init("t.jsonl", "x.facts.yaml",
                  self.write("f.yaml", ITEM_FACTS.replace("{cpu_seconds: 0.2, cores: 4}", "{}")))
        screen = self.napkin("run", "x.yaml", "--set", "run.duration=20s")
        self.assertIn("It lacks pg: cpu_seconds, cores", screen)
        self.assertNotIn("full at", screen)

    def test_facts_give_the_limit(self):
        """Eight connections for 30 ms each serve 267 requests a second."""
        self.assertIn("within 15%", self.init([ITEM] * 200, self.write("f.yaml", ITEM_FACTS)))
        self.assertIn("load: 100/s", self.read("x.yaml"))
        self.assertRegex(self.napkin("run", "x.yaml", "--set", "run.duration=60s"), r"pg_pool.* full at about 2[67]0/s")

    def test_mistakes_in_facts(self):
        for old, new, message in (("threads", "thread", 'f.yaml:3:27: error: unknown fact "thread"'),
                                  ("  pg:", "  db:", 'no component "db"'),
                                  ("0.2, threads", "30, threads", "web has used 1.5 cores")):
            self.assertIn(message,
                          self.init([ITEM] * 200, self.write("f.yaml", ITEM_FACTS.replace(old, new)), status=(2,)))

    def test_manifests_alone_give_a_skeleton(self):
        self.napkin("init", "x", "--facts", self.write("compose.yaml", COMPOSE))
        self.assertRegex(self.read("x.yaml"),
                         r"(?s)kind: balancer.*replicas: 3.*cores: 2.*kind: sql.*cores: 4.*kind: cache")
        self.assertEqual(self.simulated(10)["request"]["error_ratio"], 0)
        self.napkin("plan", "x.yaml", "--max", "load", status=(3,))

    def test_manifests_and_prometheus_complete_the_traces(self):
        def answer(start):
            series = [{"metric": {"__name__": "container_cpu_usage_seconds_total", "pod": f"web-5d8-{pod}"},
                       "values": [[start + time, str(7 + time / 200)] for time in (0, 10, 20)]} for pod in "ab"]
            series.append({"metric": {"__name__": "kube_deployment_status_replicas", "deployment": "web"},
                           "values": [[start, "2"]]})
            return self.write("p.json",
                              json.dumps({"status": "success", "data": {"resultType": "matrix", "result": series}}))
        self.write("f.yaml",
                   "sampling: 0.1\ncomponents: {web: {threads: 50, pools: {pg: none}}, pg: {unlimited: true}}")
        self.assertIn("within 15%", self.init([ITEM] * 200, self.write("k.yaml", KUBERNETES), answer(EPOCH), "f.yaml"))
        for part in ("0.2 CPU seconds (p.json)", "replicas: 2  # p.json", "cores: 2  # k.yaml:1", "every: 7s",
                     "keep: 400m", "to: 9",
                     "web_threads: 50", '{name: threads, max: "{web_threads}"}'):
            self.assertIn(part, self.read("x.yaml"))
        self.assertNotIn("unknown:", self.read("x.yaml"))
        self.assertIn("no sample is from the time", self.init("t.jsonl", answer(EPOCH - 9999), status=(2,)))

    def test_a_cpu_time_from_a_low_load_gives_a_lower_bound(self):
        self.write("x.yaml", QUEUE.replace("1ms to 6ms", "4ms").replace("60s", "10s") + "cpu_measured_at: {web: 20%}\n")
        self.assertRegex(self.napkin("plan", "x.yaml", "--max", "load"), r"Caveat The capacity is at least \d+/s")
        self.assertIn("no component",
                      self.napkin("validate", "x.yaml", "--set", "cpu_measured_at={wb: 20%}", status=(2,)))


def workload(replicas, space="", name="web", kind="Deployment", container=""):
    return f"""---
apiVersion: apps/v1
kind: {kind}
metadata: {{name: {name}, namespace: "{space}"}}
spec:
  replicas: {replicas}
  template: {{spec: {{containers: [{{image: shop/web, {container}}}]}}}}
"""


class Manifests(Case):
    def skeleton(self, *texts, status=(0,)):
        given = [word for name, text in zip("ab", texts) for word in ("--facts", self.write(f"{name}.yaml", text))]
        return self.napkin("init", "x", "--force", *given, status=status)

    def test_two_programs_of_one_name_are_a_question_with_both_places(self):
        for first, second, line in ((workload(20, "production"), workload(1, "staging"), 4),
                                    (workload(20), workload(1, "staging"), 4),
                                    (workload(20), workload(1, kind="StatefulSet"), 4),
                                    (workload(20), "services: {web: {}}", 1),
                                    ("name: shop\n\n\nservices: {web: {}}", "name: blog\nservices: {web: {}}", 2)):
            self.assertRegex(self.skeleton(first, second), f'Which "web" .* in a.yaml:4 .* in b.yaml:{line} .* rename')
            self.assertIn("web: replicas", self.value("unknown"))
        both = self.write("k.yaml", workload(20, "production") + workload(1, "staging"))
        self.assertRegex(self.init([ITEM] * 20, both), "production.* k.yaml:4 .replicas 20.*staging.* k.yaml:11 ")
        self.assertIn("replicas", self.value("unknown")[1])

    def test_an_override_is_named_and_cited(self):
        self.assertIn("b.yaml:2: web replaces that of a.yaml:2", self.skeleton(workload(20), workload(3, "default")))
        self.assertIn("replicas: 3  # b.yaml:2", self.read("x.yaml"))
        self.assertIn("b.yaml:1: 3 overrides 20 of web in a.yaml:1",
                      self.skeleton("services: {web: {scale: 20, cpus: 2}}", "services: {web: {scale: 3}}"))
        self.assertRegex(self.read("x.yaml"), "replicas: 3  # b.yaml:1\n.*the limit is 2 in a.yaml:1")

    def test_an_autoscaler_acts_in_its_own_namespace(self):
        scaler = KUBERNETES.split("---")[1] + "metadata: {namespace: staging}\n"
        for space, replicas in (("production", 20), ("staging", 2)):
            self.skeleton(workload(20, space, container="resources: {limits: {cpu: 1}}"), scaler)
            self.assertIn(f"replicas: {replicas} ", self.read("x.yaml"))

    def test_no_number_is_rounded_or_cut(self):
        for text, place in ((workload(2.5), "6:13"), (workload(-1), "6:13"), (workload("2000m"), "6:13"),
                            (workload("[2]"), "6:13"), ("services: {web: {scale: 0.4}}", "1:25"),
                            ("services: {web: {cpus: -1}}", "1:24"), ("services: {web: {deploy: 3}}", "1:26"),
                            ("services: {web: {replicas: 3}}", "1:18"),
                            ("services: {web: {scale: 2, deploy: {replicas: 3}}}", "1:47"),
                            (KUBERNETES.replace("Seconds: 7", "Seconds: 0.5"), "9:44"),
                            (KUBERNETES.replace("minReplicas: 2", "minReplicas: 1.5"), "15:16"),
                            (KUBERNETES.replace("maxReplicas: 9", "maxReplicas: 1"), "16:16")):
            self.assertRegex(self.skeleton(text, status=(2,)), f"^a.yaml:{place}: error: ")

    def test_zero_has_the_meaning_that_kubernetes_gives_it(self):
        self.assertIn('a.yaml:6:13: error: "web" has 0 replicas', self.skeleton(workload(0), status=(2,)))
        self.assertIn("a.yaml:6: web has 0 replicas", self.skeleton(workload(0) + workload(1, name="api")))
        self.assertNotIn("web", self.read("x.yaml"))
        self.skeleton(workload(2, container="readinessProbe: {periodSeconds: 0, failureThreshold: 0}"))
        self.assertIn("{every: 10s, timeout: 1s, failures: 3}", self.read("x.yaml"))

    def test_a_limit_of_the_scenario_is_reported_at_the_manifest(self):
        text = self.skeleton("services:\n  db:\n    image: postgres\n    deploy: {replicas: 20}\n", status=(2,))
        self.assertRegex(text, "^a.yaml:4:24: error: components.db.replicas .* 20 is too high")
        self.assertNotIn("x.yaml", text)
        facts = self.write("f.yaml", ITEM_FACTS.replace("0.2, threads", "30, threads"))
        self.assertIn("f.yaml:3:22: error: web has used", self.init([ITEM] * 200, facts, status=(2,)))

    def test_each_known_image_gives_a_valid_scenario(self):
        images = "patroni postgres mysql redis memcached kafka rabbitmq cassandra etcd mongo nginx haproxy envoy"
        for replicas in (1, 2, 3):
            self.skeleton("services:\n" + "".join(f"  {one}: {{image: {one}, scale: {replicas}}}\n"
                                                  for one in images.split()))
            self.assertIn("etcd:\n    kind: sql\n    like: etcd", self.read("x.yaml"))

    def test_a_workload_of_another_kind_is_named(self):
        self.assertIn('b.yaml:2: the kind "deployment" is left out',
                      self.skeleton(workload(1), workload(2, name="api", kind="deployment")))

    def test_a_document_without_a_kind_is_named(self):
        autoscaler = "apiVersion: autoscaling/v2\nspec: {scaleTargetRef: {name: web}, maxReplicas: 9}\n"
        self.assertIn("b.yaml:1: a document without a kind is left out", self.skeleton(workload(1), autoscaler))

    def test_a_misspelt_kind_is_named(self):
        for kind, is_named in (("HorizontalPodAutoScaler", True), ("Servcie", True), ("ServiceAccount", False)):
            said = self.skeleton(workload(1), f"apiVersion: v1\nkind: {kind}\n")
            self.assertEqual(f'b.yaml:1: the kind "{kind}" is left out' in said, is_named, said)

    def test_a_document_may_begin_on_the_line_of_its_separator(self):
        self.skeleton("--- {services: {web: {scale: 4}}}\n")
        self.assertIn("replicas: 4  # a.yaml:1", self.read("x.yaml"))

    def test_dependencies_become_calls_without_a_loop(self):
        self.skeleton("services: {a: {depends_on: [c, b]}, b: {depends_on: [c]}, c: {depends_on: [a, c]}}")
        self.assertEqual(re.findall(r"call: (\w)\.", self.read("x.yaml")), ["a", "b", "c"])  # a guess counts once

    def test_series_of_two_namespaces_are_not_added(self):
        def answer(*series):
            result = [{"metric": {"__name__": "kube_deployment_status_replicas", "deployment": "web",
                                  "namespace": space}, "values": [[EPOCH, str(value)]]} for space, value in series]
            return self.write("p.json", json.dumps({"data": {"resultType": "matrix", "result": result}}))
        self.assertIn('web has series in the namespaces "production" and "staging"',
                      self.init([ITEM] * 20, answer(("production", 20), ("staging", 1))))
        self.assertIn("replicas", self.value("unknown")[1])
        self.assertIn("has the value -2", self.init("t.jsonl", answer(("production", -2)), status=(2,)))
        self.assertRegex(self.init("t.jsonl", answer(("production", 20), ("production", 1))), "open: 20 .* or 1 ")
        self.assertIn("replicas", self.value("unknown")[1])

    def test_a_component_has_its_facts_once(self):
        facts = self.write("f.yaml", "components:\n  my-web: {cores: 1}\n  my_web: {cores: 2}\n")
        self.assertIn("f.yaml:3:3: error: line 2 also names",
                      self.init([span("my-web", "item", 0, 32)] * 20, facts, status=(2,)))


class Calibration(Case):
    """The time in an M/M/1 queue is exponential, with the mean 1 / (250/s - load) for 4 ms of work."""

    def fitted(self, measured, *options, status=(0,)):
        report = self.napkin("calibrate", self.write("x.yaml", QUEUE), "--force", "--measured", measured, *options,
                             status=status)
        self.work = float(re.search(r"exponential: ([\d.]+)ms", self.read("x.calibrated.yaml"))[1])
        return report

    def test_a_table_gives_the_work_and_tests_it(self):
        rows = "".join(f"{load};{693 / (250 - load):.2f};{2303 / (250 - load):.2f}\n" for load in (50, 100, 150))
        report = self.fitted(self.write("m.csv", "Load (1/s);p50 (ms);p90 (ms)\n" + rows))
        self.assertAlmostEqual(self.work, 4, delta=0.3)
        self.assertLess(int(re.search(r"not fitted, the mean error is (\d+)%", report)[1]), 15)
        self.assertIn("does not explain", self.fitted(self.write("m.csv", "load,p50_ms\n50,3.5\n150,70\n"),
                                                      "--fit-up-to", "60/s", status=(1,)))
        self.assertIn("unconfirmed", self.fitted(self.write("m.csv", "load,p50_ms\n50,3.5\n"), status=(3,)))

    def test_requests_of_k6_and_jmeter_form_steps(self):
        draw, requests, now = random.Random(1), [], 0.0
        while now < 80:
            load = 50 if now < 40 else 125
            now += draw.expovariate(load)
            requests.append((EPOCH + now, 1000 * draw.expovariate(250 - load)))
        k6 = "metric_name,timestamp,metric_value\n" + "".join(f"http_req_duration,{int(at)},{ms:.3f}\n" for at,
                                                              ms in requests)
        jmeter = "timeStamp,elapsed,label,success\n" + "".join(f"{int(at * 1000)},{round(ms)},page,true\n" for at,
                                                               ms in requests)
        for text in (k6, jmeter):
            self.assertNotIn("evenly", self.fitted(self.write("m.csv", text)))
            self.assertAlmostEqual(self.work, 4, delta=0.4)

    def test_a_summary_of_k6_has_even_arrivals(self):
        """A request every 20 ms hardly waits, so the median is that of the work: 4 ms times ln 2."""
        summary = {"metrics": {"http_reqs": {"rate": 50}, "http_req_duration": {"med": 2.77}}}
        self.assertIn("evenly", self.fitted(self.write("m.json", json.dumps(summary)), status=(3,)))
        self.assertAlmostEqual(self.work, 4, delta=0.3)

    def test_only_ranges_are_fitted(self):
        self.write("m.csv", "load,p50_ms\n50,3.5\n")
        self.assertIn("found 0", self.napkin("calibrate", self.write("x.yaml", QUEUE.replace("1ms to ", "")),
                                             "--measured", "m.csv", status=(2,)))
        self.assertIn("m.csv:1:6", self.napkin("calibrate", self.write("x.yaml", QUEUE), "--measured",
                                               self.write("m.csv", "load,p50\n5,3\n"), status=(2,)))


class Stacks(Case):
    def test_the_traced_latencies_return(self):
        for stack in "ab":
            for facts in ([], [STACKS / f"{stack}.facts.yaml"]):
                report = self.init(STACKS / f"{stack}.jsonl.gz", *facts)
                for pair in re.search(r" all \S+ (\S+) (\S+) (\S+)", report).groups():
                    traced, simulated = map(float, pair.split("/"))
                    self.assertAlmostEqual(simulated / traced, 1, delta=0.1, msg=report)
                self.assertEqual("parallel" in self.read("x.yaml"), stack == "b")


class Measured(Case):
    """The real capacities, and how far those of the scenarios may be from them."""

    LOOP, LOOP_LOWEST, LOOP_CALIBRATED_WITHIN = 360, 180, 0.25
    POOL, POOL_WITHIN, POOL_CALIBRATED_WITHIN = 337, 0.15, 0.1

    def trace(self, stack):
        self.init(STACKS / f"{stack}.jsonl.gz", STACKS / f"{stack}.facts.yaml")

    def calibrated(self, stack, capacity):
        header, *rows = (STACKS / f"{stack}_ladder.csv").read_text().splitlines()
        self.write("m.csv", "\n".join([header] + [row for row in rows if int(row.split(",")[0]) <= 0.6 * capacity]))
        self.napkin("calibrate", "x.yaml", "--measured", "m.csv", status=(0, 3))
        return "x.calibrated.yaml"


class Bounds(Measured):
    """A capacity lies between a load that is sustained and a load that is not. An inconclusive run is neither."""

    def check(self, file, load, settings, status):
        options = [word for one in (f"params.load={load:.2f}/s", *settings) for word in ("--set", one)]
        self.napkin("check", file, "-q", "--out", "out", "--force", *options, status=(status,))
        return json.loads(next(self.folder.glob("out/**/result.json")).read_text())

    def sustains(self, file, load, *settings):
        """Like `plan`, this accepts no resource that is more than 95% busy. Returns the result."""
        result = self.check(file, load, settings, status=0)
        resources = [one for part in result["components"] for host in part["instances"] for one in host["resources"]]
        self.assertLessEqual(max(one["utilisation"] for one in resources), 0.95)
        return result

    def misses(self, file, load, *settings):
        self.check(file, load, settings, status=1)

    def has_capacity(self, file, capacity, within):
        """Returns the result at the lower bound."""
        self.misses(file, capacity * (1 + within))
        return self.sustains(file, capacity * (1 - within))

    def test_an_event_loop_gets_a_range(self):
        self.trace("a")
        ends = re.fullmatch(r".*\((\S+) to (\S+)\)", self.value("params.cpu_saving")).groups()
        slow, fast = (f"params.cpu_saving={end}" for end in ends)
        self.sustains("x.yaml", self.LOOP_LOWEST, slow)
        self.misses("x.yaml", self.LOOP, slow)
        self.sustains("x.yaml", self.LOOP, fast)
        self.has_capacity(self.calibrated("a", self.LOOP), self.LOOP, self.LOOP_CALIBRATED_WITHIN)

    def test_a_pool_is_the_bottleneck(self):
        self.trace("b")
        result = self.has_capacity("x.yaml", self.POOL, self.POOL_WITHIN)
        self.assertIn("postgresql_pool", result["bottleneck"]["resource"])
        self.has_capacity(self.calibrated("b", self.POOL), self.POOL, self.POOL_CALIBRATED_WITHIN)


class Capacities(Measured):
    def plan(self, file):
        return json.loads(self.napkin("plan", file, "--max", "load", "--json", "-q"))

    def test_an_event_loop_gets_a_range(self):
        self.trace("a")
        uncertain = self.plan("x.yaml")["uncertain"]
        self.assertTrue(self.LOOP_LOWEST <= uncertain["lowest"] <= self.LOOP <= uncertain["highest"], uncertain)
        answer = self.plan(self.calibrated("a", self.LOOP))
        self.assertAlmostEqual(answer["load"] / self.LOOP, 1, delta=self.LOOP_CALIBRATED_WITHIN)

    def test_a_pool_is_the_bottleneck(self):
        self.trace("b")
        answer = self.plan("x.yaml")
        self.assertAlmostEqual(answer["load"] / self.POOL, 1, delta=self.POOL_WITHIN)
        self.assertIn("postgresql_pool", answer["parts"][0]["name"])
        answer = self.plan(self.calibrated("b", self.POOL))
        self.assertAlmostEqual(answer["load"] / self.POOL, 1, delta=self.POOL_CALIBRATED_WITHIN)


QUICK = ["Structure", "Files", "Facts", "Manifests", "Calibration", "Stacks"]
OPTIONS = {"--long": "Bounds", "--search": "Capacities"}
unittest.main(argv=sys.argv[:1] + ([OPTIONS.get(word, word) for word in sys.argv[3:]] or QUICK))
