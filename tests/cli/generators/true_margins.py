"""true_margins.py NAPKIN [SYSTEMS [FIRST]]: `check` with other seeds tests the nearest margins of random systems.

It must pass a tenth before a margin, and not a quarter beyond it.
"""
import json
import random
import re
import subprocess
import sys
import tempfile
from pathlib import Path

NAPKIN = Path(sys.argv[1]).resolve()
RIGHT_SHARE = 0.95
UNITS = {"": 1, "k": 1e3, "M": 1e6, "ns": 1e-3, "us": 1, "ms": 1e3, "s": 1e6}


def law(rng, milliseconds):
    return rng.choice([f"{milliseconds:.3g}ms", f"{{exponential: {milliseconds:.3g}ms}}",
                       f"{{mean: {milliseconds:.3g}ms, cv: 1.5}}"])


def system(rng):
    """A service with some of a cache, a database, a partner behind a pool, and a queue. Each is 10% to 55% busy."""
    rate = rng.choice([40, 80, 150])
    parts, steps, expect, slowest = [], [], [], 0

    def work(cores, share=1):
        nonlocal slowest
        milliseconds = 1000 * rng.uniform(0.1, 0.55) * cores / rate / share
        slowest += milliseconds
        return law(rng, milliseconds)

    replicas, cores = rng.choice([1, 2, 3]), rng.choice([1, 2])
    steps.append(f"{{work: {work(replicas * cores)}}}")
    if rng.random() < 0.5:
        hits = rng.choice([60, 80, 90])
        parts += [f"memo: {{kind: cache, hit_ratio: {hits}%}}",
                  f"db: {{kind: sql, cores: 1, read: {work(1, 1 - hits / 100)}}}"]
        steps.append("{call: memo.get, not_found: [{call: db.read, as: row}, {call: memo.put, value: row}]}")
    elif rng.random() < 0.8:
        parts.append(f"db: {{kind: sql, cores: 2, write: {work(2)}}}")
        steps.append("{call: db.write}")
    if rng.random() < 0.4:
        parts.append(f"bank: {{kind: service, belongs_to: provider, on: {{pay: [{{wait: {work(4 * replicas)}}}]}}}}")
        steps.append("{call: bank.pay, connections: {max: 4}}")
    latency = slowest
    if rng.random() < 0.3:
        parts += ["jobs: {kind: queue, partitions: 4, consumers: [{call: worker.do, workers: 4}]}",
                  f"worker: {{kind: service, cores: 2, on: {{do: [{{work: {work(2)}}}]}}}}"]
        steps.append("{call: jobs.publish}")
    expect.append(rng.choice([f"p90(view) < {latency * rng.uniform(4, 8):.0f}ms",
                              f"p99(view) < {latency * rng.uniform(9, 16):.0f}ms"]))
    expect.append("error_rate(view) < 1%")
    lines = [f"users: {{kind: clients, arrivals: {{poisson: {rate}/s}}, calls: web.view}}",
             f"web: {{kind: service, replicas: {replicas}, cores: {cores}, on: {{view: [{', '.join(steps)}]}}}}",
             *parts]
    return ("napkin: 1\nname: Drawn\ncomponents:\n" + "".join(f"  {line}\n" for line in lines)
            + f"run: {{duration: 60s, warm_up: 5s}}\nexpect: [{', '.join(expect)}]\n")


def napkin(folder, *words):
    done = subprocess.run([NAPKIN, words[0], "it.yaml", "-j", "1", *words[1:]], cwd=folder, capture_output=True,
                          encoding="utf-8", timeout=900, check=False)
    assert done.returncode in (0, 1, 3), f"{words}: status {done.returncode}\n{done.stdout}{done.stderr}"
    return done


def worse(margin, times):
    """The options for the input of a margin at a multiple of its factor; None if it has no such value."""
    if margin["input"] == "load":
        return ["--load", f"{margin['factor'] * times:.4f}x"]
    path, value = margin["settings"][0].split("=", 1)
    if value.endswith("%"):
        misses = (100 - float(value[:-1])) * times
        return ["--set", f"{path}={100 - misses:.3f}%"] if misses <= 100 else None
    scaled, count = re.subn(r"([\d.]+)(ns|us|ms|s)\b",
                            lambda one: f"{float(one[1]) * UNITS[one[2]] * times:.0f}us", value)
    assert count == 1, margin
    return ["--set", f"{path}={scaled}"]


def main():
    count = int(sys.argv[2]) if len(sys.argv) > 2 else 50
    first = int(sys.argv[3]) if len(sys.argv) > 3 else 1
    right = cases = 0
    for seed in range(first, first + count):
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "it.yaml").write_text(system(random.Random(seed)), encoding="utf-8")
            answer = json.loads(napkin(folder, "plan", "--margins", "--json").stdout)
            for margin in answer["margins"][:3]:
                before, beyond = (worse(margin, times) for times in (0.9, 1.25))
                statuses = [napkin(folder, "check", "--seed", str(1000 + seed), *options).returncode if options else 1
                            for options in (before, beyond)]
                is_right = statuses[0] == 0 and statuses[1] != 0
                right, cases = right + is_right, cases + 1
                print(f"{seed}: {margin['input']} {margin['factor']}: {statuses}{'' if is_right else ' WRONG'}",
                      f"({answer['events'] / 1e6:.0f}M events)", flush=True)
    print(f"{right} of {cases} margins are right")
    assert cases >= count and right >= RIGHT_SHARE * cases


if __name__ == "__main__":
    main()
