#!/usr/bin/env python3
"""Edition 1 of each question passes its good designs, and fails the wrong ones in the right round and for their flaw.

    judged_designs.py NAPKIN SOURCE first|all|seeds [QUESTION...]

tests/cli/teaching/designs/QUESTION.yaml has changes of the reference design, each below a line such as
"--- # NAME: passes" or "--- # NAME: loses ROUND: PATTERN OF THE CAUSE". With "ROUND or ROUND", chance decides whether
the first one already shows the flaw.

first:  the reference and the design that stores nothing, in the round `answers`, and the designs of CORRECTED.
all:    each design in all rounds. A wrong design passes the rounds before the one that it loses.
seeds:  two further seeds give the same verdicts.
"""
import json
import pathlib
import re
import subprocess
import sys
import tempfile

napkin, source, mode = sys.argv[1], pathlib.Path(sys.argv[2]), sys.argv[3]
REQUIRED = ["stores nothing", "one server", "loses acknowledged writes", "too expensive"]
# These designs guard corrections of the judge or of a question, each in the round that was wrong.
CORRECTED = {
    "key_value": {"a cache that writes delete": "answers", "a primary without fencing": "split",
                  "a primary that goes on alone": "split"},
    "notifications": {"flushes its queue once a second": "power"},
    "rate_limiter": {"two balancers in front, whose users do not retry": "parts",
                     "gives each user less than promised": "peak"},
    "shortener": {"draws codes without a check": "answers"},
}
assert mode in ("first", "all", "seeds"), mode
failures = []


def call(*arguments):
    return subprocess.run([napkin, *arguments], cwd=folder, capture_output=True, text=True, check=False)


def judge(file, *options):
    """The rounds that are not passed. A list of files writes no replays."""
    done = call("judge", file, "--csv", "table.csv", "--json", "-j1", *options)
    verdict = json.loads(done.stdout)[0]
    assert "error" not in verdict, verdict
    lost = [one for one in verdict["rounds"] if one["verdict"] != "met"]
    assert (done.returncode == 0) == (not lost), done.stderr
    return lost


def expect(what, lost, round_name="", pattern=""):
    first = lost[0] if lost else {"name": "", "verdict": "missed", "text": ""}
    is_in_its_round = first["name"] in round_name.split(" or ")
    if not is_in_its_round or first["verdict"] != "missed" or not re.search(pattern, first["text"]):
        failures.append(what)
        print(f"{what}: expected {round_name} {pattern}, found {[one['name'] for one in lost]}: {first['text']}")


def check_question(question):
    assert call("init", "start", "--force", "--question", question).returncode == 0
    (folder / "start.yaml").write_text((folder / "start.yaml").read_text().replace("edition: 2\n", ""))
    expect(f"{question}, the first answer", judge("start.yaml", "--round", "parts"), "parts", "requests fail")
    (folder / "reference.yaml").write_text(call("judge", "start.yaml", "--reference").stdout)
    parts = re.split(r"^--- # (.*)\n", (source / f"tests/cli/teaching/designs/{question}.yaml").read_text(), flags=re.M)
    designs = {"the reference: passes": "", **dict(zip(parts[1::2], parts[2::2]))}
    assert all(any(head.startswith(name) for head in designs) for name in REQUIRED), question
    first_rounds = {"the reference": "answers", "stores nothing": "answers", **CORRECTED.get(question, {})}
    assert set(first_rounds) <= {head.split(": ")[0] for head in designs}, question
    assert sum(head.endswith(": passes") for head in designs) >= 2, question
    for head, change in designs.items():
        (folder / "design.yaml").write_text("extends: reference.yaml\n" + change)
        name, round_name, pattern = re.fullmatch(r"(.*?): (?:passes|loses ([\w ]+): (.*))", head).groups("")
        only = ["--round", round_name.split(" or ")[-1]] if round_name else []
        if mode == "all":
            expect(f"{question}, {name}", judge("design.yaml"), round_name, pattern)
        elif mode == "first" and name in first_rounds:
            expect(f"{question}, {name}", judge("design.yaml", "--round", first_rounds[name]), round_name, pattern)
        for seed in ["2", "3"] if mode == "seeds" else []:
            expect(f"{question}, {name}, seed {seed}", judge("design.yaml", "--seed", seed, *only), round_name)


with tempfile.TemporaryDirectory() as scratch:
    folder = pathlib.Path(scratch)
    listed = re.findall(r"^  (\w+) ", call("list", "questions").stdout, flags=re.M)
    assert sorted(listed) == sorted(file.stem for file in (source / "scenarios/questions").glob("*.yaml")), listed
    for one_question in sys.argv[4:] or [file.stem for file in (source / "tests/cli/teaching/designs").glob("*.yaml")]:
        check_question(one_question)
sys.exit(f"{len(failures)} designs are judged wrongly" if failures else 0)
