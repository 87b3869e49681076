"""Lists what a napkin program offers: commands and flags, scenario keys, result fields and CSV columns, shipped
scenarios with their parameters, and JSON documents."""
import json
import re
import subprocess
import tempfile
from pathlib import Path

import yaml

HERE = Path(__file__).resolve().parent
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
    # 0.2.0 tried no silent failure, so its servers survived without this health check.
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


def commands(napkin):
    names = set()
    for command in re.findall(r"^  ([a-z]+)  ", output(napkin, "--help"), re.MULTILINE):
        names.add(command)
        for flags in re.findall(r"^  (-\S+)", output(napkin, command, "--help"), re.MULTILINE):
            names.update(f"{command} {flag}" for flag in flags.split(","))
    return names


def scenario_keys(napkin):
    """Each key with the key or kind that holds it, `cache.policy`, and each choice, `policy=lru`."""
    schema = json.loads(output(napkin, "schema"))
    names, seen = set(), set()

    def visit(node, holder):
        if not isinstance(node, (dict, list)) or (id(node), holder) in seen:
            return
        seen.add((id(node), holder))
        if isinstance(node, list):
            for item in node:
                visit(item, holder)
            return
        if "$ref" in node:
            target = schema
            for step in node["$ref"].split("/")[1:]:
                target = target[step]
            visit(target, holder)
        names.update(f"{holder}={choice}" for choice in node.get("enum", []))
        kind = node.get("if", node).get("properties", {}).get("kind", {}).get("const")
        for key, child in node.get("properties", {}).items():
            names.add(f"{kind or holder}.{key}")
            visit(child, key)
        for word in ("items", "additionalProperties", "anyOf", "oneOf", "allOf", "then", "else"):
            visit(node.get(word), kind or holder)

    visit(schema, "scenario")
    return names


def fields(value, path):
    """The paths of all fields, and the names of measured values."""
    if isinstance(value, list):
        for item in value:
            yield from fields(item, path + "[]")
    elif isinstance(value, dict):
        if path.endswith(("values[]", "estimates[]")):
            yield f"{path} {value['name']}"
        for key, child in value.items():
            yield f"{path}.{key}"
            yield from fields(child, f"{path}.{key}")


def result_files(napkin, has_sweep):
    """The files of a run, of a comparison and of a sweep, with their fields and columns."""
    with tempfile.TemporaryDirectory() as scratch:
        output(napkin, "run", HERE / "system.yaml", "--out", "run", "-q", folder=scratch)
        if has_sweep:
            output(napkin, *SWEEP, "--out", "sweep", folder=scratch)
        names = set(fields(json.loads(output(napkin, "compare", "run", "run", "--json", folder=scratch)), "compare"))
        # Only an outage and a move fill `episodes` and `moves`.
        eventful = output(napkin, "run", HERE / "inputs/shop.yaml", *ROWS, "--set", "expect=[]", "--json", "-q",
                          "--set", f"timeline=[{{at: 2s, for: 2s, kill: web}}, {RESHARDING}]", folder=scratch)
        names.update(fields(json.loads(eventful), "result.json"))
        for file in [*Path(scratch).glob("run/*"), *Path(scratch).glob("sweep/*")]:
            names.add(file.name)
            if file.name in ("result.json", "performance.json", "manifest.json"):
                names.update(fields(json.loads(file.read_text()), file.name))
            elif file.suffix == ".csv":
                names.update(f"{file.name} {column}" for column in file.read_text().splitlines()[0].split(","))
        return names


def document(napkin, name, folder):
    for preparation in PREPARATIONS.get(name, []):
        output(napkin, *preparation, folder=folder)
    status, arguments = DOCUMENTS[name]
    return output(napkin, *arguments, "--json", folder=folder, statuses=(status,))


def scenario_with_bases(file):
    """A scenario, and those that it extends. All values stay texts."""
    scenario = yaml.load(file.read_text(), Loader=yaml.CBaseLoader)
    return [scenario, *(scenario_with_bases(file.parent / scenario["extends"]) if "extends" in scenario else [])]


def scenario_names(source):
    """Each shipped scenario and question, `first/shop`, and each parameter of a scenario, `first/shop load`."""
    folder = Path(source) / "scenarios"
    names = set()
    for file in set(folder.rglob("*.yaml")) - set(folder.glob("questions/*/**/*.yaml")):
        name = str(file.relative_to(folder).with_suffix(""))
        names.add(name)
        if not name.startswith("questions/"):  # only its own rounds set the parameters of a question
            names.update(f"{name} {key}" for one in scenario_with_bases(file) for key in one.get("params", {}))
    return names


def surface(napkin):
    offered = commands(napkin)
    return {"commands": offered, "keys": scenario_keys(napkin), "results": result_files(napkin, "sweep" in offered)}
