"""large_plans.py NAPKIN [NAME...]: the events that `plan` and `why` need, from 300 to 1M requests a second.

A NAME is a question (ads-max), a system (ads), or a kind of question (max). Events and answers are the same on every
machine. An answer is LATE if its first run or its confirmation needs more events than the goal. It is WRONG if it is
undecided, reports no events, or is too far from the planted limit. Both fail the benchmark.
The events of `why` count from its verdict to its first confirmed remedy; to its end, it may need 30M.
The percentage after a load is its distance from the planted limit.
The NAME theory prints the arithmetic behind the limits on latency instead.
"""

import dataclasses
import json
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
FIRST_EVENTS_MAX = 3e6
WHY_EVENTS_MAX = 30e6
# --max confirms no higher utilisation. This allowance was added after the first results; `latency` has none.
BUSY_MOST = 0.95


@dataclasses.dataclass(frozen=True)
class Limit:
    load: float
    share: float = 1  # --max must find this share of the load, within 5%


@dataclasses.dataclass(frozen=True)
class System:
    file: str
    tier: str  # a stateless one
    overload: str  # a load that needs a fix
    limit: Limit | None = None


SYSTEMS = {
    "helpdesk": System("events/helpdesk.yaml", "web", "1k/s", Limit(840)),
    "food": System("events/food.yaml", "api", "15500/s"),
    "ads": System("events/ads.yaml", "ranker", "400k/s", Limit(375e3, BUSY_MOST)),
    # The searches were not tuned on these.
    "tickets": System("large_plans/tickets.yaml", "app", "3400/s", Limit(3200, BUSY_MOST)),
    "search": System("large_plans/search.yaml", "app", "68k/s", Limit(64e3, BUSY_MOST)),
    "pixels": System("large_plans/pixels.yaml", "app", "1.7M/s", Limit(1.6e6, BUSY_MOST)),
}
# A limit on p99, and the load at which large_plans/latency_limits.py crosses it. Both were fixed before any search.
LATENCIES = {"tickets": ("31ms", 2836), "search": ("43ms", 56_200), "pixels": ("27ms", 1_362_000)}


@dataclasses.dataclass(frozen=True)
class Question:
    arguments: str
    events_max: float
    limit: Limit | None = None
    command: str = "plan"


# Systems with a daily load, an autoscaler, a timeline or a queue, and the components whose servers may die.
ORDINARY = {"saas": "app, db", "api": "alb, api, cache, db", "parcels": "api, db",
            "feed": "web, topic, fanout, timelines, posts", "ring": "gateway, store"}


def question_about(name: str, kind: str) -> Question:
    options, events_max = {"why": ("--load 3x", 10e6), "max": ("--max load", 15e6), "fix": ("--fix --load 3x", 15e6),
                           "zone": ("--survive zone", 30e6),
                           "any": (f"--survive 'any 1 of {ORDINARY.get(name)}'", 30e6)}[kind]
    return Question(f"{shlex.quote(str(HERE / 'large_plans' / name))}.yaml {options} --json",
                    20e6 if name == "chat" else events_max, command="why" if kind == "why" else "plan")


QUESTIONS = {
    f"{name}-{kind}": Question(f"{shlex.quote(str(HERE / one.file))} {options} --json", events_max, limit)
    for name, one in SYSTEMS.items()
    for kind, options, events_max, limit in (("max", "--max load", 20e6, one.limit),
                                             ("fix", f"--fix --set load={one.overload}", 20e6, None),
                                             ("survive", f"--survive 'any 1 of {one.tier}'", 30e6, None))
} | {
    f"{name}-latency": Question(f"{shlex.quote(str(HERE / SYSTEMS[name].file))} --max load --set p99={p99} --json",
                                20e6, Limit(load))
    for name, (p99, load) in LATENCIES.items()
} | {
    f"{name}-{kind}": question_about(name, kind) for name in ORDINARY for kind in ("why", "max", "fix", "zone", "any")
} | {
    f"chat-{kind}": question_about("chat", kind) for kind in ("max", "fix")
} | {
    "helpdesk-plan": Question(f"{shlex.quote(str(HERE / SYSTEMS['helpdesk'].file))} --page plan.html -v", 25e6),
    "afternoon-plan": Question("planning/afternoon --json", 60e6),
}


def judge(napkin: pathlib.Path, name: str) -> bool:
    question = QUESTIONS[name]
    with tempfile.TemporaryDirectory() as folder:
        command = [napkin, question.command, *shlex.split(question.arguments), "-q", "--max-memory", "8GiB"]
        ended = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    if ended.stdout.startswith("{"):
        report = json.loads(ended.stdout)
    else:
        counts = re.findall(r"(\d[\d,]*)\s+events", ended.stdout)
        report = {"events": int(counts[-1].replace(",", "")) if counts else 0}
    events = report.get("events_to_first") or report["events"]
    first = next((one["events"] for one in report.get("so_far", []) if one["has_run"]), 0)
    load, limit = report.get("load"), question.limit
    is_right = ended.returncode in (0, 1) and (not limit or abs((load or 0) / (limit.share * limit.load) - 1) <= 0.05)
    is_in_time = events <= question.events_max and first <= FIRST_EVENTS_MAX
    is_in_time &= question.command != "why" or report["events"] <= WHY_EVENTS_MAX
    word = "WRONG" if not is_right or not events else "met" if is_in_time else "LATE"
    answer = f"{load:,.0f}/s" if load else " ".join(report["fixes"][0]["settings"]) if report.get("fixes") else ""
    if question.command == "why":
        answer = f"{report['events']:,} to its end"
    if load and limit:
        answer += f", {load / limit.load - 1:+.1%} from {limit.load:,.0f}/s"
    print(f"{word:7}{name:17}{first:12,}{events:13,}{question.events_max:12,.0f}{ended.returncode:7}  {answer}",
          flush=True)
    return word == "met"


def main() -> bool:
    napkin = pathlib.Path(sys.argv[1]).resolve()
    words = sys.argv[2:]
    if words == ["theory"]:
        return subprocess.run([sys.executable, HERE / "large_plans/latency_limits.py"], check=False).returncode == 0
    names = [name for name in QUESTIONS if not words or any(f"-{word}-" in f"-{name}-" for word in words)]
    if not names:
        sys.exit(f"The names are: theory, {', '.join(QUESTIONS)}")
    print(f"{'':24}{'first run':>12}{'confirmed':>13}{'goal':>12}{'status':>7}")
    verdicts = [judge(napkin, name) for name in names]
    return all(verdicts)


sys.exit(not main())
