"""calls.py NAPKIN [TEST...]: a skeleton has the calls that its files show, and says which ones it has guessed."""

import json

from configurations import Case, workload
from folder import CALIBRATED, main

EDGE = """services:
  edge: {image: %s, ports: ["80:80"], volumes: ["./edge.%s:/etc/edge/edge.%s"]}
  app: {image: shop/app}
  other: {image: shop/other}
"""
NGINX = EDGE % ("nginx", "conf", "conf")
HAPROXY = EDGE % ("haproxy", "cfg", "cfg")
FRONT = "defaults\n mode http\n timeout connect 1s\nfrontend f\n bind :80\n default_backend b\n"
SENTINEL = """services:
  web: {image: shop/web, ports: ["80"], environment: {%s}}
  kv: {image: redis}
  kv2: {image: redis, command: redis-server --replicaof kv 6379}
  sentinel:
    image: bitnami/redis-sentinel
    environment: {REDIS_MASTER_HOST: kv, REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS: "${DOWN_AFTER:-2000}"}
"""


def ingress(service: str) -> str:
    return ("{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: door},\n"
            f" spec: {{defaultBackend: {{service: {{name: {service}}}}}}}}}\n---\n")


class Calls(Case):
    def compose(self, services: str, **files: str) -> str:
        return self.init({"compose.yaml": "services:\n" + services, **files})

    def failing(self, *parts: str) -> float:
        """The share of the requests that fail long after these parts have died."""
        events = json.dumps([{"at": "1s", "kill": part} for part in parts])
        return self.estimates(f"timeline={events}", "run={warm_up: 12s, duration: 32s}", "load=50/s")["error_ratio"]

    def guesses(self) -> list[str]:
        return [fact.removeprefix("whether ") for fact in self.value("unknown") if fact.startswith("whether ")]

    def entries(self) -> list[str]:
        return [one["call"].split(".")[0] for one in self.value("components.users.requests")]


class Roles(Calls):
    def test_users_enter_by_the_port_and_not_by_a_program_that_waits_for_it(self) -> None:
        said = self.compose("""  web: {image: shop/web, ports: ["80:8000"], environment: {DB_HOST: db}}
  mailer: {image: shop/web, command: send-mails, depends_on: [web, db]}
  db: {image: postgres, ports: ["5432:5432"]}
  search: {image: elasticsearch, ports: ["9200:9200"]}""")
        for line in ("users call web (port 80 in compose.yaml:2)", "web calls db (DB_HOST in compose.yaml:2)",
                     "mailer only starts after web (depends_on in compose.yaml:3)",
                     "mailer uses db in the background", "web calls search, as a guess"):
            self.assertIn(line, said)
        self.assertIn("{call: db.read, not_found: []}  # DB_HOST in compose.yaml:2", self.read("x.yaml"))
        self.assertIn("# mailer only starts after web", self.read("x.yaml"))
        self.assertEqual((self.entries(), self.guesses()), (["web"], ["web calls search"]))
        self.assertEqual((self.failing("mailer"), self.failing("db")), (0, 1))

    def test_without_a_port_the_entry_is_a_guess_but_no_worker(self) -> None:
        self.compose("""  site: &site {image: shop/site, environment: {DB_HOST: db}}
  site-housekeeping: {<<: *site, depends_on: [site]}
  tasks: {<<: *site, command: celery -A shop worker, depends_on: [site]}
  db: {image: postgres}""")
        self.assertEqual((self.entries(), self.guesses()), (["site"], ["users call site"]))

    def test_only_the_address_of_a_callee_is_a_call(self) -> None:
        for host, is_local in (("api.payments.example.com", False), ("api.example.de", False), ("api.com", False),
                               ("api", True), ("api.shop", True), ("api.shop.svc.cluster.local", True),
                               ("api-0.api.shop", True), ("tasks.api", True)):
            said = self.compose(f"""\
  shop: {{image: a, ports: ["80:80"], environment: {{PAY_URL: "https://{host}/v1"}}}}
  api: {{image: b, ports: ["81:80"]}}""")
            self.assertEqual(("shop calls api" in said, self.entries()), (is_local, ["shop"]), host)

    def test_an_allowed_origin_is_no_call(self) -> None:
        said = self.compose("""  api: {image: a, ports: ["8080:8080"], environment: {CORS_ORIGIN: "http://web:3000"}}
  web: {image: b, ports: ["3000:3000"], environment: {API_URL: "http://api:8080"}}""")
        self.assertEqual(self.entries(), ["web"])
        self.assertIn("web calls api", said)
        self.assertNotIn("api may call", said)

    def test_a_browser_calls_the_port_that_the_front_end_names(self) -> None:
        said = self.compose("""  api: {image: a, ports: ["8080:80"]}
  web: {image: b, ports: ["80:80"], depends_on: [api], environment: {VITE_API: "http://localhost:8080"}}""")
        self.assertEqual((self.entries(), self.guesses()), (["api", "web"], []))
        self.assertIn("web only starts after api", said)

    def test_a_later_variable_replaces_an_earlier_one(self) -> None:
        self.compose("""  web: {image: a, ports: ["80"], env_file: web.env, environment: {DB_HOST: newdb}}
  olddb: {image: postgres}
  newdb: {image: postgres}""", **{"web.env": "DB_HOST=olddb\n"})
        self.assertEqual((self.failing("olddb"), self.failing("newdb")), (0, 1))
        self.assertEqual(self.guesses(), ["anything calls olddb"])

    def test_a_shared_map_gives_one_guessed_call_of_each_callee(self) -> None:
        names = ("web", "cart", "search", "stock")
        data = {f"{name.upper()}_URL": f"http://{name}" for name in names[1:]} | {"DB_HOST": "db"}
        said = self.init({"k.yaml": "".join(workload(name, "image: a, envFrom: [{configMapRef: {name: all}}]")
                                            for name in names) + workload("db", "image: postgres") + ingress("web")
                          + json.dumps({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "all"},
                                        "data": data})})
        self.assertEqual(self.guesses(), [f"web calls {name}" for name in (*names[1:], "db")])
        self.assertEqual(self.read("x.yaml").count("{call: db.read"), 1)
        self.assertIn("cart may call search, stock, db too", said)

    def test_each_route_of_a_proxy_has_its_own_guess(self) -> None:
        self.init({"compose.yaml": NGINX.replace("}\n  other", ", depends_on: [db]}\n  other").replace(
            "shop/other", "shop/other, depends_on: [db]") + "  db: {image: postgres}\n",
                   "edge.conf": "server { location / { proxy_pass http://app; }\n"
                                "location /a { proxy_pass http://other; } }\n"})
        self.assertEqual((self.guesses(), self.failing("db")), (["app calls db", "other calls db"], 1))

    def test_a_consumer_that_calls_its_publisher_makes_no_loop(self) -> None:
        said = self.compose("""  web: {image: a, ports: ["80"], environment: {BROKER: "amqp://jobs"}}
  worker: {image: b, environment: {QUEUE: "amqp://jobs", API_URL: "http://web"}}
  jobs: {image: rabbitmq}""")
        self.assertIn("worker may call web, but that would close a loop", said)
        self.assertEqual(self.value("components.jobs.consumers"), [{"call": "worker.request"}])

    def test_a_gateway_gets_the_users_and_a_registry_no_request(self) -> None:
        self.compose("""  orders: {image: a, ports: ["8081:80"], depends_on: [discovery-server]}
  api-gateway: {image: b, ports: ["8080:8080"], depends_on: [discovery-server]}
  discovery-server: {image: c, ports: ["8761:8761"]}
  grafana-server: {build: grafana, ports: ["3030:3000"]}""")
        self.assertEqual((self.entries(), self.guesses()), (["api_gateway"], ["api_gateway calls orders"]))

    def test_a_pod_without_a_service_gets_no_requests(self) -> None:
        sender = workload("sender", "image: b, env: [{name: WEB_HOST, value: web}]").partition("---")[0]
        self.init({"k.yaml": workload("web", "image: a") + sender})
        self.assertEqual((self.entries(), self.guesses()), (["web"], ["users call web"]))

    def test_an_application_may_use_the_store_of_its_worker(self) -> None:
        self.compose("""  web: {image: a, ports: ["80"], env_file: .env}
  tasks: {image: a, command: celery worker, depends_on: [kv]}
  kv: {image: redis}
  db: {image: postgres}""", **{".env.example": "DB_HOST=db\n"})
        self.assertEqual((self.guesses(), self.failing("db")), (["web calls kv"], 1))

    def test_one_guess_serves_each_route_that_reaches_its_caller(self) -> None:
        self.init({"compose.yaml": NGINX.replace("shop/app", "a, depends_on: [db], environment: {API_HOST: other}")
                   .replace("shop/other", "b, depends_on: [db]") + "  db: {image: postgres}\n",
                   "edge.conf": "server { location / { proxy_pass http://app; }\n"
                                "location /a { proxy_pass http://other; } }\n"})
        self.assertEqual((self.guesses(), self.failing("db")), (["other calls db"], 1))

    def test_a_door_may_call_a_program_with_its_own_image(self) -> None:
        said = self.compose("""  rails: &all {image: a, command: serve, environment: {VIRTUAL_HOST: , POOL: 5}}
  door: {<<: *all, command: proxy, ports: ["8080:80"], depends_on: [rails, base]}
  base: {image: b, network_mode: none}""")
        self.assertEqual((self.entries(), self.guesses()), (["door"], ["door calls rails"]))
        self.assertIn("Settings of door, rails that could decide", said)

    def test_labels_are_the_routes_of_traefik(self) -> None:
        self.compose("""  door: {image: traefik, ports: ["80:80"]}
  a: {image: a, labels: ["traefik.http.routers.a.rule=Host(`a`)"]}
  b: {image: b, labels: {traefik.http.routers.b.rule: Host(`b`)}}""")
        self.assertEqual((self.entries(), self.guesses()), (["door"], []))
        self.assertAlmostEqual(self.failing("a"), 0.5, delta=0.06)  # four deviations of 1,000 requests


class Answers(Calls):
    def test_each_answer_names_the_guess_that_it_rests_on(self) -> None:
        self.compose('  web: {image: a, ports: ["80"], depends_on: [kv, db]}\n'
                     "  kv: {image: redis}\n  db: {image: postgres}")
        said = self.napkin("run", "x.yaml", "--kill", "db@20s")
        self.assertIn("rests on a guess: whether web calls db, and 1 more call", said)
        self.assertNotIn("nothing fills", self.napkin("run", "x.yaml", "-v"))
        self.assertRegex(self.napkin("graph", "x.yaml"),
                         "rests on guessed calls.* get no answer, by a guess.* whether web calls kv; web calls db")
        self.assertIn("whether web calls db", self.napkin("plan", "x.yaml", "--survive", "web", status=(3,)))
        short = ("--duration", "15s")
        missed = self.napkin("run", "x.yaml", *short, "--kill", "db@5s", "--set", "expect=[error_rate(request) < 1%]",
                             status=(1,))
        self.assertRegex(missed, "MISSED .* of the requests fail.* However, it is only a guess whether")
        self.assertIn("it is only a guess whether", self.napkin("compare", "x.yaml", *short, "--set", "db.cores=8"))
        for command in ("run", "graph"):
            self.assertNotIn("guess", self.napkin(command, "x.yaml", "--set", "unknown=[]"))

    def single_points(self) -> list[str]:
        self.napkin("graph", "x.yaml", "--json")
        return [one["component"] for one in json.loads(self.done.stdout)["trials"] if one["single_point"]]

    def test_graph_names_the_only_pod_and_not_its_service(self) -> None:
        self.init({"k.yaml": workload("web", "image: a, readinessProbe: {}, resources: {requests: {cpu: 500m}}")
                   + "{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler,\n"
                     " spec: {scaleTargetRef: {name: web}, maxReplicas: 4}}"})
        self.assertEqual(self.single_points(), ["web"])
        self.assertRegex(self.napkin("graph", "x.yaml"), r"requests fail for \d+s, until it is replaced")
        self.assertGreater(self.failing("web[0]"), 0.5)

    def test_graph_judges_no_loss_among_requests_that_fail_anyway(self) -> None:
        self.compose('  web: {image: a, ports: ["80"]}')
        self.assertRegex(self.napkin("graph", "x.yaml", "--set", "web.on.request=[{fail: unavailable}]"),
                         "could not be judged.* requests also fail without a fault")

    def test_a_crash_cannot_last(self) -> None:
        self.compose('  web: {image: a, ports: ["80"]}')
        self.assertIn("only change crash to kill",
                      self.napkin("run", "x.yaml", "--set", "timeline=[{at: 9s, crash: web, for: 9s}]",
                                  status=(2,)))

    def test_graph_names_a_proxy_once(self) -> None:
        self.init({"compose.yaml": NGINX, "edge.conf": "server { location / { proxy_pass http://app; }\n"
                                                       "location /a { proxy_pass http://other; } }\n"})
        self.assertEqual(self.single_points(), ["edge", "app", "other"])
        self.assertIn("or another component", self.napkin("validate", "x.yaml", "--set", "edge_to_app.belongs_to=eg",
                                                          status=(2,)))


class Proxies(Calls):
    def test_the_locations_of_nginx_keep_their_roles(self) -> None:
        for line, location, shares in (("auth_request /check;", "= /check { internal;", (1, 1)),
                                       ("mirror /copy;", "= /copy { internal;", (1, 0)),
                                       ("error_page 502 504 = @sorry;", "@sorry {", (0, 0)),
                                       ("error_page 502 @sorry;", "@sorry {", (1, 0))):
            self.init({"compose.yaml": NGINX, "edge.conf": f"server {{ {line} location / {{ proxy_pass http://app; }}\n"
                                                           f"location {location} proxy_pass http://other; }} }}\n"})
            self.assertEqual((self.failing("app"), self.failing("other")), shares, line)

    def test_a_named_location_behind_try_files_gets_the_requests(self) -> None:
        self.init({"compose.yaml": NGINX, "edge.conf": "server { error_page 502 = @app;\n"
                   "location / { try_files $uri @app; } location @app { proxy_pass http://app; } }\n"})
        self.assertEqual(self.value("components.edge.to"), ["app.request"])

    def test_a_route_has_the_timeouts_of_its_own_module_and_one_worker(self) -> None:
        for verb, timeout in (("proxy_pass http://", "3s"), ("fastcgi_pass ", "300s")):
            self.init({"compose.yaml": NGINX, "edge.conf": "events {} http { proxy_read_timeout 3s;\n"
                       f"fastcgi_read_timeout 300s; server {{ location / {{ {verb}app:80; }} }} }}\n"})
            edge = self.value("components.edge")
            self.assertEqual((edge["proxy_read_timeout"], edge["worker_processes"]), (timeout, 1))

    def test_a_backend_for_an_outage_gets_no_other_requests(self) -> None:
        for rule in (" use_backend sorry if { nbsrv(b) eq 0 }\n",
                     " acl down nbsrv(b) lt 1\n use_backend sorry if down\n"):
            backends = "backend b\n server a app:80 check\nbackend sorry\n server s other:80 check\n"
            said = self.init({"compose.yaml": HAPROXY, "edge.cfg": FRONT + rule + backends})
            self.assertEqual((self.failing("app"), self.failing("other")), (0, 0))
            self.assertIn("the delay of nbsrv", said)

    def test_a_server_has_the_checks_that_it_tracks(self) -> None:
        self.init({"compose.yaml": HAPROXY, "edge.cfg": FRONT + "backend b\n server a app:80 track h/a\n"
                   " server b other:80 track h/b\nbackend h\n default-server check inter 1s\n server a app:80\n"
                   " server b other:80\n"})
        self.assertEqual((self.settings("edge")["inter"], self.failing("app[0]")), ("1s edge.cfg:11", 0))

    def test_only_the_first_backup_serves_without_allbackups(self) -> None:
        for option, share in (("", 0), (" option allbackups\n", 0.5)):
            self.init({"compose.yaml": HAPROXY + "  third: {image: c}\n", "edge.cfg": FRONT + "backend b\n" + option
                       + " server a app:80 check\n server b other:80 check backup\n server c third:80 check backup\n"})
            self.failing("app[0]")
            [app] = (one for one in self.result["components"] if one["name"] == "app")
            busy = [one["resources"][0]["utilisation"] for one in app["instances"]]
            self.assertAlmostEqual(busy[2] / (busy[1] + busy[2]), share, delta=0.05)
            self.assertEqual(self.failing("app[0]", "app[1]"), 0)

    def test_a_drained_server_does_not_hold_a_backup_back(self) -> None:
        said = self.init({"compose.yaml": HAPROXY.replace("shop/other", "b, environment: {DB_HOST: db}")
                          + "  old: {image: c}\n  db: {image: postgres}\n",
                          "edge.cfg": FRONT + "backend b\n server a app:80 check\n server b old:80 check weight 0\n"
                                              " server c other:80 check backup\n"})
        self.assertEqual(self.failing("app[0]"), 0)
        self.assertIn("app calls db, as a guess (DB_HOST in compose.yaml:4, which only a part", said)

    def test_a_canary_has_its_share_of_the_total(self) -> None:
        notes = {"nginx.ingress.kubernetes.io/" + name: value for name, value in
                 (("canary-weight", "100"), ("canary-weight-total", "1000"), ("auth-url", "http://login"))}
        said = self.init({"k.yaml": workload("old", "image: a") + workload("next", "image: b") + ingress("old")
                          + ingress("next").replace("name: door", "name: b, annotations: " + json.dumps(notes))})
        self.assertEqual([one["share"] for one in self.value("components.users.requests")], ["90%", "10%"])
        self.assertIn("Ignored in the manifests: the annotation auth-url.", said)

    def test_weights_divide_the_requests_of_a_route(self) -> None:
        rule = {"timeouts": {"request": "2s"},
                "backendRefs": [{"name": "old", "weight": 99}, {"name": "next", "weight": 1}]}
        self.init({"k.yaml": workload("old", "image: a") + workload("next", "image: b")
                   + json.dumps({"apiVersion": "v1", "kind": "HTTPRoute", "spec": {"rules": [rule]}})})
        users = self.value("components.users")
        self.assertEqual(([one["share"] for one in users["requests"]], users["timeout"]), (["99%", "1%"], "2s"))

    def test_envoy_keeps_its_weights_and_mirrors(self) -> None:
        action = {"weighted_clusters": {"clusters": [{"name": "old", "weight": 9}, {"name": "next", "weight": 1}]},
                  "request_mirror_policies": [{"cluster": "copy"}]}
        check = {"failure_mode_allow": True, "grpc_service": {"envoy_grpc": {"cluster_name": "login"}}}
        manager = {"route_config": {"virtual_hosts": [{"routes": [{"route": action}]}]},
                   "http_filters": [{"name": "envoy.filters.http.ext_authz", "typed_config": check}]}
        self.create(None, self.write("envoy.json", {"static_resources": {
            "listeners": [{"filter_chains": [{"filters": [{"typed_config": manager}]}]}],
            "clusters": [{"name": name, "hosts": [{"socket_address": {"address": name}}]}
                         for name in ("old", "next", "copy", "login")]}}))
        self.assertEqual((self.failing("copy", "login"), self.guesses()), (0, []))
        self.assertAlmostEqual(self.failing("next"), 0.1, delta=0.04)  # four deviations of 1,000 requests


class Values(Calls):
    def test_a_caller_with_one_address_follows_no_failover(self) -> None:
        for variable, share in (('REDIS_URL: "redis://kv:6379"', 1), ('SENTINELS: "sentinel:26379"', 0)):
            said = self.init({"compose.yaml": SENTINEL % variable})
            self.assertEqual(self.failing("kv.shard[0].primary"), share)
            self.assertEqual("cannot follow a failover" in said, share == 1)

    def test_variables_have_the_values_that_compose_gives_them(self) -> None:
        said = self.init({".env": "N=6\nAUTH_HOST=login\nDOWN_AFTER=30000\nDOWN_AFTER=3000\n", "compose.yaml":
                          SENTINEL.replace("web: {", 'web: {scale: "${N:-2}", ')
                          % 'SENTINELS: "sentinel:26379", LOGIN_HOST: "${AUTH_HOST}"' + "  login: {image: b}\n"})
        self.assertEqual(self.value("components.web.replicas"), 6)
        self.assertEqual(self.value("components.kv")["down-after-milliseconds"], 3000)
        self.assertIn("web calls login", said)

    def test_the_workers_of_gunicorn_limit_the_requests(self) -> None:
        for options, limit in (("--workers 2 --timeout 30", 2), ("-w 3 --threads=4 --timeout 30", 12),
                               ("--workers 2 -k gevent --timeout 30", None)):
            said = self.compose(f"  web: {{image: a, command: gunicorn {options} shop:app}}")
            [steps] = self.value("components.web")[True].values()  # PyYAML reads `on` as True
            self.assertEqual(steps[0].get("connections", {}).get("max"), limit)
            self.assertIn("timeout (compose.yaml:2)", said)

    def test_a_format_that_napkin_does_not_read_is_named(self) -> None:
        files = {"README.md": "", "main.tf": 'resource "aws_lb" "a" {}\n'}
        self.assertIn("does not read the files of Terraform", self.init(files, status=(2,)))
        self.assertIn("Terraform", self.create(None, "stack/main.tf", status=(2,)))
        self.assertIn("the files of Terraform: main.tf", self.compose("  web: {image: a}"))

    def test_a_log_with_labelled_fields_is_read(self) -> None:
        for between in "|\t":
            lines = (between.join([f"time:2026-03-02T12:00:{second:02}+00:00", "method:GET", "uri:/items", "status:200",
                                   "request_time:0.004"]) + "\n" for second in range(60))
            self.assertIn("Read 60 requests of an access log", self.create(None, self.write("a.log", "".join(lines))))

    def test_a_fit_keeps_each_explanation_of_its_latencies(self) -> None:
        """The measured system has 5 ms in app and 0.3 ms in db. The opposite has the same latencies."""
        self.compose('  app: {image: a, ports: ["80"], cpus: 1, environment: {DB_HOST: db}}\n'
                     "  db: {image: postgres, cpus: 1}")
        table = self.write("m.csv", "load,p50 (ms),p90 (ms),p95 (ms)\n20/s,5.1,14.5,18.3\n")
        self.assertIn("cannot tell in which part the time is spent", self.calibrate(table, status=(3,)))
        for name in ("app_cpu", "db_cpu"):
            self.assertRegex(self.value(f"params.{name}", CALIBRATED), r"\([1-3]\d\dus to [56][.\d]*ms\)")


if __name__ == "__main__":
    main()
