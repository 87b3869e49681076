"""every_key.py NAPKIN SOURCE [KIND...]: each key of a kind changes the result, or gets a message.

The test sets each key in the example of the help, under an ordinary load, under overload and with faults. The keys
come from the schema. Other kinds than limiter and service still lack some of their CIRCUMSTANCES.
"""
import json
import pathlib
import subprocess
import sys
import tempfile

import yaml

napkin, source = sys.argv[1], pathlib.Path(sys.argv[2])
definitions = json.loads(subprocess.run([napkin, "schema"], capture_output=True, check=True).stdout)["definitions"]
VALUES = {
    "count": ["1", "2", "3", "0", "70"], "number": ["3", "1"], "duration": ["3ms", "2s", "100us", "500ms"],
    "ratio": ["50%", "1%"], "rate": ["3/s"], "size": ["3MB", "1kB"], "bandwidth": ["1Mbps"], "money": ["$3"]}

# Keys that act only in circumstances that the example lacks, with the settings that create them.
CIRCUMSTANCES = {
    "overflow": ["components.NAME.queue=1", "components.NAME.cores=1"],
    "acknowledgements": ["components.NAME.replicas=3"],
    "empty_primary": ["components.NAME.replicas=2",
                      'timeline=[{at: 1s, kill: "NAME.shard[0].primary", disk_lost: true, for: 100ms}]'],
}


def candidates(schema):
    """Values for a key, and the keys below it."""
    if not isinstance(schema, dict):
        return [], {}
    name = schema.get("$ref", "").rpartition("/")[2].removeprefix("law_of_")
    if name.startswith("keys"):
        return [], definitions[name].get("properties", {})
    values = VALUES.get(name, []) + schema.get("enum", []) + (["true", "false"] * (schema.get("type") == "boolean"))
    below = {}
    for part in schema.get("anyOf", []):
        more, keys = candidates(part)
        values, below = values + more, below | keys
    return values, below


def keys_of(properties, prefix=""):
    for key, schema in properties.items():
        values, below = candidates(schema)
        if values:
            yield prefix + key, values
        if prefix.count(".") < 2:
            yield from keys_of(below, f"{prefix}{key}.")


class Example:
    def __init__(self, kind):
        self.file = source / f"scenarios/help/{kind}.yaml"
        components = yaml.safe_load(self.file.read_text())["components"]
        self.name = next(name for name, keys in components.items() if keys["kind"] == kind)
        self.others = [name for name, keys in components.items() if name != self.name and keys["kind"] != "clients"][:2]
        self.results = {}

    def run(self, *settings):
        """The simulated result, or None after an error; and the messages."""
        if settings not in self.results:
            all_settings = ["run.duration=6s", "run.warm_up=0s", "run.replications=1", "expect=[]", "claims=[]",
                            "run.trace=false", *(setting.replace("NAME", self.name) for setting in settings)]
            with tempfile.TemporaryDirectory() as folder:
                done = subprocess.run([napkin, "run", self.file, "--json", "--out", folder, "--max-events", "300k",
                                       *(word for setting in all_settings for word in ("--set", setting))],
                                      capture_output=True, text=True)
            assert done.returncode in range(5), f"{self.file.name} {settings}: {done.stderr}"
            result = json.loads(done.stdout) if done.returncode != 2 else None
            self.results[settings] = (
                result and hash(json.dumps([result[field] for field in ("fingerprint", "components", "values")])),
                done.stderr + " ".join(result["warnings"] if result else []))
        return self.results[settings]

    def instance_of(self, name):
        return next((part for part in (f"{name}.shard[0].primary", f"{name}[0]")
                     if self.run(f'timeline=[{{at: 1s, kill: "{part}"}}]')[0]), name)

    def timelines(self):
        yield "timeline=[]"
        for name in ["NAME", *self.others]:
            yield f'timeline=[{{at: 1s, kill: "{self.instance_of(name)}", for: 3s}}]'
            yield f"timeline=[{{at: 0s, slow: {name}, speed: 0.1%}}]"
            yield f'timeline=[{{at: 1s, pause: "{self.instance_of(name)}", for: 3s}}]'
            yield f"timeline=[{{at: 1s, kill: {name}, for: 3s}}]"

    def is_silent(self, path, values, kind):
        """True if a valid value exists, and none has an effect or a message."""
        key, parent = path.rpartition(".")[2], path.rpartition(".")[0]
        further = CIRCUMSTANCES.get(f"{kind}.{path}", CIRCUMSTANCES.get(path, []))
        is_valid = False
        for timeline in self.timelines():
            for value in values:
                result, messages = self.run(timeline, *further, f"components.NAME.{path}={value}")
                before = self.run(timeline, *further, *([f"components.NAME.{parent}={{}}"] if parent else []))[0]
                if result and (result != before or f"{key} has no effect" in messages):
                    return False
                is_valid = is_valid or result is not None
            if not is_valid:
                break
        return is_valid


kinds = sys.argv[3:] or [name[5:] for name in definitions if name.startswith("kind_") and not name.endswith("_part")]
silent, count = [], 0
for kind in kinds:
    example = Example(kind)
    assert example.run("timeline=[]")[0], f"the example of {kind} does not run"
    for path, values in keys_of(definitions[f"kind_{kind}"]["properties"]):
        count += 1
        if example.is_silent(path, values, kind):
            silent.append(f"{kind}.{path}")
            print(f"{silent[-1]} has no effect and no message", flush=True)
print(f"{count - len(silent)} of {count} keys act or get a message")
sys.exit(1 if silent or count == 0 else 0)
