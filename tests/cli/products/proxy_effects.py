"""proxy_effects.py NAPKIN: a run shows the documented effect of the settings of proxies, autoscalers and libraries."""
import json
import unittest

from product_runs import HERE, PRODUCTS, Tree, load, merged, output_of, result_of, scenario_with

TABLE = load((HERE / "proxy_effects.yaml").read_text(encoding="utf-8"))


def scenario_of(case: Tree, owner: str, settings: Tree) -> str:
    """The settings of a library go to the client of `it`."""
    own = settings if owner in PRODUCTS else {"client": {"like": owner} | settings}
    scenario = json.loads(scenario_with(case.get("product", owner), merged(case["system"], {"it": own})))
    it = scenario["components"]["it"]
    scenario["components"]["it"] = {key: value for key, value in it.items() if value != "absent"}
    return json.dumps(scenario | {"expect": [case["expect"]]})


class Effects(unittest.TestCase):
    def assert_gives(self, scenario: str, bounds: str) -> None:
        low, _, high = bounds.partition("..")
        [found] = result_of(scenario)["expectations"]
        value = found["value"] / (1e9 if found["unit"] == "ns" else 1)
        self.assertTrue(float(low) <= value <= float(high or low), f"{found['text']}: {value}, expected {bounds}")

    def test_each_setting_has_its_effect(self) -> None:
        for name, case in TABLE.items():
            for owner, settings, bounds in case["rows"]:
                with self.subTest(name, owner=owner, settings=settings):
                    self.assert_gives(scenario_of(case, owner, settings), bounds)

    def test_the_socket_timeout_acts_with_each_database(self) -> None:
        databases = [name for name, product in PRODUCTS.items() if product["kind"] == "sql"]
        for name in [*databases, "absent"]:
            with self.subTest(name):
                case = merged(TABLE["slow_query"], {"system": {"it": {"like": name}}})
                self.assert_gives(scenario_of(case, "hikaricp", {"socketTimeout": "1s"}), "0")
                self.assert_gives(scenario_of(case, "hikaricp", {"socketTimeout": "3s"}), "1")

    def test_advice_for_nginx_has_no_active_check(self) -> None:
        case = {"system": {"duration": "10s"}, "expect": "error_rate(page) < 1%"}
        for name, has_checks in ("nginx", False), ("envoy", True):
            text = output_of(scenario_of(case, name, {}), "run", "--json", "--duration", "30s",
                             "--set", "run.trace=true",
                             "--set", "timeline=[{at: 2s, kill: 'web[0]', power_fails: true}]")
            text = " ".join(cause["advice"] for cause in json.loads(text)["causes"])
            self.assertEqual("it.check" in text, has_checks, text)


unittest.main()
