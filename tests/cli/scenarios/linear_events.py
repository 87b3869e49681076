"""linear_events.py NAPKIN: eight times the load and the fleet cause about eight times the events, for each kind.

A fleet of callers stands in front of each component. The second form of each case raises only the load, so that more
requests wait at each server.
"""

import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile

NAPKIN = str(pathlib.Path(sys.argv[1]).resolve())
TIMES = 8
IS_SAMPLE = "NAPKIN_SAMPLE" in os.environ
# A larger ring has fewer local copies, and a larger fleet fewer requests for each batch.
TIMES_MAX = 1.25 * TIMES
SYSTEM = """
napkin: 1
name: Growth
params: {n: 3, load: 200/s}
regions: {eu: {zones: 3, between_zones: {latency: 20ms}}}
components:
  users: {kind: clients, users: 1000, key: {uniform: {low: 1, high: 100k}}, arrivals: {poisson: "{load}"},
          calls: ENTRY}
  web: {kind: service, replicas: "{n}", on: {get: [{call: CALL}]}}
  back: {kind: service, replicas: "{n}", on: {run: [{work: 100us}]}}
  it: {KEYS}
run: {duration: 6s, trace: false}
"""
SQL = 'kind: sql, shards: "{n}", replicas: 3, write: 100us, replication: '
QUEUE = 'kind: queue, brokers: "{n}", partitions: "{n}", replicas: 3, '
CONSUMER = "consumers: [{call: back.run, workers: 500, "
CASES = [
    ("it.get", 'kind: service, replicas: "{n}", readiness: {every: 1s}, on: {get: [{work: 1ms}]}'),
    ("it.run", 'kind: balancer, replicas: "{n}", to: [back.run], check: {every: 5s}'),
    ("it.run", 'kind: limiter, cores: "{n}", limit: 1M, to: [back.run]'),
    ("it.run", "kind: dns, to: [back], ttl: 5s, check: {every: 1s}"),
    ("it.get", "kind: cdn, origin: back.run"),
    ("it.get", 'kind: cache, replicas: "{n}", behind: {call: back.run}'),
    *(("it.write", SQL + mode) for mode in ("async", "semi_sync", "sync", "raft")),
    ("it.read", SQL + "raft"),
    ("it.put", 'kind: key_value, nodes: "{2 * n}"'),
    ("it.put", 'kind: key_value, like: cassandra, nodes: "{2 * n}"'),
    ("it.publish", QUEUE + "in_sync_min: 2"),
    ("it.publish", QUEUE + "replication: raft"),
    ("it.publish", QUEUE + CONSUMER + "in_order: false}]"),
    ("it.publish", QUEUE + CONSUMER + "group: {}}]"),
    ("it.put", "kind: object_store"),
    ("it.push", 'kind: push_service, replicas: "{n}", users: 1000, connected: 1000, deliver: users.deliver, '
                "client: {check: {every: 1s}}"),
    ("it.notify", "kind: mobile_push"),
    ("it.query", 'kind: station, stations: "{n}", service: 100us, classes: {query: {}}'),
    ("it.add", 'kind: counters, shards: "{n}"'),
    ("back.run", "kind: controller, every: 1s, watch: utilisation(back), keep: 50%, change: back.replicas, "
                 'from: "{n}", to: 99'),
    ("back.run", "kind: checker, promise: latest, existing: true, stale_for: 1h, writes: [users.get], "
                 "reads: [users.get]"),
]


def output_of(*arguments):
    ended = subprocess.run([NAPKIN, *arguments], cwd=folder, capture_output=True, text=True, check=False)
    assert ended.returncode == 0, ended.stderr
    return ended.stdout


def events_of(fleet, load):
    return json.loads(output_of("run", "it.yaml", "--json", "--force", "-j1", f"--set=n={3 * fleet}",
                                f"--set=load={200 * load}/s"))["events"]


with tempfile.TemporaryDirectory() as folder:
    main_kinds = set(re.findall(r"^  (\w+)  ", output_of("list", "kinds").split("\n\n")[0], re.MULTILINE))
    assert main_kinds - {re.match(r"kind: (\w+)", keys)[1] for _, keys in CASES} == {"clients"}
    ratios = []
    for call, keys in CASES:
        is_at_edge = keys.startswith(("kind: dns", "kind: cdn"))
        text = SYSTEM.replace("ENTRY", call if is_at_edge else "web.get").replace("KEYS", keys)
        pathlib.Path(folder, "it.yaml").write_text(text.replace("CALL", "back.run" if is_at_edge else call))
        first = events_of(1, 1)
        # The events of Raft and of replicated queues once grew faster than the load, so the sample has both forms.
        fleets = [TIMES] if IS_SAMPLE and not keys.endswith(("raft", "in_sync_min: 2")) else [TIMES, 1]
        ratios += [events_of(fleet, TIMES) / first for fleet in fleets]
        print(*(f"{ratio:5.1f}" for ratio in ratios[-len(fleets):]), keys)
    assert max(ratios) <= TIMES_MAX
