"""Draws small sound and unsound systems, whose flaws do not depend on the state in which a run starts.

Planning starts with settled fleets, so it may pass a system that fails only from a cold start.
"""

import slow_mechanisms
from slow_mechanisms import service, time
from slow_systems import System

FAULTS = {"kill", "pause", "slow", "partition"}
API_CORES = 0.7  # the demand on the first service, see System.surround


def hidden_overload(system, tight):
    """At 120%, the queue grows by a fifth of a second in each second, which a short run does not make a miss."""
    system.add("worker", service([{"work": time((1.2 if tight else 0.5) / system.load)}], cores=1))
    system.call("worker.run", timeout="60s")
    system.patience, system.objectives = "60s", ["p50(get) < 20s"]


def plain_miss(system, tight):
    """A tight dependency is too slow, or fails too often, from the first second on."""
    ways = [{"share": "10%" if tight else "0.1%", "steps": [{"fail": "unavailable"}]},
            {"share": "90%" if tight else "99.9%", "steps": []}]
    system.add("partner", service([system.draw.choice([{"wait": "1500ms" if tight else "50ms"}, {"branch": ways}])]))
    system.call("partner.run")


def intended_limiter(system, tight):
    """The objective allows that half of the requests fail. The limiter rejects a quarter, or three quarters."""
    system.add("shedder", {"kind": "limiter", "limit": round(system.load * (0.25 if tight else 0.75))})
    system.call("shedder.pass")
    system.objectives = ["error_rate(get) < 50%"]


def cached_store(system, tight):
    """Most of the 1,000 keys miss a tight cache, and the store then gets more reads than it can serve."""
    system.add("items", {"kind": "sql", "cores": 1, "read": time((1.6 if tight else 0.4) / system.load)})
    system.add("hot", {"kind": "cache", "capacity": 10 if tight else 300, "warm": "settled",
                       "behind": {"call": "items.read"}})
    system.call("hot.get")


def lasting_kill(system, tight):
    """One of two servers is away for half of the run. The other one then gets 140%, or 70% in a sound system."""
    system.load, system.short = 84, 40  # `estimate` gives two digits, and one `api` is full at 120/s
    system.add("pair", service([{"work": time((1.4 if tight else 0.5) / system.load)}], replicas=2, cores=1))
    system.call("pair.run")
    system.timeline.append({"at": "15s", "kill": "pair[0]" if tight else "api[0]", "for": "20s"})


def late_roll(system, tight):
    """A roll restarts both servers after the written end. Synchronous writes fail while either is away."""
    system.add("rolled", {"kind": "sql", "replicas": 2, "replication": "sync" if tight else "async"})
    system.timeline.append({"at": f"{1000 * system.short - 100}ms", "do": "rolled.roll", "with": {"start_up": "10s"}})
    system.call("rolled.write", timeout="200ms", retry={"retries": 2, "base": "100ms"})
    system.objectives = [f"failed(get) < {2 * system.load}"]


def late_restore(system, tight):
    """A restore begins just before the end, and refuses requests for about 10 s, or for a moment."""
    system.add("restored", {"kind": "sql", "rows": 10**7 if tight else 1000, "row_bytes": "1kB",
                            "backup": {"every": "1h"}})
    system.timeline.append({"at": f"{1000 * system.short - 100}ms", "do": "restored.restore"})
    system.call("restored.write", timeout="200ms")
    system.objectives = [f"failed(get) < {2 * system.load}"]


def peak_overload(system, tight):
    """The run covers the night. At the peak, a tight fleet gets 150% even at the largest size of its autoscaler."""
    system.day = system.draw.choice(["1h", "24h"])
    system.add("fleet", service([{"work": time((3 if tight else 0.8) / system.load)}], replicas=2, cores=1))
    if system.draw.random() < 0.5:
        system.add("scaler", {"kind": "controller", "watch": "utilisation(fleet)", "change": "fleet.replicas",
                              "from": 1 if tight else 2, "to": 2 if tight else 4, "keep": "60%"})
    system.call("fleet.run")


def peak_quota(system, tight):
    """The run covers the night. A tight quota of five minutes is enough for 60% of the peak."""
    system.day = system.draw.choice(["1h", "24h"])
    system.add("metered", {"kind": "limiter", "algorithm": "fixed_window", "per": "5min",
                           "limit": round(300 * system.load * (0.6 if tight else 2))})
    system.call("metered.pass")


SLOW = ("periodic_job", "quota", "cpu_credits", "leak", "autoscaler", "slow_consumer", "disk_credits", "limiter")
SORTS = {one.__name__: one for one in (hidden_overload, plain_miss, intended_limiter, cached_store, lasting_kill,
                                       late_roll, late_restore, peak_overload, peak_quota)}
SORTS |= {name: slow_mechanisms.MECHANISMS[name] for name in SLOW}


class JudgedSystem(System):
    """Even seeds are unsound. Each pair of seeds has the next sort. With a `day`, the load is that of the peak."""

    def __init__(self, declared, seed):
        super().__init__(declared, f"judged {seed}")
        self.sort, self.is_sound = list(SORTS)[seed // 2 % len(SORTS)], seed % 2 == 1
        self.objectives, self.patience, self.day = ["p90(get) < 1s", "error_rate(get) < 2%"], "5s", None
        SORTS[self.sort](self, not self.is_sound)
        self.surround()
        # Callers avoid a dead server, so that `plan --survive` can pass.
        self.parts["api"]["readiness"] = {"every": "1s"}
        if "front" in self.parts:
            self.parts["front"] = {"kind": "balancer", "to": ["api.get"], "check": {"every": "1s"}}
        if self.day:
            self.parts["users"]["arrivals"] = {"daily": {"peak": f"{self.load}/s", "day": self.day}}
        self.parts["users"]["timeout"] = self.patience
        self.expect += self.objectives

    def has_faults(self):
        return any(FAULTS & entry.keys() for entry in self.timeline)

    def timeline_without_faults(self):
        return [entry for entry in self.timeline if not FAULTS & entry.keys()]
