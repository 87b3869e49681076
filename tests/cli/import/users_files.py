"""users_files.py NAPKIN SOURCE: files from other programs give the right load, and other programs get right exports."""
import json
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

import yaml

NAPKIN = sys.argv[1]
SCRATCH = tempfile.TemporaryDirectory()
FOLDER = pathlib.Path(SCRATCH.name)
shutil.copytree(pathlib.Path(sys.argv[2]) / "tests/data/tables", FOLDER, dirs_exist_ok=True)

SCENARIO = """napkin: 1
name: Shop
x-work: &work [{work: {uniform: {low: 10 ms, high: 12 ms}}}]
x-server: &server {kind: service, cores: 1}
components:
  users: {kind: clients, arrivals: ARRIVALS, requests: [{call: web.get, share: 50%}, {call: web.post, share: 50%}]}
  web: {<<: *server, cores: 64, on: {get: *work, post: [{call: db.read, on: {not_found: *work}}]}}
  db: {<<: *server, cores: 64, on: {read: *work}}
run: {seed: 1, duration: 20s, warm_up: 0s}
expect: ["Median(get) ≤ 1m30s"]
"""


def run(text, *settings):
    (FOLDER / "shop.yaml").write_text(text, encoding="utf-8")
    options = [word for setting in settings for word in ("--set", setting)]
    done = subprocess.run([NAPKIN, "run", "shop.yaml", "--out", "out", *options], cwd=FOLDER, capture_output=True)
    assert done.returncode in (0, 3), done.stderr.decode()
    return json.loads(output("result.json"))


def output(name):
    return (FOLDER / "out" / name).read_text(encoding="utf-8")


def with_arrivals(arrivals):
    return SCENARIO.replace("ARRIVALS", arrivals)


def arrived():
    rows = [line.split(",") for line in output("series.csv").splitlines()[1:]]
    return [sum(int(row[3]) for row in rows if row[0] == name) for name in ("get", "post")]


def last_values(name, label):
    found = re.findall(rf'^{name}{{(.*{label}.*)}} (\S+) \S+$', output("metrics.txt"), re.MULTILINE)
    return {labels: float(value) for labels, value in found}


def histogram_quantile(share):
    values = last_values("napkin_latency_seconds_bucket", 'operation="get"')
    buckets = sorted((float(labels.split('le="')[1][:-1]), count) for labels, count in values.items())
    rank = share * buckets[-1][1]
    (low, below), (high, count) = next(pair for pair in zip(buckets, buckets[1:]) if pair[1][1] >= rank)
    return low + (high - low) * (rank - below) / (count - below)


def identities():
    labels = set(re.findall(r'run="(\w+)"', output("metrics.txt")))
    traces = set(re.findall(r'"traceId":"(\w+)"', output("traces.otlp.json")))
    assert len(labels) == 1 and traces
    return labels | traces


run(with_arrivals("{trace: k6.csv}"))
assert arrived() == [1, 1], arrived()
run(with_arrivals("{trace: {file: jmeter.csv, operations: {View*: get, Buy: post}}}"))
assert arrived() == [2, 1], arrived()

# 10/s for 20 s; the tolerance is four standard deviations of the Poisson count.
result = run(with_arrivals("{curve: cloudwatch.csv}"))
assert abs(sum(arrived()) - 200) < 57, arrived()
assert any("the run ends at 20s" in warning for warning in result["warnings"]), result["warnings"]

steady = with_arrivals("{constant: 100 rps}")
fingerprint = run(steady)["fingerprint"]
first = identities()
plain = {key: value for key, value in yaml.safe_load(steady).items() if not key.startswith("x-")}
dumped = yaml.safe_dump(plain, sort_keys=False)
assert "true:" in dumped and "*id" in dumped
assert run(dumped)["fingerprint"] == fingerprint
assert run("# Lines of an old Mac\r" + steady.replace("\n", "\r"))["fingerprint"] == fingerprint
assert [bool(run(steady, f"run.trace={word}")["traces"]) for word in ("True", "FALSE")] == [True, False]

run(steady, "run.replications=5")
assert not first & identities()
# The last two or three requests of a run have no reply yet.
assert 1995 <= sum(last_values("napkin_requests_total", "completed").values()) <= 2000
assert 1995 <= sum(last_values("napkin_latency_seconds_count", "operation").values()) <= 2000
# The p99 of a uniform time from 10 to 12 ms is 11.98 ms, and the network adds 0.5 ms.
assert abs(histogram_quantile(0.99) / 0.01248 - 1) < 0.1, histogram_quantile(0.99)
starts = [float(line.split(",")[1]) for line in output("latency_over_time.hlog").splitlines() if line[:4] == "Tag="]
assert len(starts) > len(set(starts)) and starts == sorted(starts)
