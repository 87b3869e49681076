"""true_statements.py NAPKIN SYSTEMS [FIRST_SEED]: intervals and outages of drawn systems agree with other runs.

Each system gets two more tiers, and busy web servers. With ten seeds, at least 88% of the 95% intervals must contain
the value of the other nine. The outage of `plan --survive` must be that of a plain run with the same fault.
An interval counts as withheld if its run says that it leaves out the decisions of an autoscaler.
"""

import collections
import concurrent.futures
import json
import os
import pathlib
import statistics
import subprocess
import sys
import tempfile

from drawn_systems import Declarations, Draw, write_valid

SEEDS = 10
MEASURES = ("mean", "p50", "p90")
COVERAGE_MIN = 0.88
RETRY = "get.retry={retries: 100, base: 200ms, cap: 2s}"
PLAIN_SECONDS = 250


class TieredDraw(Draw):
    """Users -> balancers -> servers without state -> the drawn system."""

    def scenario(self):
        system = super().scenario()
        parts = system["components"]
        self.web = next(name for name, part in parts.items() if "put" in part.get("on", {}))
        web = parts[self.web]
        web |= {"replicas": self.one([3, 4, 6]), "cores": 1}
        web["on"]["get"][0] = {"work": f"{10 * web['replicas']}ms"}
        parts["middle"] = {"kind": "service", "replicas": self.one([2, 3]),
                           "on": {"get": [{"call": parts["get"]["calls"]}]}}
        parts["edge"] = {"kind": "balancer", "replicas": self.one([1, 3]), "to": ["middle.get"],
                         "next_server": self.chance(0.5), "check": {"every": self.one(["1s", "5s", "10s"])}}
        parts["get"] = {"kind": "clients", "key": parts["get"]["key"], "users": 20, "timeout": "3s",
                        "arrivals": {"poisson": "30/s"}, "calls": "edge.get"}
        return system | {"timeline": [], "run": {"duration": "70s", "warm_up": "10s", "trace": False}}


def answer(command, file, *settings, options=()):
    ended = subprocess.run([declared.napkin, command, file.name, "-j", "1", "--json", *options,
                            *(f"--set={one}" for one in settings)],
                           cwd=file.parent, capture_output=True, text=True, check=False)
    assert ended.returncode in (0, 1, 3, 4), ended.stderr
    return json.loads(ended.stdout)


def is_healthy(result):
    return result["complete"] and not result["overloads"] and all(
        one["requests"]["completed"] > 0 and not one["requests"]["failed"] for one in result["operations"])


def count_intervals(file, counts):
    """Both estimators: that of objectives, and that of reported values."""
    objectives = "expect=" + json.dumps([f"{name}(get) < 1h" for name in MEASURES])
    results = [answer("run", file, objectives, f"run.seed={seed}") for seed in range(1, SEEDS + 1)]
    reported = [next(one for one in result["operations"] if one["name"] == "get")["estimates"] for result in results]
    for source, lists in (("objectives", [one["expectations"] for one in results]), ("reports", reported)):
        for index in range(len(MEASURES)):
            estimates = [one[index] for one in lists]
            for own, result in zip(estimates, results, strict=True):
                is_disclaimed = "other decisions of an autoscaler" in str(result["assumptions"])
                if is_disclaimed or own.get("lowest") is None or own.get("highest") is None:
                    counts[source, "withheld"] += 1
                    continue
                values = [one["value"] for one in estimates if one is not own and one["value"] is not None]
                # Percentiles of constant times jump between a few values, so their mean may be none of them.
                others = statistics.median(values) if index else statistics.mean(values)
                counts[source, "inside" if own["lowest"] <= others <= own["highest"] else "outside"] += 1


def harm_in(faulty, calm, fault):
    """The failed requests of one run, and the seconds until the last window with harm: clear, and possible."""
    failed, clear, possible = 0, 0, 0
    for operation, usual in zip(faulty["operations"], calm["operations"], strict=True):
        slow = 5 * usual["latency"]["p99_ns"] + 200e6
        for values in zip(*operation["windows"].values(), strict=True):
            window = dict(zip(operation["windows"], values, strict=True))
            end, p99 = window["until_ns"] / 1e9 - fault, window["p99_ns"] or 0
            if end > 0:
                failed += window["failed"] / 2
                clear = max(clear, end) if window["failed"] or p99 > 1.5 * slow else clear
                possible = max(possible, end) if window["failed"] or p99 > slow / 1.5 else possible
    return failed, clear, possible


def outage_mistake(file, victim, settings, counts):
    case = answer("plan", file, *settings, options=["--survive", victim, "--effort", "0"])["cases"][0]
    plain = (*settings, f"run.duration={PLAIN_SECONDS}s", "run.replications=2")  # the seeds of the plan
    calm, faulty = answer("run", file, *plain), answer("run", file, *plain, case["setting"])
    if not is_healthy(calm):
        counts["outages", "fails without a fault"] += 1
        return []
    fault = next(one["since_ns"] for one in faulty["timeline"] if victim in one["text"]) / 1e9
    failed, clear, possible = harm_in(faulty, calm, fault)
    length = case["outage_seconds"]
    if length is None or case["still_harmed"] > 0:
        counts["outages", "without an end"] += 1
        agrees = possible > PLAIN_SECONDS / 2
    else:
        counts["outages", "with an end" if length else "none"] += 1
        # A window of a long run has up to 4 s.
        agrees = clear - 4 <= length <= possible + 4 and abs(case["failed_requests"] - failed) <= 1 + 0.05 * failed
    return [] if agrees else [f"{settings}: {case}; a run has {failed} failures within {clear} to {possible} s"]


def outcome_of(seed):
    counts = collections.Counter()
    with tempfile.TemporaryDirectory() as folder:
        file = pathlib.Path(folder, "system.yaml")
        for attempt in range(100):
            draw = TieredDraw(declared, f"{seed} {attempt}", seed + attempt // 10)
            system = write_valid({file: draw}, declared).get(file)
            if system and is_healthy(answer("run", file, options=["--max-events", "200k"])):
                break
            counts["systems", "discarded"] += 1
        else:
            raise AssertionError(f"seed {seed} gives no healthy system")
        count_intervals(file, counts)
        mistakes = []
        for turn, settings in enumerate((["get.arrivals.poisson=10/s"], ["get.arrivals.poisson=10/s", RETRY],
                                         ["get.arrivals.poisson=1/s"])):
            web = ".".join([draw.web, *list(system["components"][draw.web].get("regions", []))[:1]])
            victim = f"{web}[0]" if (seed + turn) % 3 == 0 else "middle[0]"
            mistakes += outage_mistake(file, victim, settings, counts)
    return counts, [f"Seed {seed}, {one}\n{json.dumps(system)}" for one in mistakes]


declared = Declarations(str(pathlib.Path(sys.argv[1]).resolve()))
first_seed = int(sys.argv[3]) if len(sys.argv) > 3 else 1
with concurrent.futures.ThreadPoolExecutor(int(os.environ.get("NAPKIN_TEST_JOBS", "1"))) as pool:
    outcomes = list(pool.map(outcome_of, range(first_seed, first_seed + int(sys.argv[2]))))
total = sum((counts for counts, _ in outcomes), collections.Counter())
failures = [one for _, some in outcomes for one in some]
print(*(f"{subject}, {outcome}: {count}" for (subject, outcome), count in sorted(total.items())), sep="\n")
for estimator in ("objectives", "reports"):
    given = total[estimator, "inside"] + total[estimator, "outside"]
    if total[estimator, "inside"] < COVERAGE_MIN * given or given < total[estimator, "withheld"]:
        failures.append(f"too few intervals of {estimator} contain the value of the other seeds")
sys.exit("\n".join(failures) or 0)
