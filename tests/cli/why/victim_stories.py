"""victim_stories.py NAPKIN: napkin why tells the story of a victim, and tests the cause by further runs."""

import json
import pathlib
import re
import subprocess
import sys
import tempfile

SYSTEM = """
napkin: 1
name: A harmless fault and a harmful one
components:
  users: {kind: clients, users: 200, arrivals: {poisson: 100/s}, calls: web.get}
  web: {kind: service, replicas: 3, on: {get: [{call: api.get, timeout: 500ms}]}}
  api: {kind: service, replicas: 3, on: {get: [{work: 1ms}]}}
timeline: [{at: 5s, kill: "api[1]", power_fails: true}, {at: 6s, slow: "web[0]", speed: 50%}]
run: {duration: 40s}
expect: ["error_rate(get, after 15s) < 1%"]
"""
# Both stores lose writes, but users read only those of db.
LOSSES = """
napkin: 1
name: Two losses
components:
  writers: {kind: clients, users: 100k, arrivals: {poisson: 50/s}, calls: web.put}
  readers: {kind: clients, arrivals: {poisson: 100/s}, calls: db.read}
  web: {kind: service, on: {put: [{call: log.write}, {call: db.write}]}}
  log: {kind: sql}
  db: {kind: sql, tables: {items: {}}}
  truth: {kind: checker, promise: latest, pick: written, writes: [writers.put], reads: [readers.read]}
timeline: [{at: 5s, kill: log, disk_lost: true, for: 1s}, {at: 5s, kill: db, disk_lost: true, for: 1s}]
run: {duration: 15s}
expect: [wrong_answers(truth) == 0]
"""


def why(text, status, *arguments, command="why"):
    with tempfile.TemporaryDirectory() as folder:
        file = pathlib.Path(folder) / "s.yaml"
        file.write_text(text)
        ended = subprocess.run([sys.argv[1], command, file, *arguments], capture_output=True, text=True, timeout=60,
                               check=False)
    assert ended.returncode == status, ended
    return ended.stdout


(found,) = json.loads(why(SYSTEM, 1, "--json"))["explained"]
assert (found["cause"]["kind"], found["cause"]["address"], found["cause"]["caller"]) == ("stale_view", "api[1]", "web")
assert [(trial["without"], trial["confirms"]) for trial in found["trials"]] == [("kill api[1]", True), ("", True)]
assert "waiting in vain for an answer from api[1]" in " ".join(found["story"])
screen = why(SYSTEM, 1)
assert max(map(len, screen.splitlines())) <= 80
headline, evidence, fixes, labels = screen.split("\n\n")
assert labels.startswith('  Caveat   "slow web[0]" changed nothing')  # web has no work
assert len([line for line in f"{headline}\n{evidence}\n{labels}".splitlines() if not line.startswith("    ")]) <= 8
assert 1 <= len(re.findall(r"  (free|price unknown|[+-]\$\S+)  ", fixes)) <= 3  # each fix has one price

(found,) = json.loads(why(LOSSES, 1, "--json"))["explained"]
assert found["cause"]["kind"] == "unsure"
assert [other["component"] for other in found["cause"]["others"]] == ["db"]
assert {trial["without"]: trial["confirms"] for trial in found["trials"]} == {"kill log": False, "kill db": True}

assert json.loads(why(SYSTEM, 0, "--json", "--set", "timeline=[]"))["explained"] == []
assert "Confirmed: without" in why(SYSTEM, 0, "-v", "--set", "expect=[]")
assert "Confirmed" not in why(SYSTEM, 4, "-v", "--max-events", "1000")
assert "api.client.check" in why(SYSTEM, 0, "--fix", "--set", "accept_gaps=[idle_fault]", command="plan")
assert not why(SYSTEM, 2, "--set", "api.replicas=many")
