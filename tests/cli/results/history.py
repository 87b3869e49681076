"""history.py NAPKIN SOURCE: a checker can read the file of `napkin run --history`."""

import json
import pathlib
import subprocess
import sys
import tempfile

napkin, source = sys.argv[1:]
scenario = pathlib.Path(source, "scenarios/help/history.yaml")

with tempfile.TemporaryDirectory() as folder:
    calls = pathlib.Path(folder, "calls.jsonl")
    command = [napkin, "run", scenario, "--quiet", "--out", pathlib.Path(folder, "out")]
    subprocess.run([*command, "--history", calls], check=True, stdout=subprocess.DEVNULL)
    lines = [json.loads(line) for line in calls.read_text().splitlines()]
    refused = subprocess.run([*command, "--history", calls, "--twice"], capture_output=True)

assert refused.returncode == 2 and b"--history" in refused.stderr, refused
assert [line["index"] for line in lines] == list(range(len(lines)))
assert [line["time"] for line in lines] == sorted(line["time"] for line in lines)

under_way = {}  # by process
retired = set()
written = set()
types = set()
for line in lines:
    process, kind = line["process"], line["type"]
    assert process not in retired, f"the outcome of an earlier call is unknown: {line}"
    types.add((kind, line["f"]))
    if kind == "invoke":
        assert process not in under_way, f"the process has two calls: {line}"
        under_way[process] = line
        if line["f"] == "write":
            assert line["value"] not in written, f"the value is not new: {line}"
            written.add(line["value"])
        continue
    begun = under_way.pop(process)
    assert (begun["f"], begun["key"]) == (line["f"], line["key"]), f"{begun} ends as {line}"
    if line["f"] == "read":
        assert line["value"] is None or line["value"] in written, f"a read returns a value that no call wrote: {line}"
    else:
        assert line["value"] == begun["value"], f"{begun} ends as {line}"
    if kind == "info":
        retired.add(process)
    assert kind != "fail" or line["error"] != "time_out", f"its effect is unknown: {line}"

assert {("ok", "read"), ("ok", "write"), ("info", "write")} <= types, types
