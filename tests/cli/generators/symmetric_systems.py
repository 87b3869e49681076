"""Draws systems that have the same servers in each of three zones, or in each of three regions."""

import itertools

from drawn_systems import UNKNOWN, Declarations, Map
from varied_systems import VariedDraw

REGIONS = ("east", "west", "north")
KINDS = ("sql", "queue", "key_value", "cache", "sql", "queue", "counters", "object_store", "service", "push_service")
SERVERS = {"queue": "brokers", "key_value": "nodes"}  # other kinds have replicas
SPANNING = ("sql", "queue", "key_value")  # other kinds are independent in each region
# These keys prefer a place or a server, or take a component out of its zones.
UNEVEN = ("region", "regions", "machine", "belongs_to", "weights", "primary", "promote", "copies")
WATCHFUL = {"check": {"every": "1s", "timeout": "500ms", "failures": 2}}


class SymmetricDraw(VariedDraw):
    """Every third system has regions. Each region has its own users, who call the nearest servers by a DNS name."""

    def __init__(self, declarations: Declarations, seed: str, turn: int) -> None:
        super().__init__(declarations, seed, turn)
        self.has_west = False
        self.has_regions = turn % 3 == 0
        self.is_careful = self.chance(0.75)  # few systems would be redundant by chance

    def component(self, kind: str, product: str = "", given: Map | None = None) -> str:
        name = super().component(kind, product, given)
        keys, known = self.parts[name], self.declared.keys_of(kind)
        servers = SERVERS.get(kind, "replicas")
        for key in (*UNEVEN, servers):
            keys.pop(key, None)
        each = self.one([1, 2]) if kind in SERVERS else 1
        if self.has_regions:
            keys["regions"] = dict.fromkeys(REGIONS, each) if kind in SPANNING else list(REGIONS)
        elif servers in known:
            keys[servers] = 3 * each
        if kind == "queue":
            keys |= {"replicas": 3, "partitions": 6, "in_sync_min": self.one([1, 2, 2])}
        if kind == "push_service":
            keys |= {"users": 40, "connected": 40}
        if kind == "object_store":
            keys["objects"] = 50  # only all regions together can tell that a key does not exist
        if kind == "key_value" and self.chance(0.4):
            keys |= {"r": "local", "w": "local"}
        if self.is_careful and "client" in known:
            keys["client"] = keys.get("client", {}) | WATCHFUL
        if self.is_careful and kind == "balancer":
            keys |= WATCHFUL
        return name

    def flaw_of(self, system: Map) -> str:
        is_intact = all(system["components"][name].get(key) == keys.get(key) for name, keys in self.parts.items()
                        for key in ("regions", "replicas", *SERVERS.values()))
        return "" if is_intact else "invalid: a repair has removed servers"

    def main_component(self) -> str:
        kind = KINDS[self.turn % len(KINDS)]
        if kind != "queue":
            products = [name for name, its_kind in self.declared.products.items() if its_kind == kind]
            return self.component(kind, self.one(["", *products]))
        delivery = self.one([{"group": {}}, {"batch": 5, "in_order": False}, {}])
        worker = self.component("service")
        self.parts[worker].pop("client", None)  # workers need no health checks
        consumer = {"call": f"{worker}.get", "workers": 6} | delivery
        return self.component(kind, given={"consumers": [consumer]})

    def scenario(self) -> Map:
        main = self.main_component()
        steps = [{"call": f"{main}.{'write' if self.parts[main]['kind'] == 'sql' else UNKNOWN}"},
                 self.step(self.callee() if self.chance(0.3) else main)]
        entry = self.component("service", given={"on": {"go": steps}})
        if self.chance(0.3):
            entry = self.component("balancer", given={"to": [f"{entry}.go"]})
        regions = REGIONS if self.has_regions else REGIONS[:1]
        if self.has_regions:
            self.parts["names"] = {"kind": "dns", "regions": list(regions), "to": [entry], "ttl": "3s"} | WATCHFUL
            entry = "names"
        for region in regions:
            self.parts[f"users_{region}"] = {
                "kind": "clients", "region": region, "users": 40, "key": {"uniform": {"low": 1, "high": 40}},
                "arrivals": {"poisson": f"{12 // len(regions)}/s"}, "timeout": "5s",
                "requests": [{"call": f"{entry}.go", "as": f"from_{region}"}]}
        return {"napkin": 1, "name": "Symmetric",
                "regions": {region: {"zones": 3 // len(regions)} for region in regions},
                "links": [{"between": list(pair), "latency": "5ms"} for pair in itertools.combinations(regions, 2)],
                "components": self.parts, "timeline": self.reshardings(), "run": {"duration": "20s", "trace": False}}
