"""All commands judge a design as `check` does, except where the table of verdicts in the manual says otherwise."""

import json
import pathlib
import subprocess
import unittest

from scenario_case import NAPKIN, Case

STUDY = pathlib.Path(__file__).resolve().parent / "small_designs"


def design(name):
    """A design of the recorded answers, without the lines that `Case` adds."""
    lines = (STUDY / f"{name}.yaml").read_text().splitlines(keepends=True)
    return "".join(line for line in lines if not line.startswith(("napkin:", "name:")))


class Commands(Case):
    def answer(self, status, command, scenario, *settings):
        words = command.split() if isinstance(command, str) else command
        return json.loads(self.napkin(status, [*words, "--json"], scenario, *settings))

    def run_program(self, *words):
        return subprocess.run([NAPKIN, *words, "-q", "-j1"], cwd=self.folder, capture_output=True, text=True,
                              timeout=120, check=False)

    def against_base(self, status, base, changed):
        """The rows of compare --base that do not pass."""
        (self.folder / "x.yaml").write_text("napkin: 1\nname: Test\n" + base)
        for words in (["init", "-q"], ["add", "x.yaml"], ["commit", "-q", "--allow-empty", "-m", "base"]):
            subprocess.run(["git", "-c", "user.name=test", "-c", "user.email=test@example.org", *words],
                           cwd=self.folder, check=True)
        (self.folder / "x.yaml").write_text("napkin: 1\nname: Test\n" + changed)
        done = self.run_program("compare", "--base", "HEAD", "x.yaml", "--json")
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return {row["name"]: row["verdict"] for row in json.loads(done.stdout)["designs"][0]["rows"]
                if row["verdict"] != "passed"}


class Overload(Commands):
    def test_run_treats_it_as_check_does(self):
        self.assertIn("INCONCLUSIVE web is overloaded at the end", self.napkin(3, "run", design("overload")))
        self.napkin(0, "run", design("overload"), "expect=[p99(view) > 1s]")

    def test_a_run_without_objectives_only_looks(self):
        self.napkin(0, "run", design("overload"), "expect=[]")
        self.napkin(3, "check", design("overload"), "expect=[]")

    def test_why_gives_a_remedy_that_check_passes(self):
        remedies = self.answer(3, "why", design("overload"))["explained"][0]["remedies"]
        self.assertTrue(remedies)
        for remedy in remedies:
            self.napkin(0, "check", design("overload"), *remedy["settings"])


class LaterMiss(Commands):
    def test_sweep_sees_it_and_accepts_an_intended_limiter(self):
        for name, verdict in (("cron", "missed"), ("limiter", "met")):
            points = self.answer(0, "sweep --vary run.seed=1,2 --force", design(name))["points"]
            self.assertEqual([one["verdict"] for one in points], 2 * [verdict])

    def test_a_pull_request_fails_only_if_it_is_new(self):
        harmless = design("cron").replace("wait: 15s", "wait: 15ms")
        self.assertEqual(self.against_base(3, harmless, design("cron")), {"objective p99(view) < 100ms": "undecided"})
        changed = design("cron").replace("timeout: 60s", "timeout: 70s")
        self.assertEqual(self.against_base(0, design("cron"), changed), {})

    def test_why_explains_it_in_the_longer_run(self):
        answer = self.answer(3, "why", design("quota"))
        self.assertTrue(answer["longer_run"][0].startswith("run.duration="))
        self.assertEqual(answer["explained"][0]["cause"]["component"], "gate")

    def test_survive_does_not_blame_the_fault(self):
        for name in ("quota", "cron"):
            answer = self.answer(1, ["plan", "--survive", "any 1 of web"], design(name))
            self.assertIn("view", answer["without_failure"])
            self.assertTrue(all(one["fails_anyway"] and one["verdict"] != "missed" for one in answer["cases"]))

    def test_survive_blames_a_fault_that_brings_it_about(self):
        # The job takes one core for 30 s in every 5 min. One server has no other core for its users.
        scenario = """
components:
  users: {kind: clients, arrivals: {poisson: 20/s}, calls: front.view, timeout: 60s}
  cron: {kind: clients, arrivals: {every: 5min}, calls: front.job, timeout: 90s}
  front: {kind: balancer, replicas: 2, to: [web.view, web.job], balance: least_connections, check: {every: 1s}}
  web: {kind: service, replicas: 2, cores: 1, on: {view: [{work: 1ms}], job: [{work: 30s}]}}
run: {duration: 30s}
expect: [p95(view) < 1s]
"""
        self.napkin(0, "check", scenario)
        answer = self.answer(1, ["plan", "--survive", "any 1 of web"], scenario)
        self.assertEqual(answer["without_failure"], "")
        self.assertIn("missed", [one["verdict"] for one in answer["cases"]])

    def test_a_move_does_not_pass_a_design_that_spends_its_quota(self):
        scenario = design("reshard").replace("calls: db.write}", """calls: gate.write}
  gate: {kind: limiter, algorithm: fixed_window, limit: 100k, per: 1d, to: [db.write]}""")
        self.assertIn("allowance of gate", self.napkin(1, "plan --move", scenario))
        self.napkin(0, "plan --move", scenario, "gate.limit=10M")


class RestOfAChange(Commands):
    SYSTEM = """
components:
  users: {kind: clients, arrivals: {constant: 30/s}, calls: db.write, timeout: 200ms}
  db: {kind: sql, replicas: 2, replication: sync}
run: {duration: 30s}
expect: [failed(write) < 60]
"""

    def test_a_count_includes_a_roll_that_began_in_the_run(self):
        # A synchronous store takes no write while one of its two servers starts: 2 x 10 s x 30/s.
        for when in ("at: 29900ms", "at: 29900ms, every: 1h"):
            roll = f"timeline=[{{{when}, do: db.roll, with: {{start_up: 10s}}}}]"
            self.assertIn("not for long", self.napkin(3, "check", self.SYSTEM, roll))
            self.napkin(0, "check", self.SYSTEM, roll, "expect=[failed(write) < 1000]")
            self.napkin(0, "check", self.SYSTEM, roll, "expect=['failed(write, 0s..30s) < 60']")

    def test_survive_does_not_blame_a_loss_for_the_failures_of_a_roll(self):
        system = """
components:
  users: {kind: clients, arrivals: {constant: 20/s}, calls: web.buy}
  web: {kind: service, replicas: 2, on: {buy: [{work: 2ms}, {call: db.write, timeout: 300ms}]}}
  db: {kind: sql, shards: 4, replicas: 1}
timeline: [{at: 17s, do: db.roll, with: {start_up: 15s}}]
run: {duration: 20s}
expect: [failed(buy) < 200]
"""
        answer = self.answer(1, "plan --survive web", system)
        self.assertIn("failed(buy) < 200: 300", answer["without_failure"])
        self.assertEqual({case["fails_anyway"] for case in answer["cases"]}, {True})


class Space(Commands):
    SYSTEM = """
machines: {box: {count: 4, vcpus: 2, memory: 14GB}}
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, calls: db.write}
  db: {kind: sql, like: redis_sentinel, machine: box}
planning: {data: {db: {size: 100GB}}}
run: {duration: 5s}
expect: [p50(write) < 1s]
"""
    DISK = SYSTEM.replace("like: redis_sentinel, machine: box", "shards: 4").replace("100GB", "100GB, room: 20GB")

    def test_data_must_fit_into_memory_in_each_command(self):
        for command in ("run", "check", "why", "plan --max load --effort 0"):
            self.assertIn("needs 100GB of memory, and has 14GB", self.napkin(1, command, self.SYSTEM), command)
        fits = self.SYSTEM.replace("100GB", "10GB")
        self.check(0, fits)
        self.assertEqual(self.against_base(1, fits, self.SYSTEM).get("objective enough space"), "failed")
        self.assertIn("needs 100GB of memory", self.napkin(0, "estimate", self.SYSTEM))

    def test_a_slice_has_the_verdict_of_the_whole_disks(self):  # each shard has 25 GB
        for command in ("run --force", "run --force --slice 1/4"):
            self.assertIn("needs 25GB of disk space", self.napkin(1, command, self.DISK))
            self.napkin(0, command, self.DISK, "planning.data.db.room=30GB")

    def test_a_cache_may_evict_and_a_scenario_may_be_about_the_failure(self):
        cache = self.SYSTEM.replace("kind: sql, like: redis_sentinel", "kind: cache, memory: 10GB").replace(
            "write", "put").replace("100GB", "100GB, in_memory: true")
        self.check(0, cache)
        self.check(1, cache, "db.evicts=false")
        self.check(0, self.SYSTEM, "expect=[p50(write) > 0s]")


class PartOfADay(Commands):
    # One server does 100/s. The run begins at night.
    SYSTEM = """
components:
  users: {kind: clients, arrivals: {daily: {peak: 300/s}}, calls: gate.view}
  gate: {kind: limiter, algorithm: fixed_window, limit: 1M, to: [web.view]}
  web: {kind: service, replicas: 2, cores: 1, on: {view: [{work: 10ms}]}}
  scaler: {kind: controller, watch: utilisation(web), keep: 60%, change: web.replicas, from: 2, to: 6}
run: {duration: 20s}
expect: [error_rate(view) < 1%]
"""

    def test_the_largest_fleet_must_carry_the_peak(self):
        self.napkin(0, "run", self.SYSTEM)
        for command in ("run", "check"):
            self.assertIn("the load of the day overloads web", self.napkin(3, command, self.SYSTEM, "scaler.to=2"))
        self.napkin(0, "run", self.SYSTEM, "scaler.to=2", "expect=['error_rate(view, 0s..20s) < 1%']")

    def test_a_quota_must_last_for_the_whole_days(self):
        # The mean is about 150/s, or 13M a day.
        self.assertIn("spends the allowance of gate",
                      self.napkin(3, "run", self.SYSTEM, "gate.per=1d", "gate.limit=10M"))
        self.napkin(0, "run", self.SYSTEM, "gate.per=1d", "gate.limit=20M")

    def test_the_survivors_of_a_fault_must_carry_the_peak(self):
        # The peak needs 1.4 servers. Whole days use 7.2M requests.
        system = "".join(line for line in self.SYSTEM.splitlines(keepends=True) if "scaler" not in line)
        fleet = ("users.arrivals.daily.peak=140/s", "expect=['error_rate(view, after 10s) < 1%']",
                 "web.readiness={every: 1s}", "gate.per=1d", "gate.limit=7.6M")
        self.napkin(0, "run", system, *fleet, 'timeline=[{at: 2s, kill: "web[0]", for: 3s}]')
        dies = 'timeline=[{at: 2s, kill: "web[0]"}]'
        self.assertIn("the load of the day overloads web", self.napkin(3, "run", system, *fleet, dies))
        self.napkin(0, "run", system, *fleet, dies, "web.replicas=3")
        # Only its own restart brings a server back.
        self.napkin(0, "run", system, *fleet, dies, 'timeline[+]={at: 4s, restart: "web[0]"}')
        self.napkin(3, "run", system, *fleet, dies, 'timeline[+]={at: 3s, kill: "web[1]"}',
                    'timeline[+]={at: 4s, restart: "web[1]"}')

    def test_a_pull_request_sees_the_headroom_of_a_daily_quota(self):
        # The busiest hours are above the rate of the quota, but whole days use about 77% and 90% of it.
        roomy = self.SYSTEM.replace("limit: 1M", "limit: 20M, per: 1d").replace("20s}", "5s}").replace(
            "peak: 300/s", "peak: 300/s, start: 12h")
        self.assertEqual(self.against_base(1, roomy, roomy.replace("20M", "17M")).get("headroom"), "failed")

    def test_a_fleet_that_is_nearly_full_at_the_peak_is_not_met(self):
        self.assertIn("nearly fills web",
                      self.napkin(3, "run", self.SYSTEM, "scaler.to=3", "users.arrivals.daily.peak=294/s"))

    def test_the_hour_of_the_run_does_not_decide_about_a_quota(self):
        # Half of the day at 10/s and half at 2/s use 518k requests, 80% of the quota. The peak alone would use 864k.
        system = """
components:
  users: {kind: clients, arrivals: {daily: {peak: 10/s, shape: SHAPE}}, calls: gate.pass}
  gate: {kind: limiter, limit: 648k, per: 1d}
run: {duration: 5min}
expect: [error_rate(pass) < 1%]
""".replace("SHAPE", str([1] * 12 + [5] * 12))
        for start in ("3h", "11h", "15h"):
            with self.subTest(start):
                hour = f"users.arrivals.daily.start={start}"
                self.napkin(0, "check", system, hour)
                self.assertIn("80% busy", self.napkin(0, "run", system, hour))
                self.assertRegex(self.napkin(0, "plan --max load --effort 0 -v", system, hour),
                                 r"the limit of gate \d+% 12[4-6]%")
                self.napkin(3, "check", system, hour, "gate.limit=480k")

    def test_a_limiter_may_cut_the_peak_within_the_objective(self):
        self.napkin(3, "run", self.SYSTEM, "gate.limit=200")
        self.napkin(0, "run", self.SYSTEM, "gate.limit=200", "expect=[error_rate(view) < 30%]")


class States(Commands):
    def test_the_survivor_of_a_fault_is_busy_and_full_in_its_own_state(self):
        # Two cores serve 667/s at 3 ms, and 70% of that is 467/s.
        answer = self.answer(0, "plan --max load", design("catalog"))
        web = answer["parts"][0]
        self.assertEqual((web["name"], web["state"]), ("web", "without web[0]"))
        self.assertAlmostEqual(web["full_at"], 667, delta=33)
        self.assertAlmostEqual(answer["advised_load"], 467, delta=15)
        self.assertRegex(self.napkin(0, "run", design("catalog")), r"web\[1\], 4[3-7]% busy without web\[0\]")
        self.assertIn("Without web[0], web is full at 670/s", self.napkin(0, "estimate", design("catalog")))

    def test_arithmetic_knows_a_lost_replica(self):
        scenario = """
components:
  users: {kind: clients, arrivals: {poisson: 160/s}, calls: db.read}
  db: {kind: sql, replicas: 3, cores: 1, read: 5ms, read_from: replicas}
timeline: [{at: 5s, kill: "db.shard[0].node[1]"}]
run: {duration: 40s}
expect: [p50(read) < 1s]
"""
        self.assertRegex(self.napkin(0, "estimate", scenario), r"Without db.shard\[0\].node\[1\], .* is full at 200/s")
        self.assertRegex(self.napkin(0, "run", scenario), r"(7[6-9]|8[0-4])% busy without")


class ScriptErrors(Commands):
    # The script needs a second server.
    SYSTEM = """
components:
  users: {kind: clients, arrivals: {constant: 20/s}, calls: front.get, timeout: 1s}
  front:
    kind: balancer
    to: [web.get]
    check: {every: 1s}
    balance: {script: "function pick(servers) return servers[1 + servers[2].in_flight % 2] end"}
  web: {kind: service, replicas: 2, on: {get: [{work: 1ms}]}}
run: {duration: 10s}
expect: [p50(get) < 50ms]
"""

    def test_check_goes_on_with_the_next_file(self):
        for name, replicas in (("a", 1), ("b", 2)):
            (self.folder / f"{name}.yaml").write_text(
                "napkin: 1\nname: Test" + self.SYSTEM.replace("replicas: 2", f"replicas: {replicas}"))
        done = self.run_program("check", "a.yaml", "b.yaml", "--json", "--junit", "all.xml")
        first, second = json.loads(done.stdout)["scenarios"]
        self.assertEqual((done.returncode, bool(first["error"]), second["verdict"]), (2, True, "met"))
        self.assertIn("b.yaml", (self.folder / "all.xml").read_text())

    def test_a_sweep_keeps_its_other_points(self):
        points = self.answer(2, "sweep --vary web.replicas=3,1,2", self.SYSTEM)["points"]
        self.assertEqual([(one["verdict"], "script_error" in one) for one in points],
                         [("met", False), ("", True), ("met", False)])

    def test_a_search_names_the_trial_and_goes_on(self):
        text = self.napkin(0, "plan --min cost --vary web.replicas=1..3", self.SYSTEM)
        self.assertIn("web.replicas=2", text.split(". ")[0])
        self.assertIn("The trial with web.replicas=1 has failed in a script", text)
        self.assertIn("The trial without web[0] has failed",
                      self.napkin(2, ["plan", "--survive", "any 1 of web"], self.SYSTEM))


unittest.main()
