"""checked_answers.py NAPKIN: each promise accepts a right design, and names the flaw of each wrong one."""
import json
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

NAPKIN = sys.argv.pop(1)
FLAWS = {"missing", "stale", "false", "repeated", "unordered"}

USERS = """
napkin: 1
name: Checked answers
components:
  writers: {kind: clients, users: 5, arrivals: {poisson: 40/s}, calls: app.write, timeout: 200ms}
  readers: {kind: clients, users: 5, arrivals: {poisson: 40/s}, calls: app.read}
  app:
    kind: service
    on: {write: %s, read: %s}
  db: {kind: key_value, rows: 0, values: true}
  old: {kind: cache, ttl: 500ms, behind: {call: db.get}}
  numbers: {kind: counters}
  stock: {kind: counters, start: 8}
  lists: {kind: lists}
  graph: {kind: graph, users: 5, followers: 2}
  right: {kind: checker, writes: [writers.write], %s}
run: {seed: 1, duration: 3s}
expect: [wrong_answers(right) == 0]
"""
READS = "reads: [readers.read], "
# A tenth of the writes time out before they take effect, and a tenth afterwards.
LATE = "{branch: [{share: 10%, steps: [{wait: 300ms}]}, {share: 90%, steps: []}]}"


def returning(call: str) -> str:
    return "[{%s, as: got, not_found: [{return: not_found}]}, {return: ok, value: got}]" % call


def uncertain(step: str) -> str:
    return f"[{LATE}, {step}, {LATE}]"


def napkin(command: str, text: str, *settings: str) -> subprocess.CompletedProcess[str]:
    with tempfile.TemporaryDirectory() as folder:
        pathlib.Path(folder, "test.yaml").write_text(text)
        arguments = [word for setting in settings for word in ("--set", setting)]
        return subprocess.run([NAPKIN, *command.split(), "test.yaml", *arguments], cwd=folder, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT)


class Promises(unittest.TestCase):
    def expect(self, flaws: set[str], write: str, read: str, terms: str, *settings: str) -> None:
        done = napkin("run -j 1 --json -q", USERS % (write, read, terms), *settings)
        self.assertEqual(set(re.findall(r"(\w+)_answers\(right\)", done.stdout)) & FLAWS, flaws, done.stdout[:600])
        self.assertEqual(json.loads(done.stdout)["expectations"][0]["verdict"], "missed" if flaws else "met")

    def test_latest(self) -> None:
        terms, put, get = READS + "promise: latest", "[{call: db.put}]", returning("call: db.get")
        self.expect(set(), uncertain("{call: db.put}"), get, terms)
        self.expect({"missing"}, "[]", get, terms)
        self.expect({"false"}, put, "[{return: ok, value: 7}]", terms)
        self.expect({"stale"}, put, "[{return: ok, value: 7}]", terms + ", existing: true")
        self.expect({"missing"}, put, "[{return: conflict}]", terms)
        self.expect({"false"}, "[{call: db.put}, {return: conflict}]", get, terms)
        self.expect({"stale"}, put, returning("call: old.get"), terms + ", stale_for: 100ms")
        self.expect(set(), put, returning("call: old.get"), terms + ", stale_for: 510ms")

    def test_an_excused_outage_delays_only_the_writes_that_become_due_in_it(self) -> None:
        terms, get = READS + "promise: count, stale_for: 100ms", returning("call: numbers.read")
        slow = "[{respond: ok}, {branch: [{when: now < 1s, steps: []}, " \
               "{when: now < 2s, steps: [{wait: 2s - now}]}]}, {call: numbers.add}]"
        self.expect({"missing"}, slow, get, terms)
        self.expect(set(), slow, get, terms + ", excused: {at: 1s, for: 1100ms}")
        self.expect({"missing"}, slow, get, terms + ", excused: {at: 1s, for: 700ms}")
        self.expect({"missing"}, "[]", get, terms + ", excused: {at: 1s, for: 1min}")

    def test_values_that_expire(self) -> None:
        terms, get = READS + "promise: latest, write_value: none, lasts: ", returning("call: old.get")
        cache = "components.old={kind: cache, ttl: 100ms}"
        self.expect(set(), "[{call: old.put}]", get, terms + "100ms", cache)
        self.expect({"missing"}, "[{call: old.put}]", get, terms + "200ms", cache)
        self.expect({"stale"}, "[{call: old.put}]", get, terms + "50ms", cache)

    def test_items_that_expire(self) -> None:
        terms = READS + "promise: items, write_value: key, stale_for: 5ms, lasts: "
        for flaws, lasts in [(set(), "1s"), ({"missing"}, "2s"), ({"stale"}, "500ms")]:
            self.expect(flaws, "[{call: old.beat}]", returning("call: old.online"), terms + lasts,
                        "components.old={kind: presence, timeout: 1s}", "components.writers.arrivals.poisson=3/s")

    def test_names(self) -> None:
        terms, get = READS + "promise: names", returning("call: db.get")
        name = "[{call: numbers.add, key: 0, as: n}, {call: db.put, key: n, value: key}, {return: ok, value: n}]"
        self.expect(set(), name, get, terms)
        self.expect({"repeated"}, name, get, terms + ", stable: true")
        self.expect({"missing"}, name.replace("db.put", "old.delete"), get, terms)
        self.expect({"false"}, name.replace("value: key", "value: key + 1"), get, terms)
        self.expect({"repeated"}, "[{return: ok, value: 1}]", get, "promise: names")

    def test_names_that_contain_their_keys(self) -> None:
        same, keys = "[{return: ok, value: key}]", "components.writers.key={uniform: {low: 1k, high: 2k}}"
        self.expect(set(), same, same, READS + "promise: names, names_below: 2k", keys)
        self.expect({"false"}, same, same, READS + "promise: names, names_below: 1k", keys)

    def test_refused_writes(self) -> None:
        write = "[{branch: [{share: 50%, steps: [{return: conflict}]}, {share: 50%, steps: [{call: db.put}]}]}]"
        terms, get = READS + "promise: latest", returning("call: db.get")
        self.expect(set(), write, get, terms)
        self.expect({"missing"}, write, get, terms + ", accepts_all: true")
        self.expect(set(), uncertain("{call: db.put}"), get, terms + ", accepts_all: true")

    def test_rate(self) -> None:
        terms = "promise: rate, limit: 10"
        flood = "components.writers.arrivals={poisson: 400/s, spikes: [{at: 0s, for: 800ms, times: 0}]}"
        take = "{call: old.take, on: {rate_limited: [{return: rate_limited}]}}"
        for flaws, keys in [(set(), "limit: 10, algorithm: " + name) for name in
                            ("token_bucket", "gcra", "sliding_window_log", "sliding_window_counter")] + [
                ({"false"}, "limit: 10, algorithm: fixed_window"), ({"false"}, "limit: 12"), ({"missing"}, "limit: 7")]:
            with self.subTest(keys):
                self.expect(flaws, f"[{take}]", "[]", terms, flood, f"components.old={{kind: limits, {keys}}}")
        self.expect(set(), uncertain(take), "[]", terms, flood, "components.old={kind: limits, limit: 10}")
        self.expect(set(), f"[{take}]", "[]", terms + ", per: 500ms", flood,
                    "components.old={kind: limits, limit: 10, per: 500ms}")

    def test_items(self) -> None:
        terms, add = READS + "promise: items", "[{call: lists.add}]"
        self.expect(set(), uncertain("{call: lists.add}"), returning("call: lists.newest"), terms + ", in_order: true")
        self.expect({"missing"}, add, returning("call: lists.newest, first: 3"), terms)
        self.expect(set(), add, returning("call: lists.newest, first: 3"), terms + ", newest: 3")
        self.expect({"missing"}, add, returning("call: lists.newest, first: 2"), terms + ", newest: 3")
        self.expect({"false"}, add, returning("call: lists.newest, keys: [0, 1, 2, 3, 4]"), terms)
        oldest_first = "components.lists={kind: inboxes}"
        fetch = returning("call: lists.fetch, value: 0")
        self.expect(set(), add, fetch, terms, oldest_first)
        self.expect({"unordered"}, add, fetch, terms + ", in_order: true", oldest_first)
        self.expect({"missing"}, add, fetch.replace("value: 0", "value: 0, first: 3"), terms + ", newest: 3",
                    oldest_first)

    def test_items_of_followed_authors_with_ids_from_the_system(self) -> None:
        terms = READS + "promise: items, write_value: reply, via: graph.following"
        post = uncertain("{call: numbers.add, key: 0, as: n}, {call: lists.add, value: n}")[:-1]
        post += ", {return: ok, value: n}]"
        read = "[{call: graph.following, as: all}, " + returning("call: lists.newest, keys: all")[1:]
        self.expect(set(), post, read, terms)
        self.expect({"missing"}, post.replace("lists.add", "old.delete"), read, terms)

    def test_count(self) -> None:
        terms, read = READS + "promise: count", returning("call: numbers.read")
        self.expect(set(), uncertain("{call: numbers.add}"), read, terms)
        self.expect({"missing"}, "[]", read, terms)
        twice = "[{call: numbers.add}, {call: numbers.add}]"
        self.expect({"false"}, twice, read, terms)
        self.expect(set(), twice, read, terms + ", each: 2")

    def test_once(self) -> None:
        terms, take = READS + "promise: once, stale_for: 1.5s, in_order: true", returning("call: lists.take")
        self.expect(set(), uncertain("{call: lists.add}"), take, terms)
        self.expect({"repeated"}, "[{call: lists.add}]", returning("call: lists.newest"), terms)
        self.expect({"missing"}, "[]", take, terms)
        self.expect({"false", "missing"}, "[{call: lists.add, value: value + 1k}]", take, terms)
        self.expect({"unordered"}, f"[{{respond: ok}}, {LATE}, {{call: lists.add}}]", take, terms)

    def test_pushed_messages_that_arrive_before_their_acknowledgement(self) -> None:
        terms = "reads: [readers.deliver], promise: once, stale_for: 1s, write_value: reply"
        push = "[{call: numbers.add, key: 0, as: n}, PUSH, " + LATE + ", {return: ok, value: n}]"
        deliver = "{call: readers.deliver, value: n}"
        self.expect(set(), push.replace("PUSH", deliver), "[]", terms)
        self.expect({"repeated"}, push.replace("PUSH", f"{deliver}, {deliver}"), "[]", terms)

    def test_stock(self) -> None:
        self.expect(set(), uncertain("{call: stock.take}"), "[]", "promise: stock, start: 8")
        self.expect({"false"}, "[{call: stock.take}]", "[]", "promise: stock, start: 7")
        self.expect({"missing"}, "[{call: stock.take}]", "[]", "promise: stock, start: 12")

    def test_nothing_checked_is_not_met(self) -> None:
        for write, read in [("[{fail: unavailable}]", "[{return: not_found}]"), ("[]", "[{fail: unavailable}]")]:
            done = napkin("run -j 1", USERS % (write, read, READS + "promise: latest"))
            self.assertEqual(done.returncode, 3, done.stdout)
            self.assertIn("checked nothing", done.stdout)

    def test_wrong_answers_are_a_miss_unless_the_scenario_allows_them(self) -> None:
        stale = USERS % ("[{call: db.put}]", returning("call: old.get"), READS + "promise: latest, stale_for: 100ms")
        other = "expect=[failed(write) == 0]"
        claim = "claims=[{says: fresh, from: us, measure: wrong_answers(right), is: at_most, value: 0, known: refuted}]"
        for status, command, *settings in [(1, "run", "expect=[]"), (1, "check", other), (0, "run", other, claim),
                                           (0, "run", "expect=[stale_answers(right) > 0]"),
                                           (1, "run", "expect=[missing_answers(right) == 0]"),
                                           (0, "run", other, "components.right.stale_for=510ms")]:
            with self.subTest(settings):
                done = napkin(command + " -j 1", stale, *settings)
                self.assertEqual(done.returncode, status, done.stdout)
                self.assertEqual("MISSED  wrong_answers(right) is" in done.stdout, status == 1, done.stdout)

    def test_mistakes_have_hints(self) -> None:
        for terms, hint in [("reads: [app.read], promise: latest", "write readers.read"),
                            ("reads: [readers.raed], promise: latest", '"read"'),
                            (READS + "promise: items, via: lists.newest", "kind graph"),
                            (READS + "promise: once", "write stale_for"),
                            ("promise: count", "write reads"),
                            (READS + "promise: latest, belongs_to: user", '"users"')]:
            done = napkin("validate", USERS % ("[]", "[]", terms))
            self.assertEqual(done.returncode, 2, done.stdout)
            self.assertIn(hint, done.stdout)


class Outsiders(unittest.TestCase):
    SCENARIO = """
napkin: 1
name: Outsiders
components:
  people: {kind: clients, arrivals: {poisson: 100/s}, calls: browser.open}
  browser: {kind: service, belongs_to: users, on: {open: [{work: 20ms}, {call: web.page}]}}
  web: {kind: service, replicas: 2, on: {page: [{work: 1ms}, {publish: truth.add}]}}
  truth: {kind: counters, belongs_to: test}
run: {seed: 1, duration: 2s}
expect: [completed(truth.add) > 0]
"""

    def test_they_are_in_no_bill_limit_or_picture(self) -> None:
        for command in ["estimate", "graph --format mermaid"]:
            done = napkin(command, self.SCENARIO)
            self.assertIn("web", done.stdout)
            self.assertNotRegex(done.stdout, "browser|truth")
            self.assertIn("browser", napkin(command, self.SCENARIO, "components.browser.belongs_to=system").stdout)

    def test_they_run_as_before(self) -> None:
        marked, plain = (json.loads(napkin("run -j 1 --json -q", self.SCENARIO, *settings).stdout)
                         for settings in ([], ["components.browser.belongs_to=system"]))
        self.assertEqual(marked["fingerprint"], plain["fingerprint"])
        self.assertEqual([one["name"] for one in marked["components"]], ["people", "web"])

    def test_a_full_one_gets_a_warning(self) -> None:
        done = napkin("run -j 1", self.SCENARIO, "components.browser.cores=1")
        self.assertIn("browser is outside of the system", done.stdout)


unittest.main()
