"""every_key.py NAPKIN SOURCE [KIND[.KEY]...]: each key of a kind changes the result, or gets a message.

The test sets each key in the example of the help, under an ordinary load, under overload and with faults. If nothing
changes, it tries the other shipped scenarios with this kind. The keys come from the schema.
"""
import functools
import json
import pathlib
import re
import runpy
import subprocess
import sys
import tempfile

import yaml

napkin, source = sys.argv[1], pathlib.Path(sys.argv[2])
definitions = runpy.run_path(str(source / "tests/cli/generators/schema_keys.py"))["definitions_of"](napkin)
FIELDS = ("fingerprint", "components", "values", "expectations")
VALUES = {
    "count": ["1", "2", "3", "0", "70"], "number": ["3", "1"], "duration": ["3ms", "2s", "100us", "500ms"],
    "ratio": ["50%", "1%"], "rate": ["3/s"], "size": ["3MB", "1kB"], "bandwidth": ["1Mbps"], "money": ["$3"]}

# Keys that act only in circumstances that the example lacks, with the settings that create them. The first pattern
# that matches KIND.KEY counts. A setting that begins with a dot is one of the component. PARENT is the map of the key,
# GRANDPARENT the map above it, CALL the key that names the called operation, and TARGET the called component.
# SERVER is an instance of the component, and USERS the first clients.
SLOW = "timeline=[{at: 1s, slow: TARGET, speed: 0.01%, for: 1s}]"
KILLED = "timeline=[{at: 1s, kill: TARGET, for: 1s}]"
SCALED = [".every=100ms", ".takes=100ms", ".cool_down=0s",
          "components.users.arrivals={poisson: null, ramp: {from: 600/s, to: 9/s, over: 3s}}"]
ONE_DIES = 'timeline=[{at: 1s, kill: "NAME[0]", for: 2s}]'
SERVERS_FAIL = [
    "components.USERS={arrivals: {poisson: 50/s}, retry: null}", ".client.timeout=100ms",
    'timeline=[{at: 0.5s, kill: "SERVER", for: 1.5s}, {at: 3s, isolate: "SERVER", for: 1.5s}, '
    '{at: 5s, kill: NAME, for: 0.3s}]']
# Kinds with a client of their own, and the settings that give it a choice of servers.
FAILS_OVER = [".shards=1", ".replicas=3", ".fail_over_after=500ms"]
FEW_DEVICES = [".connected=300", ".reconnect_after={uniform: {low: 0s, high: 3s}}"]
SPARE_SERVERS = {"balancer": [".replicas=2"], "cache": [], "counters": FAILS_OVER, "key_value": [], "object_store": [],
                 "queue": [".brokers=3", ".replicas=3", ".fail_over_after=500ms"], "sql": FAILS_OVER,
                 "channel_service": [".replicas=2"], "push_service": [".replicas=3", *FEW_DEVICES]}
ADDRESSES_FAIL = [
    ".client={timeout: 100ms, eject_for: 1s}",
    'timeline=[{at: 0.5s, kill: "site.east[0]", for: 1.5s}, {at: 3s, isolate: "site.east[0]", for: 1.5s}]']
CIRCUMSTANCES = {
    r"push_service\.client\.keep_alive": [*FEW_DEVICES, "PARENT.connect_timeout=1s"],
    r"\.keep_alive": ["PARENT.connect_timeout=1s"],
    r"balancer\.counts_connecting": [".connect_timeout=500ms", ".balance=least_connections",
                                     'timeline=[{at: 1s, isolate: "TARGET[0]", for: 2s}]'],
    r"cdn\.stale_for": [".ttl=500ms", KILLED],
    r"controller\.scale_up\.up_to": [*SCALED, "PARENT={instances: 1, per: 1s}"],
    r"^dns\.client\.check\.": [*ADDRESSES_FAIL, "PARENT={every: 100ms, timeout: 50ms}"],
    r"^dns\.client\.": ADDRESSES_FAIL,
    r"channel_service\.client\.(eject_for|probe|silent_for)": [*SERVERS_FAIL, ".client.timeouts=1"],
    r"push_service\.(start_up|pre_stop|grace)": [*FEW_DEVICES, ".pre_stop=1s", "timeline=[{at: 1s, do: NAME.roll}]"],
    r"controller\.resumes": [*SCALED, "components.NAME={keep: null, below: 50%, add: 1, from: 2}"],
    r"(sql|counters)\.client\.entry": [".replication=raft", ".replicas=3", "timeline=[]"],
    r"(sql|counters)\.client\.check\.successes": [
        ".replicas=3", ".replication=raft", ".client.entry=any", "PARENT.every=100ms", *SERVERS_FAIL],
    **{rf"^{kind}\.client\.check\.": [*spare, *SERVERS_FAIL, "PARENT={every: 100ms, timeout: 50ms}"]
       for kind, spare in SPARE_SERVERS.items()},
    **{rf"^{kind}\.client\.": [*spare, *SERVERS_FAIL] for kind, spare in SPARE_SERVERS.items()},
    r"service\.client\.retry\.conflicts": [".on.order=[{return: conflict}]", "timeline=[]"],
    r"service\.client\.cancels": ["components.web={kind: service, on: {go: [{call: NAME.order}]}}", "timeline=[]",
                                  "components.users={calls: web.go, timeout: 5ms}"],
    r"service\.client\.learns": ["timeline=[{at: 1s, add: {to: NAME, replicas: 1}}]"],
    r"client\.connect_timeout": ["timeline=[{at: 1s, isolate: TARGET, for: 1s}, {at: 3s, isolate: NAME, for: 1s}]"],
    r"clients\.client\.silent_for": [
        "components.shop.replicas=2", ".timeout=100ms", "PARENT.timeouts=1", 'timeline=[{at: 1s, pause: "shop[0]"}]'],
    r"clients\.client\.(next_server|timeouts)": [
        "components.shop.replicas=2", 'timeline=[{at: 1s, kill: "shop[0]", for: 1s}, {at: 3s, pause: "shop[0]"}]'],
    r"clients\.client\.check\.successes": ["PARENT.every=100ms", KILLED],
    r"client\.check\.successes": ["PARENT.every=100ms", ONE_DIES],
    r"\.overflow": [".queue=1", ".cores=1"],
    r"\.acknowledgements": [".replicas=3"],
    r"\.empty_primary": [".replicas=2",
                         'timeline=[{at: 1s, kill: "NAME.shard[0].primary", disk_lost: true, for: 100ms}]'],
    r"(publisher|client)\.retry\.cap": ["PARENT={base: 200ms, backoff: exponential}",
                                        "timeline=[{at: 1s, kill: NAME, for: 1s}]"],
    r"retry\.cap": [KILLED, "GRANDPARENT.timeout=1s", "PARENT.base=200ms", "PARENT.backoff=exponential"],
    r"balancer\.learns_after": ["timeline=[{at: 1s, add: {to: TARGET, replicas: 1}}]"],
    r"balancer\.cancels": ["components.users.timeout=100ms", "timeline=[{at: 1s, pause: TARGET, for: 1s}]"],
    r"balancer\.avoided_for": [".replicas=2", 'timeline=[{at: 1s, kill: "NAME[0]", for: 1s}]'],
    r"checker\.accepts_all": ["components.refuser={kind: service, on: {put: [{return: conflict}]}}",
                              "components.writers.calls=refuser.put"],
    r"service\.(learns_after|readiness\.delay)": ["timeline=[{at: 1s, add: {to: NAME, replicas: 1}}]"],
    r"service\.restart\.": [".memory={limit: 1MB, leak: 100kB}", ".restart={back_off: 1s}", "timeline=[]"],
    r"queue\.when_full": [".length=1", "timeline=[{at: 1s, kill: TARGET}]"],
    r"checker\.existing": ["components.db.rows=1M", "components.readers.key={uniform: {low: 0, high: 50}}",
                           "expect=[wrong_answers(NAME) == 0, checked_answers(NAME) > 0]"],
    r"publisher\.retry\.conflicts": [],
    r"retry\.conflicts": ["components.stock={kind: service, on: {job: [{return: conflict}]}}", "CALL=stock.job"],
    r"breaker\.(probes|successes_to_close)": ["PARENT={open_for: 100ms, failures: 1}", "GRANDPARENT.timeout=20ms",
                                              "timeline=[{at: 1s, degrade: [TARGET], loss: 20%, for: 4s}]"],
    r"connections\.min": ["PARENT.open=5ms"],
    r"balancer\.eject\.count": [".eject.failures=3", ".eject.after=[time_out]", ".timeout=8ms"],
    r"balancer\.eject\.single": ["components.web.replicas=1", KILLED],
    r"check\.(waits_a_period|successes)": [".check={every: 200ms, timeout: 300ms, counted_from: end}", KILLED],
    r"cache\.(ttl_jitter|renew_on_read|renew_early|stale_for)": [".ttl=100ms"],
    r"cache\.missing_ttl": ["components.rows.rows=100"],
    r"cache\.put": ["components.web.on.profile=[{call: profiles.put}]"],
    r"cache\.lease": ["components.NAME={lease: null}"],
    r"cache\.transfer_price": ["expect=[cost(NAME) < $1]", "components.rows={rows: 10k, row_bytes: 1kB}"],
    r"cdn\.transfer_price": ["expect=[cost(NAME) < $1]"],
    r"key_value\.promise": ["expect=[violations(NAME) == 0]", ".r=1", ".w=1", "components.users.key=1"],
    r"key_value\.dead_after": ['timeline=[{at: 1s, kill: "NAME[0]"}, {at: 2s, add: {to: NAME, nodes: 1}}]'],
    r"queue\.idempotent": [".publisher={timeout: 20ms, retry: {retries: 3}}",
                           "timeline=[{at: 1s, degrade: [NAME], loss: 20%, for: 4s}]"],
    r"\.log_length": [".replicas=2", ".replication=async",
                      'timeline=[{at: 1s, kill: "NAME.shard[0].node[1]", for: 1s}]'],
    r"columns\.sorted": [".sorted=ascending",
                         "components.api.on.last=[{call: NAME.range, value: 2, as: x}, {wait: x.count * 1ms}]"],
    r"documents\.(split|block)": [".block=1KiB",
                                  "components.app.on.type=[{call: texts.blocks, as: x}, {wait: x.count * 1ms}]"],
    r"frequencies\.algorithm": [".error=50%"],
    r"key_value\.values": ["components.api={kind: service, on: {go: [{call: NAME.put, value: 5}, "
                           "{call: NAME.get, as: x}, {wait: x * 1ms}]}}", "components.users.requests=[{call: api.go}]"],
    r"tasks\.attempts": ["components.authors.arrivals.every=1s", "components.worker.on.next[2]={call: NAME.fail}"],
    r"uuids\.version": [".version=v4"],
    r"codes\.": [".length=2"],
    r"controller\.": SCALED,
    r"frontier\.longest_url": ["components.web.traps=50%"],
}


def candidates(schema):
    """Values for a key, and the keys below it."""
    if not isinstance(schema, dict):
        return [], {}
    name = schema.get("$ref", "").rpartition("/")[2].removeprefix("law_of_")
    if name.startswith("keys"):
        return [], definitions[name].get("properties", {})
    values = VALUES.get(name, []) + schema.get("enum", []) + (["true", "false"] * (schema.get("type") == "boolean"))
    below = {}
    for part in schema.get("anyOf", []):
        more, keys = candidates(part)
        values, below = values + more, below | keys
    return values, below


def keys_of(properties, prefix=""):
    for key, schema in properties.items():
        values, below = candidates(schema)
        values = [value for value in values if value != json.dumps(schema.get("default")).strip('"')]
        if values:
            yield prefix + key, values
        if prefix.count(".") < 2:
            yield from keys_of(below, f"{prefix}{key}.")


@functools.cache
def components_of(file):
    components = yaml.load(file.read_text(), yaml.CBaseLoader).get("components", {})
    components = {name: keys for name, keys in components.items() if isinstance(keys, dict)}
    return components | {f"{name}.holds.{held}": keys for name, holder in components.items()
                         if isinstance(holder.get("holds"), dict)
                         for held, keys in holder["holds"].items() if isinstance(keys, dict)}


def acts_in_a_scenario(kind, path, values):
    """Runs the scenarios as they are, up to the limit of events."""
    files = [file for folder in ("incidents", "applications", "data", "edge")
             for file in sorted((source / "scenarios" / folder).glob("*.yaml"))]
    places = [(file, name, keys) for file in files for name, keys in components_of(file).items()
              if keys.get("kind") == kind]
    places.sort(key=lambda place: path.partition(".")[0] not in place[2])  # first those that set the key
    for file, name, _ in places[:5]:
        before = simulate(file, "400k")[0]
        for value in values[:3]:
            if simulate(file, "400k", f"components.{name}.{path}={value}")[0] not in (None, before):
                return True
    return False


@functools.cache
def simulate(file, events, *settings):
    """A digest of the result, or None after an error; and the messages."""
    with tempfile.TemporaryDirectory() as folder:
        done = subprocess.run([napkin, "run", file, "--json", "--out", folder, "--max-events", events,
                               *(word for setting in settings for word in ("--set", setting))],
                              capture_output=True, text=True)
    assert done.returncode in range(5), f"{file.name} {settings}: {done.stderr}"
    if done.returncode == 2:
        return None, done.stderr
    result = json.loads(done.stdout)
    return hash(json.dumps([result[field] for field in FIELDS])), done.stderr + " ".join(result["warnings"])


class Example:
    def __init__(self, kind):
        self.file = source / f"scenarios/help/{kind}.yaml"
        self.name = next(name for name, keys in components_of(self.file).items() if keys["kind"] == kind)
        components = {name: keys for name, keys in components_of(self.file).items() if ".holds." not in name}
        self.others = [name for name, keys in components.items() if name != self.name and keys["kind"] != "clients"][:2]
        self.users = next((name for name, keys in components.items() if keys["kind"] == "clients"), "")

    def run(self, *settings):
        return simulate(self.file, "100k", "run.duration=6s", "run.warm_up=0s", "run.replications=1", "expect=[]",
                        "claims=[]", "run.trace=false", *(setting.replace("NAME", self.name) for setting in settings))

    def instance_of(self, name):
        return next((part for part in (f"{name}.shard[0].primary", f"{name}[0]")
                     if self.run(f'timeline=[{{at: 1s, kill: "{part}"}}]')[0]), name)

    def timelines(self):
        yield "timeline=[]"
        for name in ["NAME", *self.others]:
            yield f'timeline=[{{at: 1s, kill: "{self.instance_of(name)}", for: 3s}}]'
            yield f"timeline=[{{at: 0s, slow: {name}, speed: 0.1%}}]"
            yield f'timeline=[{{at: 1s, pause: "{self.instance_of(name)}", for: 3s}}]'
            yield f"timeline=[{{at: 1s, kill: {name}, for: 3s}}]"

    def circumstances(self, kind, path):
        settings = next((one for pattern, one in CIRCUMSTANCES.items() if re.search(pattern, f"{kind}.{path}")), [])
        parent = f"components.NAME.{path}".rpartition(".")[0]
        words = {"GRANDPARENT": parent.rpartition(".")[0], "PARENT": parent, "TARGET": (self.others or ["NAME"])[-1],
                 "CALL": "components.NAME." + ("requests[0].call" if kind == "clients" else "behind.call")}
        if any("SERVER" in setting for setting in settings):
            words |= {"SERVER": self.instance_of("NAME"), "USERS": self.users}
        return [re.sub("|".join(words), lambda found: words[found[0]], re.sub(r"^\.", "components.NAME.", setting))
                for setting in settings]

    def is_silent(self, path, values, kind):
        """True if a valid value exists, and none has an effect or a message."""
        key, parent = path.rpartition(".")[2], path.rpartition(".")[0]
        further = self.circumstances(kind, path)
        is_valid = False
        for timeline in ["timeline=[]"] if any(one.startswith("timeline=") for one in further) else self.timelines():
            for value in values:
                result, messages = self.run(timeline, *further, f"components.NAME.{path}={value}")
                before = self.run(timeline, *further, *([f"components.NAME.{parent}={{}}"] if parent else []))[0]
                if result and (result != before or f"{key} has no effect" in messages):
                    return False
                is_valid = is_valid or result is not None
            if not is_valid:
                assert self.run(timeline, *further)[0], f"{kind}.{path}: {self.run(timeline, *further)[1]}"
                break
        return is_valid


wanted = sys.argv[3:] or [name[5:] for name in definitions if name.startswith("kind_") and not name.endswith("_part")]
kinds = list(dict.fromkeys(name.partition(".")[0] for name in wanted))
silent, count, of_structures = [], 0, set()
for kind in sorted(kinds, key=lambda kind: kind != "counters"):
    properties = definitions[f"kind_{kind}"]["properties"]
    keys = [key for key in keys_of(properties) if kind in wanted or f"{kind}.{key[0]}" in wanted]
    if kind not in ("service", "clients"):  # each kind chooses its servers itself, but all share the code of a call
        keys = [key for key in keys if not re.search(r"\.client\.|^client\.(cancels|retry\.(?!retries))", key[0])]
    if "persist" in properties:  # all structures share one implementation of their servers
        keys = [key for key in keys if key[0] not in of_structures]
        of_structures |= {path for path, _ in keys if kind == "counters" and path not in ("start", "by")}
    example = Example(kind) if keys else None
    assert not keys or example.run("timeline=[]")[0], f"the example of {kind} does not run"
    for path, values in keys:
        count += 1
        try:
            is_silent = example.is_silent(path, values, kind) and not acts_in_a_scenario(kind, path, values)
            fault = "has no effect and no message" if is_silent else ""
        except AssertionError as error:
            fault = f"cannot be tried: {error}"
        if fault:
            silent.append(f"{kind}.{path}")
            print(silent[-1], fault, flush=True)
print(f"{count - len(silent)} of {count} keys act or get a message")
sys.exit(1 if silent or count == 0 else 0)
