"""vocabulary.py NAPKIN SOURCE: the words of the field are accepted or name their key, and the short help is true."""

import csv
import functools
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile

import yaml

NAPKIN, SOURCE = sys.argv[1], pathlib.Path(sys.argv[2])
SYSTEM = """
napkin: 1
name: Words
components:
  clients: {kind: clients, arrivals: {poisson: 10/s}, calls: balancer.get}
  balancer: {kind: balancer, to: [service.get]}
  service: {kind: service, "on": {get: [{call: sql.read}]}}
  cache: {kind: cache}
  sql: {kind: sql}
  key_value: {kind: key_value}
  queue: {kind: queue, brokers: 3}
run: {duration: 1s}
"""
SHARED = {"run", "timeline", "links", "planning", "arrivals", "retry", "breaker", "connections", "client", "group"}
ROWS = (SOURCE / "models/vocabulary.txt").read_text().partition("\nshort_forms:")[0]
TERMS = [[field.strip() for field in line.split("|")] for line in ROWS.splitlines() if line and line[0] != "#"]


def napkin(*arguments, text=""):
    (folder / "s.yaml").write_text(text)
    return subprocess.run([NAPKIN, *arguments], cwd=folder, capture_output=True, text=True, timeout=60, check=False)


def explained(text, *settings):
    ended = napkin("explain", "s.yaml", *(f"--set={one}" for one in settings), text=text)
    assert ended.returncode == 0, ended.stderr
    return yaml.load(ended.stdout, yaml.CBaseLoader)


def with_key(place, key, value):
    system = yaml.load(SYSTEM, yaml.CSafeLoader)
    parts = system["components"]
    if place == "cache" and key in ("replication_factor", "copies"):
        parts["cache"]["replicas"] = 2
    holder = (parts | {"top": system, "step": parts["service"]["on"]["get"][0]})[place]
    if key in ("on", "operations", "endpoints"):
        value = json.dumps(holder.pop("on"))
    if key in ("vus", "population"):
        del holder["arrivals"]
        holder["think_time"] = "1s"
    if place == "step" and key in ("cpu", "work", "sleep", "wait"):
        holder.clear()
    holder[key] = yaml.safe_load(value)
    return json.dumps(system)


@functools.cache
def explained_with(place, key, value):
    return explained(with_key(place, key, value))


@functools.cache
def help_on(word):
    return napkin("help", word).stdout


def each_word_is_accepted_or_names_its_key():
    rows = list(csv.reader((SOURCE / "tests/data/field_words.csv").open()))[1:]
    for place, word, value, key in rows[::4] if "NAPKIN_SAMPLE" in os.environ else rows:
        text = with_key(place, word, value)
        ended = napkin("validate", "s.yaml", text=text)
        if ended.returncode == 0:
            assert not ended.stderr, ended.stderr
            assert explained_with(place, word, value) == explained_with(place, key, value), (place, word)
        else:
            assert re.search(rf"(napkin calls it|write.*) {key}:", ended.stderr), ended.stderr
        assert key in help_on(word), word


def the_last_value_wins_under_either_name():
    (folder / "base.yaml").write_text(with_key("service", "replicas", "2"))
    above = "napkin: 1\nextends: base.yaml\ncomponents: {service: {instances: 3}}\nslo: [failed(get) == 0]"
    for settings, count in ([], "3"), (["service.replicas=4"], "4"), (["service.instances=5"], "5"), (
            ["service={instances: 6}"], "6"):
        assert explained(above, *settings)["components"]["service"]["replicas"] == count
    assert explained(above, "slo[0]=utilization(sql) < 1%")["expect"] == ["utilization(sql) < 1%"]
    store = explained(above, "sql.like=patroni", "sql.failover_after=41s")["components"]["sql"]
    assert store["fail_over_after"] == "41s"
    both = napkin("validate", "s.yaml", text=SYSTEM.replace("kind: cache", "kind: cache, shards: 2, instances: 3"))
    assert both.returncode == 2, both.stderr
    assert "write only one of them" in both.stderr
    assert explained(SYSTEM + "params: {kind: cache, shards: 2}", "shards=3")["params"]["shards"] == "3"


def the_table_agrees_with_the_keys():
    kinds = re.findall(r"^  ([a-z]\w*)", napkin("list", "kinds").stdout, re.M)
    helps = {place: napkin("help", place, "--all").stdout.split("\nExample ")[0].split("\nOperations:")[0]
             for place in {*kinds, *(place for term in TERMS for place in term[0].split())} - {"*"}}
    for places, key, _, _, meaning in TERMS:
        assert meaning, key
        for place in set(places.split()) - {"*"}:
            assert helps[place].startswith(place + "\n"), place
            if key and not key.endswith("()"):
                assert re.search(rf"^ +{key.split('.')[0]}\b", helps[place], re.M), (place, key)
    # A new kind must offer the common name of each concept that it has.
    concepts = r"^  (replicas|nodes|brokers|fail_over_after|check|breaker|idle_after) "
    for kind in kinds:
        for key in re.findall(concepts, helps[kind], re.M):
            if (kind, key) == ("directory", "nodes"):
                continue  # the entries of its table, and not its servers
            assert re.search(rf"Also accepted:[^.]*for\s{key}\b", helps[kind]), f"{kind}.{key} has no common name"


def resolved(node, schema):
    """The forms that a value may have; a list counts as its items."""
    if isinstance(node, dict):
        yield node
        target = schema["definitions"].get(node.get("$ref", "").rpartition("/")[2])
        choices = [one for name in ("anyOf", "allOf", "oneOf") for one in node.get(name, [])]
        for one in target, node.get("items"), node.get("then"), node.get("else"), *choices:
            yield from resolved(one, schema)


def maps_below(node, schema, sites, seen=()):
    """The keys of each map with their descriptions, and the places and paths by which the table knows it."""
    for form in resolved(node, schema):
        if id(form) in seen:
            continue
        keys = {key: " ".join(one.get("description", "") for one in resolved(value, schema))
                for key, value in form.get("properties", {}).items()}
        if keys:
            here = sites | ({("steps", "")} if "call" in keys and "kind" not in keys else set())
            yield keys, here
        for key in keys:
            if not keys[key].strip().startswith("another name for"):
                below = {(place, f"{path}{key}.") for place, path in here} | ({(key, "")} if key in SHARED else set())
                yield from maps_below(form["properties"][key], schema, below, (*seen, id(form)))
        if ("service", "on.") in sites:
            yield from maps_below(form.get("additionalProperties"), schema, set(), seen)


def common_names_are_in_the_schema_and_hide_no_key():
    schema = json.loads(napkin("schema").stdout)
    names = {}
    for places, path, common, _, _ in TERMS:
        key = path.rpartition(".")[2]
        for place in places.split() if common and not key.endswith("()") else []:
            names.setdefault((place, path.removesuffix(key)), []).extend((name, key) for name in common.split())
    roots = [(node, {(name[5:], ""), ("*", "")}) for name, node in schema["definitions"].items() if name[:5] == "kind_"]
    unseen = {(site, name) for site, pairs in names.items() for name, _ in pairs}
    for root, start in *roots, (schema, {("scenario", "")}):
        for keys, sites in maps_below(root, schema, start):
            for site in sites & names.keys():
                for name, key in names[site]:
                    assert name not in keys or "another name for" in keys[name], f"{name} hides a key in {sites}"
                    assert key not in keys or name in keys, f"the schema lacks {name} in {sites}"
                    unseen -= {(site, name)} if key in keys else set()
    assert not unseen, unseen


def common_names_hide_no_setting_of_a_product():
    for file in (SOURCE / "models/products").glob("*.yaml"):
        product = yaml.load(file.read_text(), yaml.CBaseLoader)
        common = {name for places, key, names, _, _ in TERMS for name in names.split()
                  if {"*", product.get("kind")} & set(places.split()) and key.isidentifier()}
        for row in product.get("settings", []):
            for name in row["name"], *row.get("aliases", []):
                is_loose = re.search(r"[A-Z -]", name)  # matches in any case, and with any separator
                assert name.split(".")[0] not in common, (file, name)
                assert not is_loose or re.sub(r"[\W_]", "", name.lower()) not in {
                    one.replace("_", "") for one in common}, (file, name)


def operations_and_measures_have_common_names():
    for places, key, common, _, _ in TERMS:
        for place in places.split() if key.endswith("()") else []:
            own = re.findall(r"^  (\w+)", help_on(place), re.M) if place == "expect" else re.findall(
                r"\w+", help_on(place).partition("Operations:")[2].partition(".")[0])
            assert key[:-2] in own and not set(common.split()) & set(own), (place, key)
    assert explained(SYSTEM.replace("sql.read", "cache.set")) == explained(SYSTEM.replace("sql.read", "cache.put"))
    assert napkin("validate", "s.yaml", text=SYSTEM + "thresholds: [hit_rate(cache) > 1%]").returncode == 0


def help_knows_each_measure_verb_and_action():
    measures = re.findall(r"^  ([a-z]\w*)", help_on("expect").split("\nExample ")[0], re.M)
    events = napkin("help", "timeline", "--all").stdout.split("\nExample ")[0]
    words = {*measures, *re.findall(r"^  (?:do: NAME\.)?([a-z]\w*)", events, re.M)}
    assert {"utilisation", "slow_link", "switch_over"} <= words
    for word in sorted(words)[::8 if "NAPKIN_SAMPLE" in os.environ else 1]:
        assert word in help_on(word), word
        is_topic = help_on(word).startswith(word + "\n")
        assert word not in measures or is_topic or "measure" in help_on(word), word
    assert "replicas" in help_on("read replica")


def main_things_come_first():
    short, whole = napkin("help", "sql").stdout, napkin("help", "sql", "--all").stdout
    assert 2 * len(short) < len(whole)
    assert all(key in short for key in re.findall(r"^  ([a-z]\w*) ", whole.split("\nActions")[0], re.M))
    assert "Other commands" in napkin("--help").stdout.split("Plan capacity")[1]
    brief = napkin("help", "--brief").stdout
    assert max(map(len, brief.splitlines())) <= 80
    assert napkin("check", "s.yaml", text=brief[brief.rindex("\nnapkin: 1"):]).returncode == 0
    for product in re.findall(r"^  (\w+) ", napkin("list", "products").stdout, re.M):
        assert re.search(rf"\b{product}\b", brief), product


def systems_are_found_by_their_usual_names():
    for words, command in (("WhatsApp", "--question chat"), ("news feed", "--from applications/feed"),
                           ("url-shortener", "learn applications/shortener"), ("youtube", "--from applications/cdn")):
        assert command + "\n" in napkin("help", words).stdout, words
    assert napkin("help", "news shortener").returncode == 2
    listed = napkin("learn").stdout.split()
    lessons = re.findall(r"napkin learn (\S+)", napkin("help", "systems").stdout)
    assert len(lessons) > 10 and set(lessons) <= set(listed), set(lessons) - set(listed)


with tempfile.TemporaryDirectory() as name:
    folder = pathlib.Path(name)
    each_word_is_accepted_or_names_its_key()
    systems_are_found_by_their_usual_names()
    the_last_value_wins_under_either_name()
    the_table_agrees_with_the_keys()
    common_names_are_in_the_schema_and_hide_no_key()
    common_names_hide_no_setting_of_a_product()
    operations_and_measures_have_common_names()
    help_knows_each_measure_verb_and_action()
    main_things_come_first()
