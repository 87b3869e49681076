"""kind_gaps.py NAPKIN: each condition of a gap of a kind has a run that reaches it, and sound designs reach none."""
import json
import re
import unittest

from product_runs import HERE, IS_SAMPLE, SOURCE, Tree, load, merged, result_of

TABLE = load((HERE / "kind_gaps.yaml").read_text(encoding="utf-8"))
GAPS = {path.stem: load(path.read_text(encoding="utf-8"))["gaps"] for path in SOURCE.glob("models/gaps/*.yaml")}


def run(changes: Tree) -> Tree:
    parts = merged(merged(TABLE["all"], TABLE["systems"][changes["of"]]), changes)
    del parts["of"]
    parts["users"] = {key: value for key, value in parts["users"].items() if value != "null"}
    top = {key: parts.pop(key) for key in ("timeline", "regions", "links", "run") if key in parts}
    return result_of(json.dumps({"napkin": 1, "name": "gap", "components": parts} | top))


class KindGaps(unittest.TestCase):
    def test_each_condition_has_a_run_that_reaches_it(self) -> None:
        for page, gaps in GAPS.items():
            conditions = {condition: gap for gap in gaps for condition in gap.get("when", [])}
            self.assertEqual(set(conditions), set(TABLE["cases"].get(page, {})), page)
            for condition, gap in conditions.items():
                with self.subTest(page=page, condition=condition):
                    result = run(TABLE["cases"][page][condition])
                    self.assertIn(gap["what"].replace("`", "").rstrip("."), "\n".join(result["warnings"]))
                    if "hides_limit" in gap and result["bottleneck"]:
                        self.assertIsNone(result["bottleneck"]["full_at_per_s"])

    def test_an_empty_primary_harms_only_until_its_restore(self) -> None:
        loss = {"at": "2s", "kill": "db", "disk_lost": True, "for": "1s"}  # about 100 writes fail
        for restore, backup, verdict in (("3.1s", True, "met"), ("15s", True, "inconclusive"),
                                         ("1s", True, "inconclusive"), ("3.1s", False, "inconclusive")):
            with self.subTest(restore=restore, backup=backup):
                result = result_of(json.dumps({
                    "napkin": 1, "name": "gap", "run": {"duration": "20s"}, "expect": ["failed(write) < 1000"],
                    "components": {
                        "users": {"kind": "clients", "users": "1M", "arrivals": {"constant": "100/s"},
                                  "calls": "db.write"},
                        "db": {"kind": "sql", "rows": 100} | ({"backup": {"every": "1d"}} if backup else {})},
                    "timeline": [loss, {"at": restore, "do": "db.restore"}]}))
                self.assertEqual(result["expectations"][0]["verdict"], verdict)

    def test_the_manual_has_a_limitation_for_each_warning(self) -> None:
        for page, gaps in GAPS.items():
            text = (SOURCE / f"docs/models/{page}.md").read_text(encoding="utf-8")
            section = re.findall(r"## Limitations\n(.*?)\n## ", text, re.S)[0]
            self.assertEqual(len(re.findall(r"A\s+run\s+warns", section)), sum("when" in gap for gap in gaps), page)

    def test_the_same_systems_get_no_warning_without_the_condition(self) -> None:
        for name in TABLE["systems"]:
            with self.subTest(name):
                self.assertEqual(run({"of": name})["warnings"], [])
        self.assertIsNotNone(run({"of": "sql"})["bottleneck"]["full_at_per_s"])

    def test_the_starter_and_the_recipes_reach_no_gap_of_a_kind(self) -> None:
        texts = {"starter": (SOURCE / "scenarios/first/shop.yaml").read_text(encoding="utf-8")}
        for page in SOURCE.glob("docs/recipes/*.md"):
            texts |= dict(re.findall(r"```yaml\n# (\w+)\.yaml\n(.*?)```", page.read_text(encoding="utf-8"), re.S))
        self.assertGreater(len(texts), 25)
        known = [gap["what"].replace("`", "").rstrip(".") for gaps in GAPS.values() for gap in gaps]
        for name, text in [("starter", texts["starter"])] if IS_SAMPLE else texts.items():
            with self.subTest(name):
                warnings = result_of(text)["warnings"]
                self.assertEqual([one for one in warnings if one.endswith(tuple(known)) or "Each server" in one], [])


unittest.main()
