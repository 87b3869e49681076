"""Prints the dearest tests of a run of ctest, and its CPU time beside the budget of its tier.

Machines differ in speed, so a budget is a share of the CPU time of the program's first build.
"""

import argparse
import re
from pathlib import Path

DEAREST = 10
ENTRY = re.compile(r'^Test time = *([\d.]+) sec\n-+\n.*?^"([^\n]*)" end time: ', re.M | re.S)


def text_of(file: Path) -> str:
    # A test can print bytes that are not text.
    return file.read_text(encoding="utf-8", errors="replace") if file.is_file() else ""


def cpu_seconds(file: Path) -> float:
    """Reads a file of record_cpu_time in lib.sh. Returns 0 if it is missing or incomplete."""
    found = re.fullmatch(r"(\d+) (\d+)\n", text_of(file))
    return int(found[1]) + int(found[2]) if found else 0


def summary(tests: float, build: float, budget: float | None) -> str:
    took = f"The tests took {tests:.0f} s of CPU time"
    if budget is None:
        return f"{took}."
    if not build:
        return f"{took}. Their budget is {budget} of the first build, whose time is not known."
    share = round(tests / build, 2)
    verdict = "above" if share > budget else "within"
    return f"{took}: {share:.2f} of the first build ({build:.0f} s), {verdict} their budget of {budget}."


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("tree", type=Path, help="the folder of the build")
    parser.add_argument("budget", type=float, nargs="?", help="only for the run of a whole tier")
    options = parser.parse_args()
    tree = options.tree
    log = text_of(tree / "Testing/Temporary/LastTest.log")
    times = sorted(((float(seconds), name) for seconds, name in ENTRY.findall(log)), reverse=True)
    if len(times) <= DEAREST:
        return
    print(f"\nThe {DEAREST} dearest tests, by wall time:")
    for seconds, name in times[:DEAREST]:
        print(f"{seconds:7.1f} s  {name}")
    print(summary(cpu_seconds(tree / "last_tests.cpu"), cpu_seconds(tree / "first_build.cpu"), options.budget))


if __name__ == "__main__":
    main()
