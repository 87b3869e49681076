"""traced.py NAPKIN SOURCE: a scenario made from recorded traces behaves like the recorded system."""

import json
import pathlib
import random
import subprocess
import sys
import tempfile

napkin = sys.argv[1]
scratch = pathlib.Path(tempfile.mkdtemp())
draw = random.Random(1)
RATE = 200
REQUESTS = 8000


def span(trace, number, parent, name, start, length, kind):
    times = {"startTimeUnixNano": str(int(start * 1e9)), "endTimeUnixNano": str(int((start + length) * 1e9))}
    above = {"parentSpanId": f"{parent:016x}"} if parent else {}
    return {"traceId": f"{trace:032x}", "spanId": f"{number:016x}", "name": name, "kind": kind, **above, **times}


# Each page works for 5 ms on average and reads from a store; every third one also calls a search engine.
spans = {"web": [], "rows": [], "search-engine": []}
latencies = []
now = 1.7e9
for trace in range(1, REQUESTS + 1):
    now += draw.expovariate(RATE)
    work, read, search = draw.expovariate(200), draw.lognormvariate(-6, 0.5), draw.lognormvariate(-4.5, 0.3)
    searches = trace % 3 == 0
    latency = work + read + (search if searches else 0)
    latencies.append(latency)
    spans["web"].append(span(trace, 1, 0, "GET /page", now, latency, 2))
    spans["web"].append(span(trace, 2, 1, "SELECT", now + work, read, 3))
    spans["rows"].append(span(trace, 3, 2, "SELECT", now + work, read, 2))
    if searches:
        spans["search-engine"].append(span(trace, 4, 1, "query", now + work + read, search, 2))

with (scratch / "traces.json").open("w") as file:
    for service, members in spans.items():  # one document in each line, as the collector writes them
        name = {"key": "service.name", "value": {"stringValue": service}}
        resource = {"resource": {"attributes": [name]}, "scopeSpans": [{"spans": members}]}
        file.write(json.dumps({"resourceSpans": [resource]}) + "\n")


def run(*arguments, status=0):
    ended = subprocess.run([napkin, *arguments], cwd=scratch, capture_output=True, text=True)
    assert ended.returncode == status, f"napkin {arguments}: {ended.returncode}\n{ended.stdout}{ended.stderr}"
    return ended


run("init", "shop", "--from-traces", "traces.json")
text = (scratch / "shop.yaml").read_text()
assert "share: 33.3" in text and "search_engine:" in text, text
run("run", "shop.yaml", "--out", "out", "-q")
result = json.loads((scratch / "out/result.json").read_text())
(page,) = [one for one in result["operations"] if one["name"] == "GET_page"]
estimates = {one["name"]: one["value"] for one in page["estimates"]}
for name, share in (("p50", 0.5), ("p99", 0.99)):
    recorded = sorted(latencies)[int(share * REQUESTS)] * 1e9
    assert abs(estimates[name] / recorded - 1) < 0.1, (name, estimates[name], recorded)
assert abs(estimates["rate"] / RATE - 1) < 0.05, estimates["rate"]

# Servers that are half busy: an export of all requests gives a scenario with the same p99.
(scratch / "busy.yaml").write_text("""
napkin: 1
name: Busy
components:
  users: {kind: clients, arrivals: {poisson: 250/s}, calls: web.page}
  web: {kind: service, cores: 2, on: {page: [{work: {exponential: 4ms}}, {call: rows.read}]}}
  rows: {kind: sql, cores: 1, read: {exponential: 2ms}}
run: {seed: 1, duration: 60s, warm_up: 2s}
""")
run("run", "busy.yaml", "--out", "busy", "-q", "--traces", "all")
run("run", "busy.yaml", "--out", "some", "-q")
assert (scratch / "busy/result.json").read_bytes() == (scratch / "some/result.json").read_bytes()
run("init", "copy", "--from-traces", "busy/traces.otlp.json")
run("run", "copy.yaml", "--out", "copy", "-q")


def p99(folder):
    (page,) = [one for one in json.loads((scratch / folder / "result.json").read_text())["operations"] if one["name"] == "page"]
    return next(one["value"] for one in page["estimates"] if one["name"] == "p99")


assert abs(p99("copy") / p99("busy") - 1) < 0.1, (p99("copy"), p99("busy"))

(scratch / "broken.json").write_text('{"resourceSpans": 5}')
assert "is not a file of traces" in run("init", "other", "--from-traces", "broken.json", status=2).stderr
assert "does not exist" in run("init", "other", "--from-traces", "none.json", status=2).stderr
