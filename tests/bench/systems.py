"""Measures whole scenarios: beside their floors and SimPy (`systems`), and a search for the largest load (`plan`).

All programs run in alternating rounds, and the median ratio counts. Exit status: 0 all goals met; 1 a goal missed, or
the programs disagree.
"""

import argparse
import dataclasses
import json
import os
import pathlib
import statistics
import subprocess
import sys
import tempfile
import time

ROOT = pathlib.Path(__file__).resolve().parents[2]
BUILD = ROOT / "build" / "release"
SIMPY_SHARE = 0.1  # of the simulated time; its CPU time is scaled up


@dataclasses.dataclass
class System:
    scenario: str
    seconds: int
    model: str  # the name of its floor, and of its model in SimPy
    arguments: tuple
    tolerance: float  # of p99: about three standard deviations in the short run of SimPy


SYSTEMS = (
    System("first/three_tier", 4000, "three_tier", (), 0.05),
    System("queueing/mm1", 2000, "queues", ("ask", "1"), 0.15),
    System("theory/fork_join", 2000, "queues", ("serve", "2"), 0.15),
)


@dataclasses.dataclass
class Run:
    cpu: float
    wall: float
    mebibytes: float
    output: str


def measure(*command, statuses=(0,)):
    with tempfile.TemporaryFile("w+") as output, tempfile.TemporaryFile("w+") as errors:
        start = time.monotonic()
        process = subprocess.Popen([str(word) for word in command], stdout=output, stderr=errors)
        _, status, usage = os.wait4(process.pid, 0)
        wall = time.monotonic() - start
        process.returncode = os.waitstatus_to_exitcode(status)
        output.seek(0)
        errors.seek(0)
        if process.returncode not in statuses:
            sys.exit(f"{command[0]} ended with status {process.returncode}:\n{errors.read()}")
        return Run(usage.ru_utime + usage.ru_stime, wall, usage.ru_maxrss / 1024, output.read())


def run_napkin(program, scenario, seconds):
    """From the start of the program until its result files are written."""
    with tempfile.TemporaryDirectory() as folder:
        return measure(program, "run", ROOT / "scenarios" / f"{scenario}.yaml", "--set", f"run.duration={seconds}s",
                       "-j", 1, "--quiet", "--json", "--out", f"{folder}/result", statuses=(0, 1, 3))


def p99_of_napkin(run):
    return {one["name"]: one["latency"]["p99_ns"] / 1e6 for one in json.loads(run.output)["operations"]}


def p99_of_peer(run):
    return {name: float(value) for name, value in map(str.split, run.output.splitlines())}


def judge(text, is_met):
    print(f"  {text}   {'met' if is_met else 'MISSED'}", flush=True)
    return is_met


def median_ratio(runs, others):
    ratios = [run.cpu / other.cpu for run, other in zip(runs, others)]
    return statistics.median(ratios), f"({min(ratios):.2f} to {max(ratios):.2f})"


def compare_system(system, options):
    floor = BUILD / "tests" / "bench" / f"{system.model}_floor"
    runs, floors, simpys = [], [], []
    for _ in range(options.rounds):
        runs.append(run_napkin(options.program, system.scenario, system.seconds))
        floors.append(measure(floor, system.seconds, *system.arguments))
        simpys.append(measure(sys.executable, ROOT / "tests" / "bench" / "peers" / "simpy_systems.py", system.model,
                              system.seconds * SIMPY_SHARE, *system.arguments))
    cpu = statistics.median(run.cpu for run in runs)
    mebibytes = max(run.mebibytes for run in runs)
    ratio, spread = median_ratio(runs, floors)
    print(f"{system.scenario}, {system.seconds} s simulated: {cpu:.2f} s of CPU time, {mebibytes:.0f} MiB")
    print(f"  {ratio:.2f} times the CPU time of the floor {spread}")
    print(f"  {median_ratio(simpys, runs)[0] / SIMPY_SHARE:.1f} times as fast as SimPy")
    verdicts = []
    for operation, ours in p99_of_napkin(runs[0]).items():
        peers = [p99_of_peer(run)[operation] for run in (floors[0], simpys[0])]
        text = f"p99({operation}) {ours:.1f} ms, floor {peers[0]:.1f} ms, SimPy {peers[1]:.1f} ms"
        verdicts.append(judge(f"{text}: within {system.tolerance:.0%}",
                              all(abs(peer / ours - 1) <= system.tolerance for peer in peers)))
    if system.model == "three_tier":
        goal = 2.5 if options.package else 3.2
        verdicts.append(judge(f"at most {goal} times the floor", ratio <= goal))
        verdicts.append(judge("at most 100 MiB", mebibytes <= 100))
    return all(verdicts)


def compare_chat(options):
    seconds = 10
    runs, older = [], []
    for _ in range(options.rounds):
        runs.append(run_napkin(options.program, "chat/peak", seconds))
        older.append(run_napkin(options.older, "chat/peak", seconds))
    ratio, spread = median_ratio(older, runs)
    cpu = statistics.median(run.cpu for run in runs)
    print(f"chat/peak, {seconds} s simulated: {cpu:.1f} s of CPU time, {runs[0].mebibytes:.0f} MiB")
    print(f"  {ratio:.2f} times as fast as the older program {spread}")
    return not options.package or judge("at least 1.6 times as fast", ratio >= 1.6)


def compare_plans(options):
    """One round, because it takes minutes. The time by the clock counts, so that a second core is a gain."""
    programs = [options.program] + ([options.older] if options.older else [])
    runs = []
    for program in programs:
        run = measure(program, "plan", ROOT / "scenarios" / "chat" / "peak.yaml", "--max", "load", "--quiet",
                      statuses=(0, 1, 3))
        print(f"{program}: {run.wall:.0f} s by the clock, {run.cpu:.0f} s of CPU time\n{run.output}", flush=True)
        runs.append(run)
    if not options.older:
        print("  No goal is judged, because the goal is a ratio to the program of --older.")
        return True
    ratio = runs[1].wall / runs[0].wall
    print(f"  {ratio:.2f} times as fast as the older program; {runs[1].cpu / runs[0].cpu:.2f} in CPU time")
    return judge("at least 3 times as fast", ratio >= 3)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("part", choices=("systems", "plan"))
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--package", type=pathlib.Path, help="the program of a package, instead of the built one")
    parser.add_argument("--older", type=pathlib.Path, help="the program of commit 5a3ff8fa")
    options = parser.parse_args()
    options.program = options.package.resolve() if options.package else BUILD / "napkin"
    options.older = options.older and options.older.resolve()
    if options.part == "plan":
        return 0 if compare_plans(options) else 1
    verdicts = [compare_system(system, options) for system in SYSTEMS]
    if options.older:
        verdicts.append(compare_chat(options))
    return 0 if all(verdicts) else 1


sys.exit(main())
