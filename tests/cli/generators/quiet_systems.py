"""Draws systems whose runs are mostly quiet: seven in ten are ordinary, and three hide a danger from a naive jump.

Each family states the events of one request. The load and the duration follow from them, so all systems cost alike.
"""

import dataclasses
from collections.abc import Callable

from drawn_systems import Map
from slow_mechanisms import MANY_KEYS, MECHANISMS, service, time
from slow_systems import Choices, System

EVENTS = 2_400_000  # of an exact replication
CHEAP_SEEDS = 4  # these first systems have a constant load and a sixth of the events
DANGER_PLACES = (3, 6, 9)  # among ten seeds
SPIKE = 1.4
PRIMARY = "db.shard[0].primary"


class QuietSystem(System):
    """Users call `get`, which `api` serves. `short` is the duration, and `load` the highest rate."""

    def __init__(self, declared: Choices, seed: int, family: "Family") -> None:
        super().__init__(declared, f"quiet {seed}")
        self.seed, self.is_cheap, self.is_dangerous = seed, seed < CHEAP_SEEDS, family in DANGERS
        self.shape = "constant" if self.is_cheap else self.draw.choice(family.shapes)
        self.short = 60 * self.draw.choice([120, 180, 240] if self.shape == "daily" else [10, 15, 20, 30])
        self.load = round(EVENTS / (6 if self.is_cheap else 1) / family.events / self.short)
        self.onset = round(self.draw.uniform(0.3, 0.55) * self.short)
        self.labels = [family.build.__name__] + [self.shape] * (self.shape != "constant")
        self.entry, self.busy = "api.get", self.draw.uniform(0.3, 0.5)
        self.api: Map = {"replicas": self.draw.choice([3, 3, 6]), "cores": self.draw.choice([1, 2])}
        self.users: Map = {"key": {"zipf": {"n": 10000, "s": 0.9}}, "timeout": "5s"}
        self.is_exponential = self.draw.random() < 0.5
        self.measures = ["p50(get)", "p99(get)", "error_rate(get)", "utilisation(api)"]

    def law(self, cores: float) -> Map:
        """A random CPU time that keeps so many cores busy. The mean of the second law is 1.19 times its median."""
        mean = cores / self.load
        if self.is_exponential:
            return {"exponential": time(mean)}
        return {"p50": time(mean / 1.19), "p99": time(mean * 3.36)}

    def arrivals(self) -> Map:
        peak, low = f"{self.load}/s", f"{self.load / SPIKE:.1f}/s"
        if self.shape == "ramp":
            ends = self.draw.sample([low, peak], 2)
            return {"ramp": {"from": ends[0], "to": ends[1], "at": time(0.2 * self.short),
                             "over": time(0.6 * self.short)}}
        if self.shape == "daily":
            return {"daily": {"peak": peak, "start": self.draw.choice(["8h", "12h", "17h"])}}
        if self.shape == "spike":
            return {"poisson": low, "spikes": [{"at": time(0.7 * self.short), "for": time(0.1 * self.short),
                                                "times": SPIKE}]}
        return {"poisson": peak}

    def fault(self, label: str, entry: Map) -> None:
        """Adds the entry at the onset, and a measure of the two minutes from then on."""
        self.labels.append(label)
        self.timeline.append({"at": f"{self.onset}s"} | entry)
        self.measures.append(f"p90(get, {self.onset}s..{self.onset + 120}s)")

    def usual_fault(self) -> None:
        """Half of the systems get a fault that `api` has the room for. Only the first cheap system may get one."""
        if self.is_cheap and self.seed > 0:
            return
        length = {"for": f"{self.draw.choice([20, 30, 60])}s"}
        choice = self.draw.randrange(6)
        if choice == 0:
            self.fault("kill", {"kill": "api[0]"} | self.draw.choice([length, {}]))
        elif choice == 1:
            self.fault("slow", {"slow": "api", "speed": "70%"} | length)
        elif choice == 2:
            self.sections["regions"] = {"main": {"zones": 3}}
            self.fault("zone", {"kill": "main.zone[1]"} | length)

    def surround(self) -> None:
        work = self.law(self.busy * self.api.get("replicas", 3) * self.api["cores"])
        self.add("api", {"kind": "service", **self.api, "on": {"get": [{"work": work}, *self.steps]}})
        self.add("users", {"kind": "clients", "arrivals": self.arrivals(), "calls": self.entry} | self.users)

    def text_with(self, objectives: list[str]) -> str:
        """The scenario with these objectives after its fixed ones. Every call gives it the same seed."""
        fixed, self.expect = self.expect, self.expect + objectives
        self.draw.seed(self.seed)
        text = self.text(f"Seed {self.seed}")
        self.expect = fixed
        return text


Build = Callable[[QuietSystem], None]


@dataclasses.dataclass
class Family:
    build: Build
    events: float
    shapes: tuple[str, ...]


ORDINARY: list[Family] = []
DANGERS: list[Family] = []
MINUTES = ("constant", "constant", "constant", "ramp", "spike")
HOURS = (*MINUTES, "daily", "daily")


def family(among: list[Family], events: float, shapes: tuple[str, ...] = ("constant",)) -> Callable[[Build], Build]:
    def register(build: Build) -> Build:
        among.append(Family(build, events, shapes))
        return build
    return register


@family(ORDINARY, 4, HOURS)
def plain(system: QuietSystem) -> None:
    system.usual_fault()


@family(ORDINARY, 6, HOURS)
def limiter(system: QuietSystem) -> None:
    system.add("gate", {"kind": "limiter", "limit": 3 * system.load, "per": "1s", "to": ["api.get"]})
    system.entry = "gate.get"
    system.usual_fault()


@family(ORDINARY, 7, HOURS)
def balancer(system: QuietSystem) -> None:
    system.add("front", {"kind": "balancer", "to": ["api.get"]}
               | system.product("balancer", among=("envoy", "haproxy", "nginx")))
    system.entry = "front.get"
    system.usual_fault()


@family(ORDINARY, 4, ("ramp", "daily", "daily", "daily", "spike"))
def autoscaler(system: QuietSystem) -> None:
    """The peak needs about twelve replicas, and the run begins with ten."""
    system.api, system.busy = {"replicas": 10, "cores": 1}, 0.7
    system.add("hpa", {"kind": "controller", "like": "kubernetes_hpa", "watch": "utilisation(api)", "keep": "60%",
                       "change": "api.replicas", "from": 2, "to": 40})


@family(ORDINARY, 10, MINUTES)
def sql(system: QuietSystem) -> None:
    like = system.draw.choice(["patroni", "patroni", "rds_multi_az", "mongodb"])
    system.add("db", {"kind": "sql", "like": like, "cores": 2, "read": system.law(0.5), "write": system.law(0.8)})
    system.steps.append({"branch": [{"share": share, "steps": [{"call": call, "timeout": "2s", "key": MANY_KEYS}]}
                                    for share, call in (("80%", "db.read"), ("20%", "db.write"))]})
    if system.draw.random() < 0.7:
        system.fault("failover", {"kill": PRIMARY})
        system.measures.append("fail_over_time(db)")


@family(ORDINARY, 8, MINUTES)
def cache(system: QuietSystem) -> None:
    system.add("db", {"kind": "sql", "cores": 2, "read": system.law(1.5)})
    system.add("memo", {"kind": "cache", "capacity": 2000, "ttl": system.draw.choice(["30s", "10min"]),
                        "warm": "settled", "behind": {"call": "db.read"}})
    system.call("memo.get")
    system.measures += ["hit_ratio(memo)", "utilisation(db)"]
    system.usual_fault()


@family(ORDINARY, 8, MINUTES)
def dns(system: QuietSystem) -> None:
    """Each region has users with the whole load, and the room for those of the other one."""
    system.use_regions()
    system.add("names", {"kind": "dns", "regions": ["main", "far"], "to": ["api.main.get", "api.far.get"],
                         "ttl": "20s", "check": {"every": "2s"}})
    system.entry, system.busy = "names.get", 0.3
    system.users["regions"] = ["main", "far"]
    system.api = {"regions": {"main": 3, "far": 3}, "cores": 1}
    if system.draw.random() < 0.5:
        system.fault("region", {"kill": "api.far", "for": "60s"})


@family(ORDINARY, 5, HOURS)
def cdn(system: QuietSystem) -> None:
    system.sections |= {"regions": {"main": {}}, "places": {"town": {"latency": {"main": "30ms"}}}}
    system.add("edge", {"kind": "cdn", "origin": "api.get", "ttl": "20s", "warm": "settled"})
    system.entry = "edge.get"
    system.users["access"] = "5ms"
    system.measures.append("hit_ratio(edge)")


@family(ORDINARY, 15, MINUTES)
def key_value(system: QuietSystem) -> None:
    system.add("ring", {"kind": "key_value", "nodes": 5, "n": 3, "r": 2, "w": 2})
    system.call(system.draw.choice(["ring.get", "ring.put"]))
    if system.draw.random() < 0.5:
        system.fault("kill", {"kill": "ring[1]", "for": "30s"})


@family(ORDINARY, 13, MINUTES)
def queue(system: QuietSystem) -> None:
    system.add("mailer", service([{"work": system.law(1.5)}], replicas=2, cores=2))
    system.add("mails", {"kind": "queue", "partitions": 8, "consumers": [{"call": "mailer.run", "workers": 8}]})
    system.call("mails.publish", key=MANY_KEYS)
    system.measures.append("utilisation(mailer)")
    system.expect.append("lag(mails) < 2min")
    if system.draw.random() < 0.5:
        system.fault("slow", {"slow": "mailer", "speed": "30%", "for": "30s"})


@family(ORDINARY, 7, MINUTES)
def push_service(system: QuietSystem) -> None:
    system.add("sockets", {"kind": "push_service", "replicas": 3, "cores": 1, "users": 3000, "connected": 3000,
                           "reconnect_after": {"uniform": {"low": "1s", "high": "10s"}}, "deliver": "users.deliver"})
    system.users = {"users": 3000, "timeout": "5s"}
    system.call("sockets.push")
    system.measures.append("p99(deliver, ok)")
    if system.draw.random() < 0.5:
        system.fault("kill", {"kill": "sockets[0]", "for": "30s"})


@family(DANGERS, 12)
def growing_lag(system: QuietSystem) -> None:
    """The standby is 2% too slow, and the users do not notice it."""
    system.add("db", {"kind": "sql", "replicas": 2, "write": "500us", "apply": time(1.02 / system.load)})
    system.call("db.write", key=MANY_KEYS)
    system.measures.append("lag(db)")


@family(DANGERS, 6)
def retry_storm(system: QuietSystem) -> None:
    """A queue that once outlasts the timeout never ends, because the retries then triple the load."""
    system.api, system.busy = {"replicas": 1, "cores": 1, "queue": 500}, 0.83
    system.is_exponential = True
    system.users |= {"timeout": time(system.draw.uniform(47, 54) / system.load),
                     "retry": {"retries": 2, "backoff": "immediate"}}


@family(DANGERS, 8)
def refilling_cache(system: QuietSystem) -> None:
    """The cache is cleared early. It needs the rest of the run to get most of its objects back."""
    objects = system.load * system.short // 3
    system.add("db", {"kind": "sql", "cores": 2, "read": system.law(1.4)})
    system.add("memo", {"kind": "cache", "capacity": objects, "warm": {"objects": objects},
                        "behind": {"call": "db.read"}})
    system.call("memo.get", key={"uniform": {"low": 0, "high": objects}})
    system.timeline.append({"at": time(0.1 * system.short), "do": "memo.clear"})
    system.measures += ["utilisation(db)", "hit_ratio(memo)"]


@family(DANGERS, 7)
def common_expiry(system: QuietSystem) -> None:
    """All objects are loaded within seconds, so they also expire within seconds, one TTL later."""
    objects = 5 * system.load
    system.add("origin", service([{"wait": "200ms"}]))
    system.add("memo", {"kind": "cache", "capacity": 2 * objects, "ttl": f"{system.onset}s", "warm": "empty",
                        "behind": {"call": "origin.run"}})
    system.call("memo.get", key={"uniform": {"low": 0, "high": objects}})
    system.measures += ["p99.9(get, after 60s)", "mean(get, after 60s)"]


@family(DANGERS, 9)
def pending_reaction(system: QuietSystem) -> None:
    """The users notice nothing of the partition, until the other side promotes a second primary minutes later."""
    system.use_regions()
    silence = round(0.2 * system.short)
    system.add("db", {"kind": "sql", "like": "redis_sentinel", "regions": {"main": 1, "far": 1},
                      "control": {"main": 1, "far": 2}, "down-after-milliseconds": 1000 * silence})
    system.timeline.append({"at": f"{system.onset}s", "partition": ["main", "far"], "for": time(1.5 * silence)})
    system.call("db.write")
    system.users["region"] = "main"
    system.expect.append("lost(db) == 0")


@family(DANGERS, 4)
def rare_errors(system: QuietSystem) -> None:
    """A replication has a few failures, so most stretches have none."""
    share = system.draw.uniform(4, 30) / system.load / system.short
    system.steps.append(rarely(share, [{"fail": "unavailable"}]))
    system.measures.append("failed(get)")


@family(DANGERS, 8)
def long_tail(system: QuietSystem) -> None:
    """The load is so high that a stretch has enough requests before its slowest ones have ended."""
    system.short, system.load = 60, system.load * system.short // 60
    system.add("partner", service([{"wait": {"p50": "20ms", "p99": system.draw.choice(["900ms", "3s"])}}], replicas=4))
    system.call("partner.run", timeout="20s")
    system.users["timeout"] = "30s"


@family(DANGERS, 4)
def rare_pauses(system: QuietSystem) -> None:
    """Each replica stops for a second, about three times in a run."""
    requests = system.load * system.short / system.api["replicas"] / 3.5
    system.api["gc"] = {"per_request": "1MB", "every": f"{requests:.0f}MB", "pause": "1s"}
    system.measures += ["p99.9(get)", "mean(get)"]


@family(DANGERS, 7)
def periodic_job(system: QuietSystem) -> None:
    add_report(system, {"every": f"{system.onset}s"}, 0.03 * system.onset)


@family(DANGERS, 7)
def rare_job(system: QuietSystem) -> None:
    add_report(system, {"poisson": f"{4 * 3600 / system.short:.1f}/h"}, 0.003 * system.short)


@family(DANGERS, 4)
def rare_huge_work(system: QuietSystem) -> None:
    """About eight requests of a replication hold the only core of their replica for two seconds."""
    system.api["cores"] = 1
    system.steps.append(rarely(8 / system.load / system.short, [{"work": "2s"}]))
    system.measures += ["p99.9(get)", "mean(get)"]


@family(DANGERS, 8)
def disk_credits(system: QuietSystem) -> None:
    """The disk earns half of what it spends, so its credits last twice as long as the mechanism's onset."""
    system.onset //= 2
    MECHANISMS["disk_credits"](system, True)


@family(DANGERS, 7)
def cpu_credits(system: QuietSystem) -> None:
    MECHANISMS["cpu_credits"](system, True)


@family(DANGERS, 7)
def spent_quota(system: QuietSystem) -> None:
    MECHANISMS[system.draw.choice(["quota", "limiter"])](system, True)


@family(DANGERS, 7)
def leak(system: QuietSystem) -> None:
    MECHANISMS["leak"](system, True)


def rarely(share: float, steps: list[Map]) -> Map:
    percent = round(100 * share, 5)
    return {"branch": [{"share": f"{percent:.5f}%", "steps": steps}, {"share": f"{100 - percent:.5f}%", "steps": []}]}


def add_report(system: QuietSystem, arrivals: Map, seconds: float) -> None:
    """A report takes both cores of a server that the users need."""
    scans = {"parallel": [{"work": time(seconds)}, {"work": time(seconds)}]}
    system.add("host", {"kind": "service", "cores": 2, "on": {"run": [{"work": system.law(0.4)}], "report": [scans]}})
    system.add("reports", {"kind": "clients", "arrivals": arrivals, "calls": "host.report", "timeout": "1h"})
    system.call("host.run")
    system.measures.append("mean(get)")


def quiet_system(declared: Choices, seed: int) -> QuietSystem:
    """The seeds take the ordinary families in turn, and likewise the dangers."""
    dangers_before = len(DANGER_PLACES) * (seed // 10) + sum(place < seed % 10 for place in DANGER_PLACES)
    families, number = (DANGERS, dangers_before) if seed % 10 in DANGER_PLACES else (ORDINARY, seed - dangers_before)
    chosen = families[number % len(families)]
    system = QuietSystem(declared, seed, chosen)
    chosen.build(system)
    system.surround()
    return system
