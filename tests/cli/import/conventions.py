"""conventions.py NAPKIN [TEST...]: spans mean what the conventions of their formats say."""

import logs
from exact_traces import web
from folder import Folder, main
from spans import CLIENT, CONSUMER, PRODUCER, SERVER, Span, Tags, Traces, microseconds

STARTS = range(100, 20_100, 100)


def zipkin(at: int, number: int, start: int, end: int, kind: str, **more: object) -> object:
    """Span 1 is the parent of the others."""
    return {"traceId": f"{at:016x}", "id": f"{number:016x}", **({"parentId": f"{1:016x}"} if number > 1 else {}),
            "kind": kind, "name": "get", "timestamp": microseconds(at + start), "duration": (end - start) * 1000,
            "localEndpoint": {"serviceName": "web"}, **more}


class Case(Folder):
    def names(self, kind: str = "service") -> list[str]:
        return sorted(name for name, one in self.value("components").items() if one["kind"] == kind)

    def load(self) -> float:
        return float(self.value("params.load").removesuffix("/s"))


class Conclusions(Case):
    def test_a_rollout_does_not_double_the_replicas(self) -> None:
        self.create(web(resource=lambda draw, at: {"k8s.pod.name": f"web-{draw.randrange(2) + 2 * (at > 10_000)}"}))
        self.assertEqual(self.value("components.web.replicas"), 2)

    def test_a_hundred_traces_show_a_rollout(self) -> None:
        self.create(web(5, lambda draw, at: {"k8s.pod.name": f"web-{draw.randrange(3) + 3 * (at > 10_000)}"}))
        self.assertEqual(self.value("components.web.replicas"), 3)

    def test_a_hundred_traces_show_many_steady_replicas(self) -> None:
        for pods in (6, 12, 16):
            with self.subTest(pods):
                self.create(web(5, lambda draw, at, pods=pods: {"k8s.pod.name": f"web-{draw.randrange(pods)}"}))
                self.assertEqual(self.value("components.web.replicas"), pods)

    def test_a_placeholder_agrees_with_nothing(self) -> None:
        text = logs.log("traefik.log", [logs.Request(at, 250) for at in STARTS])
        self.assertIn("within 15%", self.napkin("init", "x", "--from-traces", self.write("a.log", text)))
        self.assertEqual(self.value("evidence.traced.p50"), "250ms")
        self.write("a.log", text.replace(" 250ms", ""))
        self.assertNotIn("within 15%", self.napkin("init", "x", "--force", "--from-traces", "a.log"))
        self.assertIsNone(self.value("evidence.traced"))

    def test_the_traces_of_a_folder_count_and_not_its_log(self) -> None:
        requests = [logs.Request(10 * number, 12) for number in range(2000)]
        self.write("out/access.log", logs.log(next(one for one in logs.FORMATS if one.endswith(".log")), requests))
        self.write("out/settings.json", {"level": "info"})
        self.assertIn("JSON beside the logs", self.napkin("init", "x", "--from-traces", "out"))
        self.assertAlmostEqual(self.load(), 100, delta=2)
        self.write("out/traces.json", web(rate=5))
        self.assertIn("access.log", self.napkin("init", "x", "--force", "--from-traces", "out"))
        self.assertAlmostEqual(self.load(), 5, delta=1.5)

    def test_a_collector_may_write_its_traces_into_a_log(self) -> None:
        self.write("out/otel.log", web(rate=5))
        self.napkin("init", "x", "--from-traces", "out")
        self.assertAlmostEqual(self.load(), 5, delta=1.5)

    def test_probes_are_no_load(self) -> None:
        traces = web(rate=5)
        users = len(traces.spans) / 20
        for number, at in enumerate(STARTS[::2]):
            key = ("user_agent.original", "user.agent.original")[number % 2]
            traces.add("web", None, SERVER, "GET /healthz", at, at + 0.2, {key: "kube-probe/1.31"})
        self.assertRegex(self.create(traces), "probe|health check")
        self.assertAlmostEqual(self.load(), users, delta=0.25)

    def test_a_probe_without_a_user_agent_is_a_question(self) -> None:
        traces = web(rate=5)
        self.assertNotIn("health check", self.create(traces))
        for at in STARTS[::2]:
            traces.add("web", None, SERVER, "GET /healthz", at, at + 0.2)
        self.assertIn("Is GET /healthz a health check?", self.create(traces))

    def test_a_chain_of_consumers_may_have_skewed_clocks(self) -> None:
        traces = Traces()
        tags: Tags = {"messaging.system": "kafka", "messaging.destination.name": "orders"}
        further = tags | {"messaging.destination.name": "parcels"}
        for at in STARTS:
            root = traces.add("first", None, CONSUMER, "process", at + 1, at + 5, tags)
            sent = traces.add("first", root, PRODUCER, "send", at + 0.9, at + 2, further)
            traces.add("second", sent, CONSUMER, "process", at + 3, at + 4, further)
        self.create(traces)
        self.assertEqual(self.names(), ["first", "second"])

    def test_old_streams_do_not_stretch_the_recorded_time(self) -> None:
        traces = web()
        for at in range(0, 16_000, 2000):
            traces.add("web", None, SERVER, "GET /events", at - 600_000, at)
        self.create(traces)
        self.assertAlmostEqual(self.load(), 20, delta=1)

    def test_each_process_of_node_has_an_event_loop(self) -> None:
        traces = web(resource=lambda draw, at: {"telemetry.sdk.language": "nodejs", "k8s.pod.name": "web-0",
                                                "process.pid": str(100 + draw.randrange(4))})
        self.create(traces, self.write("f.yaml", "sampling: 100%\ncomponents: {web: {cpu_seconds: 4, cores: 8}}"))
        self.assertEqual(self.value("components.web.cores") * self.value("components.web.replicas"), 4)


class SharedRules(Case):
    def test_logs_and_spans_have_the_same_requests_and_failures(self) -> None:
        """Of these ten, a WebSocket and a probe are no requests, and three of the others fail."""
        kinds = [logs.Request(0, 10, status) for status in (200, 404, 404, 404, 404, 408, 429, 499)]
        kinds += [logs.Request(0, 60_000, 101), logs.Request(0, 1, agent="kube-probe/1.31")]
        requests = [one._replace(start=at + 1 + 12 * number) for at in STARTS for number, one in enumerate(kinds)]
        traces = Traces()
        for one in requests:
            traces.add("web", None, SERVER, "GET /quote", one.start, one.start + one.takes,
                       {"http.response.status_code": str(one.status), "user_agent.original": one.agent})
        for name in (self.write("t.json", traces), self.write("a.log", logs.log("envoy.log", requests))):
            with self.subTest(name):
                self.napkin("init", "x", "--force", "--from-traces", name)
                self.assertEqual((self.load(), self.value("evidence.traced.errors")), (80, "37.5%"))

    def test_grpc_fails_if_it_is_exhausted_and_not_for_a_missing_object(self) -> None:
        traces = Traces()
        for at, code in zip(STARTS, "0058" * 50):
            traces.add("web", None, SERVER, "Shop/Get", at, at + 10, {"rpc.grpc.status_code": code})
        self.create(traces)
        self.assertEqual(self.value("evidence.traced.errors"), "25%")


class Identities(Case):
    def test_a_summary_names_a_query(self) -> None:
        traces = web()
        for root in list(traces.spans):
            traces.add("web", root, CLIENT, "EXECUTE", root.start + 1, root.start + 3,
                       {"db.system.name": "mysql", "db.operation.name": "EXECUTE",
                        "db.query.summary": ("EXECUTE tax", "EXECUTE stock")[root.number % 2]})
        self.create(traces)
        self.assertRegex(self.read("x.yaml"), r"(?s)(?=.*mysql\.EXECUTE_tax)(?=.*mysql\.EXECUTE_stock)")

    def test_a_namespace_is_part_of_a_name(self) -> None:
        self.create(web(resource=lambda draw, at: {"service.namespace": draw.choice(("shop", "billing"))}))
        self.assertEqual(len(self.names()), 2)

    def test_both_attributes_name_a_peer(self) -> None:
        for key in ("peer.service", "service.peer.name"):
            traces = web()
            for root in list(traces.spans):
                for name, start in (("tax", 1), ("stock", 4)):
                    traces.add("web", root, CLIENT, "GET", root.start + start, root.start + start + 2, {key: name})
            self.create(traces)
            self.assertEqual(self.names(), ["stock", "tax", "web"])

    def test_two_ports_are_two_servers(self) -> None:
        self.create([zipkin(at, 1, 0, 10, "SERVER") for at in STARTS] +
                    [zipkin(at, 2 + n, 1 + 4 * n, 4 + 4 * n, "CLIENT", tags={"db.system": "redis"},
                            remoteEndpoint={"ipv4": "192.0.2.1", "port": 6379 + n}) for at in STARTS for n in (0, 1)])
        self.assertEqual(len(self.names()), 3)

    def test_a_program_with_two_names_is_not_its_own_callee(self) -> None:
        other = {"serviceName": "web-main"}
        self.create([span for at in STARTS for span in (
            zipkin(at, 1, 0, 10, "SERVER"), zipkin(at, 2, 1, 3, "SERVER", localEndpoint=other),
            zipkin(at, 3, 4, 6, "CLIENT", localEndpoint=other, remoteEndpoint={"serviceName": "hot"}))])
        self.assertEqual(self.names(), ["hot", "web", "web_main"])

    def test_tags_may_arrive_later(self) -> None:
        late: list[object] = [{"traceId": f"{at:016x}", "id": f"{1:016x}", "tags": {"error": "x"}} for at in STARTS]
        self.assertNotIn("impossible", self.create([zipkin(at, 1, 0, 10, "SERVER") for at in STARTS] + late[::2]))
        # Four standard errors of 1,600 requests.
        self.assertAlmostEqual(self.estimates("run.duration=200s")["error_ratio"], 0.5, delta=0.05)

    def test_a_parent_does_not_wait_for_a_span_that_follows_from_it(self) -> None:
        """The child takes 8 of 10 ms in the traces, and 50 ms in the run."""
        def trace(at: int, reference: str) -> object:
            spans = [{"traceID": f"{at:x}", "spanID": str(1 + n), "operationName": "get", "processID": f"p{n}",
                      "startTime": microseconds(at + n), "duration": 10_000 - 2000 * n,
                      "tags": [{"key": "span.kind", "value": "server"}],
                      "references": [{"refType": reference, "traceID": f"{at:x}", "spanID": "1"}] * n} for n in (0, 1)]
            return {"spans": spans, "processes": {"p0": {"serviceName": "web"}, "p1": {"serviceName": "audit"}}}
        for reference, latency in (("CHILD_OF", 52), ("FOLLOWS_FROM", 10)):
            self.create({"data": [trace(at, reference) for at in STARTS]})
            slowed = self.estimates("audit.on.get=[{wait: 50ms}]", "run.duration=60s")
            self.assertAlmostEqual(slowed["p50"] / 1e6, latency, delta=1)

    def test_a_truncated_file_of_the_collector_starts_with_zeros(self) -> None:
        self.assertIn("400 spans", self.create("\0" * 5000 + web().otlp()))


class Messages(Case):
    def setUp(self) -> None:
        super().setUp()
        self.traces = Traces()
        self.roots = [self.traces.add("web", None, SERVER, "GET /a", at, at + 10) for at in STARTS]

    def add(self, service: str, parent: Span | None, kind: int, operation: str, start: float) -> Span:
        tags: Tags = {"messaging.system": "kafka", "messaging.destination.name": "orders",
                      "messaging.operation.type": operation, "server.address": "broker"}
        return self.traces.add(service, parent, kind, f"{operation} orders", start, start + 1, tags)

    def assert_one_message_reaches_the_worker(self) -> None:
        self.create(self.traces)
        self.assertEqual((self.names(), self.names("queue"), self.load()), (["web", "worker"], ["orders"], 10))
        self.assertEqual(self.read("x.yaml").count("orders.publish"), 1)
        self.assertNotRegex(str(self.value("components.web")), "repeat|for_each")
        self.assertEqual([one["call"].split(".")[0] for one in self.value("components.orders.consumers")], ["worker"])

    def test_a_client_span_may_receive(self) -> None:
        for root in self.roots:
            sent = self.add("web", root, PRODUCER, "send", root.start + 2)
            self.add("worker", None, CLIENT, "receive", root.start + 20).link = sent
        self.assert_one_message_reaches_the_worker()

    def test_a_link_joins_destinations_with_different_names(self) -> None:
        for root in self.roots:
            handled = self.add("worker", None, CONSUMER, "process", root.start + 20)
            handled.link = self.add("web", root, PRODUCER, "send", root.start + 2)
            handled.tags["messaging.destination.name"] = "mails"
        self.assert_one_message_reaches_the_worker()

    def test_a_consumer_of_rabbitmq_appends_its_queue(self) -> None:
        for root in self.roots:
            self.add("web", root, PRODUCER, "send", root.start + 2)
            self.add("worker", None, CONSUMER, "process", root.start + 20).tags["messaging.destination.name"] += ":mail"
        self.assert_one_message_reaches_the_worker()

    def assert_the_worker_is_busy(self, share: float) -> None:
        """The CPU seconds are those of its spans, and 4,000 messages have a standard error of 1.6%."""
        worker = f"worker: {{cpu_seconds: {20 * share}, threads: 1, cores: 1, replicas: 1, workers: 3}}"
        printed = self.create(self.traces, self.write("f.yaml", f"sampling: 100%\ncomponents: {{{worker}}}"))
        self.assertNotIn("each message causes", printed)
        self.assertEqual((self.load(), self.value("params.worker_workers")), (10, 3))
        self.assertEqual({one["workers"] for one in self.value("components.orders.consumers")}, {"{worker_workers}"})
        self.napkin("check", "x.yaml", "--set", "run.duration=400s", "--set",
                    f"expect=[utilisation(worker) > {93 * share:g}%, utilisation(worker) < {107 * share:g}%]")

    def test_each_group_gets_each_message(self) -> None:
        for root in self.roots:
            sent = self.add("web", root, PRODUCER, "send", root.start + 2)
            for group, start in (("mail", 20), ("audit", 30)):
                handled = self.add("worker", sent, CONSUMER, "process", root.start + start)
                handled.tags["messaging.consumer.group.name"] = group
        self.assert_the_worker_is_busy(0.02)
        self.assertEqual(len(self.value("components.orders.consumers")), 2)

    def test_the_messages_of_a_batch_share_its_time(self) -> None:
        for sent in [self.add("web", root, PRODUCER, "send", root.start + 2) for root in self.roots][9::10]:
            batch = self.add("worker", None, CONSUMER, "process", sent.end)
            batch.link, batch.end = sent, batch.start + 300
            batch.tags["messaging.batch.message_count"] = "10"
        self.assert_the_worker_is_busy(0.3)

    def test_a_producer_may_send_a_batch(self) -> None:
        for root in self.roots:
            sent = self.add("web", root, PRODUCER, "send", root.start + 2)
            sent.tags["messaging.batch.message_count"] = "3"
            for start in (20, 30, 40):
                self.add("worker", None, CONSUMER, "process", root.start + start).link = sent
        self.assert_the_worker_is_busy(0.03)

    def test_create_and_send_are_one_message(self) -> None:
        for root in self.roots:
            created = self.add("web", root, PRODUCER, "create", root.start + 1)
            self.add("web", root, CLIENT, "send", root.start + 2)
            self.add("worker", created, CONSUMER, "process", root.start + 20)
        self.assert_one_message_reaches_the_worker()

    def test_settling_calls_no_service(self) -> None:
        for root in self.roots:
            sent = self.add("web", root, PRODUCER, "send", root.start + 2)
            handled = self.add("worker", sent, CONSUMER, "process", root.start + 20)
            handled.end += 30
            self.add("worker", handled, CLIENT, "settle", root.start + 48)
        self.assert_one_message_reaches_the_worker()

    def test_a_trace_may_start_with_a_message(self) -> None:
        self.create([zipkin(at, 1, 0, 10, "CONSUMER", remoteEndpoint={"serviceName": "kafka"},
                            tags={"kafka.topic": "orders"}) for at in STARTS])
        self.assertEqual((self.names(), self.load()), (["web"], 10))


main()
