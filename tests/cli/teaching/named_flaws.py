"""named_flaws.py NAPKIN: the judge finds the flaws of the designs in flawed/, names them, and leads to a pass."""
import json
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import yaml

NAPKIN = Path(sys.argv.pop(1)).resolve()
HERE = Path(__file__).resolve().parent
VIEWS, SAVES = 23_000, 2_300  # in a second of the peak of millions
WEB_CORES = VIEWS * 0.002 + SAVES * 0.004


class WithDesigns(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.folder = shutil.copytree(HERE / "flawed", Path(scratch.name, "designs"))

    def napkin(self, *words):
        done = subprocess.run([NAPKIN, *words], cwd=self.folder, capture_output=True, encoding="utf-8", timeout=300,
                              check=False)
        self.assertIn(done.returncode, (0, 1), done.stdout + done.stderr)
        return done.stdout

    def rounds(self, design, *options):
        """With a table, the judge writes no replays."""
        [verdict] = json.loads(self.napkin("judge", f"{design}.yaml", "--csv", "table.csv", "--json", "-j1", *options))
        return verdict["rounds"]

    def lost(self, design, name, *options, hints=1):
        [judged] = self.rounds(design, "--round", name, f"--hint={hints}", *options)
        self.assertEqual(judged["verdict"], "missed", judged["text"])
        return judged

    def wins(self, design, name, *options):
        [judged] = self.rounds(design, "--round", name, *options)
        self.assertEqual(judged["verdict"], "met", judged["text"])


class RealSize(WithDesigns):
    def assert_busiest(self, judged, component, busy):
        load = judged["real_loads"][0]
        self.assertEqual((load["component"], load["resource"]), (component, "cores"))
        self.assertAlmostEqual(load["busy"], busy, delta=0.05 * busy)

    def test_the_store_gets_the_misses_of_a_lost_cache(self):
        judged = self.lost("one_cache", "parts")
        self.assert_busiest(judged, "db", (VIEWS * 0.001 + SAVES * 0.002) / 16)
        self.assertIn("Without cache", judged["text"])
        self.assertIn("lost cache server", judged["hints"][0])

    def test_two_zones_carry_the_peak(self):
        judged = self.lost("five_servers", "zone")
        self.assert_busiest(judged, "web", WEB_CORES / 48)
        self.assertIn("servers that remain", judged["hints"][0])
        self.wins("five_servers", "zone", "--set=web.replicas=6")

    def test_random_bits_repeat_within_ten_years(self):
        judged = self.lost("time_and_random", "years")
        self.assertIn("An id was given out twice", judged["text"])
        self.assertIn("Random bits", judged["hints"][0])

    def test_codes_repeat_however_they_are_drawn(self):
        for design in "drawn_letters", "long_random_codes", "two_draws":
            self.assertIn("found wrong answers", self.lost(design, "years")["text"])

    def test_a_bloom_filter_needs_room_for_the_story(self):
        judged = self.lost("small_bloom", "peak")
        self.assertRegex(judged["text"], "seen would be full after .* expected")
        self.assertIn("seen has room", judged["hints"][0])

    def test_a_saturated_run_is_not_multiplied(self):
        self.napkin("init", "start", "--question", "millions")
        self.assert_busiest(self.lost("start", "peak"), "web", WEB_CORES)
        lines = json.loads(self.napkin("estimate", "start.yaml", "--json"))["lines"]
        self.assertEqual([round(one["value"]) for one in lines if one["name"] == "busy"], [55])


class Words(WithDesigns):
    def test_a_check_has_its_sentence_and_its_hint_in_each_round(self):
        for design, name, says, hint in (("uuids", "answers", "A later id was smaller", "Random ids"),
                                         ("uuids", "power", "A later id was smaller", "Random ids"),
                                         ("weekly_trie", "parts", "was not suggested in time", "once a week"),
                                         ("rude", "peak", "Sites got too short a pause", "needs a pause")):
            with self.subTest(design=design, round=name):
                judged = self.lost(design, name)
                self.assertIn(says, judged["text"])
                self.assertNotIn("unavailable", " ".join([judged["text"], *judged["story"]]))
                self.assertIn(hint, judged["hints"][0])

    def test_a_flaw_is_told_once(self):
        text = " ".join(self.napkin("judge", "uuids.yaml", "-j1").split())
        self.assertEqual(text.count("A later id was smaller"), 1, text)
        self.assertEqual(text.count('The same flaw as in "Right answers"'), 7, text)

    def test_the_same_flaw_says_if_it_needs_more(self):
        # One of two servers gets twice the load, but may then be 100% busy instead of 80%.
        text = " ".join(self.napkin("judge", "five_servers.yaml", "--set=web.replicas=2", "-j1").split())
        self.assertIn("but this round needs 1.6 times as much", text)

    def test_late_work_is_blamed_on_the_full_part(self):
        hints = self.lost("gives_up", "peak", "--set=jobs.consumers[0].workers=1")["hints"]
        self.assertRegex(hints[0], "a part is full.* jobs.workers is overloaded")

    def test_no_hint_introduces_a_kind_that_the_design_has(self):
        (self.folder / "counter.yaml").write_text(COUNTER % "{work: 1ms}", encoding="utf-8")
        for kind, hint in ("lists", "The kind lists"), ("counters", "no hint that fits"):
            question = LIKES.replace("title: A day,", f"title: A day, hints: [The kind {kind} would help.],")
            (self.folder / "likes.yaml").write_text(question, encoding="utf-8")
            self.assertIn(hint, self.lost("counter", "day")["hints"][0])

    def test_the_hints_name_the_missing_parts(self):
        hints = self.lost("second_step", "three_million", hints=20)["hints"]
        self.assertIn("with a balancer", hints[0])
        self.assertIn("to a database", hints[1])
        self.assertRegex(hints[-1], "lacks .*balancer")

    def test_a_teacher_can_keep_change_or_remove_the_checks(self):
        shutil.copytree(HERE.parents[2] / "scenarios/questions", self.folder / "questions")
        own = "napkin: 1\nextends: questions/ids.yaml\nrounds: {answers: {hints: [Of the round.]}}\n"
        for change, hint in (("", "Random ids"), ("checks: null", "Of the round."),
                             ("edition_2: {checks: {random_ids: {hints: [Of the check.]}}}", "Of the check."),
                             ("edition_2: {checks: null}", "Of the round.")):
            with self.subTest(change):
                (self.folder / "own.yaml").write_text(own + change, encoding="utf-8")
                self.assertIn(hint, self.lost("uuids", "answers", "--question=own.yaml")["hints"][0])


LIKES = """napkin: 1
name: Likes
story: Count the likes of 20 posts. No confirmed like is lost.
operations: {like: {about: Adds one., work: 2ms}, count: {about: Reads the sum., work: 1ms}}
components:
  fans: {kind: clients, users: 20, arrivals: {poisson: 50/s}, calls: design.like}
  readers: {kind: clients, users: 20, arrivals: {poisson: 50/s}, calls: design.count}
  sums: {kind: checker, promise: count, writes: [fans.like], reads: [readers.count]}
run: {duration: 3s}
rounds: {day: {title: A day, expect: [error_rate(like) < 20%, wrong_answers(sums) == 0]}}
budget: $500
"""
COUNTER = """napkin: 1
answers: likes.yaml
entry: web
components:
  web: {kind: service, on: {like: [%s], count: [{call: likes.read, as: sum}, {return: ok, value: sum}]}}
  likes: {kind: counters}
"""


class Outages(WithDesigns):
    def test_the_first_hint_names_the_step(self):
        for design, name, hint in (
                ("assume_paid", "away", r"bank.charge fails, shop.pay goes on .* ignore_failure \(line 13\)"),
                ("buyer_as_key", "answers", "a buyer makes several"),
                ("gives_up", "away", r"jobs gives a message for sender.send up after its attempts \(line 20\)"),
                ("no_backoff", "away", "after a pause of 0s, because of its retry_delay"),
                ("fail_closed", "away", "buckets.take fails, gate.allow answers rate_limited, because of otherwise"),
                ("confirm_first", "away", "web.create replies with respond .* before db.write"),
                ("ack_first", "parts", "sender.send replies with respond .* before provider.send"),
                ("one_bucket", "day", "buckets.take with a constant key"),
                ("error_is_sold_out", "away", "shop.buy answers conflict, because of otherwise"),
                ("sell_blind", "away", "stock.take fails, shop.buy goes on")):
            with self.subTest(design):
                self.assertRegex(self.lost(design, name)["hints"][0], hint)

    def test_a_check_does_not_guess_another_flaw_than_the_step(self):
        self.assertIn("More pieces were sold", self.lost("sell_blind", "parts")["text"])

    def test_data_that_only_a_cache_has_is_missed_with_any_seed(self):
        for seed in "234":
            self.assertIn("found nothing", self.lost("confirm_first", "away", "--seed", seed)["text"])

    def test_an_hour_of_attempts_or_a_queue_of_dead_letters_is_enough(self):
        consumer = "--set=jobs.consumers[0]."
        self.lost("gives_up", "away", consumer + "attempts=7000")  # 59 minutes
        self.wins("gives_up", "away", consumer + "attempts=7300")
        self.lost("gives_up", "away", consumer + "attempts=7300", "--set=jobs.retention=30min")
        self.wins("gives_up", "away", consumer + "dead_letters=parked.publish", "--set=components.parked={kind: queue}")

    def test_a_limiter_may_let_requests_pass_while_its_store_is_away(self):
        self.wins("fail_closed", "away", "--set=gate.on.allow[0].otherwise=[{return: ok}]")

    def names_of_rounds(self, question, step, *options):
        (self.folder / "likes.yaml").write_text(question, encoding="utf-8")
        (self.folder / "counter.yaml").write_text(COUNTER % step, encoding="utf-8")
        return {one["name"]: one["verdict"] for one in self.rounds("counter", *options)}

    def test_a_question_of_a_teacher_has_the_round_if_it_asks_for_it(self):
        without = {"day": "met", "budget": "met"}
        asks = LIKES + "edition_2: {rounds: {away: {}}}"
        self.assertEqual(self.names_of_rounds(asks, "{call: likes.add}"), without | {"away": "met"})
        hasty = "{call: likes.add, retry: {retries: 500, backoff: immediate}}"
        self.assertEqual(self.names_of_rounds(asks, hasty), without | {"away": "missed"})
        careless = "{call: likes.add, on: {time_out: [{return: ok}]}}"
        self.assertEqual(self.names_of_rounds(asks, careless), without | {"away": "missed"})
        self.assertIn("ends with time_out", self.lost("counter", "away")["hints"][0])
        self.assertIn("away", self.names_of_rounds(LIKES.replace("rounds: {", "rounds: {away: {}, "), careless))
        for edition in "", "edition_2: {}", "edition_2: {rounds: {away: null}}":
            self.assertEqual(self.names_of_rounds(LIKES + edition, careless), without, edition)

    def mistake_of(self, *options):
        done = subprocess.run([NAPKIN, "judge", "counter.yaml", *options], cwd=self.folder, capture_output=True,
                              encoding="utf-8", timeout=300, check=False)
        self.assertEqual(done.returncode, 2, done.stdout + done.stderr)
        return done.stderr

    def test_a_question_of_a_teacher_gets_nothing_from_the_questions_in_the_program(self):
        """These change with each release, so it can extend only a copy."""
        (self.folder / "counter.yaml").write_text(COUNTER % "{call: likes.add}", encoding="utf-8")
        (self.folder / "likes.yaml").write_text("napkin: 1\nextends: questions/chat.yaml\nedition_2: {}", "utf-8")
        self.assertIn('there is no file "questions/chat.yaml"', self.mistake_of())

        (self.folder / "questions").mkdir()
        (self.folder / "questions/chat.yaml").write_text(LIKES + "edition_2: {}", encoding="utf-8")
        self.assertEqual([one["name"] for one in self.rounds("counter")], ["day", "budget"])
        for kind in "inboxes", "presence", "mobile_push":
            self.assertRegex(self.mistake_of(f"--set=components.more={{kind: {kind}}}"), f"allow.*{kind}|{kind}.*allow")


def follow(hint, design):
    """Edits the design as a hint says, and knows nothing else of the verdict."""
    parts = design["components"]
    web = parts["web"]
    if found := re.match("With (.*), the design wins", hint):
        for name, key, value in re.findall(r"(\w+)\.(\w+)=(\w+)", found[1]):
            parts[name][key] = value
    elif "several replicas, with a balancer" in hint:
        web["replicas"] = 3
        parts["front"] = {"kind": "balancer", "to": ["web.view", "web.save"]}
        design["entry"] = "front"
    elif re.search("a database.*such as sql", hint):
        del web["holds"]
        parts["pages"] = {"kind": "sql"}
        web["on"]["save"][0]["call"], web["on"]["view"][0]["call"] = "pages.write", "pages.read"
    elif found := re.match(r"Let the views call get of this part: (.*)\.", hint):
        parts["popular"] = yaml.safe_load(found[1])
        web["on"]["view"][0]["call"] = "popular.get"
    elif "Each part needs a second server" in hint:
        for part in parts.values():
            part.setdefault("replicas", 2)
    elif found := re.match(r"A store needs replicas: (\d) and replication: (\w+)", hint):
        parts["pages"].update(replicas=found[1], replication=found[2])


class Beginner(WithDesigns):
    def test_the_hints_lead_from_one_server_to_a_pass(self):
        self.napkin("init", "mine", "--question", "millions")
        file = self.folder / "mine.yaml"
        design = yaml.load(file.read_text(encoding="utf-8"), Loader=yaml.BaseLoader)  # `on` stays a word
        for _ in range(15):
            lost = next((one for one in self.rounds("mine") if one["verdict"] != "met"), None)
            if lost is None:
                return
            before = yaml.dump(design)
            for count in range(1, lost["hint_count"] + 1):
                hint = self.lost("mine", lost["name"], hints=count)["hints"][-1]
                print(f"{lost['name']}: {hint}", flush=True)
                follow(hint, design)
                if yaml.dump(design) != before:
                    break
            else:
                self.fail(f"No hint helps with: {lost['text']}\n{before}")
            file.write_text(yaml.dump(design).replace("'", ""), encoding="utf-8")
        self.fail("The hints do not end")


unittest.main()
