"""jumps.py NAPKIN [NAME...]: the events and the peak memory of long runs that skip quiet time, beside their goals.

A NAME is a file in tests/bench/events. The events include those of pilots and of running on. The memory may be that of
the exact run, so that run is made too, unless it would take many minutes.
"""

import csv
import json
import os
import pathlib
import subprocess
import sys
import tempfile

from events import COMMANDS, HERE, RECORD

TOO_LONG = "large_day"  # for an exact run; a budget also stops it if it fails to jump
MEMORY_NOISE = 1.05


def goals():
    """The most events that each input may need."""
    with RECORD.open() as file:
        exact = {row["name"]: int(row["events"]) for row in csv.DictReader(file)}
    return {"orders": 15_000_000, "scale_failover": exact["scale_failover"] // 15, "day": exact["day"] // 12,
            "ads": 8_000_000, TOO_LONG: 100_000_000}


def measure(napkin, name, command, *options):
    """The exit status, result.json, all events, and the peak memory in MiB."""
    with tempfile.TemporaryDirectory() as scratch, tempfile.TemporaryFile("w+") as output:
        words = [napkin, command, HERE / "events" / f"{name}.yaml", "-q", "-j1", "--out", "out", "--json", *options]
        with subprocess.Popen(words, cwd=scratch, stdout=output) as process:
            _, ending, usage = os.wait4(process.pid, 0)
        status = os.waitstatus_to_exitcode(ending)
        assert status in (0, 1, 3, 4), f"{command} {name} has status {status}"
        output.seek(0)
        later = json.load(output)["scenarios"][0]["later_events"] if command == "check" else 0
        result = json.loads(next(pathlib.Path(scratch).rglob("result.json")).read_text())
    return status, result, result["events"] + result["pilot_events"] + later, usage.ru_maxrss / 1024


def meets_goal(napkin, name, goal):
    command = COMMANDS.get(name, "run")
    options = ["--skip-quiet"] * (command == "run") + [f"--max-events={3 * goal}"] * (name == TOO_LONG)
    status, result, events, memory = measure(napkin, name, command, *options)
    exact_memory = None if name == TOO_LONG else measure(napkin, name, command, "--exact")[-1]
    is_met = status != 4 and events <= goal and memory <= MEMORY_NOISE * (exact_memory or memory)
    print(f"{name:14} {command:5} status {status} {events:11,} events (goal {goal:11,}) "
          f"{result['simulated_ns'] / result['duration_ns']:6.1%} simulated {memory:5.0f} MiB",
          f"(exact {exact_memory:5.0f})" if exact_memory else " " * 13,
          "met" if is_met else f"MISSED {result['skip_refusal']}", flush=True)
    return is_met


def main(napkin, *names):
    most = goals()
    return int(not all([meets_goal(pathlib.Path(napkin).resolve(), name, most[name]) for name in names or most]))


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
