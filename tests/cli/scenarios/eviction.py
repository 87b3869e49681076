"""The caches of scenarios/data/eviction.yaml have exactly the hits of their policies: eviction.py NAPKIN SOURCE

The policies below are written from their definitions. `eviction.py --trace` prints the trace of the scenario.
"""

import json
import random
import subprocess
import sys
import tempfile
from pathlib import Path

CAPACITY = 50
POLICIES = ("lru", "fifo", "clock", "lfu", "sieve")


def trace():
    chance, keys = random.Random(1), []
    for part in range(6):
        first = 0 if part < 3 else 500
        keys += chance.choices(range(first, first + 500), [1 / rank for rank in range(1, 501)], k=400)
        keys += range(1000 + 100 * part, 1100 + 100 * part)
    return keys


def trace_text():
    return "# offset, operation, key\n" + "".join(f"{10 * n + 5}ms,get,{key}\n" for n, key in enumerate(trace()))


def hits(policy):
    """`uses` has the reads of each object since it came or was spared, the oldest object first."""
    uses, count, hand = {}, 0, 0
    for key in trace():
        if key in uses:
            count += 1
            uses[key] = (uses.pop(key) if policy in ("lru", "lfu") else uses[key]) + 1
            continue
        while len(uses) == CAPACITY:
            order = list(uses)
            hand %= CAPACITY
            victim = min(order, key=uses.get) if policy == "lfu" else order[hand]
            if policy == "clock" and uses[victim]:
                del uses[victim]
                uses[victim] = 0
            elif policy == "sieve" and uses[victim]:
                uses[victim], hand = 0, hand + 1
            else:
                del uses[victim]
                hand %= CAPACITY - 1  # after the newest object, the hand returns to the oldest
        uses[key] = 0
    return count


def main():
    if sys.argv[1] == "--trace":
        return print(trace_text(), end="")
    folder = Path(sys.argv[2]) / "scenarios" / "data"
    if (folder / "eviction.csv").read_text() != trace_text():
        return "eviction.csv is not the trace of this script"
    objectives = ", ".join(f"hit_ratio({policy}) > 0%" for policy in POLICIES)
    with tempfile.TemporaryDirectory() as out:
        subprocess.run([sys.argv[1], "run", str(folder / "eviction.yaml"), "--quiet", "--out", out,
                        "--set", f"expect=[{objectives}]"], check=True)
        result = json.loads((Path(out) / "result.json").read_text())
    found = [round(objective["value"] * len(trace())) for objective in result["expectations"]]
    wanted = [hits(policy) for policy in POLICIES]
    return 0 if found == wanted else f"expected the hits {wanted} of {POLICIES}, found {found}"


if __name__ == "__main__":
    sys.exit(main())
