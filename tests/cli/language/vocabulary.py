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
TERMS = [[field.strip() for field in line.split("|")]
         for line in (SOURCE / "models/vocabulary.txt").read_text().splitlines() if line and line[0] != "#"]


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
    (parts | {"top": system, "step": parts["service"]["on"]["get"][0]})[place][key] = yaml.safe_load(value)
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
            assert f"napkin calls it {key}:" in ended.stderr, ended.stderr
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
    for places, key, common, _, meaning in TERMS:
        assert meaning, key
        for place in set(places.split()) - {"*"}:
            assert helps[place].startswith(place + "\n"), place
            assert not key or re.search(rf"^ +{key.split('.')[0]}\b", helps[place], re.M), (place, key)
        for place in kinds if "*" in places else places.split():
            assert not common or not re.search(rf"^  {common} ", helps[place], re.M), f"{common} hides a key of {place}"
    # A new kind must offer the common name of each concept that it has.
    concepts = r"^  (replicas|nodes|brokers|fail_over_after|check|breaker|idle_after) "
    for kind in kinds:
        for key in re.findall(concepts, helps[kind], re.M):
            if (kind, key) == ("directory", "nodes"):
                continue  # the entries of its table, and not its servers
            assert re.search(rf"Also accepted:[^.]*for\s{key}\b", helps[kind]), f"{kind}.{key} has no common name"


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
    main_things_come_first()
