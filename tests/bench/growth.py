"""Measures how costs grow: ten times the calls to a structure, with and without its checker, ten times the load
of a pool, ten times the rolls of a timeline, and limits of memory.

Usage: growth.py NAPKIN. Ten times the work may cost at most 15 times the processor time and the memory. The two
sizes alternate for three rounds, and the median ratio counts, as in the other benchmarks.
"""

import os
import pathlib
import statistics
import subprocess
import sys
import tempfile

napkin = str(pathlib.Path(sys.argv[1]).resolve())
GROWTH_MAX = 15
ROUNDS = 3
SECONDS = 10

# The component, and the steps of one request. Few keys make each key large.
CASES = {
    "codes": ("kind: codes", "{call: it.shorten}, {call: it.open}"),
    "counters": ("kind: counters", "{call: it.add}, {call: it.read}"),
    "files": ("kind: files", "{call: it.read}, {call: it.commit}"),
    "folder": ("kind: folder", "{call: it.edit}, {call: it.read}"),
    "graph": ("kind: graph, users: 1k", "{call: it.count}"),
    "ledger": ("kind: ledger", "{call: it.post, key: value, changes: [{key: user, add: -5}, {key: 9, add: 5}]}"),
    "ledger, read": ("kind: ledger, start: 1M", "{call: it.post, key: value, changes: [{key: 8, add: -5}, "
                     "{key: 9, add: 5}]}, {call: it.balance, key: 8}"),
    "lists": ("kind: lists, length: 1M", "{call: it.add}, {call: it.newest, first: 5}"),
    "lists, short": ("kind: lists", "{call: it.add}"),
    "members": ("kind: members", "{call: it.add, key: value}, {call: it.contains}"),
    "record": ("kind: record", "{call: it.read}, {call: it.write}"),
    "registry": ("kind: registry", "{call: it.beat}, {call: it.pick}"),
    "snowflake": ("kind: snowflake", "{call: it.next}"),
    "sql, sorted": ("kind: sql, cores: 64, tables: {rows: {sorted: true}}", "{call: it.write}"),
    "sql": ("kind: sql, cores: 64, rows: 10", "{call: it.write}, {call: it.read}"),
    "key_value": ("kind: key_value", "{call: it.put}, {call: it.get}"),
}


# The keys of a pool. Each call takes 800 ms, so ten times the load needs ten times the connections.
POOLS = {"pool, idle_timeout": "idle_timeout: 10s", "pool, max_age": "idle_timeout: 1s, max_age: 3s"}


def cost(folder, text, *options):
    """The exit status, the processor time in seconds and the peak memory in MiB."""
    (folder / "it.yaml").write_text("napkin: 1\nname: Growth\n" + text, encoding="utf-8")
    command = [napkin, "check", "it.yaml", "-j", "1", "--effort", "0", *options]
    with subprocess.Popen(command, cwd=folder, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as process:
        _, status, usage = os.wait4(process.pid, 0)
    return os.waitstatus_to_exitcode(status), usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024


def scenario(name, objective, seconds):
    component, steps = CASES[name]
    return f"""components:
  users: {{kind: clients, users: 1, arrivals: {{poisson: 1000/s}}, calls: web.go}}
  web: {{kind: service, on: {{go: [{steps}]}}}}
  it: {{{component}}}
run: {{duration: {seconds}s, trace: false}}
expect: [{objective}]
"""


def pool_scenario(name, load):
    return f"""components:
  users: {{kind: clients, arrivals: {{poisson: {load}/s}}, calls: web.go}}
  web: {{kind: service, on: {{go: [{{call: api.go, connections: {{max: {2 * load}, {POOLS[name]}}}}}]}}}}
  api: {{kind: service, replicas: 4, on: {{go: [{{wait: 800ms}}]}}}}
run: {{duration: {2 * SECONDS}s, trace: false}}
expect: [failed(go) == 0]
"""


def rolls_scenario(rolls):
    return f"""components:
  users: {{kind: clients, arrivals: {{poisson: 10/s}}, calls: db.write}}
  db: {{kind: sql, replicas: 3, replication: semi_sync, rows: 10k}}
timeline: [{{at: 0s, every: {2 * SECONDS * 10**6 // rolls}us, do: db.roll}}]
run: {{duration: {2 * SECONDS}s, trace: false}}
expect: [completed(write) > 0]
"""


def report(name, figures, is_met):
    print(f"{name:<28}{figures:<44}{'met' if is_met else 'MISSED'}", flush=True)
    return is_met


def report_growth(folder, name, small_text, large_text, expected_status=0):
    rounds = [[cost(folder, text, "--max-wall", "30s") for text in (small_text, large_text)] for _ in range(ROUNDS)]
    time, memory = (statistics.median(large[index] / small[index] for small, large in rounds) for index in (1, 2))
    status = next((run[0] for pair in rounds for run in pair if run[0] != 0), 0)
    return report(name, f"time x{time:.1f}, memory x{memory:.1f}, status {status}",
                  status == expected_status and max(time, memory) <= GROWTH_MAX)


verdicts = []
with tempfile.TemporaryDirectory() as scratch:
    here = pathlib.Path(scratch)
    for case in sys.argv[2:] or [*CASES, *POOLS, "rolls"]:
        if case == "rolls":  # most still wait at the end, which is a miss
            verdicts.append(report_growth(here, case, rolls_scenario(2000), rolls_scenario(20000), expected_status=1))
            continue
        if case in POOLS:
            verdicts.append(report_growth(here, case, pool_scenario(case, 2000), pool_scenario(case, 20000)))
            continue
        for label, expected in (("", "rate(go) > 0/s"), (", checked", "violations(it) == 0")):
            verdicts.append(report_growth(here, case + label, scenario(case, expected, SECONDS),
                                          scenario(case, expected, 10 * SECONDS)))
    ended, _, peak = cost(here, """components:
  users: {kind: clients, arrivals: {poisson: 200/s}, calls: store.put}
  store: {kind: key_value, nodes: 100, tree_depth: 20, compare_every: 1s}
""", "--max-memory", "200MiB")
    verdicts.append(report("--max-memory 200MiB", f"{peak:.0f} MiB, status {ended}", ended == 4 and peak <= 240))
sys.exit(0 if all(verdicts) else 1)
