"""Draws systems with one or two of the slow mechanisms, and systems whose failure has a count."""

import json
import random

from drawn_systems import Declarations
from slow_mechanisms import MANY_KEYS, MECHANISMS, service, time

REQUESTS = 1000  # of a short run
WARM_UP = 4  # seconds
CONFLICTS = [{"split_brain", "dns_ttl"}]  # the partition cuts the line to the second address


class Choices(Declarations):
    """The values that a key may have, and the products of a kind."""

    def choices(self, kind, key):
        return self.resolved(self.keys_of(kind)[key])["enum"]

    def products_of(self, kind):
        return [product for product, its_kind in self.products.items() if its_kind == kind]


class System:
    """Users call one operation, whose steps call the parts. Times are in seconds, and the load is per second."""

    def __init__(self, declared, seed):
        self.declared, self.draw = declared, random.Random(seed)
        self.short = self.draw.choice([25, 30, 40])
        self.load = REQUESTS // self.short
        self.onset = self.draw.uniform(2, 8) * self.short
        self.mechanisms, self.steps, self.timeline, self.expect = [], [], [], []
        self.parts, self.sections = {}, {}

    def add(self, name, keys):
        assert name not in self.parts, name
        self.parts[name] = keys

    def call(self, operation, **keys):
        self.steps.append({"call": operation, "timeout": "2s", **keys})

    def work(self, cores):
        """The CPU time of a request that keeps so many cores busy."""
        mean = time(cores / self.load)
        return self.draw.choice([mean, {"exponential": mean}])

    def choice(self, kind, key, without=()):
        """The key with one of its declared values, or nothing for its default."""
        value = self.draw.choice([one for one in self.declared.choices(kind, key) if one not in without])
        return self.draw.choice([{}, {key: value}, {key: value}])

    def product(self, kind, among=None):
        """The key `like` with a product of the kind, or nothing."""
        products = [one for one in self.declared.products_of(kind) if among is None or one in among]
        return self.draw.choice([{}, *({"like": product} for product in products)])

    def use_regions(self):
        self.sections |= {"regions": {"main": {}, "far": {}},
                          "links": [{"between": ["main", "far"], "latency": "20ms"}]}

    def surround(self):
        """Adds the users and parts with clear room. The first service is 35% busy, which bounds `plan --max`."""
        entry = "api.get"
        if self.draw.random() < 0.3:
            self.add("memo", {"kind": "cache", "capacity": 100} | self.product("cache"))
            self.call("memo.get", not_found=[{"call": "memo.put"}])
        if self.draw.random() < 0.2:
            self.add("auditor", service([{"work": "1ms"}]))
            self.add("audit", {"kind": "queue", "consumers": [{"call": "auditor.run", "workers": 4}]}
                     | self.product("queue"))
            self.steps.append({"publish": "audit.publish"})
        if self.draw.random() < 0.4:
            self.add("front", {"kind": "balancer", "to": [entry]} | self.product("balancer"))
            entry = "front.get"
        self.add("api", {"kind": "service", "replicas": 2, "cores": 1,
                         "on": {"get": [{"work": self.work(0.7)}, *self.steps]}})
        self.add("users", {"kind": "clients", "arrivals": {"poisson": f"{self.load}/s"}, "calls": entry,
                           "key": {"zipf": {"n": 1000, "s": 0.8}}, "timeout": "5s"})
        for keys in self.parts.values():
            if keys["kind"] == "clients" and "regions" in self.sections:
                keys["region"] = "main"

    def text(self, name):
        """The scenario as YAML, with a line for each component."""
        sections = {"napkin": 1, "name": name, **self.sections, "expect": self.expect,
                    "run": {"seed": self.draw.randrange(1, 1000), "duration": f"{self.short}s",
                            "warm_up": f"{WARM_UP}s"}} | ({"timeline": self.timeline} if self.timeline else {})
        lines = [f"{key}: {json.dumps(value)}" for key, value in sections.items()]
        lines += ["components:", *(f"  {part}: {json.dumps(keys)}" for part, keys in self.parts.items())]
        return "\n".join(lines) + "\n"


def slow_system(declared, seed, is_sound):
    """The seeds take the mechanisms in turn. A second mechanism is tight in a third of the tight pairs."""
    system = System(declared, f"{'sound' if is_sound else 'tight'} {seed}")
    names = list(MECHANISMS)
    first = names[seed % len(names)]
    sizes = {first: not is_sound}
    if system.draw.random() < 0.35:
        second = system.draw.choice([name for name in names if name != first and {name, first} not in CONFLICTS])
        sizes[second] = not is_sound and system.draw.random() < 1 / 3
    for name, tight in sizes.items():
        MECHANISMS[name](system, tight)
        system.onset = system.draw.uniform(2, 8) * system.short
    system.mechanisms = list(sizes)
    system.surround()
    system.expect += [f"{system.draw.choice(['p90', 'p95'])}(get) < 1s",
                      system.draw.choice(["error_rate(get) < 2%", "availability(get) > 98%"])]
    return system


def counted_failure(declared, seed):
    """A system without objectives, the part that dies, and the count that its death raises."""
    system = System(declared, f"count {seed}")
    system.short = 150  # the run includes the longest failover of a product
    if seed % 2:
        behind = {"call": "rows.read", "write": "rows.write", "write_back": time(system.draw.uniform(2, 4))}
        system.add("rows", {"kind": "sql"})
        system.add("store", {"kind": "cache", "replicas": 2, "behind": behind, "client": {"timeouts": 1}})
        system.call("store.put", key=MANY_KEYS)
        part, count = "store[0]", "lost(store)"
    else:
        product = system.product("sql", among=("patroni", "rds_multi_az", "redis_sentinel", "mongodb"))
        system.add("store", {"kind": "sql"} | (product or {"replicas": 2, "fail_over_after": "20s"}))
        system.call("store.write")
        part, count = "store.shard[0].primary", "failed(get)"
    system.mechanisms = [count.split("(")[0]]
    system.surround()
    return system, part, count
