"""steady_states.py NAPKIN COUNT [FIRST]: a long run from an empty start is the oracle of the steady state.

Each generated system has two or three of: a cache, a cache in each server, a CDN, an autoscaler, a pool, a lock and a
queue. Each load of `estimate` must be within 10% or three points of the run, or be a bound that the run respects, and
five of six systems must need no bound. A short run from a settled start must have the same misses; with three
layers of caches, it may have more. A figure marked "roughly" may be off by ten points. For every sixth
system, long runs must meet the objective at 90% of the steady load of `plan --max`, and fail at 110%.

Half of the systems have new keys. Each seed also draws a cache whose objects differ in size by key, and there the
settled start must agree with the long run in bytes and in latency too.
"""

import json
import pathlib
import random
import statistics
import subprocess
import sys
import tempfile

NAPKIN = str(pathlib.Path(sys.argv[1]).resolve())
FEATURES = ("cache", "near", "cdn", "autoscaler", "pool", "lock", "queue")


def napkin(folder, system, command, *options):
    (folder / "x.yaml").write_text("".join(f"{key}: {json.dumps(value)}\n" for key, value in system.items()))
    done = subprocess.run([NAPKIN, command, "x.yaml", "--json", "-j1", *options], cwd=folder, text=True,
                          capture_output=True, timeout=600, check=False)
    assert done.returncode in (0, 1, 3), done.stderr
    return json.loads(done.stdout)


def limits(draw):
    """Objects expire, or are evicted, or both, well within the warm-up of the long run."""
    ttl = {"ttl": f"{draw.choice([3, 10, 30, 60])}s"}
    room = {"capacity": draw.choice([100, 300, 1000]), "policy": draw.choice(["lru"] * 7 + ["fifo", "fifo", "sieve"])}
    return draw.choice([ttl, room, ttl | room, ttl | {"renew_on_read": True}])


def add_cache(draw, parts, read, write):
    parts["memo"] = {"kind": "cache", "warm": "empty", "replicas": draw.choice([1, 1, 2])} | limits(draw)
    write.extend(draw.choice([[], [{"call": "memo.delete"}], [{"call": "memo.put"}]]))
    style = draw.choice(["aside", "aside", "through", "lease"])
    if style == "aside":
        return [{"call": "memo.get", "not_found": [*read, {"call": "memo.put"}]}]
    parts["memo"] |= {"behind": read[0]} | ({"lease": "1s"} if style == "lease" else {})
    return [{"call": "memo.get"}]


def new_keys(draw):
    return draw.choice([{}, {}, {"new_keys": "2%"}, {"new_keys": "20%"}])


def draw_system(seed):
    draw = random.Random(seed)
    has = {FEATURES[seed % len(FEATURES)], draw.choice(FEATURES[:3]), draw.choice(FEATURES)}
    load = draw.choice([60, 100, 150])

    def time(busy):
        mean = f"{1000 * busy / load:.3f}ms"
        return draw.choice([mean, {"exponential": mean}])

    keys = draw.choice([1000, 5000, 20000])
    key = draw.choice([{"zipf": {"n": keys, "s": skew}} for skew in (0.7, 0.9, 1.1)]
                      + [{"uniform": {"low": 0, "high": keys // 2}}])
    web = {"kind": "service", "replicas": 2, "cores": 2}
    parts = {"web": web, "db": {"kind": "sql", "cores": 4, "read": time(draw.uniform(1.6, 2.8)), "write": time(0.5)}}
    read, write = [{"call": "db.read"}], [{"call": "db.write"}]
    if "pool" in has:
        pool = {"connections": {"max": draw.choice([3, 4, 6])}}
        draw.choice([read[0], parts["db"].setdefault("client", {})]).update(pool)
    if "cache" in has:
        read = add_cache(draw, parts, read, write)
    if "near" in has:
        web["holds"] = {"near": {"kind": "cache", "warm": "empty"} | limits(draw)}
        read = [{"call": "near.get", "not_found": [*read, {"call": "near.put"}]}]
    if "lock" in has:
        web["resources"] = {"mutex": {"capacity": 1}}
        read = [*read, {"hold": "mutex", "steps": [{"wait": time(draw.uniform(0.4, 1.2))}]}]
    if "queue" in has:
        parts["jobs"] = {"kind": "queue", "consumers": [{"call": "mailer.send", "workers": 4, "in_order": False}]}
        parts["mailer"] = {"kind": "service", "on": {"send": [{"work": time(0.5)}, {"wait": time(draw.uniform(1, 2))}]}}
        read = [*read, {"publish": "jobs.publish"}]
    web["on"] = {"get": [{"work": time(draw.uniform(0.8, 2.4))}, *read], "change": write}
    if "autoscaler" in has:
        web |= {"cores": 1, "replicas": draw.choice([3, 4, 9])}
        parts["scaler"] = {"kind": "controller", "watch": "utilisation(web)", "change": "web.replicas", "from": 2,
                           "to": draw.choice([4, 8]), "keep": f"{draw.choice([50, 60, 70])}%"}
    if "cdn" in has:
        parts["edge"] = {"kind": "cdn", "warm": "empty", "origin": "web.get", "ttl": f"{draw.choice([2, 10, 40])}s"}
    writes = draw.choice([2, 10, 25])
    parts["users"] = {"kind": "clients", "arrivals": {"poisson": "{load}"}, "key": key, "requests": [
        {"call": "edge.get" if "cdn" in has else "web.get", "share": f"{100 - writes}%"},
        {"call": "web.change", "share": f"{writes}%"}]}
    parts["users"] |= new_keys(draw)
    return {"napkin": 1, "name": f"Seed {seed}", "params": {"load": f"{load}/s"}, "components": parts,
            "run": {"duration": "32s", "warm_up": "2s"}, "expect": ["p99(get) < 900ms", "error_rate(change) < 1%"]}


def draw_sized_system(seed):
    """Many small objects share a cache with fewer large ones. Its card sends one of the latter in 4 to 16ms."""
    draw = random.Random(f"sizes {seed}")
    small, large = draw.choice([500, 2000]), draw.choice([50_000, 200_000])
    counts = {"small": draw.choice([300, 2000]), "large": draw.choice([1, 20, 200])}
    sizes = {"small": draw.choice([f"{small}B", {"exponential": f"{small}B"}]), "large": f"{large}B"}
    if counts["large"] > 20:
        sizes["large"] = {"uniform": {"low": f"{large // 2}B", "high": f"{large * 3 // 2}B"}}
    room = max(int(draw.uniform(0.4, 0.8) * (counts["small"] * small + counts["large"] * large)), 3 * large)
    limit = draw.choice([{"ttl": "30s"}, {"capacity": counts["small"] // 2}, {"memory": f"{room}B"}])
    parts = {"memo": {"kind": "cache", "warm": "empty", "bandwidth": "100Mbps"} | limit,
             "db": {"kind": "sql", "read": "3ms"},
             "web": {"kind": "service", "on": {}}}
    for name, first, rate in (("small", 0, 40), ("large", 10000, draw.choice([15, 20]))):
        parts["web"]["on"][name] = [
            {"call": "memo.get", "not_found": [{"call": "db.read"}, {"call": "memo.put", "bytes": sizes[name]}]}]
        key = {"uniform": {"low": first, "high": first + counts[name] - 1}} if counts[name] > 1 else first
        parts[f"{name}_users"] = {"kind": "clients", "arrivals": {"poisson": f"{rate}/s"}, "calls": f"web.{name}",
                                  "key": key}
    parts["small_users"] |= new_keys(draw)
    return {"napkin": 1, "name": f"Seed {seed}", "components": parts,
            "expect": ["hit_ratio(memo) >= 0%", "bandwidth(memo) >= 0bps", "mean(small) > 0s", "mean(large) > 0s"]}


def check_sizes(folder, system):
    later = napkin(folder, system | {"run": {"duration": "450s", "warm_up": "200s"}}, "run")
    first = napkin(folder, system | {"run": {"duration": "8s", "replications": 16}}, "run", "--set=memo.warm=settled")
    return [f"{one['text']}: {one['value']:.3g} after a settled start, and {other['value']:.3g} later"
            for one, other in zip(first["expectations"], later["expectations"])
            if abs(one["value"] - other["value"]) > max(0.15 * other["value"], 0.03)]


def measured(run, line):
    """The mean over the instances that worked to the end."""
    if line["name"] == "hit ratio":
        return next(one["value"] for one in run["expectations"] if f"({line['subject']})" in one["text"])
    part = next(one for one in run["components"] if one["name"] == line["component"])
    uses = [resource["utilisation"] for instance in part["instances"] for resource in instance["resources"]
            if resource["name"] == line["resource"] and resource["utilisation"] > 0]
    return (max if line["subject"].startswith("the busiest") else statistics.mean)(uses or [0])


def agrees(calculated, real, bound):
    near = abs(calculated - real) <= max(0.1 * real, 0.1 if bound == "roughly" else 0.03)
    return near or (bound == "at least" and real > calculated) or (bound == "at most" and real < calculated)


def settled_starts(system):
    """The systems start empty, so that a long run owes nothing to the arithmetic."""
    parts = system["components"]
    paths = [name for name, part in parts.items() if "warm" in part]
    paths += [f"{name}.holds.{held}" for name, part in parts.items() for held in part.get("holds", {})]
    return [f"--set={path}.warm=settled" for path in paths]


def check_loads(folder, system):
    """Returns the disagreements, and whether a load that matters is only a bound."""
    estimate = napkin(folder, system, "estimate")["Load"]
    lines = [line for line in estimate if line["name"] in ("busy", "hit ratio")]
    caches = [line for line in lines if line["name"] == "hit ratio"]
    assert caches and any(line["component"] == "db" for line in lines), lines
    system = system | {"expect": [f"hit_ratio({line['subject']}) >= 0%" for line in caches]}
    warm_up = 300 * len(caches)  # a cache behind another one fills more slowly
    run = napkin(folder, system | {"run": {"duration": f"{warm_up + 300}s", "warm_up": f"{warm_up}s"}}, "run")
    wrong = [f"{line['subject']} {line['name']}: {line['bound'] or ''} {line['value']:.3f}, run {real:.3f}"
             for line in lines if not agrees(line["value"], real := measured(run, line), line["bound"])]
    starts = settled_starts(system)
    starts += [f"--set=web.replicas={line['value']:.0f}" for line in estimate if line["name"] == "instances"]
    short = napkin(folder, system | {"run": {"duration": "8s", "replications": 8}}, "run", *starts)
    for line in caches:
        first, later = 1 - measured(short, line), 1 - measured(run, line)
        if not agrees(first, later, "at most" if line["bound"] or len(caches) > 2 else None):
            wrong.append(f"{line['subject']} misses {first:.3f} after a settled start, and {later:.3f} later")
    return wrong, any(line["bound"] and line["value"] > 0.03 for line in lines if line["name"] == "busy")


def check_capacity(folder, system):
    """The load of the long runs rises slowly, so that their empty caches cause no collapse."""
    load = napkin(folder, system, "plan", "--max", "load", *settled_starts(system))["holds"]
    wrong = []
    for times in (0.9, 1.1):
        curve = [{"at": "0s", "rate": system["params"]["load"]}, {"at": "200s", "rate": f"{times * load:.1f}/s"}]
        parts = system["components"] | {"users": system["components"]["users"] | {"arrivals": {"curve": curve}}}
        run = napkin(folder, system | {"components": parts, "run": {"duration": "500s", "warm_up": "320s"}}, "run")
        fails = (run["overloads"] or any(one["verdict"] == "missed" for one in run["expectations"])
                 or max(resource["utilisation"] for part in run["components"] for instance in part["instances"]
                        for resource in instance["resources"]) > 0.95)
        if bool(fails) != (times > 1):
            wrong.append(f"--max is {load}/s, but a long run at {times} of it {'fails' if fails else 'holds'}")
    return wrong


def main():
    count, first = int(sys.argv[2]), int(sys.argv[3]) if len(sys.argv) > 3 else 1
    failed = bounded = 0
    with tempfile.TemporaryDirectory() as scratch:
        for seed in range(first, first + count):
            system = draw_system(seed)
            wrong, has_bound = check_loads(pathlib.Path(scratch), system)
            wrong += check_capacity(pathlib.Path(scratch), system) if seed % 6 == 0 else []
            sized = draw_sized_system(seed)
            wrong_sizes = check_sizes(pathlib.Path(scratch), sized)
            failed += bool(wrong or wrong_sizes)
            bounded += has_bound
            for lines, one in ((wrong, system), (wrong_sizes, sized)):
                if lines:
                    print(f"seed {seed}:", *lines, json.dumps(one["components"]), sep="\n  ", flush=True)
    print(f"{count} systems: {failed} disagree, {bounded} have a bound")
    return 1 if failed or bounded > -(-count // 6) else 0


if __name__ == "__main__":
    sys.exit(main())
