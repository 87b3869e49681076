"""questions.py NAPKIN [NAME...]: everyday questions keep their answers, each within its number of events.

A NAME is a question (login-why), a system (login), a kind of question (why), or threads.
Events and answers are the same on every machine. The interval of a capacity must overlap that of release 0.3.0, and
be no wider.
"""

import dataclasses
import json
import os
import pathlib
import re
import shlex
import statistics
import subprocess
import sys
import tempfile
import time

FILES = pathlib.Path(__file__).resolve().parent / "questions"

# Each has NAME.yaml, which is met, and NAME_fault.yaml, which is missed. The value is a load that needs a fix.
SYSTEMS = {
    "login": "1600/s",
    "stock": "2500/s",
    "clinic": "800/s",
    "parcels": "2100/s",
    "hotels": "1100/s",
    # The searches were not tuned on these.
    "storefront": "3200/s",
    "payments": "700/s",
    "feed": "2100/s",
}
KINDS = {
    "why": "why {system}_fault.yaml --json",
    "fix": "plan {system}.yaml --fix --set load={load} --json",
    "max": "plan {system}.yaml --max load -v",
    "plan": "plan {system}.yaml -v",
}
MEDIAN_TO_FIRST_MAX = 10e6
SEARCH_EVENTS_MAX = 30e6
PLAN_EVENTS_MAX = 50e6
PLAN_MEBIBYTES_MAX = 1024
THREADS_COMMAND = "plan clinic.yaml -v"
SPEED_UP_MIN = 1.5


@dataclasses.dataclass(frozen=True)
class Question:
    command: str
    events_max: float
    statuses: tuple[int, ...] = (0,)
    interval: tuple[float, float] | None = None
    kind: str = ""  # one of KINDS, if it counts in their medians


QUESTIONS = {
    "saas-survive": Question("plan saas.yaml --survive 'any 1 of app, pg' -v", 14e6),
    "rides-zone": Question("plan rides.yaml --survive zone -v", 8e6),
    "saas-max": Question("plan saas.yaml --max load --json", 14e6, interval=(683, 735)),
    "saas-max-10x": Question("plan saas.yaml --max load --json --set load=3000/s --set app.replicas=60"
                             " --set machines.nodes.count=60 --set pg.cores=40", 25e6, interval=(6300, 6850)),
    "shop-plan": Question("plan shop.yaml -v", 8e6, statuses=(1,)),
    "chat-pairs": Question("run whole/chat --set daily_users=1M --set servers=40"
                           " --set timeline=[] --set expect=[] --set run.duration=4s", 450e3),
} | {
    f"{system}-{kind}": Question(command.format(system=system, load=load),
                                 PLAN_EVENTS_MAX if kind == "plan" else SEARCH_EVENTS_MAX,
                                 {"why": (1,), "plan": (0, 1)}.get(kind, (0,)), kind=kind)
    for system, load in SYSTEMS.items() for kind, command in KINDS.items()
}


@dataclasses.dataclass(frozen=True)
class Run:
    output: str
    status: int
    seconds: float
    mebibytes: float


@dataclasses.dataclass(frozen=True)
class Answer:
    text: str  # empty if there is none
    to_first: int  # all events, unless the command confirms an answer before it ends
    events: int
    run: Run


def run(napkin: pathlib.Path, command: str) -> Run:
    words = [str(FILES / word) if word.endswith(".yaml") else word for word in shlex.split(command)]
    began = time.monotonic()
    with tempfile.TemporaryDirectory() as folder, subprocess.Popen(
            [napkin, *words, "-q", "--max-memory", "3GiB"], cwd=folder, stdout=subprocess.PIPE, text=True) as process:
        assert process.stdout
        output = process.stdout.read()
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
    return Run(output, process.returncode, time.monotonic() - began, usage.ru_maxrss / 1024)


def answer_of(ended: Run) -> Answer:
    if not ended.output.startswith("{"):
        counts = re.findall(r"(\d[\d,]*)\s+events", ended.output)
        events = int(counts[-1].replace(",", "")) if counts else 0
        return Answer(ended.output.splitlines()[0] if counts else "", events, events, ended)
    report = json.loads(ended.output)
    remedies = report.get("fixes") or [one for miss in report.get("explained", []) for one in miss["remedies"]]
    of_verdict = report.get("events_of_verdict", 0)
    events = of_verdict + report.get("events", 0)
    if report.get("load"):
        return Answer(report["answer"]["headline"], events, events, ended)
    if not remedies:
        return Answer("", events, events, ended)
    return Answer(" ".join(remedies[0]["settings"]), of_verdict + report["events_to_first"], events, ended)


def keeps_interval(output: str, least: float, most: float) -> bool:
    report = json.loads(output)
    low, high = report["lowest"], report["highest"]
    if not low or not high:
        return False
    return low <= most and high >= least and high / low <= most / least


def tell(holds: bool, text: str) -> bool:
    print(f"{'met' if holds else 'MISSED':7}{text}", flush=True)
    return holds


def judge_answer(name: str, answer: Answer) -> bool:
    question, ended = QUESTIONS[name], answer.run
    return tell(bool(answer.text) and answer.events <= question.events_max and ended.status in question.statuses
                and (not question.interval or keeps_interval(ended.output, *question.interval)),
                f"{name:14}{answer.to_first:12,}{answer.events:12,}{question.events_max:12,.0f}{ended.seconds:8.1f}"
                f"{ended.mebibytes:6.0f}{ended.status:7}  {answer.text or 'no answer'}")


def judge_figures(what: str, values: list[float], judged: str, limit: float) -> bool:
    figures = {"median": statistics.median(values), "maximum": max(values)}
    return tell(figures[judged] <= limit, f"{what}: " + ", ".join(
        f"{name} {value:,.0f}" + (f" of {limit:,.0f}" if name == judged else "") for name, value in figures.items()))


def judge_kind(kind: str, answers: list[Answer]) -> list[bool]:
    events: list[float] = [one.events for one in answers]
    if kind == "plan":
        return [judge_figures("plan, events", events, "maximum", PLAN_EVENTS_MAX),
                judge_figures("plan, MiB", [one.run.mebibytes for one in answers], "maximum", PLAN_MEBIBYTES_MAX)]
    return [judge_figures(f"{kind}, events to first", [one.to_first for one in answers], "median", MEDIAN_TO_FIRST_MAX),
            judge_figures(f"{kind}, events", events, "maximum", SEARCH_EVENTS_MAX)]


def judge_threads(napkin: pathlib.Path) -> bool:
    one, two = (run(napkin, f"{THREADS_COMMAND} -j{threads}") for threads in (1, 2))
    is_same = (one.output, one.status) == (two.output, two.status)
    ratio = one.seconds / two.seconds
    return tell(is_same and one.status in (0, 1) and ratio >= SPEED_UP_MIN,
                f"threads: {one.seconds:.1f}s with one, {two.seconds:.1f}s with two, ratio {ratio:.2f} of at least "
                f"{SPEED_UP_MIN}; status {one.status}, {'the same' if is_same else 'ANOTHER'} output")


def selected(words: list[str]) -> list[str]:
    names = [*QUESTIONS, "threads"]
    for word in words:
        if not any(f"-{word}-" in f"-{name}-" for name in names):
            sys.exit(f"{word} is no part of these names: {', '.join(names)}")
    return [name for name in names if not words or any(f"-{word}-" in f"-{name}-" for word in words)]


def main() -> bool:
    napkin = pathlib.Path(sys.argv[1]).resolve()
    names = selected(sys.argv[2:])
    print(f"{'':21}{'to first':>12}{'events':>12}{'limit':>12}{'seconds':>8}{'MiB':>6}{'status':>7}  first answer")
    answers, verdicts = {}, []
    for name, question in QUESTIONS.items():
        if name in names:
            answers[name] = answer_of(run(napkin, question.command))
            verdicts.append(judge_answer(name, answers[name]))
    for kind in KINDS:
        if of_kind := [answer for name, answer in answers.items() if QUESTIONS[name].kind == kind]:
            verdicts += judge_kind(kind, of_kind)
    if "threads" in names:
        verdicts.append(judge_threads(napkin))
    return all(verdicts)


sys.exit(not main())
