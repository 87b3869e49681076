"""margins.py NAPKIN [CHECK...]: `plan --margins` against systems whose edges theory gives."""
import collections
import json
import math
import shlex
import subprocess
import sys
import tempfile
from pathlib import Path

NAPKIN = Path(sys.argv[1]).resolve()
# M/M/1 with a service rate of 100/s. Its time in the system is exponential, with the rate 100/s - 30/s.
QUEUE = """
components:
  users: {kind: clients, arrivals: {poisson: 30/s}, calls: web.view}
  web: {kind: service, cores: 1, on: {view: [{work: {exponential: 10ms}}]}}
run: {duration: 60s, warm_up: 2s}
expect: [p90(view) < 60ms]
"""
# A database that needs 10 ms for each miss, and an objective on its utilisation.
CACHED = """
components:
  users: {kind: clients, arrivals: {poisson: 200/s}, calls: web.view}
  web:
    kind: service
    cores: 16
    on: {view: [{call: memo.get, not_found: [{call: db.read, as: row}, {call: memo.put, value: row}]}]}
  memo: {kind: cache, hit_ratio: 90%}
  db: {kind: sql, cores: 1, read: 10ms}
run: {duration: 30s, warm_up: 2s}
expect: [utilisation(db) < 60%]
"""
# Evenly spaced requests that fill 60% of a server, with three retries at once after a timeout of 1 s. Once the backlog
# exceeds the timeout for long enough, each request comes four times, and the backlog never shrinks.
STORM = """
components:
  users: {kind: clients, arrivals: {constant: 60/s}, calls: web.view, timeout: 1s, retry: {retries: 3, base: 1ms}}
  web: {kind: service, cores: 1, queue: 100k, on: {view: [{work: 10ms}]}}
run: {duration: 20s, warm_up: 2s}
expect: [p90(view) < 500ms]
"""


def napkin(status, scenario, command, *options):
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "it.yaml").write_text("napkin: 1\nname: The system" + scenario, encoding="utf-8")
        done = subprocess.run([NAPKIN, command, "it.yaml", *options], cwd=folder, capture_output=True,
                              encoding="utf-8", timeout=600, check=False)
    assert done.returncode == status, f"{options}: status {done.returncode}\n{done.stdout}{done.stderr}"
    return done.stdout


def margins(status, scenario, *options):
    answer = json.loads(napkin(status, scenario, "plan", "--margins", "--json", *options))
    return answer, {one["input"]: one for one in answer["margins"]}


def near(found, wanted, tolerance=0.15):
    assert abs(found / wanted - 1) <= tolerance, f"{found} is not {wanted}"


def check_a_single_queue():
    answer, found = margins(0, QUEUE)
    room = math.log(10) / 0.059  # the network takes about 1 ms
    near(found["load"]["factor"], (100 - room) / 30)
    near(found["web.on.view[0].work"]["factor"], 100 / (30 + room))
    assert list(found) == ["web.on.view[0].work", "load"], found
    assert (answer["version"], answer["question"], answer["measure_first"]) == (1, "margins", "web.on.view[0].work")
    assert "users.bytes" in answer["far_inputs"] and not answer["disturbances"], answer
    assert all(one["confirmed"] for one in found.values())


def check_a_design_that_misses():
    answer, found = margins(1, QUEUE, "--for", "load=80/s")
    room = math.log(10) / 0.059
    near(found["load"]["factor"], (100 - room) / 80)
    near(found["web.on.view[0].work"]["factor"], 100 / (80 + room))
    assert "misses its objectives, but holds if the" in answer["answer"]["headline"], answer["answer"]
    _, found = margins(1, QUEUE, "--set", "expect=[p90(view) < 10us]")
    assert not found, found


def check_a_hit_ratio_and_all_cpu_times():
    answer, found = margins(0, CACHED)
    # db is 20% busy, so three times the misses, the load or its work reach the limit.
    for name in ("memo.hit_ratio", "load", "db.read"):
        near(found[name]["factor"], 3)
    near(1 - float(found["memo.hit_ratio"]["value"].rstrip("%")) / 100, 0.3)
    near(answer["all_cpu_times"]["factor"], 3)
    assert {"db.read", "memo.get"} <= {one.split("=")[0] for one in answer["all_cpu_times"]["settings"]}


def check_shares_formulas_and_defaults():
    mixed = """
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, calls: web.view, bytes: 1kB}
  web:
    kind: service
    cores: 1
    on:
      view:
        - branch:
            - {share: 10%, steps: [{work: bytes / 800kbps}, {call: db.read}]}
            - {share: 90%, steps: [{wait: 1ms}]}
  db: {kind: sql, cores: 1}
run: {duration: 60s, warm_up: 2s}
expect: [utilisation(web) < 40%, utilisation(db) < 10%]
"""
    answer, found = margins(0, mixed)
    # web is 10% busy, and db with its default of 2 ms is 2% busy.
    way = "web.on.view[0].branch[0]"
    for name, factor in ((f"{way}.share", 4), (f"{way}.steps[0].work", 4), ("users.bytes", 4), ("db.read", 5)):
        near(found[name]["factor"], factor)
    assert not answer["fixed_inputs"], answer["fixed_inputs"]


def check_a_provider():
    paying = """
components:
  users: {kind: clients, arrivals: {poisson: 40/s}, calls: shop.pay, timeout: 3s}
  shop: {kind: service, on: {pay: [{call: gate.charge, timeout: 2s}]}}
  gate: {kind: limiter, belongs_to: provider, limit: 100, per: 1s, to: [bank.charge]}
  bank: {kind: service, belongs_to: provider, on: {charge: [{wait: {p50: 100ms, p90: 400ms}}]}}
run: {duration: 60s, warm_up: 2s}
expect: [p90(pay) < 800ms, error_rate(pay) < 5%]
"""
    _, found = margins(0, paying)
    near(found["bank.on.charge[0].wait"]["factor"], 2)
    near(found["gate.limit"]["factor"], 2.5)


def check_the_next_command_with_an_autoscaler():
    scaled = """
params: {cpu: 50ms}
components:
  users: {kind: clients, arrivals: {poisson: 30/s}, calls: web.view, timeout: 2s}
  web: {kind: service, replicas: 3, cores: 1, on: {view: [{work: "{cpu}"}]}}
  scaler: {kind: controller, watch: utilisation(web), keep: 60%, change: web.replicas, from: 3, to: 6}
run: {duration: 60s, warm_up: 5s}
expect: [p90(view) < 500ms]
"""
    answer, found = margins(0, scaled)
    assert 3 < found["load"]["factor"] < 4, found  # six servers are full at 120/s
    napkin(0, scaled, *shlex.split(answer["answer"]["next"].replace(" it.yaml", ""))[1:])


def storm_ends(seconds, speed, times):
    """A model of STORM in steps of 10 ms, whose disturbance begins at once. True if its queue empties afterwards."""
    waiting, timers, answered = collections.deque(), collections.deque(), set()
    arrived = work = 0
    for step in range(6000):
        is_disturbed = step < 100 * seconds
        before, arrived = arrived, arrived + 0.6 * (times if is_disturbed else 1)
        attempts = [(request, 0) for request in range(int(before), int(arrived))]
        while timers and timers[0][0] == step:
            _, request, tries = timers.popleft()
            attempts += [(request, tries + 1)] if (request, tries) not in answered and tries < 3 else []
        waiting.extend(attempts)
        timers.extend((step + 100, *attempt) for attempt in attempts)
        work = work + (speed if is_disturbed else 1) if waiting else 0
        if work >= 1:
            answered.add(waiting.popleft())
            work -= 1
    return len(waiting) < 10


def check_the_edge_of_a_retry_storm():
    answer, _ = margins(0, STORM)
    found = {one["kind"]: one for one in answer["disturbances"]}
    for kind, speed, times in (("pause", 0, 1), ("slow", found["slow"]["amount"], 1),
                               ("spike", 1, found["spike"]["amount"])):
        edge = next(tenths for tenths in range(1, 100) if not storm_ends(tenths / 10, speed, times)) / 10 - 0.05
        near(found[kind]["recovers_after"], edge)
    assert "overloaded for good" in answer["answer"]["headline"]
    command = answer["answer"]["next"]
    assert command.startswith("napkin why it.yaml"), command
    napkin(1, STORM, "check", *shlex.split(command)[3:])
    answer, _ = margins(0, STORM, "--set", "users.retry=null")
    assert not answer["disturbances"], answer["disturbances"]


def check_the_loss_of_a_cache():
    # Without hits, db gets twice what it can do. Its answers then come too late to fill the cache again.
    scenario = CACHED.replace("hit_ratio: 90%", "capacity: 1M, ttl: 1h, warm: settled").replace(
        "calls: web.view", "calls: web.view, key: {uniform: 20k}").replace("as: row}", "as: row, timeout: 200ms}")
    for keys, recovers in (("{uniform: 20k}", False), ("{uniform: 20}", True)):
        answer, _ = margins(0, scenario, "--set", f"users.key={keys}")
        assert [one["recovers_after"] is not None for one in answer["disturbances"]
                if one["kind"] == "empty_cache"] == [recovers], answer["disturbances"]


def check_a_stopped_search():
    answer, _ = margins(4, QUEUE, "--max-events", "10k")
    assert not answer["complete"] and answer["verdict"] == "inconclusive", answer


def check_a_parameter_that_is_no_load():
    scenario = "\nparams: {pause: 5ms}" + QUEUE.replace("30/s", "75/s").replace("60ms", "300ms").replace(
        "10ms}}]", '10ms}}, {wait: "{pause}"}]')
    text = napkin(0, scenario, "plan", "--max", "pause")
    assert "full at" not in text and "70%" not in text, text
    assert "full at" in napkin(0, scenario, "plan", "--max", "load")


if __name__ == "__main__":
    for check in sys.argv[2:] or [name for name in dir() if name.startswith("check_")]:
        globals()[check]()
