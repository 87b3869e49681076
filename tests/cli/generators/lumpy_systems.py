"""Draws systems whose harm comes in lumps: an event that is due about twice an hour hurts many requests at once.

The schema gives each key a class as `x-lumps`. Each class that can make a lump has families here, and each family
names the keys that it can serve. An unsound system loses a few percent of its time to its lumps. A sound one has the
same mechanism, but its lumps are 200 times shorter, or come once in ten years.
"""

import dataclasses
import math
from collections.abc import Callable

from drawn_systems import Map, Node
from quiet_systems import QuietSystem, rarely
from slow_mechanisms import MANY_KEYS, service, time
from slow_systems import Choices, System

EVENTS = 3_000_000  # of an exact replication
WITHOUT_LUMPS = {"steady", "event"}
TEN_YEARS = 10 * 365 * 86400
ERRORS = ("error_rate(get)", "availability(get)")
DELAYS = ("p99(get)", "mean(get)")


class LumpySystem(QuietSystem):
    """`load` is the mean rate. A lump lasts for `length`. A timer has the `period`, and chance has the mean `gap`."""

    def __init__(self, declared: Choices, seed: int, family: "Family", turn: int) -> None:
        System.__init__(self, declared, f"lumpy {seed}")
        self.seed, self.is_sound = seed, seed % 2 == 1
        self.key = family.keys[(turn + self.is_sound) % len(family.keys)]
        self.shape = self.draw.choice(family.shapes)
        self.short = 3600 * self.draw.choice([4, 5, 6])
        self.load = round(EVENTS / family.events / self.short)
        self.period = self.gap = round(self.short / self.draw.uniform(7, 10))
        self.length = self.draw.uniform(0.025, 0.035) * self.period
        if self.is_sound and family.is_by_chance and self.draw.random() < 1 / 3:
            self.gap = TEN_YEARS
        elif self.is_sound:
            self.length /= 200
        self.labels = [family.build.__name__, "sound" if self.is_sound else "unsound"]
        self.labels += [self.shape] * (self.shape != "constant")
        self.entry, self.busy = "api.get", self.draw.uniform(0.15, 0.25)
        self.api = {"replicas": self.draw.choice([1, 2, 3]), "cores": 1}
        is_patient = "mean(get)" in family.measures and self.draw.random() < 0.4
        self.timeout = "20min" if is_patient else "4s"
        self.users = {"timeout": "30min" if is_patient else "5s"}
        self.operations: Map = {}
        self.is_exponential = self.draw.random() < 0.5
        self.measures = list(DELAYS if is_patient else family.measures)

    def call(self, operation: str, **keys: Node) -> None:
        super().call(operation, timeout=self.timeout, **keys)

    def law(self, cores: float) -> Map:
        """As for a quiet system, but a request takes at most 20 ms in the mean, however low the load is."""
        return super().law(min(cores, 0.02 * self.load))

    def arrivals(self) -> Map:
        """The run is one whole day, so a run of several times its length has the same measures."""
        if self.shape == "daily":
            return {"daily": {"average": f"{self.load}/s", "day": f"{self.short}s", "start": "12h"}}
        return {"poisson": f"{self.load}/s"}

    def chance(self, rate: float = 0) -> float:
        """The probability that a draw makes a lump, for so many draws a second, or for one in each request."""
        return 1 / self.gap / (rate or self.load)

    def tail(self, usual: Node, rare: Node, rate: float = 0) -> Map:
        """A distribution that gives the rare value once in a gap."""
        weights = [round(1 / self.chance(rate)), 1]
        return self.draw.choice([{"discrete": {"values": [usual, rare], "weights": weights}},
                                 {"mixture": {"laws": [usual, rare], "weights": weights}}])

    def replica_length(self) -> float:
        """The length of a lump that hits only one replica of `api`."""
        return self.length * self.api["replicas"]

    def balance(self, **keys: Node) -> None:
        self.add("front", {"kind": "balancer", "to": ["api.get"], **keys})
        self.entry = "front.get"

    def surround(self) -> None:
        super().surround()
        self.parts["api"]["on"] |= self.operations


Build = Callable[[LumpySystem], None]


@dataclasses.dataclass
class Family:
    build: Build
    lumps: str
    keys: list[str]
    events: float
    measures: tuple[str, ...] = DELAYS + ERRORS
    shapes: tuple[str, ...] = ("constant", "constant", "daily")
    is_by_chance: bool = True


FAMILIES: list[Family] = []
CONSTANT = ("constant",)


def family(lumps: str, keys: str, events: float, **others: tuple[str, ...] | bool) -> Callable[[Build], Build]:
    """A key is a path that begins with a kind, or with `step`. The events are those of one request."""
    def register(build: Build) -> Build:
        FAMILIES.append(Family(build, lumps, keys.split(), events, **others))
        return build
    return register


@family("pause", "service.gc.pause", 4)
def full_collection(system: LumpySystem) -> None:
    pause = system.tail("20ms", time(system.replica_length()), rate=system.load / 200)
    system.api["gc"] = {"per_request": "1MB", "every": "200MB", "pause": pause}


@family("pause", "service.gc.pause", 4, is_by_chance=False)
def rare_collection(system: LumpySystem) -> None:
    requests = system.load * system.period / system.api["replicas"]
    system.api["gc"] = {"per_request": "1MB", "every": f"{requests:.0f}MB", "pause": time(system.length)}


@family("time", "step.work", 5)
def heavy_work(system: LumpySystem) -> None:
    system.steps.append({"work": system.tail("1ms", time(system.replica_length()))})


@family("time", "sql.read sql.write", 8)
def slow_query(system: LumpySystem) -> None:
    operation = system.key.removeprefix("sql.")
    system.add("db", {"kind": "sql", "cores": 1, operation: system.tail("3ms", time(system.length))})
    system.call(f"db.{operation}", key=MANY_KEYS)


@family("time", "step.wait", 5)
def held_lock(system: LumpySystem) -> None:
    hold_lock(system, [{"wait": system.tail("2ms", time(system.length))}])


@family("time", "sql.apply", 18, measures=("lag(db)",))
def slow_apply(system: LumpySystem) -> None:
    """The users notice nothing of the change that holds up the standby."""
    system.add("db", {"kind": "sql", "replicas": 2, "cores": 1, "write": "1ms",
                      "apply": system.tail("1ms", time(system.length))})
    system.call("db.write", key=MANY_KEYS)


@family("count", "step.for_each", 8, measures=DELAYS)
def many_followers(system: LumpySystem) -> None:
    """The rows are written after the reply, and the reads of other users wait behind them."""
    system.add("db", {"kind": "sql", "cores": 1, "read": "2ms", "write": "20ms"})
    system.call("db.read", key=MANY_KEYS)
    system.steps += [{"respond": "ok"}, {"for_each": system.tail(0, round(system.length / 0.02)), "at_once": 32,
                                         "steps": [{"call": "db.write", "key": "item", "timeout": "10s"}]}]


@family("count", "step.repeat", 5)
def long_loop(system: LumpySystem) -> None:
    hold_lock(system, [{"repeat": system.tail(1, round(system.length / 0.004)), "steps": [{"wait": "4ms"}]}])


@family("count", "step.at_once", 7)
def wide_batch(system: LumpySystem) -> None:
    """A batch is harmless one piece at a time, but all of its pieces join the queue together."""
    pieces = math.ceil(system.length / 0.05)
    system.add("host", {"kind": "service", "cores": 1, "on": {"run": [{"work": "2ms"}], "piece": [{"work": "50ms"}]}})
    system.call("host.run")
    batch = {"for_each": pieces, "at_once": pieces, "steps": [{"call": "host.piece", "timeout": "10min"}]}
    system.steps.append(seldom(system.chance(), [batch]))


@family("share", "step.branch.share", 5)
def rare_branch(system: LumpySystem) -> None:
    """The branch waits inside a lock, so it needs no CPU time."""
    hold_lock(system, [{"wait": "1ms"}, seldom(system.chance(), [{"wait": time(system.length)}])])


@family("share", "clients.requests.share", 4)
def rare_request(system: LumpySystem) -> None:
    system.operations["export"] = [{"work": time(system.replica_length())}]
    ways = seldom(system.chance(), [])["branch"]
    system.users["requests"] = [{"call": call, "share": way["share"]}
                                for call, way in zip(("api.export", "api.get"), ways, strict=True)]


@family("size", "step.bytes", 8)
def large_reply(system: LumpySystem) -> None:
    size = system.tail("2kB", f"{1e6 * system.length:.0f}B")
    system.add("files", service([{"respond": "ok", "bytes": size}], bandwidth="8Mbps"))
    system.call("files.run")


@family("size", "step.bytes", 8)
def large_upload(system: LumpySystem) -> None:
    system.api["bandwidth"] = "8Mbps"
    system.add("files", service([{"work": "1ms"}]))
    system.call("files.run", bytes=system.tail("2kB", f"{1e6 * system.replica_length():.0f}B"))


@family("stall", "sql.ship", 24)
def slow_shipping(system: LumpySystem) -> None:
    system.add("db", {"kind": "sql", "replicas": 2, "cores": 1, "write": "1ms",
                      "ship": system.tail("200us", time(system.length))}
               | system.choice("sql", "replication", without=("raft",)))
    system.call("db.write", key=MANY_KEYS)


@family("timer", "cache.ttl", 7, is_by_chance=False)
def hot_key(system: LumpySystem) -> None:
    system.add("db", {"kind": "sql", "cores": 8, "read": time(system.length)})
    system.add("memo", {"kind": "cache", "ttl": f"{system.period}s", "warm": "settled", "lease": "5min",
                        "behind": {"call": "db.read", "timeout": "5min"}})
    system.users["key"] = 1
    system.call("memo.get")


@family("timer", "clients.think_time", 4, is_by_chance=False)
def waves(system: LumpySystem) -> None:
    """The devices start together and give up soon, so they stay in step."""
    add_sync(system, {"population": math.ceil(system.replica_length() / 0.05), "think_time": f"{system.period}s"})


@family("timer", "clients.arrivals.every", 4, is_by_chance=False)
def bursts(system: LumpySystem) -> None:
    """Each sync is followed at once by the next one, except for the last of a burst."""
    count = math.ceil(system.replica_length() / 0.05)
    gaps = {"discrete": {"values": ["1ms", f"{system.period}s"], "weights": [count, 1]}}
    add_sync(system, {"arrivals": {"every": gaps}})


@family("dated", "sql.backup.every", 11, measures=("p99(get)",), is_by_chance=False)
def backup(system: LumpySystem) -> None:
    """A backup reads the disk at about 150 MB a second. It delays a write only a little, so `api` is fast."""
    system.busy = 0.005
    rows = round(2 * 150e6 * system.length / 1e4)
    system.add("db", {"kind": "sql", "rows": rows, "row_bytes": "10kB", "disk": "hard_disk", "write": "1ms",
                      "backup": {"every": f"{system.period}s"}})
    system.call("db.write", key={"uniform": {"low": 0, "high": rows}})


@family("threshold", "step.breaker.failures", 7, measures=ERRORS)
def breaker_in_a_row(system: LumpySystem) -> None:
    failures = system.draw.choice([2, 3])
    system.add("partner", service([{"wait": "5ms"}, failing(system.chance() ** (1 / failures))]))
    system.call("partner.run", breaker={"failures": failures, "open_for": time(system.replica_length())})


@family("threshold", "step.breaker.failure_ratio", 7, measures=ERRORS, shapes=CONSTANT)
def breaker_by_ratio(system: LumpySystem) -> None:
    """A window has about 100 calls, so a failure opens the breaker if it finds four others there."""
    share = solved(lambda share: share * poisson(100 * share, 4), system.chance(), 0.04)
    system.add("partner", service([{"wait": "5ms"}, failing(share)]))
    system.call("partner.run", breaker={"failures": 0, "failure_ratio": "5.1%", "calls_min": 80, "scope": "component",
                                        "window": time(100 / system.load), "open_for": time(system.length)})


@family("threshold", "balancer.eject.failures", 7, measures=ERRORS)
def ejection(system: LumpySystem) -> None:
    failures = system.draw.choice([2, 3])
    system.api["replicas"] = 1
    system.steps.append(failing(system.chance() ** (1 / failures)))
    system.balance(eject={"after": ["unavailable"], "failures": failures}, eject_for=time(system.length))


@family("threshold", "balancer.check.failures", 7, measures=ERRORS)
def health_check(system: LumpySystem) -> None:
    """Only the checks fail. The only replica is out until enough of them have succeeded."""
    system.api["replicas"] = 1
    system.operations["health"] = [failing(system.chance(rate=0.5) ** (1 / 2))]
    system.balance(check={"call": "api.health", "every": "2s", "failures": 2,
                          "successes": math.ceil(system.length / 3)})


@family("threshold", "service.liveness.failures", 4, measures=ERRORS)
def liveness(system: LumpySystem) -> None:
    """Only the probes fail."""
    system.operations["health"] = [failing(system.chance(rate=0.1) ** (1 / 3))]
    probe = {"call": "health", "every": "10s", "failures": 3, "delay": time(system.length + 1)}
    system.api |= {"replicas": 1, "liveness": probe, "start_up": time(system.length),
                   "restart": {"back_off": "0s"}, "eject_for": "100ms"}


@family("crowd", "service.memory.per_request", 7, measures=ERRORS, shapes=CONSTANT)
def full_memory(system: LumpySystem) -> None:
    room = system.draw.randint(12, 24)
    memory = {"limit": f"{425 + 50 * room}MB", "base": "400MB", "per_request": "50MB"}
    system.add("thumbs", service([crowded_wait(system, room)], memory=memory, start_up=time(system.length),
                                 restart={"back_off": "0s"}, eject_for="100ms"))
    system.call("thumbs.run")


@family("crowd", "service.requests service.queue", 7, measures=ERRORS, shapes=CONSTANT)
def rejected_crowd(system: LumpySystem) -> None:
    """One rejection opens the breaker of the callers."""
    room = system.draw.randint(10, 14)
    if system.key == "service.requests":
        system.add("partner", service([crowded_wait(system, room)], requests=room))
    else:
        busy = solved(lambda busy: (1 - busy) ** 2 * busy ** (room + 1), system.chance(), 0.8)
        system.add("partner", service([{"work": {"exponential": time(busy / system.load)}}], cores=1, queue=room))
    system.call("partner.run", breaker={"failures": 1, "open_for": time(system.length), "scope": "component"})


def seldom(share: float, steps: list[Map]) -> Map:
    """As `rarely`, with enough digits for an event of once in ten years."""
    return {"branch": [{"share": f"{100 * share:.11f}%", "steps": steps},
                       {"share": f"{100 - 100 * share:.11f}%", "steps": []}]}


def failing(share: float) -> Map:
    return rarely(share, [{"fail": "unavailable"}])


def hold_lock(system: LumpySystem, steps: list[Map]) -> None:
    system.api["resources"] = {"lock": {"capacity": 1, "scope": "component"}}
    system.steps.append({"hold": "lock", "timeout": system.timeout, "steps": steps})


def add_sync(system: LumpySystem, keys: Map) -> None:
    system.operations["sync"] = [{"work": "50ms"}]
    system.add("devices", {"kind": "clients", "calls": "api.sync", "timeout": "1s"} | keys)


def poisson(mean: float, count: int) -> float:
    return math.exp(-mean) * mean ** count / math.factorial(count)


def solved(rising: Callable[[float], float], value: float, high: float) -> float:
    """Where a function that rises from 0 to `high` has the value."""
    low = 0.0
    for _ in range(50):
        middle = (low + high) / 2
        low, high = (middle, high) if rising(middle) < value else (low, middle)
    return high


def crowded_wait(system: LumpySystem, room: int) -> Map:
    """A wait with which a request finds `room` others in progress once in a gap."""
    crowd = solved(lambda mean: poisson(mean, room) * (1 - mean / room), system.chance(), 0.7 * room)
    return {"wait": {"exponential": time(crowd / system.load)}}


def declared_classes(declared: Choices) -> set[str]:
    """The classes that can make a lump. There are none if the program is older than its declarations."""
    return {rule["x-lumps"] for definition in declared.definitions.values()
            for rule in definition.get("properties", {}).values()
            if isinstance(rule, dict) and "x-lumps" in rule} - WITHOUT_LUMPS


def class_of(declared: Choices, path: str) -> str | None:
    def keys_in(schema: dict) -> dict:
        schema = declared.resolved(schema)
        return schema.get("properties") or keys_in(schema.get("items") or schema["additionalProperties"])

    first, *between, last = path.split(".")
    keys = keys_in(declared.keys_of("service")["on"]) if first == "step" else declared.keys_of(first)
    for key in between:
        keys = keys_in(keys[key])
    return keys[last].get("x-lumps")


def disagreements(declared: Choices) -> list[str]:
    """Where the families and the declarations differ."""
    without_family = declared_classes(declared) - {one.lumps for one in FAMILIES}
    return [f"the class {name} has no family" for name in sorted(without_family)] + [
        f"{one.build.__name__} needs the class {one.lumps}, but {key} has {class_of(declared, key)}"
        for one in FAMILIES for key in one.keys if class_of(declared, key) != one.lumps]


def lumpy_system(declared: Choices, seed: int) -> LumpySystem:
    """Each two seeds are an unsound and a sound system. The pairs take the families in turn, and then their keys."""
    turn, number = divmod(seed // 2, len(FAMILIES))
    system = LumpySystem(declared, seed, FAMILIES[number], turn)
    FAMILIES[number].build(system)
    system.surround()
    if "requests" in system.users:
        del system.parts["users"]["calls"]
    return system
