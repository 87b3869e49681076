"""real_size.py NAPKIN: the judge's figures for the real size, against arithmetic and against runs."""
import functools
import json
import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

NAPKIN = Path(sys.argv.pop(1)).resolve()
IS_SAMPLE = "NAPKIN_SAMPLE" in os.environ
QUESTION = """napkin: 1
name: Notes
story: Keep notes.
operations: {save: {about: Saves one., terms: {key: note}, work: 1ms}, load: {about: Loads one., work: 1ms}}
params: {share: 1, right: [wrong_answers(kept) == 0, error_rate(load) < 50%]}
components:
  writers:
    {kind: clients, key: {uniform: {low: 0, high: 1G}}, arrivals: {constant: "{100/s * share}"}, calls: design.save}
  readers: {kind: clients, arrivals: {constant: "{400/s * share}"}, calls: design.load}
  kept: {kind: checker, promise: latest, pick: written, writes: [writers.save], reads: [readers.load]}
run: {duration: 5s, warm_up: 1s}
rounds:
  day: {title: A day, expect: "{right}"}
  crash:
    title: A crash
    lose: {of: the primary of the busiest store, at: 1500ms, lag: 300ms}
    run: {duration: 8s}
    expect: "{right}"
    hints: ["Write replicas: 2.", "Write replication: semi_sync."]
budget: $100
edition_2:
  real: {keys: 100k, bytes: 1kB, data: {of: save, items: 10G, keys: 1M}}
  rounds:
    peak: {title: The peak, times: 20, expect: "{right}"}
    years: {title: Years, years: true, expect: "{right}"}
    whole: {title: All of it, follow_up: true, times: 1, params: {share: 20}, run: {duration: 2s}, expect: "{right}"}
  budget: $4000
  par: $3000
"""
ANSWER = """napkin: 1
answers: notes.yaml
entry: web
components:
  web:
    kind: service
    replicas: 5
    on:
      save: [{call: rows.write}]
      load: [{call: rows.read, as: note, not_found: [{return: not_found}]}, {return: ok, value: note}]
  rows: {kind: sql, like: mysql, shards: 5, replicas: 2, replication: semi_sync}
"""


@functools.cache
def run(text, command, *options):
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "notes.yaml").write_text(QUESTION, encoding="utf-8")
        Path(folder, "it.yaml").write_text(text, encoding="utf-8")
        return subprocess.run([NAPKIN, command, "it.yaml", *options], cwd=folder, capture_output=True,
                              encoding="utf-8", timeout=300, check=False)


class RealSize(unittest.TestCase):
    def napkin(self, status, text, command, *options):
        done = run(text, command, *options)
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return done.stderr if status == 2 else done.stdout

    def round(self, status, name, answer=ANSWER, with_hints=False):
        hints = ["--hint=5"] if with_hints else []  # the last hint needs a search
        return json.loads(self.napkin(status, answer, "judge", "--round", name, "--json", *hints))["rounds"][0]

    def cores(self, judged):
        return {one["component"]: one["busy"] for one in judged["real_loads"] if one["resource"] == "cores"}

    def test_the_load_is_that_of_arithmetic_and_of_a_run_at_the_real_size(self):
        for name in ("peak", "whole"):
            busy = self.cores(self.round(0, name))
            self.assertAlmostEqual(busy["web"], 10_000 * 0.001 / 20, delta=0.025)
            self.assertAlmostEqual(busy["rows"], (8000 * 0.001 + 2000 * 0.002) / 20, delta=0.05)
        fewer = self.round(1, "peak", ANSWER.replace("replicas: 5", "replicas: 3"))
        self.assertIn("web.cores would be 84% busy", fewer["text"])
        self.assertEqual(fewer["lines"][0]["components"], ["web"])

    def test_the_estimate_has_the_real_load_and_the_bill_of_the_judge(self):
        estimate = json.loads(self.napkin(0, ANSWER, "estimate", "--json"))
        lines = {(one["subject"], one["name"]): one["value"] for one in estimate["lines"]}
        self.assertEqual({name: lines[name, "busy"] for name in ("web", "rows")}, self.cores(self.round(0, "peak")))
        self.assertEqual(lines["web", "cores needed"], 15)  # 10 busy cores at 70%
        self.assertEqual(lines["rows", "stored"], 10e9 * 1000 * 2)
        judged = json.loads(self.napkin(0, ANSWER, "judge", "--round", "budget", "--json"))
        self.assertAlmostEqual(estimate["bill"]["total"], judged["cost"])
        self.assertIsNone(judged["rounds"][0]["lines"][0]["moment_ns"])

    def test_the_estimate_counts_misses_and_says_what_it_cannot_know(self):
        answer = ANSWER.replace("rows.read", "near.get") + "  near: {kind: cache, ttl: 1s, behind: {call: rows.read}}"
        lines = json.loads(self.napkin(0, answer, "estimate", "--json"))["lines"]
        self.assertEqual(self.cores({"real_loads": [{**one, "busy": one["value"]} for one in lines
                                                    if one["name"] == "busy"]}),
                         self.cores(self.round(0, "peak", answer)))
        self.assertIn("already fails", self.napkin(0, ANSWER.replace("value: note", "value: 1"), "estimate"))

    def test_an_answer_cannot_state_its_hit_ratio(self):
        answer = ANSWER + "  near: {kind: cache, hit_ratio: 99%}"
        self.assertIn("cannot state its hit ratio", self.napkin(2, answer, "judge"))

    def test_a_budget_leaves_the_estimate_its_arithmetic(self):
        whole = json.loads(self.napkin(0, ANSWER, "estimate", "--json"))
        stopped = json.loads(self.napkin(4, ANSWER, "estimate", "--json", "--max-events", "100"))
        lines = {(one["subject"], one["name"]): one["value"] for one in stopped["lines"]}
        self.assertEqual(lines["web", "cores needed"], 15)
        self.assertEqual(lines["rows", "stored"], 10e9 * 1000 * 2)
        self.assertEqual(stopped["bill"]["total"], whole["bill"]["total"])

    def test_the_lines_of_an_estimate_name_their_component(self):
        def owners(lines):
            return {one["subject"]: (one["component"], one.get("resource")) for one in lines}

        answer = json.loads(self.napkin(0, ANSWER, "estimate", "--json"))
        self.assertEqual(owners(answer["Load"])["the log of rows"], ("rows", "log"))
        self.assertEqual(owners(answer["Storage"]), {"rows": ("rows", None)})
        self.assertEqual(owners(answer["lines"])["total"], (None, None))
        self.assertEqual(owners(answer["bill"]["lines"]), {"web": ("web", None), "rows": ("rows", None)})
        shop = json.loads(self.napkin(0, """napkin: 1\nname: Shop\nmachines: {box: {type: m7g.large}}\ncomponents:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: web.view}
  web: {kind: service, requests: 10, on: {view: [{work: 2ms}]}}
  rows: {kind: sql, machine: box}
run: {duration: 1s}""", "estimate", "--json"))
        self.assertEqual(owners(shop["Load"]), {"web": ("web", "cores"), "web.requests": ("web", "requests")})
        self.assertEqual(owners(shop["bill"]["lines"]), {"web": ("web", None), "box": (None, None)})

    def test_the_estimate_calls_no_reference_overloaded(self):
        references = sorted(Path(__file__).resolve().parents[3].glob("scenarios/questions/*/real.yaml"))
        self.assertEqual(len(references), 14)
        for path in references[-1:] if IS_SAMPLE else references:
            lines = json.loads(subprocess.check_output([NAPKIN, "estimate", path, "--json"]))["lines"]
            self.assertLess(max(one["value"] for one in lines if one["name"] == "busy"), 1, path)

    def test_shards_do_not_share_the_work_of_one_key(self):
        answer = ANSWER.replace("save: [", "save: [{call: sums.add, key: 0}, ")
        lost = self.round(1, "peak", answer + "  sums: {kind: counters, like: redis, shards: 8}")
        self.assertAlmostEqual(self.cores(lost)["sums"], 2000 * 0.0005, delta=0.15)

    def test_the_hit_ratio_is_that_of_a_cache_with_the_keys_of_the_story(self):
        for keys in ("capacity: 2000", "ttl: 200ms"):
            cache = f"  front: {{kind: cache, {keys}, behind: {{call: rows.read}}}}\n"
            judged = self.round(0, "peak", ANSWER.replace("rows.read", "front.get") + cache)
            hits = judged["hit_ratios"][0]["ratio"]
            self.assertGreater(self.cores(judged)["rows"], (8000 * (1 - hits) * 0.001 + 2000 * 0.002) / 20)
            self.napkin(0, f"""napkin: 1\nname: Hits\ncomponents:\n{cache}
  users: {{kind: clients, arrivals: {{poisson: 10k/s}}, key: {{zipf: {{n: 100k, s: 1}}}}, calls: front.get}}
  rows: {{kind: service, on: {{read: [{{return: ok, value: 1}}]}}}}
run: {{duration: 5s, warm_up: 2s}}
expect: [hit_ratio(front) > {hits - 0.02:.1%}, hit_ratio(front) < {hits + 0.02:.1%}]""", "check")

    def test_the_disks_hold_all_years_and_a_product_costs_nothing(self):
        self.assertIn("5TB on each server", self.round(1, "years", ANSWER.replace("shards: 5", "shards: 2"))["text"])
        verdict = json.loads(self.napkin(0, ANSWER, "judge", "--json"))
        self.assertAlmostEqual(verdict["cost"], 60 * 0.0408 * 730 + 2e13 / 2**30 * 0.08, delta=1)
        self.assertNotIn("whole", [one["name"] for one in verdict["rounds"]])
        self.assertRegex(self.napkin(0, ANSWER, "judge"), r"(?s)scales.*par is \$3,000.*--round whole")

    def test_data_outlives_all_timers(self):
        forgets = ANSWER.replace("write}]", "write}, {respond: ok}, {wait: 1h}, {call: rows.write, value: 1}]")
        self.round(0, "day", forgets)
        self.assertIn("wrong answers", self.round(1, "years", forgets)["text"])

    def test_a_fault_finds_data_in_memory(self):
        answer = ANSWER.split("  rows:")[0].replace("replicas: 5", "holds: {rows: {kind: cache}}")
        answer = answer.replace("rows.write", "rows.put").replace("rows.read", "rows.get")
        lost = self.round(1, "crash", answer)
        self.assertEqual(lost["fault"], "web[0]")
        self.assertIn("users → web", lost["story"][0])
        self.assertEqual([one["text"] for one in lost["lines"]], [lost["text"], *lost["story"]])
        cause, request = lost["lines"][:2]
        self.assertEqual((cause["moment_ns"], cause["components"][0]), (1.5e9, "web"))
        self.assertIn(f"at {round(request['moment_ns'] / 1e6) / 1000:g}s went", request["text"])
        self.assertEqual(request["components"][:2], ["readers", "web"])
        self.assertIn("No store keeps", self.round(1, "years", answer)["text"])

    def test_no_hint_proposes_what_the_design_has(self):
        hints = self.round(1, "crash", ANSWER.replace("semi_sync", "async"), with_hints=True)["hints"]
        self.assertEqual(hints[0], "Write replication: semi_sync.")

    def test_the_last_hint_is_a_change_that_passes(self):
        for name, old, new in (("crash", "semi_sync", "async"), ("peak", "replicas: 5", "replicas: 2"),
                               ("years", "shards: 5", "shards: 2, cores: 8"),
                               ("budget", "replicas: 5", "replicas: 30"))[:1 if IS_SAMPLE else None]:
            with self.subTest(name):
                answer = ANSWER.replace(old, new)
                judged = self.round(1, name, answer, with_hints=True)
                self.assertEqual(len(judged["hints"]), judged["hint_count"])
                settings = re.findall(r"[\w.]+=\w+", judged["hints"][-1])
                self.napkin(0, answer, "judge", *[f"--set={one}" for one in settings])

    def test_the_last_hint_finds_a_component_with_the_name_of_a_section(self):
        answer = ANSWER.replace("shards: 5", "shards: 2, cores: 8").replace("rows", "links")
        self.assertIn("With components.links.shards=", self.round(1, "years", answer, with_hints=True)["hints"][-1])

    def test_no_hint_gives_redis_more_threads(self):
        answer = ANSWER.replace("save: [", "save: [{call: sums.add, key: 0}, ")
        lost = self.round(1, "peak", answer + "  sums: {kind: counters, like: redis}", with_hints=True)
        self.assertIn("found no setting", lost["hints"][-1])

    def test_the_report_of_a_round_that_is_lost_at_the_real_size_says_so(self):
        for name, old, new in (("peak", "replicas: 5", "replicas: 2"), ("years", "shards: 5", "shards: 2")):
            with self.subTest(name), tempfile.TemporaryDirectory() as out:
                text = self.napkin(1, ANSWER.replace(old, new), "judge", "--round", name, "--out", out, "--force")
                self.assertRegex(text, "real (web.cores|rows.space) <=")
                self.assertRegex(Path(out, name, "summary.txt").read_text("utf-8"), "^MISSED")

    def test_each_product_is_accepted(self):
        for product in ("mysql", "postgresql", "patroni", "rds_multi_az", "mongodb", "redis_sentinel", "redis_cluster"):
            with self.subTest(product):
                self.round(0, "day", ANSWER.replace("mysql, shards: 5, replicas: 2, replication: semi_sync", product))

    def test_each_queue_is_accepted(self):
        answer = ANSWER.replace("save: [", "note: [{work: 1us}]\n      save: [{call: jobs.publish}, ")
        for product in ("kafka", "rabbitmq", "nats", "sqs"):
            with self.subTest(product):
                queue = f"  jobs: {{kind: queue, like: {product}, consumers: [{{call: web.note}}]}}"
                self.round(0, "day", answer + queue)

    def test_names_do_not_collide(self):
        self.round(0, "day", ANSWER.replace("web", "readers").replace("rows", "save"))

    def test_each_answer_gets_the_full_test(self):
        self.assertEqual(self.round(0, "peak", ANSWER + "edition: 2"), self.round(0, "peak"))
        for edition in "1", "3", "[2]":
            self.assertRegex(self.napkin(2, ANSWER + "edition: " + edition, "judge"),
                             r"(?s)it.yaml:12:.*expected edition 2 or none.*remove edition")
        self.assertIn("remove edition", self.napkin(2, ANSWER, "judge", "--set", "edition=1"))
        self.assertIn("largest machine has 16", self.napkin(2, ANSWER, "judge", "--set", "web.cores=32"))

    def test_nested_loops_end_the_answer_after_one_round(self):
        loops = "save: [{for_each: 100k, as: i, steps: [{for_each: 100k, as: j, steps: [{set: {x: j}}]}]}, "
        rounds = json.loads(self.napkin(4, ANSWER.replace("save: [", loops), "judge", "--json"))["rounds"]
        self.assertEqual({one["text"] for one in rounds[1:]}, {"Not judged: stopped."})

    def test_a_reply_merges_lists(self):
        self.napkin(0, """napkin: 1\nname: Merge\ncomponents:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: web.sum}
  web:
    kind: service
    holds: {ids: {kind: lists}}
    on:
      merge:
        - {for_each_of: [1, 20, 4000], steps: [{call: ids.add, key: 1, value: item}]}
        - {for_each_of: [2, 300, 4000], steps: [{call: ids.add, key: 2, value: item}]}
        - {call: ids.newest, key: 1, as: one}
        - {call: ids.newest, key: 2, as: other}
        - {return: ok, keys: [one, other], first: 3}
      sum:
        - {call: web.merge, as: page}
        - {set: {total: 0}}
        - {for_each_of: page, steps: [{set: {total: total * 2 + item}}]}
        - branch: [{when: total == 16620, steps: []}, {steps: [{fail: unavailable}]}]
run: {duration: 1s}
expect: [failed(sum) == 0]""", "check")


unittest.main()
