"""real_designs.py NAPKIN day|reference|all|hints QUESTION SEED...

The reference passes, and needs each of its main ideas.
real_size/QUESTION.yaml lists changes of the reference, each with a round, its verdict and a pattern of its text.
A wrong design also has `hint`, a pattern of its first hint, which must be about its own flaw; "" tests no hint.
A change with `round: all` is another right design, which must pass each round.
A change with `corrected: true` guards the correction of a wrong result, or a checker, so CI must judge it.
A change with `search: false` tests only its round and its first hint. The search for a last hint can take a minute.
A comment in the question lists the promises of its story as "PROMISE | ROUND | DESIGN". Each of these designs must be a
change that misses this round, or a file in flawed/ that named_flaws.py judges in it.

day:       the reference in the round `day`, and the corrected changes.
reference: the reference in all rounds, and the corrected changes.
all:       also the other changes.
hints:     the report of each lost round says so, and the last hint mends each design that differs in one value.
"""
import json
import re
import subprocess
import sys
import tempfile
from pathlib import Path

import yaml

NAPKIN, MODE, QUESTION = Path(sys.argv[1]).resolve(), sys.argv[2], sys.argv[3]
HERE = Path(__file__).resolve().parent
assert MODE in ("day", "reference", "all", "hints"), MODE


def napkin(*words):
    done = subprocess.run([NAPKIN, *words], cwd=folder, capture_output=True, encoding="utf-8", timeout=600, check=False)
    assert done.returncode in (0, 1, 3), done.stdout + done.stderr
    return done.stdout


def judge(file, *options):
    return json.loads(napkin("judge", file, "--csv", "table.csv", "--json", "-j1", *options))[0]


def values_in(node, key=""):
    """The values that a change sets; None stands for a list or another kind, which are no settings."""
    if isinstance(node, yaml.MappingNode):
        return [value for name, inner in node.value for value in values_in(inner, name.value)]
    return [node.value if isinstance(node, yaml.ScalarNode) and key != "kind" else None]


def lost_rounds(*options):
    return {one["name"] for one in judge("design.yaml", *options)["rounds"] if one["verdict"] != "met"}


def mistakes_of_hints(case, seed):
    name, about = case["round"].value, case["about"].value
    values = values_in(case["change"]) if "change" in case else []
    judged = json.loads(napkin("judge", "design.yaml", "--seed", seed, "--round", name, "--json", "-j1",
                               "--out", "reports", "--force", "--hint=20"))
    if name != "budget" and not Path(folder, "reports", name, "summary.txt").read_text("utf-8").startswith("MISSED"):
        yield f"{about}: the report does not say MISSED"
    hint = judged["rounds"][0]["hints"][-1]
    print(f"{about}: {hint}", flush=True)
    found = re.match("With (.*), the design wins", hint)
    if found:
        options = ["--seed", seed, *(f"--set={one}" for one in found[1].split(" and "))]
        rounds = {one["name"]: one["verdict"] for one in judge("design.yaml", *options)["rounds"]}
        lost = {one for one, verdict in rounds.items() if verdict != "met"}
        if name not in rounds:  # a follow-up, which has no budget
            lost = (lost - {"budget"}) | lost_rounds(*options, "--round", name)
        is_wrong = name in lost or (lost and not lost <= lost_rounds("--seed", seed))
    else:
        is_wrong = (len(values) == 1 and None not in values
                    and judge("reference.yaml", "--seed", seed, "--round", name)["verdict"] == "met")
    if is_wrong:
        yield f"{about}: {hint}"


def mistakes_of_reference(seed):
    verdict = judge("reference.yaml", "--seed", seed)
    assert len(verdict["grades"]) == 4, verdict
    assert "away" in [one["name"] for one in verdict["rounds"]], verdict
    assert 0.9 * verdict["par"] < verdict["cost"] <= verdict["par"] < verdict["budget"], verdict
    yield from (f"the reference, {one['name']}: {one['text']}" for one in verdict["rounds"] if one["verdict"] != "met")


def cases_of_question():
    """As nodes, the changes keep words such as `on`, which YAML 1.1 would read as true."""
    cases = yaml.compose((HERE / "real_size" / f"{QUESTION}.yaml").read_text(encoding="utf-8"))
    return [{key.value: value for key, value in node.value} for node in cases.value]


def mistakes_of_promises():
    question = (HERE.parents[2] / "scenarios/questions" / f"{QUESTION}.yaml").read_text(encoding="utf-8")
    flaws = (HERE / "named_flaws.py").read_text(encoding="utf-8")
    missed = {(case["round"].value, case["about"].value) for case in cases_of_question()
              if case["verdict"].value == "missed"}
    missed |= {(name, f"flawed/{file}.yaml") for file, name in re.findall(r'\("(\w+)", "(\w+)"', flaws)}
    for promise, name, design in re.findall(r"^ *# +(.+?) +\| (\w+) +\| (.+)$", question, flags=re.M):
        if (name, design) not in missed:
            yield f'{promise}: no test shows that "{design}" misses {name}'


def mistakes(seed):
    yield from mistakes_of_promises()
    if MODE == "day":
        [day] = judge("reference.yaml", "--seed", seed, "--round", "day")["rounds"]
        if day["verdict"] != "met":
            yield f"the reference, day: {day['text']}"
    elif MODE != "hints":
        yield from mistakes_of_reference(seed)
    for case in cases_of_question():
        is_whole = case["round"].value == "all"
        if MODE in ("day", "reference") and "corrected" not in case:
            continue
        design = yaml.compose("extends: reference.yaml")
        design.value += case["change"].value if "change" in case else []
        Path(folder, "design.yaml").write_text(yaml.serialize(design), encoding="utf-8")
        if MODE == "hints":
            is_searched = case["verdict"].value == "missed" and "search" not in case
            yield from mistakes_of_hints(case, seed) if is_searched else []
            continue
        only = [] if is_whole else ["--round", case["round"].value]
        hint = case["hint"].value if case["verdict"].value == "missed" and seed == "1" else ""
        rounds = judge("design.yaml", "--seed", seed, *only, *(["--hint"] if hint else []))["rounds"]
        found = next((one for one in rounds if one["verdict"] != "met"), rounds[0])
        pattern = case["says"].value if "says" in case and seed == "1" else ""
        if found["verdict"] != case["verdict"].value or not re.search(pattern, found["text"]):
            yield f"{case['about'].value}: {found['verdict']}: {found['text']}"
        elif hint and not re.search(hint, found["hints"][0]):
            yield f"{case['about'].value}: the first hint is: {found['hints'][0]}"


with tempfile.TemporaryDirectory() as folder:
    napkin("init", "start", "--question", QUESTION)
    assert judge("start.yaml", "--round", "parts")["verdict"] == "missed"
    Path(folder, "reference.yaml").write_text(napkin("judge", "start.yaml", "--reference"), encoding="utf-8")
    sys.exit("\n".join(f"Seed {seed}, {one}" for seed in sys.argv[4:] for one in mistakes(seed)) or 0)
