"""documents.py NAPKIN CASE: the JSON documents and the input files of the last release keep their meaning."""
import json
import shutil
import sys
import unittest

import yaml

from recorded import LAST_RELEASE, document
from releases import PROGRAM, InFolder

INPUTS = LAST_RELEASE / "inputs"


def typed_fields(value, path=""):
    """The path of each field, alone and with the type of its value unless that is null."""
    yield path
    if isinstance(value, dict):
        for key, child in value.items():
            yield from typed_fields(child, f"{path}.{key}")
    elif isinstance(value, list):
        for item in value:
            yield from typed_fields(item, path + "[]")
    elif value is not None:
        yield f"{path}: {'float' if type(value) is int else type(value).__name__}"


def scenario_in(file):
    """All values stay texts."""
    return yaml.load(file.read_text(), Loader=yaml.CBaseLoader)


def column(rows, *names):
    return [row[names[0]] if len(names) == 1 else tuple(row[name] for name in names) for row in rows]


class Documents(InFolder):
    """The JSON of the commands for the inputs of the last release. The stored document and today's must
    both fit the meaning of their fields. These checks follow from the inputs, so corrected simulations pass them."""

    def both(self, name):
        """Today's document and the stored one, after a comparison of their fields."""
        now = json.loads(document(PROGRAM, name, shutil.copytree(INPUTS, self.folder / "inputs")))
        file = LAST_RELEASE / f"documents/{name}.json"
        if not file.exists():  # the next release is the first one with this document
            return [now]
        old = json.loads(file.read_text())
        self.assertEqual(sorted(set(typed_fields(old)) - set(typed_fields(now))), [], file)
        for field in ("version", "schema_version", "question"):
            self.assertEqual(now.get(field), old.get(field))
        self.assertLessEqual(old.get("units", {}).items(), now.get("units", {}).items())
        return [old, now]

    def assert_bill(self, bill, web_servers):
        amounts = {(line["name"], line["subject"]): line["amount"] for line in bill["lines"]}
        self.assertEqual(bill["currency"], "EUR")
        self.assertAlmostEqual(amounts["machines", "web"], web_servers * 730 * 0.01)
        self.assertAlmostEqual(amounts["storage", "rows"], 200e9 / 2**30 * 0.25)
        self.assertAlmostEqual(bill["total"], sum(column(bill["lines"], "amount")))

    def test_estimate(self):
        for estimate in self.both("estimate"):
            lines = {(line["name"], line["subject"]): line["value"] for line in estimate["lines"]}
            self.assertAlmostEqual(lines["busy", "web"], 40 * 0.010 / 2)
            self.assert_bill(estimate["bill"], web_servers=2)

    def test_whole_plan(self):
        for plan in self.both("whole"):
            first, last = plan["months"][0], plan["months"][-1]
            # Eight times the load in a year is twice the load in four months. The reserve is 50%.
            self.assertEqual(column([first, last], "month", "date"), [(0, "2027-01"), (4, "2027-05")])
            self.assertEqual([round(one) for one in (first["peak"], last["peak"], last["needed"])], [40, 80, 120])
            self.assertEqual(column(plan["steps"], "settings"), [[], ["web.replicas=2"]])
            self.assertAlmostEqual(plan["steps"][1]["extra_cost"], 730 * 0.01)
            self.assert_bill(plan["bills"][0], web_servers=1)
            self.assertEqual(plan["verdict"], "met")

    def test_largest_load(self):
        for plan in self.both("max"):
            self.assertEqual((plan["asked"], plan["verdict"]), (40, "met"))
            self.assertTrue(140 <= plan["load"] <= 200, plan["load"])  # two cores, and 10 ms for a request
            self.assertTrue(plan["lowest"] <= plan["likely"] <= plan["highest"])
            asked = next(one["measures"] for one in plan["tried"] if one["load"] == 40)
            self.assertTrue(11e6 <= asked["p50(buy)"] <= 50e6, asked)

    def test_cheapest_configuration(self):
        for plan in self.both("min"):
            best = plan["configurations"][0]
            self.assertEqual((best["numbers"], best["verdict"]), ({"web.replicas": 1}, "met"))
            self.assert_bill(best["bill"], web_servers=1)
            self.assertAlmostEqual(best["cost"], 2 * 730 * 0.01 + 200e9 / 2**30 * 0.25)
            self.assertAlmostEqual(best["dollars_per_month"], best["cost"] / 0.5)

    def test_survived_failures(self):
        for plan in self.both("survive"):
            cases = {case["kills"][0]: case for case in plan["cases"]}
            web, rows = cases["web[0]"], cases["rows.shard[0].primary"]
            self.assertEqual(column([web, rows], "verdict", "service_returns"), [("met", True), ("missed", False)])
            self.assertTrue(0 <= web["failed"] < 0.5 < rows["failed"] <= 1)

    def test_fixes(self):
        for plan in self.both("fix"):
            self.assertEqual((plan["before"], plan["verdict"]), ("missed", "met"))
            fix = next(one for one in plan["fixes"] if one["settings"][0].startswith("web.replicas="))
            self.assertEqual(fix["relieves"], ["web.cores"])
            self.assertGreater(fix["extra_dollars_per_month"], 0)

    def test_availability(self):
        for plan in self.both("availability"):
            (operation,) = plan["operations"]
            self.assertTrue(0.99 < operation["availability"] < 1)
            self.assertAlmostEqual(operation["requests"] / (40 * 30 * 86400), 1, delta=0.15)
            self.assertAlmostEqual(plan["failed_requests"] / operation["requests"], 1 - operation["availability"], 5)
            # The only database fails once a year for 15 minutes.
            database = next(one for one in plan["faults"] if one["name"].startswith("rows"))
            self.assertAlmostEqual(database["outage_minutes"], 15 / 12, delta=0.2)

    def test_judgement_of_the_stored_answer_to_the_stored_question(self):
        for judgement in self.both("judge"):
            self.assertEqual(column([judgement], "verdict", "passed", "budget", "currency"),
                             [("missed", 2, 200, "USD")])
            self.assertEqual(column(judgement["rounds"], "name", "verdict", "runs_lost"),
                             [("day", "met", 0), ("crash", "missed", 1), ("budget", "met", 0)])
            self.assertEqual(column([judgement["rounds"][1]], "title", "fault", "moment_ns", "hints"),
                             [("A server dies", "web[0]", 1e9, ["One server is not enough."])])

    def test_cause_of_an_overload(self):
        for why in self.both("why"):
            ((cause, trials),) = column(why["explained"], "cause", "trials")
            self.assertEqual(column([cause], "kind", "component", "resource", "objective", "until_ns"),
                             [("resource", "web", "cores", "p90(buy) < 300ms", 10e9)])
            self.assertTrue(0.9 <= cause["share"] <= 1)
            remedy = next(one for one in trials if one["setting"] == cause["advice"])
            self.assertTrue(remedy["confirms"])
            self.assertTrue(11e6 <= remedy["value"] <= 300e6, remedy)

    def test_check_of_an_overload(self):
        for check in self.both("check"):
            (scenario,) = check["scenarios"]
            self.assertEqual(column(scenario["objectives"], "text", "line", "unit", "verdict"),
                             [("p90(buy) < 300ms", 11, "ns", "missed")])

    def test_graph(self):
        for graph in self.both("graph"):
            self.assertEqual(graph["critical_path"], ["users", "web", "rows"])
            self.assertTrue(11e6 <= graph["critical_path_ns"] <= 15e6)
            self.assertEqual(column(graph["trials"], "component", "single_point"), [("web", False), ("rows", True)])

    def test_swarm(self):
        for swarm in self.both("swarm"):
            self.assertEqual(column([swarm], "verdict", "seeds", "failed"), [("kept", 20, 0)])

    def test_sweep(self):
        for sweep in self.both("sweep"):
            self.assertEqual(column(sweep["points"], "values", "verdict"), [(["40/s"], "met"), (["250/s"], "missed")])
            values = dict(column(sweep["points"][0]["measures"], "measure", "value"))
            self.assertAlmostEqual(values["utilisation(web)"], 40 * 0.010 / 2, delta=0.03)

    def test_move(self):
        size = 25e9  # half of planning.data
        for plan in self.both("move"):
            self.assertEqual(column([plan], "component", "kind", "extra_servers"), [("rows", "resharding", 1)])
            self.assertAlmostEqual(plan["bytes"] / size, 1, delta=0.01)
            self.assertAlmostEqual(dict(column(plan["phases"], "name", "seconds"))["copy"], size / 10e6, delta=25)
            self.assertEqual(plan["written"]["bytes_per_second"], 10e6)
            self.assertLess(plan["fastest"]["seconds"], plan["written"]["seconds"])
            self.assertEqual(column([plan["lost_source"]], "course", "failing"), [("waits_for_server", 1)])

    def test_recordings(self):
        for comparison in self.both("recordings"):
            recordings = comparison["recordings"]
            before, after, change = recordings["before"], recordings["after"], recordings["changes"][0]
            self.assertEqual(column([change], "kind", "component", "name"), [("time", "rows", "write")])
            self.assertAlmostEqual(change["after"] - change["before"], 19e6, delta=2e6)
            self.assertTrue(11e6 <= before["p99_ns"] < after["p99_ns"] <= 100e6)
            self.assertAlmostEqual(recordings["capacity_ratio"][1], after["capacity"] / before["capacity"])
            self.assertEqual(recordings["peak"], 40)


class Inputs(InFolder):
    def test_prices_convert_and_discount_the_other_items(self):
        bills = (json.loads(self.ends(0, "estimate", INPUTS / "shop.yaml", "--json", *more).stdout)["bill"]
                 for more in ([], ["--prices", INPUTS / "prices.csv"]))
        listed, own = (dict(column(bill["lines"], "subject", "amount"))["replies"] for bill in bills)
        self.assertAlmostEqual(own / listed, 0.5 * 0.9)

    def imported(self, facts):
        self.ends(0, "init", "now", "--from-traces", INPUTS / "traces.otlp.json", "--facts", INPUTS / facts)
        return scenario_in(self.folder / "now.yaml")

    def test_each_fact_reaches_the_scenario(self):
        self.ends(0, "validate", INPUTS / "traced.yaml")
        old, now = scenario_in(INPUTS / "traced.yaml"), self.imported("facts.yaml")
        self.assertNotIn("unknown", now)
        self.assertEqual(column([now["components"]["web"]], "replicas", "cores"), [("3", "2")])
        self.assertIn('"max": "{web_threads}"', json.dumps(now["components"]["web"]))
        self.assertEqual(now["params"]["web_threads"], "8")
        self.assertIn("p99(web) < 100ms", now["expect"])
        self.assertEqual(now["params"]["load"], old["params"]["load"])
        self.assertEqual(now["cpu_measured_at"], old["cpu_measured_at"])

    def test_unanswered_facts_stay_unknown(self):
        self.assertIn("cpu_seconds", " ".join(self.imported("open.facts.yaml")["unknown"]))


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], *sys.argv[2:]])
