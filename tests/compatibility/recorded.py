"""The commands that write the recorded files of a release, and what the tests of these files share."""
import os
import shutil
import subprocess
from pathlib import Path

HERE = Path(__file__).resolve().parent
LAST_RELEASE = HERE / "last_release"
SWEEP = ["sweep", HERE / "desk.yaml", "--vary", "desk.servers=1..4", "-q"]
# The commands of the stored JSON documents, with their exit statuses. They run in a copy of a folder `inputs`.
PRICES = ["--prices", "prices.csv"]
PLAN = ["plan", "shop.yaml", "-q"]
ROWS = ["--set", "rows.rows=10M", "--set", "rows.row_bytes=1kB", "--set", "users.key={uniform: {low: 0, high: 10M}}"]
RESHARDING = "{at: 5s, do: rows.reshard, with: {shards: 2, copy: 10MB/s}}"
DOCUMENTS = {
    "estimate": (0, ["estimate", "shop.yaml", *PRICES]),
    "whole": (0, [*PLAN, "--set", "web.replicas=1", *PRICES]),
    "max": (0, [*PLAN, "--max", "load"]),
    "min": (0, [*PLAN, "--min", "cost", "--vary", "web.replicas=1..2", *PRICES]),
    "survive": (1, [*PLAN, "--survive", "any 1 of web, rows", "--set", "web.readiness={every: 1s}"]),
    "fix": (0, [*PLAN, "--fix", "--for", "load=250/s"]),
    "availability": (0, [*PLAN, "--availability"]),
    "judge": (1, ["judge", "answer.yaml", "--hint"]),
    "why": (1, ["why", "shop.yaml", "-q", "--set", "params.load=250/s"]),
    "check": (1, ["check", "shop.yaml", "-q", "--set", "params.load=250/s"]),
    "graph": (0, ["graph", "shop.yaml"]),
    "swarm": (0, ["swarm", "shop.yaml", "-q", "--seeds", "20"]),
    "sweep": (0, ["sweep", "shop.yaml", "-q", "--vary", "params.load=40/s,250/s"]),
    "move": (0, [*PLAN, "--move", *ROWS, "--set", f"timeline=[{RESHARDING}]"]),
    "recordings": (1, ["compare", "1ms/traces.otlp.json", "20ms/traces.otlp.json", "-q", "--peak", "40/s",
                       "--facts", "facts.yaml"]),
}
COMPARE_WITH_BASE = ["compare", "--base", "main", ".", "-q"]
# The commands that write the inputs of a document if these are too large to store.
PREPARATIONS = {
    "recordings": [["run", "shop.yaml", "-q", "--traces", "all", "--set", "params.load=2/s",
                    "--set", "run.duration=2min", "--set", "regions.eu.zones=1", "--set", f"rows.write={time}",
                    "--out", time] for time in ("1ms", "20ms")],
}


def run(napkin, *arguments, folder=None):
    return subprocess.run([napkin, *arguments], cwd=folder, capture_output=True, text=True, check=False)


def output(napkin, *arguments, folder=None, statuses=(0, 3)):
    done = run(napkin, *arguments, folder=folder)
    if done.returncode not in statuses:
        raise RuntimeError(f"napkin {arguments} ended with {done.returncode}: {done.stdout}{done.stderr}")
    return done.stdout


def document(napkin, name, folder):
    for preparation in PREPARATIONS.get(name, []):
        output(napkin, *preparation, folder=folder)
    status, arguments = DOCUMENTS[name]
    return output(napkin, *arguments, "--json", folder=folder, statuses=(status,))


def propose(folder):
    """Makes a repository whose branch main has the designs of proposal/before, and whose files are those of `after`."""
    # A hook of git, or the settings of the user, must not reach this repository.
    environment = {name: value for name, value in os.environ.items() if not name.startswith("GIT_")}
    environment |= {"GIT_CONFIG_NOSYSTEM": "1", "HOME": str(folder), "XDG_CONFIG_HOME": str(folder)}
    shutil.copytree(HERE / "proposal/before", folder)
    for words in ("init --initial-branch=main", "add .", "-c user.name=A -c user.email=a@example.org commit -m Before"):
        subprocess.run(["git", *words.split()], cwd=folder, env=environment, capture_output=True, check=True)
    for design in folder.glob("*.yaml"):
        design.unlink()
    shutil.copytree(HERE / "proposal/after", folder, dirs_exist_ok=True)
    return folder
