"""laptop.py NAPKIN [--older FILE] [--rounds N]: the gain from a second thread, and against an older program."""

import argparse
import os
import pathlib
import statistics
import subprocess
import sys
import tempfile
import time
from typing import NamedTuple

QUESTIONS = pathlib.Path(__file__).resolve().parents[2] / "scenarios/questions"
TENTH = ("run", "whole/chat", "--set", "params.daily_users=10M", "--set", "params.servers=10")
PEAK = ("run", "chat/peak", "--set", "run.duration=5s")
SURVIVE = ("plan", "first/shop", "--survive", "any 1 of web, rows")
JUDGE = ("judge", str(QUESTIONS / "chat/real.yaml"))


class Command(NamedTuple):
    program: pathlib.Path
    words: tuple[str, ...]
    threads: int


def measure(command: Command) -> dict[str, float]:
    with tempfile.TemporaryDirectory() as folder, tempfile.TemporaryFile() as output:
        began = time.monotonic()
        process = subprocess.Popen([command.program, *command.words, "-q", "-j", str(command.threads)], cwd=folder,
                                   stdout=output, stderr=output)
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        if process.returncode not in (0, 1, 3):
            sys.exit(f"{command} ended with status {process.returncode}")
        return {"s": time.monotonic() - began, "MiB": usage.ru_maxrss / 1024}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("napkin", type=pathlib.Path)
    parser.add_argument("--older", type=pathlib.Path, help="the program of commit c45db4b4")
    parser.add_argument("--rounds", type=int, default=3)
    options = parser.parse_args()
    new = options.napkin.resolve()
    goals = [(f"{name}, two threads", "s", goal, Command(new, words, 1), Command(new, words, 2)) for name, words, goal
             in (("plan --survive", SURVIVE, 1.7), ("judge", JUDGE, 1.7), ("a tenth of whole/chat", TENTH, 1.4))]
    if old := options.older and options.older.resolve():
        goals += [("its memory, against the older", "MiB", 3, Command(old, TENTH, 1), Command(new, TENTH, 1)),
                  ("two threads, against the older", "s", 2, Command(old, TENTH, 1), Command(new, TENTH, 2)),
                  ("chat/peak, against the older", "s", 1.3, Command(old, PEAK, 1), Command(new, PEAK, 1))]
    commands = dict.fromkeys(command for goal in goals for command in goal[3:])
    rounds = [{command: measure(command) for command in commands} for _ in range(options.rounds)]
    missed = 0
    for title, unit, goal, first, second in goals:
        ratio = statistics.median(one[first][unit] / one[second][unit] for one in rounds)
        before, after = (statistics.median(one[command][unit] for one in rounds) for command in (first, second))
        missed += ratio < goal
        print(f"{'MISSED' if ratio < goal else 'met':7}{title:36}{before:7.1f} to {after:6.1f} {unit:4}"
              f"{ratio:.2f}, goal {goal}")
    return 1 if missed else 0


if __name__ == "__main__":
    sys.exit(main())
