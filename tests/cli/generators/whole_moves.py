"""whole_moves.py NAPKIN COUNT [FIRST]: plan --move agrees with a run of the whole move, in its duration and verdict."""

import json
import pathlib
import random
import subprocess
import sys
import tempfile

NAPKIN, COUNT = sys.argv[1], int(sys.argv[2])
FIRST = int(sys.argv[3]) if len(sys.argv) > 3 else 0
START = 10  # seconds
SORTS = ["plain", "busy source", "narrow link", "daily curve", "never", "ring", "replica", "lost disk", "slow disk",
         "busy by day"]


def drawn_move(seed):
    draw = random.Random(seed)
    sort = SORTS[seed % len(SORTS)]
    shards, load, rate = draw.randint(1, 3), draw.randint(150, 300), draw.uniform(2e6, 20e6)
    db = {"kind": "sql", "shards": shards, "replicas": draw.randint(1, 2), "cores": 2, "read": "1ms", "write": "2ms",
          "row_bytes": "1kB", "shard_by": draw.choice(["modulo", "ring"])}
    order = {"shards": 2 * shards, "step": "2s", "keep": "5s"}
    entry = {"do": "db.reshard", "with": order}
    arrivals, calls, reached = {"poisson": f"{load}/s"}, ["db.read", "db.write"], rate
    if sort in ("busy source", "busy by day"):  # the users take half of the cores, and the copy wants all of them
        db.update(read=f"{1000 * shards / load:.2f}ms", write=f"{1000 * shards / load:.2f}ms")
        order["row_work"], rate, reached = "200us", shards * 10e6, shards * 5e6
    if sort == "narrow link":
        db["bandwidth"], reached = f"{rate / shards / 2:.0f}B/s", rate / 2
    elif sort == "slow disk":
        db["disk"], rate, reached = "hard_disk", shards * 300e6, shards * 20e6
    elif sort in ("daily curve", "never"):  # half of the writes move
        rate = reached = load / 4 * 20e3 * (draw.uniform(0.5, 0.8) if sort == "never" else draw.uniform(1.5, 3))
        db["row_bytes"] = "20kB"
    if sort in ("daily curve", "busy by day"):
        arrivals = {"daily": {"peak": f"{load}/s", "day": "300s", "start": f"{draw.randrange(300)}s"}}
    order["copy"] = f"{rate:.0f}B/s"
    size = reached * draw.uniform(150, 300)
    rows = 2 * size / (20e3 if db["row_bytes"] == "20kB" else 1e3)
    if sort == "ring":
        nodes = draw.randint(4, 6)
        db = {"kind": "key_value", "nodes": nodes, "copy_rate": order["copy"]}
        entry = draw.choice([{"add": {"to": "db", "nodes": 1}}, {"remove": {"from": "db", "nodes": 1}}])
        calls, rows = ["db.get", "db.put"], size * nodes / 3e3
    elif sort in ("replica", "lost disk"):
        db.update(copy_rate=order["copy"], replicas=2, apply=f"{draw.uniform(200, 1000) * shards / load:.2f}ms")
        entry, rows = {"add": {"to": "db", "replicas": 1}}, size * shards / 1e3
        if sort == "lost disk":
            entry = {"kill": "db.shard[0].node[1]", "disk_lost": True, "for": "1s"}
    db["rows"] = round(rows)
    users = {"kind": "clients", "arrivals": arrivals, "key": {"uniform": {"low": 0, "high": db["rows"]}},
             "requests": [{"call": call, "share": "50%"} for call in calls]}
    return sort, {"napkin": 1, "name": sort, "components": {"users": users, "db": db},
                  "timeline": [{"at": f"{START}s", **entry}], "run": {"duration": "1h", "seed": seed + 1},
                  "expect": [f"p90({calls[0][3:]}) < {draw.choice([20, 400])}ms", f"error_rate({calls[1][3:]}) < 1%"]}


def answer(folder, *arguments):
    done = subprocess.run([NAPKIN, *arguments, "move.yaml", "--json", "-j", "1"], cwd=folder, capture_output=True,
                          text=True, timeout=600, check=False)
    assert done.returncode in (0, 1, 3), done.stderr
    return json.loads(done.stdout)


def agrees(seed, folder):
    sort, scenario = drawn_move(seed)
    pathlib.Path(folder, "move.yaml").write_text(json.dumps(scenario), encoding="utf-8")
    plan = answer(folder, "plan", "--move")
    planned = plan["written"]["seconds"]
    whole = answer(folder, "run", "--seed", "77", f"--set=run.duration={START + 1.2 * (planned or 1000):.0f}s")
    move = whole["moves"][0]
    took = move["switched_ns"] and move["switched_ns"] / 1e9 - START
    verdicts = [[one["verdict"] for one in objectives] for objectives in (plan["objectives"], whole["expectations"])]
    if sort == "never":
        is_near = planned is None and move["never_ends"] and move["copied_bytes"] == move["bytes"]
    else:
        is_near = bool(planned and took) and abs(planned / took - 1) <= 0.1
    is_right = is_near and verdicts[0] == verdicts[1]
    print(f"{'ok   ' if is_right else 'WRONG'} {seed:3} {sort:12} plan {planned or 0:5.0f}s, run {took or 0:5.0f}s",
          *verdicts, "" if is_right else json.dumps(scenario), flush=True)
    return is_right


with tempfile.TemporaryDirectory() as scratch:
    outcomes = [agrees(number, scratch) for number in range(FIRST, FIRST + COUNT)]
sys.exit(0 if all(outcomes) else 1)
