"""one_definition.py NAPKIN SOURCE [SCENARIO...]: the terminal, the page and result.json show the same numbers.

Without a scenario, it runs all shipped ones, each for at most a million events.
"""
import html
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile

napkin, scenarios = sys.argv[1], pathlib.Path(sys.argv[2]) / "scenarios"
PREFIXES = {"": 1, "k": 1e3, "M": 1e6, "G": 1e9}
NANOSECONDS = {"ns": 1, "us": 1e3, "ms": 1e6, "s": 1e9, "min": 60e9, "h": 3600e9}
compared = 0


def expect_shown(text, value, what, scale=1.0):
    """A printed number is the value, rounded to its digits."""
    global compared
    found = re.fullmatch(r"([\d,]+\.?(\d*))([kMG]?)(/s|/min|/h|/d|%|ns|us|ms|s|min|h)?", text)
    if not found:
        assert text in ("failed", "-", "–", "") or text.startswith(("<", ">")), f"{what}: cannot read '{text}'"
        return
    per = {"/s": 1, "/min": 1 / 60, "/h": 1 / 3600, "/d": 1 / 86400, "%": 0.01, None: scale}
    unit = PREFIXES[found[3]] * (per | NANOSECONDS)[found[4]]
    shown = float(found[1].replace(",", "")) * unit
    assert abs(shown - value) <= max(0.51 * 10 ** -len(found[2]) * unit, 0.006 * value), f"{what}: {text} for {value}"
    compared += 1


def check_operation(operation, page, terminal):
    name, estimates = operation["name"], {one["name"]: one["value"] for one in operation["estimates"]}
    values = [operation["rate_per_s"], operation["requests"]["error_ratio"], estimates.get("p50"), estimates.get("p99")]
    row = re.search(f"<tr><td><b>{re.escape(html.escape(name))}</b>.*?</tr>", page.partition('class="ops"')[2])
    if row:
        cells = [html.unescape(cell) for cell in re.findall(r'<td class="r[^"]*">([^<]*)', row[0])]
        for text, value in zip([*cells[:3], cells[4]], values):
            if value is not None:
                expect_shown(text, value, f"the page, {name}")
    table = re.search(r"per second +failed +p50 ?(\S*) +p99 ?(\S*)\n((?:.+\n)+)", terminal)
    line = table and re.search(rf"^  {re.escape(name)} +(\S+) +(\S+) +(\S+) +(\S+)$", table[3], re.M)
    if line:
        scales = [1, 1, NANOSECONDS.get(table[1], 1), NANOSECONDS.get(table[2], 1)]
        for text, value, scale in zip(line.groups(), values, scales):
            if value is not None:
                expect_shown(text, value, f"the terminal, {name}", scale)


def check(file):
    with tempfile.TemporaryDirectory() as folder:
        terminal = subprocess.run([napkin, "run", file, "--out", folder, "--max-events", "1M"], text=True,
                                  capture_output=True, env=os.environ | {"COLUMNS": "80"}).stdout
        result = json.loads(next(pathlib.Path(folder).rglob("result.json")).read_text())
        page = next(pathlib.Path(folder).rglob("report.html")).read_text()
    for operation in result["operations"]:
        check_operation(operation, page, terminal)
    for where, text in (("the terminal", terminal), ("the page", re.sub("<[^>]*>", "", page))):
        busiest = re.search(r"The busiest part is \S+, (\d+%) busy(?:[^;.]*; it would be full at about (\S+),)?",
                            " ".join(text.split()))
        if busiest:
            share = result["bottleneck"]["utilisation"]
            # A share is not rounded up to 100%.
            expect_shown(busiest[1], 0.99 if share > 0.99 and busiest[1] == "99%" else share, f"{where}, busiest")
        if busiest and busiest[2]:
            expect_shown(busiest[2], float(f"{result['bottleneck']['full_at_per_s']:.2g}"), f"{where}, full at")


files = [scenarios / name for name in sys.argv[3:]] or sorted(
    path for path in scenarios.rglob("*.yaml")
    if not path.relative_to(scenarios).as_posix().startswith(("parts/", "questions/", "whole/tiers/", "whole/chat")))
failures = []
for path in files:
    try:
        check(path)
    except (AssertionError, StopIteration) as failure:
        failures.append(f"{path.relative_to(scenarios)}: {failure!r}")
print(*failures, f"{compared} numbers of {len(files)} scenarios agree", sep="\n")
sys.exit(1 if failures or compared < 4 * len(files) else 0)
