"""releases.py PROGRAM SOURCE CASE: everything that a release offered still works. PROGRAM is napkin, or the compiler
for the case Library. New names, fields and columns are allowed."""
import csv
import json
import re
import shutil
import sys
import tempfile
import unittest
from collections import Counter
from itertools import groupby
from pathlib import Path

from public_names import no_longer_demanded, public_names
from surface import HERE, SWEEP, run, scenario_names, scenario_with_bases, surface

PROGRAM, SOURCE = sys.argv[1:3]
RELEASES = sorted((HERE / "releases").iterdir())
FIRST = HERE / "releases/3342a21"
SECOND = HERE / "releases/5a3ff8fa"
# The schema has only the present name of a renamed key. former_keys.yaml uses the former names.
RENAMED = {"think": "think_time", "renew": "renew_on_read", "admit": "requests_max", "wait_as": "record_wait_as",
           "levels": "occupancy_levels"}


def stored(release, subject):
    """The names that this release added."""
    return set((release / f"{subject}.txt").read_text().splitlines())


def lines_of(file):
    return [json.loads(line) for line in file.read_text().splitlines()]


class Library(unittest.TestCase):
    def test_names_exist_and_old_classes_demand_no_new_function(self):
        now = public_names(SOURCE, PROGRAM)
        now |= no_longer_demanded({name for release in RELEASES for name in stored(release, "library")}, now)
        for release in RELEASES:
            with self.subTest(release.name):
                old = stored(release, "library")
                self.assertEqual(sorted(name for name in old - now if not name.endswith("= 0")), [])
                # The release that added a class also lists all functions that the class may demand.
                demanded = [name for name in now - old if name.endswith("= 0") and name.split("::")[0] in old]
                self.assertEqual(demanded, [])


class Surface(unittest.TestCase):
    def test_commands_keys_fields_and_columns_exist(self):
        for subject, now in surface(PROGRAM).items():
            for release in RELEASES:
                with self.subTest(f"{subject} of {release.name}"):
                    lost = stored(release, subject) - now
                    if subject == "keys":
                        lost = {".".join(RENAMED.get(key, key) for key in name.split(".")) for name in lost} - now
                    self.assertEqual(sorted(lost), [])

    def test_each_name_is_stored_once(self) -> None:
        counts = Counter((file.stem, name) for file in HERE.glob("releases/*/*.txt")
                         for name in file.read_text().splitlines())
        self.assertEqual(max(counts.values()), 1, counts.most_common(5))

    def test_former_names_of_keys_are_accepted(self):
        done = run(PROGRAM, "validate", HERE / "former_keys.yaml")
        self.assertEqual(done.returncode, 0, done.stderr)
        for former, present in RENAMED.items():
            self.assertIn(f'"{former}" is now "{present}"', done.stdout + done.stderr)


class InFolder(unittest.TestCase):
    def setUp(self):
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)

    def ends(self, status, *arguments):
        done = run(PROGRAM, *arguments, folder=self.folder)
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return done


class Scenarios(InFolder):
    def test_names_and_parameters_exist(self):
        now = scenario_names(SOURCE)
        listed = set(re.findall(r"^  (\S+)", self.ends(0, "list", "scenarios").stdout, re.M))
        listed |= {f"questions/{name}" for name in self.ends(0, "list", "questions").stdout.split()}
        for release in RELEASES:
            with self.subTest(release.name):
                old = stored(release, "scenarios")
                self.assertEqual(sorted(old - now), [])
                self.assertEqual(sorted({name.split()[0] for name in old} - listed), [])

    def test_each_parameter_is_used(self):
        promised = {name for release in RELEASES for name in stored(release, "scenarios") if " " in name}
        unused = []
        for name, pairs in groupby(sorted(one.split() for one in promised), key=lambda pair: pair[0]):
            text = json.dumps(scenario_with_bases(Path(SOURCE) / f"scenarios/{name}.yaml"))
            used = set(re.findall(r"\w+", " ".join(re.findall(r'\{([^{}"]*)\}', text))))
            unused += [f"{name} {parameter}" for _, parameter in pairs if parameter not in used]
        self.assertEqual(unused, [])

    def measured(self, name, measures, *settings):
        """The values of these measures in a run of applications/NAME."""
        expect = json.dumps([f"{measure} >= 0{'%' * measure.startswith('error_rate')}" for measure in measures])
        words = [word for one in (*settings, f"expect={expect}", "claims=[]") for word in ("--set", one)]
        done = run(PROGRAM, "run", f"applications/{name}", *words, "--json", "-q", folder=self.folder)
        self.assertIn(done.returncode, (0, 3), done.stderr)
        return [one["value"] for one in json.loads(done.stdout)["expectations"]]

    def test_a_dead_ticket_server_fails_its_share_of_the_orders(self):
        measures = ["error_rate(order, 3.6s..4.4s)", "wrong_answers(order_ids)"]
        failed, duplicates = self.measured("ids", measures, "params.ticket_servers=2")
        self.assertAlmostEqual(failed, 0.5, delta=0.13)  # 240 orders; four standard deviations
        self.assertEqual(duplicates, 0)

    def test_providers_take_their_steps_and_their_memory_from_parameters(self):
        steps = "params.send=[{call: screens.add, key: 1, as: is_new}, {call: sent.add, value: is_new}]"
        settings = [steps, "params.memory={screens: {kind: members}}", "components.sent={kind: counters, by: value}"]
        # The key is new once in the memory of each of the four providers.
        self.assertEqual(self.measured("notifications", ["added(sent)"], *settings), [4])

    def test_a_retry_within_the_lag_charges_twice(self):
        # A retry comes 0.7 s after the first attempt. The replica keeps its speed.
        short, long = (self.measured("payment_replicas", ["booked_twice(charges)"], f"params.lag={lag}",
                                     "timeline[1].speed=100%")[0] for lag in ("100ms", "1s"))
        self.assertEqual(short, 0)
        self.assertAlmostEqual(long, 108, delta=42)  # 2,400 payments x 95% x 5% x 95%; four standard deviations


class Results(InFolder):
    def test_every_stored_value_is_compared(self):
        for release in RELEASES:
            changes = json.loads(self.ends(0, "compare", release, release, "--json").stdout)["changes"]
            self.assertEqual({change["verdict"] for change in changes}, {"equal"})
            self.assertLessEqual({"p99(serve)", "rate(ask)", "inside(desk)"}, {change["name"] for change in changes})

    def test_compared_values_are_the_means_of_the_stored_replications(self):
        for release in RELEASES:
            changes = json.loads(self.ends(0, "compare", release, release, "--json").stdout)["changes"]
            read = {change["name"]: change["first"] for change in changes}
            runs = json.loads((release / "result.json").read_text())["replications"]
            for same in zip(*(one["values"] for one in runs)):
                name, values = same[0]["name"], [one["value"] for one in same]
                # A percentile of failed requests has no value, and `value(desk.inside)` is a second name.
                if None not in values and not name.startswith("value("):
                    self.assertAlmostEqual(read[name], sum(values) / len(values), delta=1e-9 * max(values), msg=name)

    def test_percentiles_without_failures_are_not_compared_with_those_that_count_them(self):
        for pair in ((FIRST, SECOND), (SECOND, FIRST), (FIRST, HERE / "desk.yaml")):
            done = run(PROGRAM, "compare", *pair, "--json", "--fail-if", "p99(serve) > +5%", folder=self.folder)
            self.assertEqual(done.returncode, 3, done.stderr)
            self.assertIn("Not compared: p50(serve), p99(serve), p99.9(serve).", done.stderr)
            verdicts = {change["name"]: change["verdict"] for change in json.loads(done.stdout)["changes"]}
            self.assertEqual(verdicts["p99(serve)"], "undecided")
            self.assertNotEqual(verdicts["p99(ask)"], "undecided")
            self.assertIn("inside(desk)", verdicts)

    def test_value_with_two_names_is_compared_once(self):
        self.ends(0, "run", HERE / "desk.yaml", "--out", "now", "-q")
        result = json.loads((self.folder / "now/result.json").read_text())
        values = {one["name"]: one["value"] for one in result["values"]}
        self.assertEqual(values["value(desk.inside)"], values["inside(desk)"])
        changes = json.loads(self.ends(0, "compare", "now", "now", "--json").stdout)["changes"]
        self.assertEqual(sum(change["name"] in ("inside(desk)", "value(desk.inside)") for change in changes), 1)

    def test_comparison_needs_no_folder_unless_one_is_named(self):
        (self.folder / "results").write_text("A file stops root too, unlike a read-only folder.")
        done = self.ends(0, "compare", SECOND, SECOND)
        self.assertIn("p99(serve)", done.stdout)
        self.assertIn("the page was not saved", done.stderr)
        self.ends(2, "compare", SECOND, SECOND, "--out", "results/page")

    def test_stopped_run_is_not_compared(self):
        done = self.ends(4, "compare", SECOND, HERE / "desk.yaml", "--max-events", "100")
        self.assertEqual(done.stdout, "")

    def test_later_format_is_refused(self):
        result = json.loads((SECOND / "result.json").read_text())
        (self.folder / "result.json").write_text(json.dumps({**result, "schema_version": 1000}))
        self.assertIn("later napkin", self.ends(2, "compare", SECOND, ".").stderr)

    def test_record_takes_the_times_of_its_keys(self):
        keys = ["--set", "row.read=1ms", "--set", "row.write=2ms"]
        result = json.loads(run(PROGRAM, "run", HERE / "system.yaml", *keys, "--json", "-q", folder=self.folder).stdout)
        row = next(one for one in result["components"] if one["name"] == "row")
        fastest = {one["name"]: one["latency"]["min_ns"] for one in row["instances"][0]["operations"]}
        self.assertAlmostEqual(fastest["read"], 1e6, delta=2e4)
        self.assertAlmostEqual(fastest["write"], 2e6, delta=4e4)


class Sweeps(InFolder):
    def as_of_older_version(self, name):
        """The lines of a new sweep, under the header that the second release wrote."""
        self.ends(0, *SWEEP, "--out", name)
        return [lines_of(SECOND / "half.journal")[0], *lines_of(self.folder / name / "sweep.jsonl")[1:]]

    def write(self, name, lines):
        (self.folder / name).write_text("".join(json.dumps(line) + "\n" for line in lines))
        return (self.folder / name).read_bytes()

    def test_parts_and_journals_are_merged_with_all_values(self):
        for release in (one for one in RELEASES if one != FIRST):
            rows = lines_of(release / "part1/sweep.jsonl")[1:] + lines_of(release / "part2/sweep.jsonl")[1:]
            for first in ("part1", "half.journal", "half"):
                self.ends(0, "merge", release / first, release / "part2", "--out", "all")
                self.assertCountEqual(lines_of(self.folder / "all/sweep.jsonl")[1:], rows)
                with open(self.folder / "all/sweep.csv", encoding="utf-8") as table:
                    self.assertEqual(len(list(csv.DictReader(table))), sum(len(row["measures"]) for row in rows))

    def test_parts_of_two_versions_are_not_merged(self):
        self.ends(0, *SWEEP, "--shard", "2/2", "--out", "new")
        self.assertIn("another version", self.ends(2, "merge", SECOND / "part1", "new").stderr)

    def test_stored_journal_is_continued(self):
        self.ends(0, *SWEEP, "--out", "whole")
        for journal in sorted(HERE.glob("releases/*/half.journal")):
            name = journal.parent.name
            shutil.copy(journal, self.folder / f"{name}.journal")
            done = self.ends(0, *SWEEP, "--out", name, "--resume")
            self.assertEqual(*(lines_of(self.folder / one / "sweep.jsonl") for one in (name, "whole")))
            if "computed other numbers" in done.stderr:
                self.assertEqual((self.folder / f"{name}-2.journal").read_bytes(), journal.read_bytes())

    def test_equal_numbers_continue(self):
        self.write("half.journal", self.as_of_older_version("whole")[:3])
        self.ends(0, *SWEEP, "--out", "half", "--resume")
        self.assertEqual(lines_of(self.folder / "half/sweep.jsonl"), lines_of(self.folder / "whole/sweep.jsonl"))

    def test_other_numbers_are_neither_mixed_nor_deleted(self):
        lines = self.as_of_older_version("old")[:4]
        lines[2]["measures"][0]["value"] += 1
        whole = lines_of(self.folder / "old/sweep.jsonl")
        for name, kept in (("old/sweep.jsonl", "old-2.journal"), ("old.journal", "old-3.journal")):
            before = self.write(name, lines)
            done = self.ends(0, *SWEEP, "--out", "old", "--resume", "--force")
            self.assertIn("computed other numbers for point 1", done.stderr)
            self.assertIn(kept, done.stderr)
            self.assertEqual((self.folder / kept).read_bytes(), before)
            self.assertEqual(lines_of(self.folder / "old/sweep.jsonl"), whole)


class Trust(InFolder):
    def rows(self, *lines, name="rows.csv"):
        (self.folder / name).write_text("id,parameters,expected,tol,tol_type\n" + "".join(f"{one}\n" for one in lines))
        return name

    def test_id_selects_rows_and_markdown_needs_no_file(self):
        table = self.ends(0, "trust", "--only", "mm1-01", "--markdown", "-q").stdout
        self.assertEqual(table.count("| confirmed |"), 1, table)
        self.assertIn(r"mm1\-01", table)
        self.assertEqual(list(self.folder.iterdir()), [])

    def selected(self, *arguments):
        """The files that `trust` checks, and the ids of their rows."""
        table = self.ends(0, "trust", *arguments, "--markdown", "-q", "--max-wall", "2min").stdout.replace("\\", "")
        return set(re.findall(r"^(\S+)\.yaml", table, re.M)), set(re.findall(r"^\| (\S+-\d\d) ", table, re.M))

    def test_name_of_a_file_selects_no_rows(self):
        self.assertEqual(self.selected("--only", "mm1"), ({"theory/mm1"}, set()))

    def test_text_that_names_no_file_selects_rows(self):
        self.assertEqual(self.selected("--only", "token-bucket-d")[1], {"token-bucket-drip-01", "token-bucket-drip-02"})
        # A quick check has only tables, so it leaves out the file published/hedged_requests.
        self.assertEqual(self.selected("--quick", "--only", "hedged")[1], {"hedged-request-01"})

    def test_empty_selection_is_an_error(self):
        self.assertIn("selects nothing", self.ends(2, "trust", "--only", "zzzz").stderr)
        self.assertIn("no scenario computes 4", self.ends(2, "trust", "--only", "bloom").stderr)
        self.ends(2, "trust", "--rows", self.rows())
        self.ends(2, "trust", "--scenarios", ".")

    def test_rows_bring_their_own_values(self):
        self.ends(0, "trust", "-q", "--rows", self.rows("mm1-01,lambda=0.5;mu=1,2,0.1,abs"))
        self.ends(1, "trust", "-q", "--rows", self.rows("mm1-01,lambda=0.5;mu=1,3,0.02,rel"))
        for wrong in ("mm1-01,lambda=0.6;mu=1,2,0.02,rel", "mine,,2,0.02,rel", "mm1-01,lambda=0.5;mu=1,two,0,rel",
                      "a,b"):
            self.ends(2, "trust", "--rows", self.rows(wrong))

    def test_scenarios_come_from_the_named_folder(self):
        (self.folder / "own/published").mkdir(parents=True)
        text = (HERE / "desk.yaml").read_text() + "expect:\n  - rate(ask) < 1/s\n"
        (self.folder / "own/published/desk.yaml").write_text(text)
        self.assertIn("published/desk.yaml", self.ends(1, "trust", "-q", "--scenarios", "own").stdout)

    def test_every_id_has_its_cell(self):
        theory = Path(SOURCE) / "scenarios/theory"
        known = list(csv.DictReader((theory / "row_ids.csv").read_text().splitlines()))
        for row in (one for one in known if one["table"]):
            lines = (theory / f"tables/{row['table']}.csv").read_text().splitlines()
            table = csv.DictReader(lines, skipinitialspace=True)
            cells = [cell for case in table if next(iter(case.values())).strip() == row["case"]
                     for column, cell in case.items() if column.split(" within ")[0].strip() == row["measure"]]
            self.assertEqual([bool(cell.strip()) for cell in cells], [True], row["id"])


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], *sys.argv[3:]])
