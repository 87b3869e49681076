"""settings_load.py NAPKIN: the settings of products and libraries load, alone and beside other settings and keys."""
import itertools
import json
import pathlib
import subprocess
import tempfile
import unittest

from product_runs import HERE, NAPKIN, PRODUCTS, SOURCE, ignored_names, load, output_of, scenario_with

LIBRARIES = {path.stem: load(path.read_text(encoding="utf-8")) for path in sorted(SOURCE.glob("models/libraries/*"))}
OWNERS = PRODUCTS | LIBRARIES
DEFAULTS = load((HERE / "setting_defaults.yaml").read_text(encoding="utf-8"))
SERVERS = {"ioredis": "redis", "lettuce": "redis", "node_postgres": "postgresql", "hikaricp": "postgresql",
           "go_http": "nginx", "grpc": "envoy"}
# The three brokers of systems.yaml need more than Kafka's one partition with one replica.
NEEDS_OF_SYSTEM = {"kafka": {"num.partitions": "3"}}


def rows_of(owner):
    file = OWNERS[owner]
    return (rows_of(file["extends"]) if "extends" in file else []) + file.get("settings", [])


def acting(owner):
    return {row["name"] for row in rows_of(owner) if "key" in row}


def documented(owner):
    base = OWNERS[owner].get("extends")
    return (documented(base) if base else {}) | DEFAULTS[owner]


def defaults_of(owner):
    """A setting without a key gets the first value that its row keeps, and a name without a row gets 1."""
    values = dict.fromkeys(ignored_names(OWNERS[owner]), "1")
    for row in reversed(rows_of(owner)):
        kept = [word for word, meant in row.get("means", {}).items() if meant == "keep" and "*" not in word]
        values[row["name"]] = kept[0] if kept and "key" not in row else row["example"]
    return values | {name: value for name, value in documented(owner).items() if value != "unset"}


def servers_of(owner):
    named = {server for row in rows_of(owner) for server in row.get("for", [])}
    return sorted(named | {SERVERS.get(owner, owner)})


def scenario_of(owner, server, settings):
    own = settings if owner in PRODUCTS else {"client": {"like": owner} | settings}
    return scenario_with(server, {"it": own}).replace('"null"', "null")


def refusals(cases):
    """Each case has an owner, a server and settings. One process validates all of them."""
    with tempfile.TemporaryDirectory() as folder:
        for index, case in enumerate(cases):
            pathlib.Path(folder, f"{index}.yaml").write_text(scenario_of(*case), encoding="utf-8")
        done = subprocess.run([NAPKIN, "validate", folder, "--json"], text=True, capture_output=True, timeout=120,
                              check=False)
    assert done.returncode in (0, 2), done.stderr
    return [f"{cases[int(pathlib.Path(one['file']).stem)] if one['line'] else one['file']}: {one['message']}"
            for one in json.loads(done.stdout)]


def pairs_of(owner):
    """The pairs in which one setting has a row that depends on other settings or keys."""
    dependent = {row["name"] for row in rows_of(owner)
                 if row.keys() & {"when", "unless", "implied", "names", "only_shortens"} or "?" in row.get("key", "")}
    return [pair for pair in itertools.combinations(sorted(acting(owner)), 2) if dependent.intersection(pair)]


def with_defaults(groups_of):
    cases = []
    for owner in OWNERS:
        values = defaults_of(owner) | NEEDS_OF_SYSTEM.get(owner, {})
        cases += [(owner, server, {name: values[name] for name in group})
                  for server in servers_of(owner) for group in groups_of(owner)]
    return cases


class Defaults(unittest.TestCase):
    maxDiff = None

    def test_each_setting_with_a_key_has_a_default(self):
        for owner in OWNERS:
            self.assertEqual(set(documented(owner)), acting(owner), owner)

    def test_each_default_loads_alone(self):
        self.assertEqual(refusals(with_defaults(lambda owner: [[name] for name in defaults_of(owner)])), [])

    def test_each_default_loads_beside_each_dependent_one(self):
        self.assertEqual(refusals(with_defaults(pairs_of)), [])

    def test_all_defaults_load_together(self):
        self.assertEqual(refusals(with_defaults(lambda owner: [defaults_of(owner)])), [])


class UnusualValues(unittest.TestCase):
    def test_the_panic_threshold_applies_with_and_without_a_check(self):
        for written, share in ("0", "0%"), ("50", "50%"), ("100", "100%"), ("50%", "50%"), ({"value": "50"}, "50%"):
            for check in {}, {"health_checks.interval": "2s"}:
                with self.subTest(written=written, check=check):
                    scenario = scenario_of("envoy", "envoy", check | {"healthy_panic_threshold": written})
                    it = load(output_of(scenario, "explain"))["components"]["it"]
                    self.assertEqual((it["check"] if check else it)["fail_open_below"], share)

    def test_a_heartbeat_must_fit_the_election_timeout(self):
        for name, timeout, heartbeat in (
                ("mongodb", {"electionTimeoutMillis": 3000}, {"heartbeatIntervalMillis": 2000}),
                ("mongodb", {"electionTimeoutMillis": 3000}, {"heartbeat_every": "5s"}),
                ("etcd", {"election-timeout": 300}, {"heartbeat-interval": 200})):
            with self.subTest(name, heartbeat=heartbeat):
                refusal, = refusals([(name, name, timeout | heartbeat)])
                self.assertIn("expected a heartbeat_every of at most half of the shortest election timeout", refusal)

    def test_a_limit_with_a_wrong_unit_loads(self):
        self.assertEqual(refusals([(name, name, {"retry": {}, setting: value}) for value in ("50%", "1kB")
                                   for name, setting in (("envoy", "max_retries"), ("nginx", "max_conns"))]), [])
        self.assertEqual(refusals([("nginx", "nginx", {"worker_connections": "1kB"}),
                                   ("s3", "s3", {"max_attempts": "1kB"}),
                                   ("ioredis", "redis", {"socketTimeout": "1k"})]), [])

    def test_an_odd_value_loads(self):
        settings = (("haproxy", "timeout client"), ("haproxy", "timeout tunnel"), ("nginx", "max_conns"),
                    ("redis_cluster", "min-replicas-to-write"), ("redis_sentinel", "min-replicas-to-write"))
        self.assertEqual(refusals([(name, name, {setting: value}) for name, setting in settings
                                   for value in ("-1", "1ms", "1GB", "50%", "off")]), [])

    def test_a_formula_reads_another_setting_by_its_meaning(self):
        for name, settings, key, value in (
                ("haproxy", {"timeout client": "90s", "timeout server": "0"}, "quiet_timeout", "90s"),
                ("nginx", {"worker_processes": "2", "worker_connections": "0"}, "requests", "512")):
            it = load(output_of(scenario_of(name, name, settings), "explain"))["components"]["it"]
            self.assertEqual(it[key], value)


unittest.main()
