"""guesses.py NAPKIN SOURCE: a usual guess works, or its one error prints the edit that keeps its meaning."""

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
SMALL = """
napkin: 1
name: Guess
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, calls: web.view}
  web: {kind: service, replicas: 3, on: {view: [{call: rows.read}]}}
  rows: {kind: sql, replicas: 2, rows: 1M}
"""
SYSTEM = SMALL + """\
  api: {kind: service, on: {get: [{work: 1ms}], put: [{work: 2ms}]}}
  worker: {kind: service, on: {handle: [{work: 1ms}]}}
  front: {kind: balancer, to: [web.view]}
  memo: {kind: cache}
  db: {kind: sql}
  jobs: {kind: queue}
  failed: {kind: queue}
  files: {kind: object_store, objects: 1M}
  edge: {kind: cdn, origin: files.get}
  ws: {kind: push_service, connected: 10, deliver: users.deliver}
timeline: [{at: 5s, kill: web}]
"""
# What a guess is added to, if that is not the map of the system.
STARTS = {"components.users": "kind: clients, calls: web.view", "components.users.arrivals": "", "components.new": "",
          "components.visitors": "kind: clients, arrivals: {poisson: 5/s}", "components.web.on.view.0": "",
          "timeline.0": "at: 5s"}
EDIT = re.compile(r"(?:did you mean \S+ )?"
                  r"(?:write (?P<new>.+?)(?: in place of (?P<old>[\w ]+))?|remove (?P<gone>[\w ]+))"
                  r"(?:, and add (?P<added>.+?))?(?:; .*)?")
RULES = yaml.load((SOURCE / "models/corrections.yaml").read_text(), yaml.CSafeLoader)
SHORT_FORMS = yaml.load((SOURCE / "models/vocabulary.txt").read_text().partition("\nshort_forms:")[2], yaml.CBaseLoader)


def napkin(*arguments):
    return subprocess.run([NAPKIN, *arguments], cwd=folder, capture_output=True, text=True, timeout=60, check=False)


def printed(*arguments):
    ended = napkin(*arguments)
    assert ended.returncode in (0, 1, 3), (arguments, ended.stderr)
    return ended.stdout


def parsed(text):
    return yaml.load(text, yaml.CBaseLoader)


def merge(target, more):
    for key, value in more.items():
        if isinstance(value, dict) and isinstance(target.get(key), dict):
            merge(target[key], value)
        else:
            target[key] = value


def system_with(place, text):
    here = system = parsed(SYSTEM)
    for key in filter(None, place.split(".")):
        here = here[int(key)] if key.isdigit() else here.setdefault(key, {})
    if place in STARTS:
        here.clear()
    own, _, added = text.partition("++")
    here.update(parsed(f"{{{STARTS.get(place, '')}}}") | parsed(f"{{{own}}}"))
    merge(system, parsed(f"{{{added}}}"))
    return system


def as_text(system):
    """Each key and each item has a line of its own."""
    return json.dumps(system, indent=1)


def errors_of(systems):
    names = [f"{number}.yaml" for number in range(len(systems))]
    for name, system in zip(names, systems, strict=True):
        (folder / name).write_text(as_text(system))
    errors = json.loads(napkin("validate", "--json", *names).stdout)
    assert all(one["file"] in names for one in errors), [one for one in errors if one["file"] not in names]
    return [[one for one in errors if one["file"] == name] for name in names]


def way_to(line, node, value):
    """The containers around a line, each with its key or index, the innermost first."""
    if not isinstance(value, str):
        for key, child in enumerate(node.value) if isinstance(value, list) else ((k.value, v) for k, v in node.value):
            if child.start_mark.line < line <= child.end_mark.line + 1:
                return [*way_to(line, child, value[key]), (value, key)]
    return []


def apply_hint(system, error):
    """Does what the hint says; false if that is impossible."""
    edit = EDIT.fullmatch(error["hint"])
    if not edit:
        return False
    way = way_to(error["line"], yaml.compose(as_text(system), yaml.CBaseLoader), system)
    named = edit["old"] or edit["gone"]
    if not named and isinstance(way[0][0], list):
        way[0][0][way[0][1]] = parsed(edit["new"])
        return True
    old = named.split(" and ") if named else [way[0][1]]
    maps = [*(one for one, key in way if key in old), way[0][0][way[0][1]]]  # the error may be at the map itself
    holder = next((one for one in maps if isinstance(one, dict) and one.keys() >= set(old)), None)
    if holder is None:
        return False
    for key in old:
        del holder[key]
    merge(holder, parsed(f"{{{edit['new'] or ''}}}"))
    merge(system, parsed(f"{{{edit['added'] or ''}}}"))
    return True


def explained(system, *options):
    (folder / "s.yaml").write_text(as_text(system))
    return parsed(printed("explain", "s.yaml", *options))


def read_guesses():
    place = ""
    for line in (SOURCE / "tests/data/guesses.txt").read_text().splitlines():
        if line.startswith("["):
            place = line[1:-1]
        elif not line.startswith("#"):
            yield place, *re.split(r" ([=~]>|==(?= [a-z_]+:)) ?", line)


def each_hint_keeps_the_meaning():
    rows = [row for row in read_guesses() if row[2] != "=="][::8 if "NAPKIN_SAMPLE" in os.environ else 1]
    systems = [system_with(place, guess) for place, guess, _, _ in rows]
    wrong, edited = [], []
    for (place, guess, arrow, wanted), system, errors in zip(rows, systems, errors_of(systems), strict=True):
        told = f"{guess}: {[(one['message'], one['hint']) for one in errors]}"
        if len(errors) != 1 or not (apply_hint(system, errors[0]) if arrow == "=>" else wanted in errors[0]["hint"]):
            wrong.append(told)
        elif arrow == "=>":
            edited.append((system, system_with(place, wanted), told))
    for (system, intended, told), errors in zip(edited, errors_of([one[0] for one in edited]), strict=True):
        if errors or (system != intended and explained(system) != explained(intended)):
            wrong.append(f"{told}, then {errors or 'another meaning'}")
    assert not wrong, "\n".join(wrong)


def each_short_form_is_accepted_and_explained():
    rows = [row for row in read_guesses() if row[2] == "=="]
    for place, guess, _, wanted in rows[::4 if "NAPKIN_SAMPLE" in os.environ else 1]:
        (folder / "s.yaml").write_text(as_text(system_with(place, guess)))
        text = printed("explain", "s.yaml")
        assert re.search(r"^# .* is ", text, re.M), guess
        assert parsed(text) == explained(system_with(place, wanted)), guess
    for rule in SHORT_FORMS:
        words = [value for value in rule["match"].values() if isinstance(value, str) and "{" not in value]
        patterns = [*(rf"\b({key}):" for key in rule["match"]), *(rf": ({word})\b" for word in words)]
        assert any(all(re.search(pattern, row[1]) for pattern in patterns) for row in rows), rule


def outcome(system, *options):
    """The scenario as napkin reads it; None if it is refused."""
    (folder / "s.yaml").write_text(as_text(system).replace('"null"', "null"))
    ended = napkin("explain", "s.yaml", *options)
    assert ended.returncode in (0, 2), ended.stderr
    return parsed(ended.stdout)


def last_number_in(value):
    """The way to it, and another number for its place; None without one."""
    if isinstance(value, str):
        return ([], re.sub(r"\d+(?!.*\d)", lambda digits: str(int(digits[0]) + 1), value)) if re.match(
            r"\d", value) else None
    for key, part in reversed(list(value.items() if isinstance(value, dict) else enumerate(value))):
        if found := last_number_in(part):
            return [key, *found[0]], found[1]
    return None


def with_value(system, way, value):
    here = changed = json.loads(json.dumps(system))
    for key in way[:-1]:
        here = here[key]
    if value is None:
        del here[way[-1]]
    else:
        here[way[-1]] = value
    return changed


def each_short_form_is_set_and_removed_like_any_key():
    """A setting or a child has the effect of the same edit in the file."""
    wrong = []
    rows = [row for row in read_guesses() if row[2] == "=="]
    for place, guess, _, wanted in rows[::3 if "NAPKIN_SAMPLE" in os.environ else 1]:
        system, long_form = system_with(place, guess), parsed(f"{{{wanted}}}")
        start = [int(key) if key.isdigit() else key for key in place.split(".") if key]
        for key, value in parsed(f"{{{guess}}}").items():
            edits = [] if key in long_form else [([key], None)]
            if value != long_form.get(key) and (number := last_number_in(value)):
                edits.append(([key, *number[0]], number[1]))
            for way, new in edits:
                path = "".join(f"[{one}]" if isinstance(one, int) else f".{one}" for one in start + way)[1:]
                edited = outcome(with_value(system, start + way, new))
                if outcome(system, f"--set={path}={new or 'null'}") != edited:
                    wrong.append(f"{guess}: --set {path}={new}")
                if "[" not in path and len(way) == 1:
                    (folder / "base.yaml").write_text(as_text(system))
                    child = functools.reduce(lambda below, one: {one: below}, reversed(start + way), new or "null")
                    if outcome({"napkin": "1", "extends": "base.yaml"} | child) != edited:
                        wrong.append(f"{guess}: a child with {child}")
    assert not wrong, "\n".join(wrong)


def short_forms_take_fractions_parameters_and_sweeps():
    short = system_with("components.users", "rps: 40, timeout_ms: 1500")
    users = explained(short, "--set=users.rps=2.5", "--set=users.timeout_ms=0.5")["components"]["users"]
    assert (users["arrivals"]["poisson"], users["timeout"]) == ("2.5/s", "0.5ms"), users
    users = explained(short, "--set=users.rps=7", "--set=users.arrivals.poisson=9/s")["components"]["users"]
    assert users["arrivals"]["poisson"] == "9/s", users
    for below, above in ("40", "{n}"), ("{n + 1}", "7"):
        base = system_with("components.users", f'rps: "{below}" ++ params: {{n: 7}}')
        (folder / "base.yaml").write_text(as_text(base))
        child = {"napkin": "1", "extends": "base.yaml", "components": {"users": {"rps": above}}}
        assert explained(child)["components"]["users"]["arrivals"]["poisson"] == "7/s", above
    queue = system_with("components.jobs", "consumers: {call: api.put}")
    assert explained(queue, "--set=jobs.consumers.retries=4")["components"]["jobs"]["consumers"][0]["attempts"] == "5"
    (folder / "s.yaml").write_text(
        SMALL.replace("rows.read", "rows.read, retries: 3") + "timeline: [{at: 0s, slow: rows, factor: 4}]")
    swept = json.loads(printed("sweep", "s.yaml", "--duration=1s", "--effort=0", "--json", "--set=run.replications=1",
                               "--vary=timeline[0].factor=1,2", "--vary=web.on.view[0].retries=null,1"))
    assert len(swept["points"]) == 4, swept


def short_forms_mix_with_settings_bases_and_products():
    short = parsed(SMALL.replace("{poisson: 100/s}", '"{load}"').replace("rows.read", "rows.read, retries: 3")
                   + "params: {load: 100/s}")
    for setting, retries in ("web.on.view[0].retry.retries=5", "5"), ("web.on.view[0].retries=6", "6"):
        parts = explained(short, "--set", setting, "--set", "users.arrivals.times=2")["components"]
        assert parts["web"]["on"]["view"][0]["retry"]["retries"] == retries, setting
        assert (parts["users"]["arrivals"]["poisson"], parts["users"]["arrivals"]["times"]) == ("100/s", "2")
    (folder / "base.yaml").write_text(as_text(system_with("components.front", "retry: {retries: 1, within: 2s}")))
    above = {"napkin": "1", "extends": "base.yaml", "components": {"front": {"retries": "4"}}}
    assert explained(above)["components"]["front"]["retry"].items() >= {"retries": "4", "within": "2s"}.items()
    # A parameter may have the long form, and a product has its own words.
    listed = system_with("components.front", 'to: "{calls}" ++ params: {calls: [web.view]}')
    assert explained(listed)["components"]["front"]["to"] == ["web.view"]
    explained(system_with("components.front", "like: haproxy, retries: 2"))
    assert "retries: 2 is retry.retries: 2" in printed("explain", "s.yaml").replace('"', "")


def each_error_has_a_hint():
    mistakes = [("components.jobs", "replicas: 3"), ("components.jobs", "in_sync_min: 9"),
                ("components.web", "weights: [1]"), ("components.users", "population: 5, retry: {base: 9s, cap: 1s}")]
    for errors in errors_of([system_with(*one) for one in mistakes]):
        assert errors and all(one["hint"] for one in errors), errors


def each_rule_has_a_guess_with_its_keys():
    guesses = [row[1] for row in read_guesses()]
    for rule in RULES["scenarios"]:
        patterns = [rf"\b({key}):" for key in rule.get("match", {}) if not key.endswith("?")]
        patterns = patterns or [r"expect: \[" + ".+".join(map(re.escape, re.split(r"\{.*?\}", rule["item"])))]
        assert any(all(re.search(pattern, guess) for pattern in patterns) for guess in guesses), rule


def no_mistake_hides_another():
    system = system_with("components.new", "kind: database, standbys: 2 ++ regions: {a: {}, b: {}}, "
                         "network: {latency: [{between: [a, b], rtt: 80ms}]}, thresholds: [p99 < 1s], "
                         "faults: [{at: 1s, flush: memo}]")
    del system["timeline"]
    hints = [one["hint"] for one in errors_of([system])[0]]
    wanted = ["kind: sql", "replicas: 3", "links:", "latency: 40ms", "p99(view)", "memo.clear"]
    assert len(hints) == len(wanted), hints
    assert all(text in hint for text, hint in zip(wanted, hints, strict=True)), hints


def everyday_options_are_short_for_settings():
    small = parsed(SMALL + "expect: [p99(view) < 100ms]")
    short = ["--load", "200/s", "--duration", "4s", "--kill", "rows@2s..3s"]
    long = ["--set=users.arrivals.times=2", "--set=run.duration=4s",
            '--set=timeline[+]={at: 2s, for: 1s, kill: "rows.shard[0].primary"}']
    events = explained(small | {"timeline": [{"at": "1s", "kill": "rows"}]}, "--kill", "web@2s")["timeline"]
    assert [one["kill"] for one in events] == ["rows", "web[0]"], events
    (folder / "s.yaml").write_text(as_text(small))
    runs = [napkin("run", "s.yaml", *options) for options in (short, long)]
    assert len({re.search(r"fingerprint\s+(\w+)", one.stdout)[1] for one in runs}) == 1
    assert "rows.shard[0].primary" in runs[0].stderr + runs[0].stdout
    assert re.search(r"one\s+server", runs[0].stderr + runs[0].stdout)
    assert "rows" in printed("why", "s.yaml", *short)
    for options, status in (short, 0), (long[1:], 1):  # only the short ones apply to both sides
        assert napkin("compare", "s.yaml", "--set=web.queue=9k", *options).returncode == status, options
    swept = printed("sweep", "s.yaml", "--duration=2s", "--vary=load=50/s,4k/s", "--out=swept")
    assert "50/s" in swept and "4k/s" in swept, swept
    plans = [printed("plan", "s.yaml", "--fix", "--duration=2s", *load)
             for load in (["--load=300/s"], ["--set=users.arrivals.times=3"], [])]
    assert plans[0] == plans[1] != plans[2], plans
    for option, text in ("--kill=row@1s", '"rows"'), ("--kill=web@3s..2s", "db@30s"), ("--load=fast", "fast"):
        ended = napkin("run", "s.yaml", option)
        assert ended.returncode == 2 and text in ended.stderr, ended.stderr


def folders_stand_for_their_scenarios():
    (folder / "designs").mkdir()
    for name, limit, statuses in ("a", "1s", [0, 0]), ("b", "1us", [0, 1]), ("c", "soon", [2, 2]):
        (folder / f"designs/{name}.yaml").write_text(SMALL + f"run: {{duration: 5s}}\nexpect: [p50(view) < {limit}]")
        assert [napkin(command, "designs").returncode for command in ("validate", "check")] == statuses, name


def guessed_commands_get_the_right_form():
    everything = printed("--help-all")
    commands = re.findall(r"^  ([a-z]+)  ", printed("--help"), re.M)
    for names, hint in RULES["commands"].items():
        words = names.split("|")[0].split()
        words = ["run", *words] if words[0].startswith("-") else words
        ended = napkin(words[0], "s.yaml", *words[1:])
        assert ended.returncode == 2 and hint in " ".join(ended.stderr.split()), (words, ended.stderr)
        assert all(re.search(rf"{option}\s", everything) for option in re.findall(r"--[\w-]+", hint)), hint
        assert set(re.findall(r"napkin (\w+)", hint)) <= set(commands), hint
    assert "run.replications=3\n" in napkin("run", "s.yaml", "--runs", "3").stderr
    assert "=p50(get) < 9ms'" in " ".join(napkin("check", "s.yaml", "--expect=p50(get) < 9ms").stderr.split())


def help_begins_with_the_usual():
    whole = printed("--help")
    commands = re.findall(r"^  ([a-z]+)  ", whole, re.M)
    assert commands[:5] == ["init", "run", "why", "plan", "compare"], commands
    assert "help --brief" in whole
    for command in commands:
        assert f"Example: napkin {command} " in printed(command, "--help").partition("Usage:")[0], command
    assert re.search(r"\n +--load .*Less common options.*--twice.*--max-events", printed("run", "--help"), re.S)


with tempfile.TemporaryDirectory() as temporary:
    folder = pathlib.Path(temporary)
    each_hint_keeps_the_meaning()
    each_short_form_is_accepted_and_explained()
    each_short_form_is_set_and_removed_like_any_key()
    short_forms_take_fractions_parameters_and_sweeps()
    short_forms_mix_with_settings_bases_and_products()
    each_error_has_a_hint()
    each_rule_has_a_guess_with_its_keys()
    no_mistake_hides_another()
    everyday_options_are_short_for_settings()
    folders_stand_for_their_scenarios()
    guessed_commands_get_the_right_form()
    help_begins_with_the_usual()
