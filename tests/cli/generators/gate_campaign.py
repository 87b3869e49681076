"""gate_campaign.py NAPKIN EVENTS: compare neither flakes nor sleeps, on generated designs.

Equal designs differ in their names and seeds; at most 2% may fail. In the worse designs, every time of one operation is
20% longer; at most 2% may pass. Every other pair is two stored results with one replication each.
The budget counts the events of one plain run of each design.
"""

import collections
import itertools
import json
import pathlib
import random
import subprocess
import sys
import tempfile

from event_budget import events_in, outcomes_within

napkin, budget = str(pathlib.Path(sys.argv[1]).resolve()), sys.argv[2]


def design(seed, name, run_seed, slower=1.0):
    draw = random.Random(seed)
    count = draw.randint(1, 6)
    operations = {}
    for index in range(count):
        factor = slower if index == 0 else 1
        time = draw.uniform(5, 20) * factor
        law = draw.choice([{"exponential": f"{time:.3f}ms"}, {"p50": f"{time / 2:.3f}ms", "p99": f"{3 * time:.3f}ms"}])
        operations[f"op{index}"] = [{"work": law}, {"wait": f"{5 * factor:.3f}ms"}]
    requests = [{"call": f"{name}.{one}", "share": f"{600 // count / 6:.4f}%"} for one in operations]
    requests[0]["share"] = f"{100 - sum(float(one['share'][:-1]) for one in requests[1:]):.4f}%"
    return {"napkin": 1, "name": "Gate", "run": {"seed": run_seed, "duration": "10s", "warm_up": "1s", "trace": False},
            "components": {
                f"{name}_users": {"kind": "clients", "arrivals": {"poisson": "100/s"}, "requests": requests},
                name: {"kind": "service", "cores": draw.choice([4, 8]), "on": operations}}}


def comparison(first, second, stored):
    """The events of the two designs, and the status of compare."""
    with tempfile.TemporaryDirectory() as folder:
        def call(*arguments):
            return subprocess.run([napkin, *arguments, "-q", "-j", "1"], cwd=folder, capture_output=True,
                                  check=False).returncode
        for name, scenario in (("a", first), ("b", second)):
            pathlib.Path(folder, name + ".yaml").write_text(json.dumps(scenario), encoding="utf-8")
            if call("run", name + ".yaml", "--out", name) != 0:
                sys.exit(f"cannot run {json.dumps(scenario)}")
        events = events_in(pathlib.Path(folder))
        return events, call("compare", "a", "b") if stored else call("compare", "a.yaml", "b.yaml")


def judged(pair):
    is_stored = pair % 2 == 1
    other_seed = pair if pair % 4 < 2 else pair + 1000
    events, found = 0, []
    for case, slower_by in (("equal", 1.0), ("worse", 1.2))[:2 if pair % 8 < 2 else 1]:
        more, status = comparison(design(pair, "web", pair), design(pair, "app", other_seed, slower_by), is_stored)
        events += more
        found += [(case, status), (f"{case}, {'stored' if is_stored else 'scenarios'}", status)]
    return events, found


statuses = collections.defaultdict(collections.Counter)
for name, ending in itertools.chain(*outcomes_within(budget, itertools.count(), judged)):
    statuses[name][ending] += 1
for case, counts in sorted(statuses.items()):
    print(f"{case}: {counts[0]} pass, {counts[1]} fail, {counts[3]} undecided")
equal, worse = statuses["equal"], statuses["worse"]
is_good = equal[1] <= 0.02 * equal.total() and worse[0] <= 0.02 * worse.total() and set(equal + worse) <= {0, 1, 3}
# A gate that never decides would keep both rates.
decides = statuses["equal, scenarios"][0] >= 0.9 * statuses["equal, scenarios"].total()
sys.exit(0 if is_good and decides else 1)
