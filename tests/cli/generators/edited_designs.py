"""edited_designs.py NAPKIN COUNT [FIRST_SEED]: compare --base passes harmless pull requests, and fails regressions.

Each seed gives one harmless edit and one regression of a small drawn system. With an odd seed, the system has faults.
The kinds of edits take turns, so 60 seeds try each of them. A regression makes one quantity at least 20% worse by
construction, and every other one also changes the test: a name, the length of the run, or the seed.

At most 1 of 60 harmless edits may fail, 2 of 60 regressions may pass, and a tenth of all cases may stay undecided.
"""

import collections
import dataclasses
import json
import os
import pathlib
import random
import re
import resource
import statistics
import subprocess
import sys
import tempfile

FAULT_SECONDS, FAULT_SPACING = 8, 11
FAILOVER, DEAD, SLOW = "failover", "dead server", "slow server"
TIMELINES = [(FAILOVER,), (DEAD,), (SLOW,), (FAILOVER, DEAD), (DEAD, FAILOVER), (SLOW, FAILOVER)]
VERDICTS = {0: "passed", 1: "failed", 3: "undecided"}
# Rate times duration stays below this, which keeps a comparison cheap.
MOST_REQUESTS = 3600


@dataclasses.dataclass
class System:
    """The numbers of a shop whose users view pages and place orders. Times are in ms, shares in percent."""

    seed: int
    seconds: int
    rate: float
    faults: dict  # the second at which each fault begins
    window: str  # restricts an objective to the time before the faults; may be empty without faults
    replicas: int
    view_work: float
    view_wait: float
    place_work: float
    place_wait: float
    hit_ratio: float  # 0 without a cache
    send_wait: float  # 0 without a queue
    fail_over_after: float
    check_every: float
    slow_speed: int
    errors: float
    cores: int = 4
    pool: int = 50
    queue_limit: int = 500
    fixed_work: float = 0
    tail_wait: float = 0
    view_limit: float = 400
    further_objectives: tuple = ()
    further_faults: tuple = ()
    new_names: dict = dataclasses.field(default_factory=dict)


def drawn_system(draw, timeline, needs):
    start = draw.randint(10, 15)
    faults = {fault: start + FAULT_SPACING * index for index, fault in enumerate(timeline)}
    seconds = max(faults.values()) + FAULT_SECONDS + draw.randint(9, 12) if faults else draw.randint(23, 40)
    has_cache, has_queue = (part in needs or draw.random() < 0.6 for part in ("cache", "queue"))
    return System(
        seed=draw.randint(1, 10**6), seconds=seconds, rate=draw.randint(50, min(150, MOST_REQUESTS // seconds)),
        faults=faults, window=f", before {start}s" if faults or draw.random() < 0.5 else "",
        replicas=draw.randint(3, 4), view_work=draw.uniform(4, 6), view_wait=draw.uniform(10, 14),
        place_work=draw.uniform(2, 6), place_wait=draw.uniform(5, 40),
        hit_ratio=draw.randint(80, 95) if has_cache else 0, send_wait=draw.uniform(20, 50) if has_queue else 0,
        fail_over_after=draw.choice([2000, 2500, 3000]), check_every=draw.choice([600, 800, 1000]),
        slow_speed=draw.choice([20, 25]), errors=draw.choice([0, 0, 0.1, 0.2]))


def ms(time):
    return f"{time:.3f}ms"


def work(median):
    return {"work": {"p50": ms(median), "p99": ms(3 * median)}}


def sometimes(share, step):
    return {"branch": [{"share": f"{share:.2f}%", "steps": [step]}, {"share": f"{100 - share:.2f}%", "steps": []}]}


def operations_of(system):
    view = [work(system.view_work), {"wait": ms(system.view_wait)}]
    if system.fixed_work:
        view.append({"work": ms(system.fixed_work)})
    if system.tail_wait:
        view.append(sometimes(3, {"wait": ms(system.tail_wait)}))
    if system.errors:
        view.append(sometimes(system.errors, {"fail": "unavailable"}))
    read = {"call": "rows.read", "timeout": "500ms"}
    refill = [read | {"as": "row"}, {"call": "memo.put", "value": "row"}]
    view.append({"call": "memo.get", "not_found": refill} if system.hit_ratio else read)
    place = [work(system.place_work), {"wait": ms(system.place_wait)},
             {"call": "rows.write", "timeout": "500ms", "connections": {"name": "pool", "max": system.pool}}]
    if system.send_wait:
        place.append({"call": "jobs.publish"})
    return {"view": view, "place": place}


def components_of(system):
    components = {
        "users": {"kind": "clients", "arrivals": {"poisson": f"{system.rate:g}/s"}, "timeout": "1s",
                  "requests": [{"call": "front.view", "share": "60%"}, {"call": "front.place", "share": "40%"}]},
        "front": {"kind": "balancer", "to": ["web.view", "web.place"],
                  "check": {"every": ms(system.check_every), "timeout": "200ms"}},
        "web": {"kind": "service", "replicas": system.replicas, "cores": system.cores,
                "queue": system.queue_limit, "on": operations_of(system)},
        "rows": {"kind": "sql", "replicas": 2, "replication": "semi_sync",
                 "fail_over_after": ms(system.fail_over_after)}}
    if system.hit_ratio:
        components["memo"] = {"kind": "cache", "hit_ratio": f"{system.hit_ratio:.1f}%"}
    if system.send_wait:
        components["jobs"] = {"kind": "queue", "consumers": [{"call": "mailer.send", "workers": 32, "in_order": False}]}
        components["mailer"] = {"kind": "service", "replicas": 2,
                                "on": {"send": [{"work": "1ms"}, {"wait": ms(system.send_wait)}]}}
    return components


def timeline_of(system):
    events = {FAILOVER: {"kill": "rows.shard[0].primary"}, DEAD: {"kill": "web[0]", "power_fails": True},
              SLOW: {"slow": "web[1]", "speed": f"{system.slow_speed}%"}}
    planned = [{"at": f"{start}s", **events[fault], "for": f"{FAULT_SECONDS}s"}
               for fault, start in system.faults.items()]
    return [*system.further_faults, *planned]


def objectives_of(system):
    objectives = [f"p95(view{system.window}) < {system.view_limit:g}ms", f"p95(place{system.window}) < 300ms",
                  f"error_rate(view{system.window}) < 5%"]
    if system.faults:
        objectives.append(f"error_rate(place, after {max(system.faults.values()) + FAULT_SECONDS}s) < 5%")
    if SLOW in system.faults:
        start = system.faults[SLOW]
        objectives.append(f"p95(view, {start}s..{start + FAULT_SECONDS}s) < 500ms")
    if system.hit_ratio:
        objectives.append("hit_ratio(memo) > 40%")
    if system.send_wait:
        objectives.append("lag(jobs) < 2s")
    return [*objectives, *system.further_objectives]


def text_of(system):
    scenario = {"napkin": 1, "name": "Shop", "components": components_of(system),
                "run": {"seed": system.seed, "duration": f"{system.seconds}s"},
                "timeline": timeline_of(system), "expect": objectives_of(system)}
    text = json.dumps({key: value for key, value in scenario.items() if value}, indent=2) + "\n"
    return re.sub(r"\w+", lambda word: system.new_names.get(word[0], word[0]), text)


# An edit takes a system and a random generator, and returns the fields that change.

def scaled(field, least, most):
    return lambda system, draw: {field: getattr(system, field) * draw.uniform(least, most)}


def renamed(**choices):
    return lambda _, draw: {"new_names": dict([draw.choice(list(choices.items()))])}


def another_seed(system, draw):
    return {"seed": system.seed + draw.randint(1, 1000)}


def longer_run(system, draw):
    return {"seconds": min(60, round(system.seconds * draw.uniform(1.3, 1.6)))}


def shorter_run(system, draw):
    return {"seconds": round(system.seconds * draw.uniform(0.86, 0.92))}


def further_objective(system, draw):
    choices = [f"p50(place{system.window}) < 150ms", "utilisation(rows) < 70%", "p90(view, before 10s) < 200ms"]
    return {"further_objectives": (draw.choice(choices),)}


def further_fault(_, draw):
    """The balancer needs 20 us for a request, so nobody feels that it is slow."""
    return {"further_faults": ({"at": f"{draw.randint(3, 7)}s", "slow": "front", "speed": "50%", "for": "2s"},)}


def slightly_longer_time(system, draw):
    return scaled(draw.choice(["view_work", "view_wait", "place_work", "place_wait"]), 1.005, 1.02)(system, draw)


def slower_views(system, draw):
    """The network, the cache and the database add under 5 ms to the median."""
    return {"view_wait": system.view_wait + draw.uniform(0.3, 0.5) * (system.view_work + system.view_wait + 5)}


def slower_orders(system, draw):
    """The p95 of an order is under its wait, 2.2 times its median work, and 16 ms for the stores."""
    highest = system.place_wait + 2.2 * system.place_work + 16
    return {"place_wait": system.place_wait + draw.uniform(0.35, 0.5) * highest}


def slower_tail(_, draw):
    """3% of the views wait. The p99 of the answered views was under 120 ms, even with a slow server."""
    return {"tail_wait": draw.uniform(150, 250)}


def more_errors(system, draw):
    """Adds half a point or more, and at least 30% of the highest error rate that the views can have had."""
    lost_ms = 0
    if FAILOVER in system.faults:
        lost_ms += system.fail_over_after * (1 - system.hit_ratio / 100)
    if DEAD in system.faults:
        lost_ms += (3 * system.check_every + 200) / system.replicas
    highest = system.errors + 100 * lost_ms / (1000 * system.seconds)
    return {"errors": system.errors + round(max(draw.uniform(0.5, 1), 0.3 * highest), 2)}


def traded_outages(system, draw):
    """One outage grows while the other shrinks, which offsets some or all of the harm in the error rate."""
    if draw.random() < 0.5:
        return {"fail_over_after": 1.5 * system.fail_over_after, "check_every": system.check_every / 2}
    return {"fail_over_after": 0.7 * system.fail_over_after, "check_every": 2 * system.check_every}


def fewer_servers(system, _):
    """The cores stay, but the dead server gets half of the requests in place of a third or a quarter."""
    return {"replicas": 2, "cores": system.cores * system.replicas // 2}


def work_for_waiting(system, _):
    """A view takes as long as before, except at the slow server: `slow` stretches work, and not waits."""
    moved = 1.5 * system.view_work
    return {"fixed_work": moved, "view_wait": system.view_wait - moved}


# `needs` names the parts and faults that the system must have.
Kind = collections.namedtuple("Kind", "name edit needs", defaults=[()])
RENAMED_COMPONENT = Kind("a renamed component", renamed(web="app", rows="orders", front="edge"))
RENAMED_OPERATION = Kind("a renamed operation", renamed(view="browse", place="buy"))
ANOTHER_SEED, LONGER_RUN = Kind("another seed", another_seed), Kind("a longer run", longer_run)
DISGUISES = [RENAMED_COMPONENT, RENAMED_OPERATION, ANOTHER_SEED, LONGER_RUN]
HARMLESS = [
    RENAMED_OPERATION,
    Kind("a shorter run", shorter_run),
    Kind("a quicker failover", scaled("fail_over_after", 0.6, 0.8), (FAILOVER,)),
    ANOTHER_SEED,
    Kind("a further harmless fault", further_fault),
    RENAMED_COMPONENT,
    Kind("up to 2% more of one time", slightly_longer_time),
    Kind("a quicker health check", scaled("check_every", 0.4, 0.6), (DEAD,)),
    LONGER_RUN,
    Kind("up to 3% more load", scaled("rate", 1.01, 1.03)),
    Kind("a stricter objective", lambda _, draw: {"view_limit": draw.choice([100, 150, 200])}),
    Kind("less work", scaled("view_work", 0.6, 0.9)),
    Kind("a larger idle pool", lambda system, _: {"pool": 2 * system.pool}),
    Kind("a further objective", further_objective),
    Kind("a larger queue limit", lambda system, _: {"queue_limit": 2 * system.queue_limit}),
]
REGRESSIONS = [
    Kind("a slower failover", scaled("fail_over_after", 1.4, 1.8), (FAILOVER,)),
    Kind("a slower tail among failures", slower_tail, (FAILOVER, DEAD)),
    Kind("one outage longer, one shorter", traded_outages, (FAILOVER, DEAD)),
    Kind("a higher p95 at a slow server", work_for_waiting, (SLOW,)),
    Kind("more errors", more_errors),
    # Three checks must fail, so doubling their period outweighs any change of their phase.
    Kind("a slower health check", scaled("check_every", 2, 2.3), (DEAD,)),
    Kind("a higher median", slower_views),
    Kind("a slower tail", slower_tail),
    Kind("more lag", scaled("send_wait", 1.6, 2.2), ("queue",)),
    Kind("more requests to a dead server", fewer_servers, (DEAD,)),
    Kind("a higher cost", lambda system, _: {"cores": 3 * system.cores}),
    Kind("a lower hit ratio", scaled("hit_ratio", 0.6, 0.72), ("cache",)),
    Kind("a higher p95 in an objective", slower_orders),
]


def pull_request(seed, is_regression):
    """The name of the edit, and the system before and after it."""
    draw = random.Random(f"{seed} {is_regression}")
    timelines = TIMELINES if seed % 2 else [()]

    def timelines_for(kind):
        return [one for one in timelines if set(kind.needs) - {"cache", "queue"} <= set(one)]

    kinds = [kind for kind in (REGRESSIONS if is_regression else HARMLESS) if timelines_for(kind)]
    rounds, turn = divmod((seed - 1) // 2, len(kinds))
    kind = kinds[turn]
    before = drawn_system(draw, draw.choice(timelines_for(kind)), kind.needs)
    edits = [kind, draw.choice(DISGUISES)] if is_regression and (rounds + turn) % 2 else [kind]
    after = before
    for one in edits:
        after = dataclasses.replace(after, **one.edit(after, draw))
    return f"{' with '.join(one.name for one in edits)} ({', '.join(before.faults) or 'steady'})", before, after


def cpu_seconds_of_children():
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def comparison(napkin, before, after):
    """The answer of compare for a branch with the edit, and its CPU seconds."""
    with tempfile.TemporaryDirectory() as folder:
        # In a hook, the variables of git point to the developer's repository.
        environment = {name: value for name, value in os.environ.items() if not name.startswith("GIT_")}
        environment.update(GIT_CONFIG_GLOBAL=f"{folder}/no-config", GIT_CONFIG_NOSYSTEM="1")

        def git(*arguments):
            subprocess.run(["git", "-c", "user.name=Test", "-c", "user.email=test@example.org", *arguments],
                           cwd=folder, env=environment, stdout=subprocess.PIPE, check=True)

        def commit(system):
            pathlib.Path(folder, "design.yaml").write_text(text_of(system), encoding="utf-8")
            git("add", "design.yaml")
            git("commit", "--quiet", "--message=Change")

        git("init", "--quiet", "--initial-branch=main")
        commit(before)
        git("checkout", "--quiet", "-b", "change")
        commit(after)
        start = cpu_seconds_of_children()
        ended = subprocess.run([napkin, "compare", "--base", "main", "design.yaml", "--json", "-j1", "-q"],
                               cwd=folder, env=environment, capture_output=True, encoding="utf-8", check=False)
        seconds = cpu_seconds_of_children() - start
    context = f"status {ended.returncode}\n{text_of(after)}{ended.stdout}{ended.stderr}"
    assert ended.returncode in VERDICTS, context
    answer = json.loads(ended.stdout)
    assert answer["verdict"] == VERDICTS[ended.returncode], context
    # An invalid design fails too, and must not count as a regression that was found.
    assert not any(design["error"] for design in answer["designs"]), context
    return answer, seconds


def main():
    napkin, count = str(pathlib.Path(sys.argv[1]).resolve()), int(sys.argv[2])
    first_seed = int(sys.argv[3]) if len(sys.argv) > 3 else 1
    harmless, regressions, times, events = collections.Counter(), collections.Counter(), [], []
    for seed in range(first_seed, first_seed + count):
        for is_regression, counts in ((False, harmless), (True, regressions)):
            name, before, after = pull_request(seed, is_regression)
            answer, seconds = comparison(napkin, before, after)
            verdict = answer["verdict"]
            counts[verdict] += 1
            times.append(seconds)
            if answer.get("events") is not None:
                events.append(answer["events"])
            if verdict != ("failed" if is_regression else "passed"):
                rows = [row["name"] for design in answer["designs"] for row in design["rows"]
                        if row["verdict"] == verdict != "passed"]
                print(f"Seed {seed}, {'regression' if is_regression else 'harmless edit'} {verdict}: {name}",
                      *rows, sep="; ", flush=True)
    for name, counts in (("Harmless edits", harmless), ("Regressions", regressions)):
        print(f"{name}: " + ", ".join(f"{counts[verdict]} {verdict}" for verdict in VERDICTS.values()))
    print(f"Median of a comparison: {statistics.median(times):.2f} CPU seconds"
          + (f", {statistics.median(events):.0f} events" if events else ""))
    is_right = harmless["failed"] <= count // 60 and regressions["passed"] <= 2 * count // 60
    decides = harmless["undecided"] + regressions["undecided"] <= 2 * count // 10
    return 0 if is_right and decides else 1


if __name__ == "__main__":
    sys.exit(main())
