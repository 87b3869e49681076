"""fault_samples.py NAPKIN SYSTEMS [FIRST_SEED]: verdicts and episodes of small drawn systems with a fault.

The true value of a measure is its mean over many runs with another seed. The limit is half or twice that value, and
`check` must decide four of five systems, and at most one of 40 wrongly. In every fourth system, the fault comes at a
random time, which only a fifth of the runs reach.

Then each system gets a harmless fault at a drawn time. Each episode of the run must stay.
"""

import json
import math
import pathlib
import random
import subprocess
import sys
import tempfile

SECONDS = 20
# A fault that a fifth of the runs have is then counted 80 times, so its true value is known within about 11%.
TRUE_RUNS, TRUE_RUNS_OF_RARE = 40, 400


def system_of(seed):
    draw = random.Random(seed)
    is_rare = seed % 4 == 0
    call = {"call": draw.choice(["rows.read", "rows.write"]), "timeout": draw.choice(["300ms", "1s"])}
    fault = draw.choice([{"kill": "rows.shard[0].primary"}, {"pause": "rows"}, {"kill": "web"}, {"isolate": "web[0]"}])
    length = f"{draw.randint(2, 5)}s"
    if is_rare:
        fault = {"kill": "web", "mtbf": {"exponential": f"{round(-SECONDS / math.log(0.8))}s"}, "mttr": length}
    else:
        fault |= {"at": f"{draw.randint(4000, 9000)}ms", "for": length}
    return {
        "napkin": 1, "name": "Drawn",
        "components": {
            "users": {"kind": "clients", "arrivals": {"poisson": f"{draw.choice([10, 20, 40])}/s"}, "calls": "web.get",
                      "timeout": "1500ms"},
            "web": {"kind": "service", "replicas": 1 if is_rare else draw.randint(1, 3),
                    "on": {"get": [{"work": "2ms"}, call]}},
            "rows": {"kind": "sql", "replicas": draw.randint(1, 2)},
            "idle": {"kind": "service", "on": {"get": [{"work": "1ms"}]}}},
        "run": {"seed": seed, "duration": f"{SECONDS}s", "trace": False},
        "timeline": [fault],
        "expect": [draw.choice(["error_rate(get)", "failed(get)"])]}, is_rare


def answer(command, system, *options):
    with tempfile.TemporaryDirectory() as folder:
        pathlib.Path(folder, "system.yaml").write_text(json.dumps(system))
        ended = subprocess.run([napkin, command, "system.yaml", "--json", "-j", "1", *options],
                               cwd=folder, capture_output=True, text=True, check=False)
    assert ended.returncode in (0, 1, 3), f"{json.dumps(system)}\n{ended.stderr}"
    return json.loads(ended.stdout)


def outcome_of_check(seed):
    system, is_rare = system_of(seed)
    measure = system["expect"][0]
    unit = "%" if "rate" in measure else ""
    many = ["--seed", str(seed + 1_000_000), "--effort", "0",
            f"--set=run.replications={TRUE_RUNS_OF_RARE if is_rare else TRUE_RUNS}"]
    (checked,) = answer("check", system | {"expect": [f"{measure} == 0{unit}"]}, *many)["scenarios"]
    true = checked["objectives"][0]["value"]
    assert true > 0, f"the fault does no harm: {json.dumps(system)}"
    holds = seed // 4 % 2 == 0
    limit = 2 * true if holds else true / 2
    system["expect"] = [f"{measure} < " + (f"{100 * limit:.4f}%" if unit else str(round(limit)))]
    verdict = answer("check", system)["verdict"]
    outcome = "open" if verdict == "inconclusive" else "right" if holds == (verdict == "met") else "wrong"
    if outcome != "right":
        print(f"Seed {seed} is {outcome}: the true value is {true:.4g}\n{json.dumps(system)}")
    return outcome


def count_kept_episodes(seed):
    system, _ = system_of(seed)
    system["expect"] = []
    before = answer("run", system)["episodes"]
    draw = random.Random(-seed)
    system["timeline"] += [{"at": f"{draw.randint(100, 1000 * SECONDS - 2000)}ms", "slow": "idle", "speed": "90%",
                            "for": "1s"} for _ in range(draw.randint(1, 6))]
    after = answer("run", system)["episodes"]
    for episode in before:
        # The count is that beyond an estimate of the usual failures, so it may differ by a part of a request.
        assert any(one["since_ns"] - 0.5e9 <= episode["since_ns"] and one["until_ns"] >= episode["until_ns"]
                   and one["failed"] > episode["failed"] - 1
                   for one in after), f"{json.dumps(system)}\n{before}\n{after}"
    return len(before)


napkin, count = str(pathlib.Path(sys.argv[1]).resolve()), int(sys.argv[2])
first_seed = int(sys.argv[3]) if len(sys.argv) > 3 else 1
seeds = range(first_seed, first_seed + count)
outcomes = [outcome_of_check(seed) for seed in seeds]
episodes = sum(map(count_kept_episodes, seeds))
print(*(f"{outcomes.count(one)} {one}" for one in ("right", "wrong", "open")), f"{episodes} episodes kept", sep=", ")
assert outcomes.count("open") <= count / 5 and outcomes.count("wrong") <= count / 40
assert episodes >= count / 2, "too few runs have an episode"
