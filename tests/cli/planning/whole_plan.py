"""whole_plan.py NAPKIN SOURCE [CHECK...]: plans, bills and combined questions, against numbers calculated here.

The scenario and the script for pandas are those of the manual.
"""
import contextlib
import io
import json
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

napkin, source = Path(sys.argv[1]).resolve(), Path(sys.argv[2]).resolve()
manual = (source / "docs/guides/capacity_plan.md").read_text(encoding="utf-8")
GIB, MONTH, CORE = 2**30, 30 * 86400, 0.0408 * 730


def ends(status, *arguments):
    done = subprocess.run([napkin, *arguments], capture_output=True, encoding="utf-8", check=False)
    assert done.returncode == status, f"{arguments}: status {done.returncode}\n{done.stdout}{done.stderr}"
    return done.stdout if status != 2 else done.stderr


def says(text, pattern):
    assert re.search(pattern, " ".join(text.split())), f"no '{pattern}' in\n{text}"


def answer(status, *arguments):
    document = json.loads(ends(status, *arguments, "--json"))
    assert document["version"] == 1 and document["units"], document
    return document


def near(found, wanted, tolerance=1e-6):
    assert abs(found / wanted - 1) <= tolerance, f"{found} is not {wanted}"


def amounts(bill):
    return {(line["subject"], line["name"]): line["amount"] for line in bill["lines"]}


def check_the_plan():
    """A server carries 100/s. The load is 100/s x 2^(month/12), and a fleet needs 1.2 times that without a zone."""
    text = ends(0, "plan", "growing.yaml", "--effort", "0", "--json", "--page", "plan.html", "--markdown", "plan.md")
    Path("plan.json").write_text(text, encoding="utf-8")
    plan = json.loads(text)
    for month in plan["months"]:
        near(month["load"], 100 * 2 ** (month["month"] / 12))
        assert 1.2 * month["load"] - 1e-6 <= month["needed"] <= month["confirmed_load"], month
    # Two of three servers carry 180/s in month 7, and not 191/s in month 8. Of five servers, three carry 240/s.
    first, second = plan["steps"]
    assert first["last_month"] == 7 and second["last_month"] == 12, plan["steps"]
    assert second["changes"] == [{"from": "3", "path": "web.replicas", "to": "5"}] + second["changes"][1:]

    # 300 GB and 20 GB x the sum of the growth are 653 GB in month 12: too much for one shard. Half of the rows move.
    sizes = [300e9 + 20e9 * sum(2 ** (one / 12) for one in range(1, month + 1)) for month in range(13)]
    (move,) = second["reshardings"]
    near(move["seconds"], sizes[second["first_month"]] / 2 / 20e6)
    full = {one["name"]: one["full_in_month"] for one in plan["resources"]}
    assert full["rows (disk space)"] == next(month for month, size in enumerate(sizes) if size >= 600e9), full
    near(second["extra_cost"], 2 * CORE + 2 * (2 * CORE + 600e9 / GIB * 0.08))

    last = amounts(plan["bills"][-1])
    near(last["web", "machines"], 5 * CORE)
    near(last["rows", "storage"], 4 * 600e9 / GIB * 0.08)
    near(last["replies", "data sent"], 200 * 0.5 * MONTH * 10_064 / GIB * 0.09, 0.05)
    near(plan["total_cost"], sum(sum(amounts(bill).values()) for bill in plan["bills"][1:]))
    assert plan["uncertain"][0]["path"] == "planning.growth.per_year"
    near(plan["uncertain"][0]["at_highest"], 300 / 500, 0.12)

    headings = re.findall(r"<h2>(.*?)</h2>", Path("plan.html").read_text(encoding="utf-8"))
    assert headings == re.findall(r"^## (.*)", Path("plan.md").read_text(encoding="utf-8"), re.M)
    assert len(headings) == 10, headings

    # The plan's own test is followed by another command.
    ends(0, "plan", "growing.yaml", "--survive", "zone", "--for", "load=240/s", "--set", "web.replicas=5")


def check_pandas():
    ends(0, "sweep", "growing.yaml", "--vary", "web.replicas=2..4", "--set", "run.duration=5s", "--out", "sweep")
    names = {}
    with contextlib.redirect_stdout(io.StringIO()):
        exec(re.search(r"^```python\n(.*?)^```", manual, re.M | re.S)[1], names)
    assert names["months"].loc["2028-01", "peak"] == 200
    assert names["curve"]["measures.p99(buy)"].min() > 10e6
    near(names["by_size"].loc[4, "utilisation(web)"], 0.25, 0.15)


def check_impossible_plans():
    few_faults = "planning.faults={web: {mtbf: 0s}, zone: {mtbf: 0s}}"
    says(ends(1, "plan", "growing.yaml", "-v", "--set", "planning.vary=[web.replicas=3..9]", "--set", few_faults),
         r"^No purchase that this plan may choose carries the load from September 2027 on\. "
         r".*rows \(disk space\) needs")
    says(ends(1, "plan", "growing.yaml", "-v", "--set=rows.replicas=1", "--set", "planning.vary=[web.replicas=3..4]"),
         r"^No purchase that this plan may choose carries the load of today\. .*service does not return")
    says(ends(2, "plan", "growing.yaml", "--set", "planning.faults={wep: {mtbf: 1d}}"), 'did you mean "web"')
    says(ends(2, "plan", "growing.yaml", "--set", "params.idle=5", "--set", "planning.growth.of=idle"),
         'no component uses "idle"')
    # One server of 100 hours fails for one of them, and nothing replaces it.
    lone = ["--set", "web.replicas=1", "--set", "load=20/s", "--set", "planning.faults={web: {mtbf: 99h, mttr: 1h}}"]
    month = answer(1, "plan", "growing.yaml", "--availability", *lone)
    assert month["objectives"][0]["worst_fault"] == "web"
    near(month["faults"][0]["outage_minutes"], 0.01 * 30 * 24 * 60, 0.01)


def check_combined_questions():
    fleets = ["plan", "growing.yaml", "--min", "cost", "--vary", "web.replicas=1..5", "--for", "load=150/s"]
    says(ends(0, *fleets, "--survive", "zone", "--reserve", "40%"),
         r"after the loss of a zone costs \S+ a month: web.replicas=5")
    Path("daily.yaml").write_text("""
napkin: 1
name: Users of a day
workload: {daily_users: 400k, get: {per_user_per_day: 43.2}}
components:
  users: {kind: clients, arrivals: {constant: "{get.peak}"}, calls: web.get}
  web: {kind: service, replicas: 2, cores: 1, readiness: {every: 1s}, on: {get: [{work: 5ms}]}}
run: {duration: 5s}
expect: [p50(get) < 100ms]
""", encoding="utf-8")
    # One server is 95% busy at 190/s, the load of 380,000 users.
    most = answer(1, "plan", "daily.yaml", "--max", "daily_users", "--survive", "web", "--reserve", "25%")
    assert 340_000 <= most["load"] <= 380_000, most
    # Arithmetic rules out the loads from 380k on, at which the last server would be over 95% busy.
    assert all(bool(one["measures"]) == (one["load"] <= 380_000) for one in most["tried"]), most
    near(most["load_with_reserve"], most["load"] / 1.25, 0.005)


def check_the_bill():
    Path("zones.yaml").write_text("""
napkin: 1
name: Zones and regions
regions: {eu: {zones: 3}, us: {}}
components:
  users: {kind: clients, arrivals: {poisson: 200/s}, calls: api.get}
  api: {kind: service, replicas: 3, on: {get: [{call: near.get}, {call: far.get}, {respond: ok, bytes: 5kB}]}}
  near: {kind: service, on: {get: [{respond: ok, bytes: 100kB}]}}
  far: {kind: service, region: us, on: {get: [{respond: ok, bytes: 50kB}]}}
  pg: {kind: sql, like: postgresql, replicas: 2, cores: 4}
  redis: {kind: cache, like: redis, replicas: 3, cores: 1, memory: 12GB}
run: {duration: 20s, warm_up: 5s}
""", encoding="utf-8")
    link = ["--set", "links=[{between: [eu, us], latency: 40ms, bandwidth: 1Gbps}]"]
    for run in ([], ["--run", *link], ["--run"]):
        bill = answer(0, "estimate", "zones.yaml", *run)["bill"]
        lines = amounts(bill)
        near(lines["between zones", "data sent"], 200 * MONTH * 100e3 * 2 / 3 / GIB * 0.02, 0.06)
        near(lines["between regions", "data sent"], 200 * MONTH * 50e3 / GIB * 0.02, 0.06)
        near(lines["replies", "data sent"], 200 * MONTH * 5e3 / GIB * 0.09, 0.06)
        near(lines["pg", "machines"], 492, 0.002)
        near(lines["redis", "machines"], 480, 0.002)
        assert "backups" in bill["left_out"]
    total = re.search(r"total +(\S+)", ends(0, "estimate", "zones.yaml", "--run", "-v"))[1]
    says(ends(0, "run", "zones.yaml", "--bill"), "total " + re.escape(total))

    own_list = source / "scenarios/planning/prices_eur.csv"
    euros = answer(0, "estimate", "zones.yaml", "--run", "--prices", own_list)["bill"]
    assert euros["currency"] == "EUR"
    near(amounts(euros)["api", "machines"], lines["api", "machines"] * 0.92 * 0.7)
    near(amounts(euros)["pg", "machines"], lines["pg", "machines"] * 0.92 * 0.9)
    near(answer(0, "estimate", "zones.yaml", "--run", "--prices", source / "scenarios/prices.csv")["bill"]["total"],
         bill["total"])
    Path("own.csv").write_text("Our prices\n\nItem;Price (€)\nm7g.xlarge;0,10 €\nusd;0,9\n", encoding="utf-16")
    near(amounts(answer(0, "estimate", "zones.yaml", "--prices", "own.csv")["bill"])["api", "machines"], 3 * 73)
    for text, message in (("item,price\nm7g.lage,1", 'own.csv:2:1: .*did you mean "m7g.large"'),
                          ("item,price,currency\nm7g.large,1,EUR", "no exchange rate"),
                          ("item,discount\n*,0.2", "for example, write 20%"),
                          ("item,price,unit\nm7g.large,50,month", "expected the unit hour"),
                          ("item,price\nm7g.large,0,5", "more cells than the header")):
        Path("own.csv").write_text(text, encoding="utf-8")
        says(ends(2, "estimate", "zones.yaml", "--prices", "own.csv"), message)
    Path("own.csv").write_text("Item;Price (€)\nm7g.xlarge;0,10\nusd;0,9\n", encoding="cp1252")
    says(ends(2, "estimate", "zones.yaml", "--prices", "own.csv"), "own.csv:1:6: .*expected text in UTF-8")


CHECKS = [check_the_plan, check_pandas, check_impossible_plans, check_combined_questions, check_the_bill]
with tempfile.TemporaryDirectory() as scratch:
    os.chdir(scratch)
    Path("growing.yaml").write_text(re.search(r"^```yaml\n(.*?)^```", manual, re.M | re.S)[1], encoding="utf-8")
    for check in CHECKS:
        if check.__name__ in sys.argv[3:] or len(sys.argv) == 3:
            check()
