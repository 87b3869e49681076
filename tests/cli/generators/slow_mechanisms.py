"""The mechanisms that act after a short run has ended. Each adds its parts to a system of slow_systems.py.

A tight mechanism is sized to miss an objective from about `system.onset` on. Otherwise it has the same timers and
allowances, and arithmetic gives it clear room in a run of any length.
"""

MECHANISMS = {}
MANY_KEYS = {"uniform": {"low": 0, "high": 10**8}}


def mechanism(function):
    MECHANISMS[function.__name__] = function
    return function


def time(seconds):
    return f"{round(seconds * 1e6)}us" if seconds < 1 else f"{seconds:.1f}s"


def service(steps, **keys):
    return {"kind": "service", **keys, "on": {"run": steps}}


@mechanism
def disk_credits(system, tight):
    """A read needs one or two accesses, because the pool holds few of the rows."""
    baseline = system.load * (0.5 if tight else 8)
    credits = {"baseline": f"{baseline}/s", "burst": "3000/s", "balance": round(system.load * system.onset)}
    system.add("volume", {"kind": "sql", "rows": 10**8, "disk": "flash", "engine": {"b_tree": {"pool": "16MiB"}},
                          "disk_credits": credits} | system.product("sql", among=("postgresql", "mysql")))
    system.call("volume.read", key=MANY_KEYS)


@mechanism
def periodic_job(system, tight):
    add_job(system, "cron", {"every": time(system.onset)}, tight)


@mechanism
def split_brain(system, tight):
    """The side with most of the control group decides, so only a tight system promotes a second primary."""
    system.use_regions()
    silence = system.draw.uniform(0.5, 2) * system.short
    control = {"main": 1, "far": 2} if tight else {"main": 2, "far": 1}
    system.add("carts", {"kind": "sql", "like": "redis_sentinel", "regions": {"main": 1, "far": 1},
                         "control": control, "down-after-milliseconds": round(1000 * silence)})
    system.timeline.append({"at": time(0.8 * system.short), "partition": ["main", "far"], "for": time(3 * silence)})
    system.call("carts.write")
    system.expect.append("lost(carts) == 0")


@mechanism
def quota(system, tight):
    keys = system.draw.randint(1, 4)
    system.add("quota", allowance(system, "limits", system.load / keys, tight) | system.product("limits"))
    system.call("quota.take", key={"uniform": {"low": 0, "high": keys}})


@mechanism
def autoscaler(system, tight):
    """The load needs 1.7 cores. A tight controller keeps two replicas, and another one at least six."""
    work = 1.7 / system.load
    system.add("pods", service([{"work": {"exponential": time(work)}}], replicas=8, cores=1))
    window = system.product("controller") or {"scale_down": {"window": time(system.onset)}}
    system.add("scaler", {"kind": "controller", "watch": "utilisation(pods)", "change": "pods.replicas", "to": 12,
                          "from": 2 if tight else 6, "keep": "95%" if tight else "30%"} | window)
    system.call("pods.run")
    system.expect.append(f"p95(pods.run) < {time(6 * work)}")


@mechanism
def long_hold(system, tight):
    """By Little's law, the holders need a tenth of the load times the time of a hold."""
    hold = 3 * system.onset
    needed = system.load / 10 * hold
    keep = {"hold": "licence", "timeout": "100ms", "steps": [{"respond": "ok"}, {"wait": time(hold)}]}
    licence = {"capacity": round(needed * (0.35 if tight else 2)), "scope": "component"}
    system.add("recorder", service([keep], resources={"licence": licence}))
    system.steps.append({"branch": [{"share": "10%", "steps": [{"call": "recorder.run"}]},
                                    {"share": "90%", "steps": []}]})


@mechanism
def roll_to_fewer_cores(system, tight):
    """The load needs 1.7 cores. The primary is the last server that restarts."""
    system.add("rolled", {"kind": "sql", "replicas": 3, "cores": 8, "read": time(1.7 / system.load)}
               | system.product("sql", among=("patroni", "mongodb")))
    system.timeline.append({"at": time(0.5 * system.short), "do": "rolled.roll",
                            "with": {"start_up": time(0.2 * system.onset), "cores": 2 if tight else 6}})
    system.call("rolled.read", retry={"retries": 3, "base": "100ms"})
    system.expect.append("utilisation(rolled) < 45%")


@mechanism
def expiring_cache(system, tight):
    """Most reads miss once the first objects have expired, and a tight store serves half of the load."""
    ttl = max(system.onset, 5 * system.short)
    objects = round(4 * system.load * ttl)
    system.add("origin", {"kind": "sql", "cores": 1, "read": time((2 if tight else 0.3) / system.load)})
    system.add("pages", {"kind": "cache", "capacity": objects, "ttl": time(ttl), "warm": {"objects": objects},
                         "behind": {"call": "origin.read"}} | system.choice("cache", "policy"))
    system.call("pages.get", key={"uniform": {"low": 0, "high": objects}})


@mechanism
def cpu_credits(system, tight):
    """The load needs 0.8 of the two vCPUs, and a tight machine earns 0.4."""
    credits = {"baseline": "20%" if tight else "90%", "balance": time(0.4 * system.onset)}
    machine = system.draw.choice([{"type": "t4g.small"}, {"vcpus": 2, "vcpu_is": "core"}])
    system.sections["machines"] = {"burstable": machine | {"credits": credits}}
    system.add("small", service([{"work": system.work(0.8)}], machine="burstable"))
    system.call("small.run")


@mechanism
def slow_consumer(system, tight):
    """At a load of 110%, the lag grows by a second in every eleven."""
    system.add("mailer", service([{"wait": time((1.1 if tight else 0.3) / system.load)}]))
    consumer = {"call": "mailer.run", "workers": 1, "in_order": False}
    system.add("mails", {"kind": "queue", "consumers": [consumer]} | system.product("queue", among=("sqs", "nats")))
    system.call("mails.publish")
    system.expect.append(f"lag(mails) < {time((system.onset + 2 * system.short) / 11)}")


@mechanism
def leak(system, tight):
    """The memory is full once in each onset. A sound replica is down for at most 0.2% of that time."""
    replicas = system.draw.randint(1, 2)
    memory = {"limit": "1GB", "base": "200MB", "leak": f"{8e8 * replicas / system.load / system.onset:.0f}B"}
    system.add("leaky", service([{"work": system.work(0.2)}], replicas=replicas, memory=memory,
                                start_up=time(0.3 * system.onset if tight else 0.05), restart={"back_off": "0s"},
                                eject_for="100ms"))
    system.call("leaky.run", retry={"retries": 3, "base": "100ms"})


@mechanism
def merged_shards(system, tight):
    """Three quarters of the rows move to the one shard that remains."""
    rows = 20000
    system.add("shards", {"kind": "sql", "shards": 4, "cores": 1, "rows": rows, "row_bytes": "1kB",
                          "read": time((0.9 if tight else 0.25) / system.load)})
    system.timeline.append({"at": time(0.3 * system.short), "do": "shards.reshard",
                            "with": {"shards": 1, "copy": f"{750 * rows / system.onset:.0f}B/s", "step": "2s"}})
    system.call("shards.read", key={"uniform": {"low": 0, "high": rows}})
    system.expect.append("utilisation(shards) < 55%")


@mechanism
def limiter(system, tight):
    system.add("gate", allowance(system, "limiter", system.load, tight))
    system.call("gate.pass")


@mechanism
def garbage_collection(system, tight):
    """A pause takes a fifth of the time between two collections, or else at most 0.2%."""
    collector = {"per_request": "1MB", "every": f"{system.load * system.onset:.0f}MB",
                 "pause": time(0.2 * system.onset if tight else 0.1)}
    system.add("heap", service([{"work": system.work(0.2)}], gc=collector))
    system.call("heap.run")


@mechanism
def write_back(system, tight):
    """The store gets each write after the delay. A tight one has the cores for 70% of them."""
    system.add("archive", {"kind": "sql", "cores": 1, "read": "200us",
                           "write": time((1.4 if tight else 0.25) / system.load)})
    behind = {"call": "archive.read", "write": "archive.write", "write_back": time(system.onset)}
    system.add("buffer", {"kind": "cache", "capacity": "1M", "behind": behind})
    system.call("buffer.put", key=MANY_KEYS)
    system.expect.append("utilisation(archive) < 55%")


@mechanism
def canary(system, tight):
    """The controller watches only errors, so it gives all users to a version that may be too slow."""
    system.add("next", service([{"work": time(0.1 / system.load)}, {"wait": "1200ms" if tight else "10ms"}]))
    ways = [{"when": "user < canary * 1000000", "steps": [{"call": "next.run", "timeout": "2s"}]}, {"steps": []}]
    system.add("router", service([{"branch": ways}], settings={"canary": "0%"}))
    system.add("release", {"kind": "controller", "every": time(max(system.onset / 3, 1.1 * system.short)),
                           "watch": "error_rate(next.run)", "below": "5%", "change": "router.canary", "from": "1%",
                           "add": "20%", "to": "100%", "otherwise": "0%"})
    system.call("router.run")


@mechanism
def lagging_replica(system, tight):
    """At a load of 110%, the lag grows by a second in every eleven."""
    system.add("orders", {"kind": "sql", "replicas": 2, "cores": 1, "write": "500us",
                          "apply": time((1.1 if tight else 0.3) / system.load)}
               | system.product("sql", among=("postgresql", "mysql", "patroni")))
    system.call("orders.write")
    system.expect.append(f"lag(orders) < {time((system.onset + 2 * system.short) / 11)}")


@mechanism
def repeated_fault(system, tight):
    """The first fault lies in the warm-up, and the second one after the end. They take a tenth of the time."""
    system.add("shaky", service([{"work": time(0.1 / system.load)}], cores=1))
    fault = system.draw.choice([{"pause": "shaky"}, {"kill": "shaky"}]) if tight else {"slow": "shaky", "speed": "50%"}
    system.timeline.append({"at": "100ms", "for": "3s", "every": time(1.05 * system.short)} | fault)
    system.call("shaky.run")


@mechanism
def log_structured(system, tight):
    """The first memtable is full at the onset. Its merges then compete with the reads for the disk."""
    size = 200000 if tight else 2000
    engine = {"ids": "random", "pool": "1MiB", "memtable": f"{system.load * size * system.onset / 4:.0f}B"}
    system.add("runs", {"kind": "sql", "rows": 10**6, "row_bytes": f"{size}B", "engine": {"log_structured": engine},
                        "disk": "hard_disk" if tight else "flash"})
    system.call("runs.write", key={"uniform": {"low": 0, "high": 10**6}})
    system.expect.append("p95(runs.write) < 100ms")


@mechanism
def late_failover(system, tight):
    """A server dies just before the end. Only the death of the primary stops the writes."""
    silence = system.draw.uniform(2, 4) * system.short
    system.add("ledger", {"kind": "sql", "replicas": 3, "fail_over_after": time(silence)}
               | system.choice("sql", "replication", without=("sync",)))
    victim = "ledger.shard[0].primary" if tight else "ledger.shard[0].node[2]"
    system.timeline.append({"at": f"{1000 * system.short - 100}ms", "kill": victim,
                            "power_fails": system.draw.random() < 0.5})
    system.call("ledger.write")


@mechanism
def long_wait(system, tight):
    """Each request leaves work for later, on a server that the users also need."""
    later = [{"respond": "ok"}, {"wait": time(system.onset)}, {"work": time((1.3 if tight else 0.3) / system.load)}]
    system.add("reminder", service([{"work": "100us"}, *later], cores=1, queue=200))
    system.call("reminder.run")


@mechanism
def dead_standby(system, tight):
    """The standby returns after the end, and its lag is then as long as its absence."""
    system.add("books", {"kind": "sql", "replicas": 2, "write": "500us", "apply": "200us"}
               | system.product("sql", among=("postgresql", "mysql", "patroni")))
    fault = system.draw.choice(["kill", "pause"])
    system.timeline.append({"at": time(0.6 * system.short), fault: "books.shard[0].node[1]", "for": time(system.onset)})
    system.call("books.write")
    system.expect.append(f"lag(books) < {time(system.onset * (0.5 if tight else 3))}")


@mechanism
def fading_cache(system, tight):
    """Other objects evict the warm ones, unless the cache has room for all of them."""
    objects = round(system.load * max(system.onset, 6 * system.short))
    system.add("warm", {"kind": "cache", "capacity": objects * (1 if tight else 4), "warm": {"objects": objects}}
               | system.choice("cache", "policy"))
    system.call("warm.get", key={"uniform": {"low": 0, "high": objects}}, not_found=[{"work": "10us"}])
    system.call("warm.put", key={"uniform": {"low": objects, "high": objects * (1000 if tight else 2)}})
    system.expect.append("hit_ratio(warm) > 70%")


@mechanism
def delayed_message(system, tight):
    """A twentieth of the deliveries fail. With 30 attempts, one message in 10^39 is given up."""
    ways = [{"share": "5%", "steps": [{"fail": "unavailable"}]}, {"share": "95%", "steps": []}]
    system.add("hook", service([{"branch": ways}]))
    consumer = {"call": "hook.run", "workers": 4, "in_order": False, "attempts": 2 if tight else 30,
                "retry_delay": time(system.onset)}
    system.add("hooks", {"kind": "queue", "consumers": [consumer]})
    system.call("hooks.publish")
    system.expect.append("dead(hooks) == 0")


@mechanism
def dns_ttl(system, tight):
    """An address dies just before the end. Only the callers of a sound system try the other one."""
    system.use_regions()
    system.add("site", service([{"work": "1ms"}], regions={"main": 1, "far": 1}))
    client = {} if tight else {"client": {"next_server": True}}
    system.add("names", {"kind": "dns", "to": ["site.main.run", "site.far.run"], "check": {"every": "2s"},
                         "ttl": time(max(system.onset, 4 * system.short))} | client)
    system.add("visitors", {"kind": "clients", "region": "main", "arrivals": {"poisson": f"{system.load}/s"},
                            "requests": [{"call": "names.run", "as": "visit"}]})
    system.timeline.append({"at": f"{1000 * system.short - 100}ms", "kill": "site.main"})
    system.expect.append("error_rate(visit) < 2%")


@mechanism
def connection_age(system, tight):
    """The connections reach a new and slower replica only when they are replaced."""
    system.add("remote", service([{"work": time(0.2 / system.load)}], cores=1))
    system.timeline += [{"at": "5s", "add": {"to": "remote", "replicas": 1}},
                        {"at": "6s", "slow": "remote[1]", "speed": "2%" if tight else "70%"}]
    system.call("remote.run", connections={"multiplex": True, "max": 2, "max_age": time(system.onset)})


@mechanism
def backup(system, tight):
    """A backup reads the disk for about a third of the time, or else for 0.1%."""
    size = 150e6 * system.onset * (0.3 if tight else 0.001)
    rows = round(size / 1e4)
    system.add("saved", {"kind": "sql", "rows": rows, "row_bytes": "10kB", "disk": "hard_disk", "write": "1ms",
                         "backup": {"every": time(system.onset)}})
    system.call("saved.write", key={"uniform": {"low": 0, "high": rows}})
    system.expect.append("p95(saved.write) < 45ms")


@mechanism
def rare_job(system, tight):
    add_job(system, "rare", {"poisson": f"{3600 / max(system.onset, 6 * system.short):.1f}/h"}, tight)


@mechanism
def copied_replica(system, tight):
    """A new replica ends its copy at the onset. Synchronous writes then wait until it has applied them."""
    rows = 20000
    system.add("copied", {"kind": "sql", "rows": rows, "row_bytes": "1kB", "write": "1ms",
                          "replication": "sync", "apply": "12ms" if tight else "200us",
                          "copy_rate": f"{1000 * rows / system.onset:.0f}B/s"})
    system.timeline.append({"at": time(0.3 * system.short), "add": {"to": "copied", "replicas": 1}})
    system.call("copied.write", key={"uniform": {"low": 0, "high": rows}})
    system.expect.append("p90(copied.write) < 8ms")


@mechanism
def cold_return(system, tight):
    """A replica returns after the end, and a tight one is then too slow for its third of the load."""
    warm_up = {"for": time(25 * system.short), "speed": "1%" if tight else "80%"}
    system.add("jit", service([{"work": time(0.8 / system.load)}], replicas=3, cores=1, warm_up=warm_up))
    system.timeline.append({"at": time(0.5 * system.short), "kill": "jit[0]", "for": time(system.onset)})
    system.call("jit.run", retry={"retries": 1, "after": ["refused", "reset"]})
    system.expect.append(f"p95(jit.run) < {time(10 / system.load)}")


def allowance(system, kind, rate, tight):
    """A tight allowance is a third of the demand of its interval, and another one three times the demand."""
    per = 3 * system.onset
    return {"kind": kind, "per": time(per), "limit": round(rate * per * (1 / 3 if tight else 3)),
            "algorithm": system.draw.choice(system.declared.choices(kind, "algorithm"))}


def add_job(system, name, arrivals, tight):
    """A tight job takes all cores of a server that the users need. Another one takes one core of eight."""
    cores, length = (2, 0.25 * system.onset) if tight else (8, 0.1 * system.onset)
    scans = {"parallel": [{"work": time(length)} for _ in range(cores if tight else 1)]}
    system.add(f"{name}_host", {"kind": "service", "cores": cores, "on": {"run": [{"work": "1ms"}], name: [scans]}})
    system.add(name, {"kind": "clients", "arrivals": arrivals, "calls": f"{name}_host.{name}", "timeout": "1h"})
    system.call(f"{name}_host.run")
