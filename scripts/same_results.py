"""Runs the same commands with two napkin programs and compares all that they write. See scripts/same_results."""

import difflib
import hashlib
import os
import re
import shlex
import shutil
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

SCRIPTS = Path(__file__).resolve().parent
SCENARIOS = SCRIPTS.parent / "scenarios"
# Ends each run after a fixed number of events, so both programs stop at the same point.
EVENTS_MAX = "1M"
# These files and this part of the summary depend on the speed of the machine.
UNSTABLE_FILES = {"performance.json", "manifest.json"}
REAL_TIME = re.compile(rb"(?m)^(  (?:Again|Run) .* events).*$")

SHOP = "scenarios/first/shop.yaml --set run.duration=10s"
TIERS = "scenarios/first/three_tier.yaml"
OTHER_COMMANDS = [
    f"plan {SHOP} --max load --effort 0 --page page.html",
    f"plan {SHOP} --max load --effort 0 --json",
    f"plan {SHOP} --max load --effort 0 --set 'rows.read=2ms..4ms'",
    f"plan {SHOP} --min cost --vary web.replicas=1..4 --vary rows.cores=2,4 --effort 0 --page page.html",
    f"plan {SHOP} --min cost --vary web.replicas=1..2 --for load=50k/s --effort 0",
    f"plan {SHOP} --min cost --vary web.replicas=1..4 --effort 0 --json",
    f"plan {SHOP} --survive 'any 1 of web, rows' --effort 0 --page page.html",
    f"plan {SHOP} --survive 'any 2 of web' --effort 0 --json",
    f"plan {SHOP} --max nothing",
    f"estimate {SHOP} --run",
    f"graph {TIERS} --out out",
    f"graph {SHOP} --out out",
    f"sweep {SHOP} --vary web.replicas=2..3 --out out",
    f"compare {TIERS} --set web.cores=1 --out out",
    f"compare {TIERS} --set web.cores=1 --out out --json",
    f"run {TIERS} -v --out out",
    f"check {TIERS} --junit junit.xml --markdown summary.md",
    "schema",
    "help",
    "list",
]


def scenario_commands() -> list[str]:
    shortened: dict[str, list[str]] = {}
    for line in (SCRIPTS / "shortened_scenarios.txt").read_text().splitlines():
        if line and not line.startswith("#"):
            name, *settings = line.split()
            shortened[name] = settings
    commands = []
    for path in sorted(SCENARIOS.rglob("*.yaml")):
        name = path.relative_to(SCENARIOS).as_posix()
        options = "".join(f" --set {shlex.quote(setting)}" for setting in shortened.get(name, []))
        commands.append(f"run scenarios/{name}{options} --max-events {EVENTS_MAX} -j 1 --out out")
        commands.append(f"estimate scenarios/{name}{options}")
        if name.startswith("estimates/"):
            commands.append(f"estimate scenarios/{name} --json")
        if name.startswith("help/"):
            commands.append(f"help {path.stem}")
    return commands


def outputs_of(program: str, command: str, folder: Path) -> dict[str, bytes]:
    """Runs a command in an empty folder. Returns its status, its output and its files by name."""
    folder.mkdir(parents=True)
    (folder / "scenarios").symlink_to(SCENARIOS)
    done = subprocess.run([program, *shlex.split(command)], cwd=folder, capture_output=True, check=False,
                          stdin=subprocess.DEVNULL, env={**os.environ, "COLUMNS": "80"})
    (folder / "scenarios").unlink()
    (folder / "status").write_text(f"{done.returncode}\n")
    (folder / "stdout").write_bytes(REAL_TIME.sub(rb"\1", done.stdout))
    (folder / "stderr").write_bytes(done.stderr)
    return {path.relative_to(folder).as_posix(): path.read_bytes()
            for path in folder.rglob("*") if path.is_file() and path.name not in UNSTABLE_FILES}


def first_difference(before: bytes, after: bytes) -> str:
    for old, new in zip(before.decode(errors="replace").splitlines(), after.decode(errors="replace").splitlines()):
        if old != new:
            start = max(0, len(os.path.commonprefix([old, new])) - 30)
            return "\n".join(f"    {line}" for line in difflib.unified_diff(
                [old[start:start + 110]], [new[start:start + 110]], lineterm="") if line[:2] not in ("--", "++", "@@"))
    return "    the lengths differ"


def compare(programs: tuple[str, str], command: str, results: Path) -> str:
    """Returns a description of the differences; empty if there are none. Keeps the files only if they differ."""
    folder = results / hashlib.sha256(command.encode()).hexdigest()[:10]
    before = outputs_of(programs[0], command, folder / "before")
    after = outputs_of(programs[1], command, folder / "after")
    names = sorted(name for name in before.keys() | after.keys() if before.get(name) != after.get(name))
    if not names:
        shutil.rmtree(folder)
        return ""
    return f"napkin {command}\n  see {folder}\n" + "".join(
        f"  {name}\n{first_difference(before.get(name, b''), after.get(name, b''))}\n" for name in names)


def main() -> int:
    before, after, results, pattern = sys.argv[1:]
    programs = (os.path.abspath(before), os.path.abspath(after))
    commands = [command for command in OTHER_COMMANDS + scenario_commands() if re.search(pattern, command)]
    if not commands:
        print(f"No command matches {pattern}.", file=sys.stderr)
        return 2
    shutil.rmtree(results, ignore_errors=True)
    different = 0
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        for difference in pool.map(lambda command: compare(programs, command, Path(results)), commands):
            print(difference, end="", flush=True)
            different += bool(difference)
    print(f"{different} of {len(commands)} commands differ.")
    return 1 if different else 0


if __name__ == "__main__":
    sys.exit(main())
