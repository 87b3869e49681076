"""configuration_properties.py NAPKIN [TEST...]: the layout of a configuration changes no value and no origin."""

import json
import random
from collections.abc import Callable, Iterator, Sequence

from configurations import Case, Settings
from folder import main

SEEDS = range(20)
Choices = dict[str, Sequence[object]]
Tree = dict[str, object]


def with_unit(unit: str, lowest: int, highest: int) -> list[str]:
    return [f"{number}{unit}" for number in range(lowest, highest)]


class Sheet:
    """A file in a random layout, and the settings that are in force at its end."""

    def __init__(self, name: str, seed: int) -> None:
        self.name = name
        self.draw = random.Random(f"{name} {seed}")
        self.lines: list[str] = []
        self.expected: Settings = {}
        self.comment_signs = "#"

    def some(self, choices: Choices, at_least: int = 0) -> Iterator[tuple[str, str]]:
        for name in self.draw.sample(list(choices), self.draw.randint(at_least, len(choices))):
            yield name, str(self.draw.choice(choices[name]))

    def gap(self) -> str:
        return self.draw.choice([" ", " ", "   ", "\t", " \t "])

    def quoted(self, value: str) -> str:
        return self.draw.choice(["{}", "{}", '"{}"', "'{}'"]).format(value)

    def add(self, text: str, indent: str | None = None, may_have_comment: bool = True) -> None:
        """Empty lines and an outdated copy in a comment may come before the line."""
        while self.draw.random() < 0.3:
            outdated = self.draw.choice(self.comment_signs) + self.draw.choice(["", " "]) + text.replace("1", "7")
            self.lines.append(self.draw.choice(["", "  ", outdated, "# It's a \"note; with { signs"]))
        ends = ["", "", "  ", " # it's 9; or }", "  #9"] if may_have_comment else ["", "  "]
        indent = self.draw.choice(["", "  ", "    ", "\t"]) if indent is None else indent
        self.lines.append(indent + text + self.draw.choice(ends))

    def expect(self, name: str, value: str) -> None:
        """The last line sets this value."""
        self.expected[name] = f"{value} {self.name}:{len(self.lines)}"

    def add_settings(self, choices: Choices, form: Callable[[str, str], str], unrelated: Sequence[str] = (), *,
                     counts: bool = True, at_least: int = 0, may_have_comment: bool = True) -> None:
        for name, value in self.some(choices, at_least):
            if unrelated and self.draw.random() < 0.4:
                self.add(self.draw.choice(unrelated), may_have_comment=may_have_comment)
            self.add(form(name, value), may_have_comment=may_have_comment)
            if counts:
                self.expect(name, value)

    def add_tree(self, tree: Tree, indent: str = "") -> None:
        """Writes YAML. A list holds maps, and a tuple is a value with the name that the scenario gives it."""
        for key in self.draw.sample(list(tree), len(tree)):
            value, start = tree[key], self.quoted(key) + ":"
            if isinstance(value, tuple):
                self.add(start + " " * self.draw.randint(1, 3) + self.quoted(value[1]), indent)
                self.expect(*value)
            elif isinstance(value, dict) and value:
                self.add(start, indent)
                self.add_tree(value, indent + " " * self.draw.randint(1, 4))
            elif isinstance(value, list):
                self.add(start, indent)
                dash = indent + " " * self.draw.choice([0, 2])
                for item in value:
                    self.add("-", dash)
                    self.add_tree(item, dash + "  ")
            else:
                self.add(f"{start} {json.dumps(value)}", indent)

    def leaves(self, choices: Choices, scope: str = "", at_least: int = 0) -> Tree:
        return {name: (scope + name, value) for name, value in self.some(choices, at_least)}

    def text(self) -> str:
        end = self.draw.choice(["\n", "\r\n"])
        return self.draw.choice(["", "\ufeff"]) + end.join(self.lines) + self.draw.choice(["", end])


def nginx(sheet: Sheet) -> None:
    choices: Choices = {"proxy_read_timeout": with_unit("s", 1, 90), "proxy_connect_timeout": with_unit("ms", 100, 999),
                        "proxy_next_upstream_tries": range(1, 9), "proxy_ignore_client_abort": ["on", "off"]}
    unrelated = ["gzip on;", 'add_header X-Note "a; b } # c";', "proxy_set_header Host ${host};"]

    def form(name: str, value: str) -> str:
        return name + sheet.gap() + sheet.quoted(value) + sheet.draw.choice([";", " ;"])

    def block(heads: list[str]) -> None:
        """An inner block overrides an outer one, even if the outer setting comes later in the file."""
        for line in sheet.draw.choice([[heads[0] + " {"], [heads[0] + "{"], [heads[0], "{"]]):
            sheet.add(line)
        outer, is_early = dict(sheet.expected), sheet.draw.random() < 0.5
        if is_early:
            sheet.add_settings(choices, form, unrelated)
        if len(heads) > 1:
            block(heads[1:])
        else:
            sheet.add(form("proxy_pass", "http://pool"))
        if len(heads) == 2:
            sheet.add("location /static {")
            sheet.add_settings(choices, form, counts=False)
            sheet.add("}")
        if len(heads) == 3:
            upstream()
        if not is_early:
            inner = dict(sheet.expected.items() - outer.items())
            sheet.add_settings(choices, form, unrelated)
            sheet.expected.update(inner)
        sheet.add("}")

    def upstream() -> None:
        sheet.add("upstream pool {")
        options = dict(sheet.some({"max_fails": range(1, 9), "fail_timeout": with_unit("s", 1, 60),
                                   "max_conns": range(1, 500)}, 1))
        sheet.add("server web:8000" + "".join(f"{sheet.gap()}{name}={value}" for name, value in options.items()) + ";")
        for name, value in options.items():
            sheet.expect(name, value)
        sheet.add("}")

    sheet.add("events {}")
    block(["http", "server", "location /"])


def haproxy(sheet: Sheet) -> None:
    choices: Choices = {"timeout server": with_unit("s", 1, 90), "timeout connect": range(100, 5000),
                        "timeout queue": with_unit("ms", 100, 999), "retries": range(1, 9),
                        "balance": ["roundrobin", "leastconn", "source"]}
    of_server: Choices = {"inter": with_unit("s", 1, 9), "fall": range(1, 9), "rise": range(1, 9),
                          "maxconn": range(1, 500)}
    unrelated = ["log global", "option forwardfor", "timeout http-keep-alive 7s"]

    def form(name: str, value: str) -> str:
        return name.replace(" ", sheet.gap()) + sheet.gap() + sheet.quoted(value)

    def add_server(start: str) -> None:
        options = dict(sheet.some(of_server, 1))
        sheet.add(sheet.gap().join([start, *(form(*option) for option in options.items())]))
        for name, value in options.items():
            sheet.expect(name, value)

    sheet.add("defaults")
    sheet.add_settings(choices, form, unrelated, counts=False)  # A new section of defaults starts afresh.
    sheet.add("defaults")
    sheet.add_settings(choices, form, unrelated)
    add_server("default-server")
    for line in ("frontend door", "bind :80", "default_backend pool", "backend pool"):
        sheet.add(line)
    sheet.add_settings(choices, form, unrelated)
    sheet.add_settings(choices, form, unrelated)
    add_server("server a web:8000 check")
    sheet.add("listen stats")
    sheet.add_settings(choices, form, counts=False)


def envoy(sheet: Sheet) -> None:
    retries = {"retry_on": ("retry_on", "5xx"), **sheet.leaves({"num_retries": range(1, 9)})}
    action = {"cluster": "pool", "retry_policy": retries,
              **sheet.leaves({"timeout": with_unit("s", 1, 60)}, "RouteAction.")}
    host = {"name": "all", "retry_policy": {"retry_on": "reset", "num_retries": 11},
            "routes": [{"match": {"prefix": "/"}, "route": action}]}
    manager = {"stat_prefix": "in", "route_config": {"virtual_hosts": [host]},
               **sheet.leaves({"stream_idle_timeout": with_unit("s", 60, 600)})}
    endpoint = {"endpoint": {"address": {"socket_address": {"address": "web", "port_value": 80}}}}
    check = {**sheet.leaves({"interval": with_unit("s", 2, 9), "timeout": ["0.5s", "1s"]}, "health_checks.", 2),
             **sheet.leaves({"unhealthy_threshold": range(1, 9), "healthy_threshold": range(1, 9)})}
    limits = sheet.leaves({"max_requests": range(9, 999)}, "circuit_breakers.", 1)
    cluster = {"name": "pool", "type": "STRICT_DNS", "load_assignment": {"endpoints": [{"lb_endpoints": [endpoint]}]},
               "health_checks": [check], "circuit_breakers": {"thresholds": [limits]},
               **sheet.leaves({"connect_timeout": ["0.25s", "1s", "3s"]}, "Cluster."),
               **sheet.leaves({"lb_policy": ["ROUND_ROBIN", "LEAST_REQUEST", "RANDOM"]})}
    clusters = sheet.draw.sample([cluster, {"name": "unused", "connect_timeout": "77s"}], 2)
    listener = {"filter_chains": [{"filters": [{"name": "http", "typed_config": manager}]}]}
    sheet.add_tree({"admin": {"profile_path": "a # b"},
                    "static_resources": {"listeners": [listener], "clusters": clusters}})


def patroni(sheet: Sheet) -> None:
    """Each ttl is at least loop_wait plus twice retry_timeout, as Patroni demands."""
    timers = sheet.leaves({"ttl": range(30, 90), "loop_wait": range(1, 11), "retry_timeout": range(3, 11)}, at_least=1)
    parameters = sheet.leaves({"max_connections": range(20, 500), "statement_timeout": with_unit("s", 1, 60)})
    shared = {**timers, "max_timelines_history": 5, "postgresql": {"parameters": parameters}}
    sheet.add_tree({"scope": "shop", "name": "one", "restapi": {"listen": "0.0.0.0:8008"},
                    "bootstrap": {"dcs": shared}, "postgresql": {"data_dir": "/data # 1"}})


def postgresql(sheet: Sheet) -> None:
    choices: Choices = {"max_connections": range(20, 500), "statement_timeout": with_unit("s", 1, 60),
                        "lock_timeout": range(100, 9000), "synchronous_commit": ["on", "off", "local"],
                        "checkpoint_timeout": with_unit("min", 1, 30)}

    def form(name: str, value: str) -> str:
        return (sheet.draw.choice([name, name.upper()]) + sheet.draw.choice(["=", " = ", "\t= ", " "])
                + sheet.draw.choice([value, f"'{value}'"]))

    for _ in range(2):
        sheet.add_settings(choices, form, ["listen_addresses = '*'", "log_line_prefix = '%m # ''a'' '"], at_least=1)


def mysql(sheet: Sheet) -> None:
    choices: Choices = {"max_connections": range(20, 500), "innodb_lock_wait_timeout": range(1, 60),
                        "max_execution_time": range(100, 9000), "innodb_flush_log_at_trx_commit": range(3),
                        "wait_timeout": range(10, 900)}
    sheet.comment_signs = "#;"

    def form(name: str, value: str) -> str:
        return (sheet.draw.choice(["", "", "loose-", "loose_"]) + name.replace("_", sheet.draw.choice("_-"))
                + sheet.draw.choice(["=", " = ", "\t= "]) + sheet.quoted(value))

    for group in sheet.draw.sample(["mysqld", "client", "mysqldump", "mysqld_safe", "server"], 5):
        sheet.add(f"[{group}]")
        sheet.add_settings(choices, form, ["skip-name-resolve", "port = 3306"], counts=group in ("mysqld", "server"),
                           at_least=1)


def redis(sheet: Sheet, is_sentinel: bool = False) -> None:
    """Redis has no comments at the end of a line."""
    choices: Choices = {"down-after-milliseconds": range(1000, 60000)} if is_sentinel else {
        "maxclients": range(100, 9000), "timeout": range(10, 900), "io-threads": range(1, 5),
        "appendfsync": ["always", "everysec", "no"], "maxmemory-policy": ["allkeys-lru", "allkeys-lfu"]}

    def form(name: str, value: str) -> str:
        name = sheet.draw.choice([name, name.upper()])
        return sheet.gap().join([*(["sentinel", name, "main"] if is_sentinel else [name]), sheet.quoted(value)])

    if is_sentinel:
        sheet.add(sheet.gap().join(["sentinel", "monitor", "main", "kv", "6379", "2"]), may_have_comment=False)
        sheet.expect("quorum", "2")
    for _ in range(2):
        sheet.add_settings(choices, form, ["port 6379", 'logfile ""', "dir /data"], at_least=1, may_have_comment=False)


def kafka(sheet: Sheet) -> None:
    """A backslash continues a line, so the line after it is no setting."""
    choices: Choices = {"num.partitions": range(1, 24), "replica.lag.time.max.ms": range(5000, 60000),
                        "log.retention.hours": range(1, 200), "auto.leader.rebalance.enable": ["true", "false"]}
    sheet.comment_signs = "#!"

    def form(name: str, value: str) -> str:
        return name + sheet.draw.choice(["=", " = ", ":", " : ", " ", "\t"]) + value

    sheet.add("broker.id=1", may_have_comment=False)
    for _ in range(2):
        sheet.add_settings(choices, form, ["log.dirs=/a#b", "broker.id=8"], at_least=1, may_have_comment=False)
        sheet.lines += ["listeners=PLAINTEXT://:9092,\\", "  num.partitions=99"]


SYNTAXES: dict[str, tuple[str, str, Callable[[Sheet], None]]] = {
    "nginx": ("nginx", "nginx.conf", nginx),
    "haproxy": ("haproxy", "haproxy.cfg", haproxy),
    "envoy": ("envoyproxy/envoy", "envoy.yaml", envoy),
    "patroni": ("patroni", "patroni.yml", patroni),
    "postgresql": ("postgres", "postgresql.conf", postgresql),
    "mysql": ("mysql", "my.cnf", mysql),
    "redis": ("redis", "redis.conf", redis),
    "kv": ("redis", "sentinel.conf", lambda sheet: redis(sheet, is_sentinel=True)),
    "kafka": ("apache/kafka", "server.properties", kafka)}


class Layouts(Case):
    def test_each_syntax_gives_the_drawn_values_with_their_lines(self) -> None:
        """One stack has a file of each syntax, because a start of the program costs more than the reading."""
        services = {name: {"image": image, "ports": ["80:80"], "volumes": [f"./{file}:/etc/{name}/{file}"]}
                    for name, (image, file, _) in SYNTAXES.items()}
        services["web"] = {"image": "example/web"}
        services["patroni"]["deploy"] = {"replicas": 3}  # A lone member has no use for the timers.
        self.write("compose.yaml", "services: " + json.dumps(services))
        for seed in SEEDS:
            sheets = {name: Sheet(file, seed) for name, (_, file, _) in SYNTAXES.items()}
            for name, sheet in sheets.items():
                SYNTAXES[name][2](sheet)
                self.write(sheet.name, sheet.text())
            self.create(None, "compose.yaml")
            for name, sheet in sheets.items():
                with self.subTest(sheet.name, seed=seed):
                    self.assertEqual(self.settings(name), sheet.expected, self.read(sheet.name))


if __name__ == "__main__":
    main()
