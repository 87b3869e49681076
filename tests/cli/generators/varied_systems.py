"""Adds the features to drawn systems that the type of a single key does not describe."""

from drawn_systems import ARGUMENTS, UNKNOWN, Draw, Map, Node

HELD_KINDS = ("cache", "counters", "snowflake", "lists")


class VariedDraw(Draw):
    def component(self, kind: str, product: str = "", given: Map | None = None) -> str:
        name = super().component(kind, product, given)
        keys = self.parts[name]
        if kind == "key_value" and self.has_west and "regions" not in (given or {}) and self.chance(0.6):
            for key in ("nodes", "n", "region"):
                keys.pop(key, None)
            keys |= {"regions": {"east": 3, "west": 3}, "copies": {"east": 3, "west": self.one([1, 3])},
                     "r": "local", "w": self.one(["local", "local", 2])}
        if kind == "service":
            self.vary_steps(keys)
        return name

    def vary_steps(self, service: Map) -> None:
        steps = self.one(list(service["on"].values()))
        if "call" in steps[-1] and "ignore_failure" not in steps[-1] and self.chance(0.15):
            steps[-1]["otherwise"] = [self.one([{"call": steps[-1]["call"]}, {"fail": "unavailable"}])]
        if self.chance(0.1):
            service["holds"] = {"own": {"kind": self.one(HELD_KINDS)}}
            steps.append({"call": f"own.{UNKNOWN}"})
        if len(steps) > 1 and self.chance(0.1):
            steps.insert(-1, {"respond": "ok"})

    def reshardings(self) -> list[Node]:
        events: list[Node] = []
        for name, keys in self.parts.items():
            if keys["kind"] == "sql" and self.chance(0.3):
                split = {"by": "splitting", "shards": 2 * keys.get("shards", 1)} if self.chance(0.4) else {}
                events.append({"at": f"{self.random.randrange(1000, 8000)}ms", "do": f"{name}.reshard",
                               "with": ARGUMENTS["reshard"] | split})
        return events

    def timeline(self) -> list[Node]:
        return super().timeline() + self.reshardings()

    def scenario(self) -> Map:
        system = super().scenario()
        if self.chance(0.1):
            del self.parts["get"]["arrivals"]
            self.parts["get"] |= {"population": 6, "think_time": {"exponential": "500ms"}}
        if self.chance(0.1):
            system["places"] = {place: {"latency": {region: self.one(["2ms", "8ms"]) for region in system["regions"]}}
                                for place in ("boston", "denver")}
        return system
