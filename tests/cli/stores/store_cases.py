"""The stores that the tests of planned changes use, their operations, and the bytes that these must copy.

The helpers at the end serve all tests that compare small systems with arithmetic.
"""

import copy
import json
import pathlib
import subprocess
import tempfile

# Each shard has 40 MB. A ring and a log have 120 MB, without their copies.
RATE = 2e6
SINGLE = {"kind": "sql", "replicas": 3, "rows": "4k", "row_bytes": "10kB", "copy_rate": "2MB/s"}
SHARDED = {**SINGLE, "shards": 3, "rows": "12k"}
RING = {"kind": "key_value", "nodes": 6, "rows": "12k", "move_bytes": "10kB", "copy_rate": "2MB/s"}
CACHE = {"kind": "cache", "replicas": 6, "warm": {"objects": "4k"}}
LOG = {"kind": "queue", "brokers": 6, "replicas": 3, "partitions": 12, "copy_rate": "2MB/s",
       "consumers": [{"call": "worker.handle", "workers": 12}]}
STORES = {
    "sql": SHARDED,
    "sql with raft": {**SHARDED, "replication": "raft"},
    **{name: {**SHARDED, "like": name} for name in ("postgresql", "mysql", "patroni")},
    "rds_multi_az": {**SHARDED, "like": "rds_multi_az", "replicas": 2},
    "mongodb": {**SHARDED, "like": "mongodb"},
    **{name: {**SINGLE, "like": name} for name in ("etcd", "redis_sentinel")},
    "redis_cluster": {**SHARDED, "like": "redis_cluster"},
    "counters": {"kind": "counters", "shards": 3, "replicas": 3, "copy_rate": "2MB/s"},
    "key_value": RING,
    "cassandra": {**RING, "like": "cassandra"},
    "queue": LOG,
    **{name: {**LOG, "like": name} for name in ("kafka", "rabbitmq", "nats")},
    "cache": CACHE,
    **{name: {**CACHE, "like": name} for name in ("memcached", "redis")},
    "push_service": {"kind": "push_service", "replicas": 6, "users": 600, "connected": 600, "deliver": "users.deliver"},
}
CALLS = {"sql": ["read", "write"], "key_value": ["get", "put"], "cache": ["get"], "queue": ["publish"],
         "push_service": ["push"], "counters": ["read", "add"]}


def is_sharded(store):
    return store["kind"] in ("sql", "counters")


def scenario(store, timeline, seconds, seed=1):
    kind = store["kind"]
    users = {"kind": "clients", "users": store.get("users", "4k"), "arrivals": {"poisson": "20/s"}, "deadline": "2s",
             "requests": [{"call": "store." + call, "share": f"{100 // len(CALLS[kind])}%"} for call in CALLS[kind]]}
    late = f"after {seconds - 10}s"
    file = {"napkin": 1, "name": "Planned changes", "regions": {"eu": {"zones": 3}},
            "components": {"users": users, "store": copy.deepcopy(store)}, "timeline": timeline,
            "run": {"seed": seed, "duration": f"{seconds}s"},
            "expect": [f"error_rate({CALLS[kind][-1]}, {late}) < 5%", f"instances(store, {late}) > 0"]}
    if kind == "queue":
        file["components"]["worker"] = {"kind": "service", "replicas": 3, "on": {"handle": [{"work": "1ms"}]}}
    if kind in ("queue", "counters"):
        file["planning"] = {"data": {"store": {"size": "120MB"}}}
    if kind != "push_service":
        file["expect"].append("hit_ratio(store, after 30s) > 1%" if kind == "cache" else "lost(store) == 0")
    return file


def run(napkin, file, command="run -j1 -q"):
    """The result, or the error if the scenario is refused."""
    with tempfile.TemporaryDirectory() as folder:
        (pathlib.Path(folder) / "x.yaml").write_text(json.dumps(file, indent=1))
        out = ["--out", f"{folder}/out"] if command.startswith("run") else []
        done = subprocess.run([napkin, *command.split(), "x.yaml", "--json", *out], cwd=folder, capture_output=True,
                              text=True, timeout=120, check=False)
    assert done.returncode in (0, 1, 2, 3), done.stderr + done.stdout[-500:]
    return done.stderr if done.returncode == 2 else json.loads(done.stdout)


def decided(result, what):
    return {one["instance"] for one in result["decisions"] if one["type"] == what}


def system(components, timeline, seconds, expect, **more):
    return {"napkin": 1, "name": "A procedure", "components": components, "timeline": timeline,
            "run": {"duration": f"{seconds}s"}, "expect": expect, **more}


def users(rate, calls, **more):
    return {"kind": "clients", "arrivals": {"constant": f"{rate}/s"}, "calls": calls, **more}


def keys(count):
    return {"uniform": {"low": 0, "high": count - 1}}


def answer(napkin, file, command="run -j1 -q"):
    result = run(napkin, file, command)
    assert not isinstance(result, str), f"{result}\n{json.dumps(file)}"
    return result


def values(result):
    return [one["value"] for one in result["expectations"]]


def verdicts(result):
    return [one["verdict"] for one in result["expectations"]]


def near(value, right, margin):
    assert value is not None and abs(value - right) <= margin, f"{value}, not {right} +- {margin}"


def check_cases(functions, napkin, *names):
    """Runs the named cases, or all. Returns the exit status."""
    cases = {case.__name__: case for case in functions}
    mistakes = 0
    for name in names or cases:
        try:
            cases[name](str(pathlib.Path(napkin).resolve()))
        except AssertionError as mistake:
            print(f"{name}: {mistake!r}")
            mistakes += 1
    print(f"{len(names or cases)} cases, {mistakes} mistakes")
    return 1 if mistakes else 0
