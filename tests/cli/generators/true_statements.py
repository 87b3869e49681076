"""true_statements.py NAPKIN SYSTEMS [FIRST_SEED]: intervals and outages of drawn systems agree with other runs.

Each system gets two more tiers, and busy web servers. With ten seeds, at least 88% of the 95% intervals must contain
the value of the other nine, and the intervals of each system are also judged alone. No system is exempt: one with an
autoscaler, open connections or another draw that its answer names gets replications. One whose intervals are withheld
must have them in a run of four times the size. A system that forgets its state slowly may need sixteen times.
The outage of `plan --survive` must be that of a plain run with the same fault.
"""

import collections
import concurrent.futures
import json
import os
import pathlib
import re
import statistics
import subprocess
import sys
import tempfile

from drawn_systems import Declarations, Draw, write_valid

SEEDS = 10
MEASURES = ("mean", "p50", "p90")
COVERAGE_MIN = 0.88
# The other nine seeds have an error too, so a true 95% interval misses their mean in 6.3% of all cases, and their
# median in 6.9%. For ten normal values, more than 4 misses of the mean have a chance of 0.03%, and more than 5 of the
# median 0.04%. That is more than the binomial tail, because the ten comparisons share their values. The limit applies
# to one measure at a time, because the measures of one run miss together.
MISSES_MAX = {"mean": 4, "p50": 5, "p90": 5}
# Means are nearly normal, and each interval rests on 32 periods. So the variance between the seeds, divided by the
# variance that the intervals state, is F(9, 310), which exceeds 2 * 2 with a chance of 0.01%. Percentiles may jump.
SCATTER_MAX = 2
# A run that is long enough still withholds an interval if it seems to drift by chance, or barely misses a threshold.
WITHHELD_MAX = {"objectives": 0, "reports": 2}  # of the ten intervals of a measure
WITHHELD_SHARE_MAX = 0.05  # of all reported intervals
LARGER_BY = 4
LARGER_SHARE = 0.15  # of the systems; their slow requests come in bursts
# Of the systems. A queue at 90% forgets its state 50 times as slowly as one at 30%. Two round robins in a row keep
# their phase until one skips a server, and the phase decides which requests cross a zone twice (seed 26).
LARGEST_SHARE = 0.1
# The web servers are meant to be 30% busy, but replicas on demand may put all requests on one. At 90%, a minute has
# only about 40 independent requests, and 4 of them beyond p90, which give no interval. So its sizes begin at sixteen.
SLOW_QUEUE = 0.8
# The longest calm within an episode. A dead one of six servers fails every sixth request until it is noticed,
# so the chance of so many unharmed ones in a row is 0.01%.
CALM_SECONDS_MAX, CALM_REQUESTS_MAX = 30, 50
UNJUDGED_OUTAGES_MAX = 0.05  # of the cases; the long run fails without a fault
# The decisions of an autoscaler, and the servers of open connections, last for a whole run. Only replications can show
# their effect, and the answer of one run says so.
LASTING_DRAW_REPLICATIONS = 10
WARM_UP_SECONDS, MEASURED_SECONDS = 10, 60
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
        run = {"duration": f"{WARM_UP_SECONDS + MEASURED_SECONDS}s", "warm_up": f"{WARM_UP_SECONDS}s", "trace": False}
        return system | {"timeline": [], "run": run}


def answer(command, file, *settings, options=()):
    ended = subprocess.run([declared.napkin, command, file.name, "-j", "1", "--json", *options,
                            *(f"--set={one}" for one in settings)],
                           cwd=file.parent, capture_output=True, text=True, check=False)
    assert ended.returncode in (0, 1, 3, 4), ended.stderr
    return json.loads(ended.stdout)


def is_healthy(result):
    return result["complete"] and not result["overloads"] and all(
        one["requests"]["completed"] > 0 and not one["requests"]["failed"] for one in result["operations"])


def keeps_connections(system):
    return re.search(r'"connections": {[^}]*("idle_timeout"|"multiplex": true)', json.dumps(system))


def stays_healthy(file, system):
    """Open connections may crowd on one server, which a single run need not show."""
    return is_healthy(answer("run", file, options=["--max-events", "200k"])) and (
        not keeps_connections(system) or
        is_healthy(answer("run", file, f"run.replications={LASTING_DRAW_REPLICATIONS * LARGER_BY}")))


class Intervals:
    """The estimates of one measure by one estimator, one for each seed."""

    def __init__(self, estimator, measure, estimates):
        self.estimator, self.measure, self.estimates = estimator, measure, estimates
        self.given = [one for one in estimates if one.get("lowest") is not None and one.get("highest") is not None]
        self.withheld = len(estimates) - len(self.given)
        self.lacks_intervals = self.withheld > WITHHELD_MAX[estimator]
        self.misses = sum(not own["lowest"] <= self.value_without(own) <= own["highest"] for own in self.given)

    def value_without(self, own):
        values = [one["value"] for one in self.estimates if one is not own and one["value"] is not None]
        # Percentiles of constant times jump between a few values, so their mean may be none of them.
        return statistics.mean(values) if self.measure == "mean" else statistics.median(values)

    def flaws(self):
        if self.misses > MISSES_MAX[self.measure]:
            yield f"{self.misses} of {len(self.given)} intervals miss the value of the other seeds"
        if self.measure == "mean" and not self.lacks_intervals:
            stated = statistics.mean(((one["highest"] - one["lowest"]) / 2 / 1.96) ** 2 for one in self.given) ** 0.5
            found = statistics.stdev(one["value"] for one in self.estimates)
            if found > SCATTER_MAX * stated:
                yield f"the seeds have a standard deviation of {found:.0f} ns, and the intervals state {stated:.0f} ns"


def intervals_of(file, size):
    """Both estimators: that of objectives, and that of reported values."""
    objectives = "expect=" + json.dumps([f"{name}(get) < 1h" for name in MEASURES])
    results = [answer("run", file, objectives, size, f"run.seed={seed}") for seed in range(1, SEEDS + 1)]
    reported = [next(one for one in result["operations"] if one["name"] == "get")["estimates"] for result in results]
    return [Intervals(estimator, measure, [one[index] for one in lists])
            for estimator, lists in (("objectives", [one["expectations"] for one in results]), ("reports", reported))
            for index, measure in enumerate(MEASURES)]


def interval_mistakes(file, system, counts):
    if not keeps_connections(system) and all(part["kind"] != "controller" for part in system["components"].values()):
        mistakes = mistakes_at_any_size(file, False, counts)
        if not mistakes or "covered from run.replications" not in " ".join(answer("run", file)["assumptions"]):
            return mistakes
    return mistakes_at_any_size(file, True, counts)


def busiest_cores(result):
    """By their busy time, because the utilisation of replicas on demand is the mean of all of them."""
    return max(one["busy_time_ns"] / 1e9 / one["capacity"] / MEASURED_SECONDS
               for component in result["components"] for instance in component["instances"]
               for one in instance["resources"] if one["name"] == "cores")


def mistakes_at_any_size(file, draws_once, counts):
    mistakes = []
    least = LARGER_BY ** 2 if busiest_cores(answer("run", file)) > SLOW_QUEUE else 1
    counts["systems", "with a slow queue"] += least > 1
    for times in (least, least * LARGER_BY, least * LARGER_BY ** 2):
        size = (f"run.replications={LASTING_DRAW_REPLICATIONS * times}" if draws_once else
                f"run.duration={WARM_UP_SECONDS + MEASURED_SECONDS * times}s")
        series = intervals_of(file, size)
        lacks_intervals = any(one.lacks_intervals for one in series if one.estimator == "reports")
        is_last = times > least * LARGER_BY or not lacks_intervals
        for one in series:
            flaws = list(one.flaws())
            counts[one.estimator, "inside"] += len(one.given) - one.misses
            counts[one.estimator, "outside"] += one.misses
            if is_last or one.estimator == "objectives":
                counts[one.estimator, "withheld"] += one.withheld
                flaws += [f"{one.withheld} of {SEEDS} intervals are withheld"] if one.lacks_intervals else []
            mistakes += [f"{size}, {one.measure} of {one.estimator}: {flaw}" for flaw in flaws]
        if is_last:
            break
        counts["systems", "with a larger run" if times == least else "with the largest run"] += 1
    return mistakes


def harm_in(faulty, calm, fault, runs):
    """The failed requests of one run, and the seconds until the last window with harm: clear, and possible.

    An outage is the sum of its episodes, so a calm between two of them is no clear harm."""
    failed, clear, possible = 0, 0, 0
    for operation, usual in zip(faulty["operations"], calm["operations"], strict=True):
        slow = 5 * usual["latency"]["p99_ns"] + 200e6
        last, calms, unharmed = 0, 0, 0
        for values in zip(*operation["windows"].values(), strict=True):
            window = dict(zip(operation["windows"], values, strict=True))
            end, p99 = window["until_ns"] / 1e9 - fault, window["p99_ns"] or 0
            if end > 0:
                failed += window["failed"] / runs
                if window["failed"] or p99 > 1.5 * slow:
                    is_calm = end - last > CALM_SECONDS_MAX or unharmed > CALM_REQUESTS_MAX
                    calms += end - last if is_calm else 0
                    clear, last, unharmed = max(clear, end - calms), end, 0
                else:
                    unharmed += window["completed"] / runs
                possible = max(possible, end) if window["failed"] or p99 > slow / 1.5 else possible
    return failed, clear, possible


def outage_mistake(file, victim, settings, counts):
    plan = answer("plan", file, *settings, options=["--survive", victim, "--effort", "0"])
    case, settings = plan["cases"][0], (*settings, *plan["settled"])
    plain = (*settings, f"run.duration={PLAIN_SECONDS}s", f"run.replications={case['runs']}")  # the seeds of the plan
    calm, faulty = answer("run", file, *plain), answer("run", file, *plain, case["setting"])
    if any("also fails without any fault" in one for one in case["warnings"]):
        calm = answer("run", file, *settings, f"run.duration={2 * case['down_seconds']:.0f}s")
    if not is_healthy(calm):
        counts["outages", "fails without a fault"] += 1
        return []
    fault = next(one["since_ns"] for one in faulty["timeline"] if victim in one["text"]) / 1e9
    failed, clear, possible = harm_in(faulty, calm, fault, case["runs"])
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
            if system and stays_healthy(file, system):
                break
            counts["systems", "discarded"] += 1
        else:
            raise AssertionError(f"seed {seed} gives no healthy system")
        mistakes = interval_mistakes(file, system, counts)
        for turn, settings in enumerate((["get.arrivals.poisson=10/s"], ["get.arrivals.poisson=10/s", RETRY],
                                         ["get.arrivals.poisson=1/s"])):
            web = ".".join([draw.web, *list(system["components"][draw.web].get("regions", []))[:1]])
            victim = f"{web}[0]" if (seed + turn) % 3 == 0 else "middle[0]"
            mistakes += outage_mistake(file, victim, settings, counts)
    return counts, [f"Seed {seed}, {one}\n{json.dumps(system)}" for one in mistakes]


declared = Declarations(str(pathlib.Path(sys.argv[1]).resolve()))
systems = int(sys.argv[2])
first_seed = int(sys.argv[3]) if len(sys.argv) > 3 else 1
with concurrent.futures.ThreadPoolExecutor(int(os.environ.get("NAPKIN_TEST_JOBS", "1"))) as pool:
    outcomes = list(pool.map(outcome_of, range(first_seed, first_seed + systems)))
total = sum((counts for counts, _ in outcomes), collections.Counter())
failures = [one for _, some in outcomes for one in some]
print(*(f"{subject}, {outcome}: {count}" for (subject, outcome), count in sorted(total.items())), sep="\n")
for estimator in ("objectives", "reports"):
    given = total[estimator, "inside"] + total[estimator, "outside"]
    if total[estimator, "inside"] < COVERAGE_MIN * given:
        failures.append(f"too few intervals of {estimator} contain the value of the other seeds")
# A single system may use its own allowance.
if total["reports", "withheld"] > max(WITHHELD_SHARE_MAX * SEEDS * systems, WITHHELD_MAX["reports"]) * len(MEASURES):
    failures.append("too many reported intervals are withheld")
# The number is binomial, and may exceed its mean by three standard deviations.
if total["systems", "with a larger run"] > LARGER_SHARE * systems + 3 * (
        LARGER_SHARE * (1 - LARGER_SHARE) * systems) ** 0.5:
    failures.append("too many systems have intervals only in a larger run")
if total["systems", "with the largest run"] > LARGEST_SHARE * systems:
    failures.append("too many systems have intervals only in the largest run")
cases = sum(count for (subject, _), count in total.items() if subject == "outages")
if total["outages", "fails without a fault"] > max(UNJUDGED_OUTAGES_MAX * cases, 3):  # the cases of one system
    failures.append("too many outages are not judged, because the system fails without a fault")
sys.exit("\n".join(failures) or 0)
