"""outcomes.py NAPKIN [TEST...]: what scripts hear and tell, their slips, and the limits that must not stop them."""

import json
import pathlib
import sys
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "verdicts"))

from scenario_case import Case  # noqa: E402

FRONT = """
regions: {eu: {zones: 2}}
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: front.page}
  front: {kind: balancer, replicas: 2, to: [web.page], balance: {script: s.lua}, eject_for: 0s, timeout: 200ms}
  web: {kind: service, replicas: 4, cores: 1, on: {page: [{work: 10ms}]}}
run: {duration: 10s}
"""
GATE = """
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: gate.page}
  gate: {kind: limiter, limit: 10, to: [web.page], algorithm: {script: s.lua}}
  web: {kind: service, on: {page: [{wait: 95ms}]}}
run: {duration: 10s}
"""
QUOTA = """
components:
  users: {kind: clients, arrivals: {constant: 5k/s}, calls: quota.take}
  quota: {kind: limits, limit: 5, algorithm: {script: s.lua}}
run: {duration: 10ms}
"""
CACHE = """
components:
  users: {kind: clients, arrivals: {constant: 5k/s}, users: 10M, calls: memo.get}
  memo: {kind: cache, warm: empty, capacity: 10, policy: {script: s.lua}, behind: {call: rows.read}}
  rows: {kind: service, on: {read: []}}
run: {duration: 1s}
"""
FIRST = "function pick(servers) return servers[1] end\n"
LRU = """
local Node = {}
Node.__index = Node
local ends, nodes = {}, {}
ends.older, ends.newer = ends, ends
function insert(key)
  local node = setmetatable({key = key, older = ends.older, newer = ends}, Node)
  ends.older.newer, ends.older, nodes[key] = node, node, node
end
function remove(key)
  local node = nodes[key]
  node.older.newer, node.newer.older, nodes[key] = node.newer, node.older, nil
end
function victim() return ends.newer.key end
"""


class Scripts(Case):
    def result(self, scenario, script, *settings):
        (self.folder / "s.lua").write_text(script)
        return json.loads(self.napkin(None, "run --json", scenario, *settings))

    def reported(self, scenario, script, names, *settings):
        expect = "expect=" + json.dumps([f"reported({name}) > 0" for name in names])
        return [one["value"] for one in self.result(scenario, script, expect, *settings)["expectations"]]

    def printed(self, scenario, script, *settings):
        return [one["text"] for one in self.result(scenario, script, *settings)["printed"]]

    def slips(self, scenario, script, *settings):
        notices = self.result(scenario, script, *settings)["notices"]
        return " ".join(one["text"] for one in notices if one["code"] == "script_slip")

    def error(self, scenario, script, *settings):
        (self.folder / "s.lua").write_text(script)
        with self.assertRaises(AssertionError) as failure:
            self.napkin(0, "run", scenario, *settings)
        self.assertIn("2 not found", str(failure.exception))
        return str(failure.exception)


class Outcomes(Scripts):
    def test_a_balancer_knows_its_caller_and_the_zones(self):
        script = """function pick(servers, now, key_hash, call)
          if not told then told = true; print(call.caller, call.zone, call.zones[3]) end
          return servers[1] end"""
        self.assertEqual(sorted(self.printed(FRONT, script)), ["0 0 1", "1 1 1"])

    def test_a_limiter_that_answers_in_zeros_and_ones_is_told_what_they_mean(self):
        script = "n = 0\nfunction admit() n = n + 1; return n % 2 end"
        self.assertIn("admit returns 0 and 1, which are seconds to wait", self.slips(GATE, script))
        self.assertEqual(self.slips(GATE, script.replace("n % 2", "n % 2 == 0")), "")

    def test_it_learns_how_each_call_ended(self):
        script = FIRST + """function finished(server, latency, now, status, load)
          seen = seen or {}
          if not seen[status] then print(status, load ~= nil) end
          seen[status] = true end"""
        for fault, told in (("pause: 'web[0]'", "time_out false"), ("kill: 'web[0]'", "refused false"),
                            ("fail: 'web[0]'", "unavailable true")):
            lines = self.printed(FRONT, script, "users.arrivals.constant=10/s", f"timeline=[{{at: 2.05s, {fault}}}]")
            self.assertEqual(set(lines), {"ok true", told})

    def test_a_server_reports_the_load_of_all_its_callers(self):
        """One core works 4 ms for each of 100 requests a second. Each then waits for 100 ms, as do ten others."""
        script = FIRST + """function finished(server, latency, now, status, load)
          report("use", load.utilisation); report("open", load.in_progress); report("own", server.in_flight)
          report("served", load.served) end"""
        use, others, own, served = self.reported(FRONT, script, ["use", "open", "own", "served"],
                                                 "web.on.page=[{work: 4ms}, {wait: 101ms}]", "run.warm_up=2s")
        self.assertAlmostEqual(use, 0.4, delta=0.02)
        self.assertAlmostEqual(others, 10, delta=0.6)
        self.assertAlmostEqual(own, 5, delta=1)
        self.assertAlmostEqual(served, 0.105, delta=0.001)

    def test_a_limiter_learns_when_a_request_ends(self):
        """Five places, each of which takes a request in 100 ms."""
        script = """function admit(state) state.open = state.open or 0
            if state.open == 5 then return false end
            state.open = state.open + 1; return true end
          function finished(state, latency, now, status) state.open = state.open - 1; report(status, latency) end
          -- "ok" """
        result = self.result(GATE, script, "expect=[rate(page) > 0/s, reported(ok) > 0]")
        self.assertAlmostEqual(result["expectations"][0]["value"], 50, delta=1)
        self.assertAlmostEqual(result["expectations"][1]["value"], 0.095, delta=0.001)

    def test_a_limiter_hears_the_queue_of_its_server(self):
        """M/D/1 at 50%: a task waits half as long as it works."""
        script = """function admit() return true end
          function finished(state, latency, now, status, load)
            report("wait", load.wait); report("work", load.work) end"""
        wait, work = self.reported(GATE, script, ["wait", "work"], "web.on.page=[{work: 1ms}]", "web.cores=1",
                                   "users.arrivals={poisson: 500/s}", "run.warm_up=2s")
        self.assertAlmostEqual(wait, 0.0005, delta=0.0001)
        self.assertAlmostEqual(work, 0.001, delta=0.00001)

    def test_a_balancer_may_refuse_a_call(self):
        script = "function pick(servers, now) return now < 5 and servers[1] end"
        result = self.result(FRONT, script, "web.cores=4", "expect=[failed(page) == 0]")
        self.assertAlmostEqual(result["expectations"][0]["value"], 500, delta=2)

    def test_a_cache_policy_may_turn_an_object_away(self):
        script = LRU.replace("victim() return ends.newer.key", """victim(key, size, capacity)
          report("room", capacity); return key""").replace("  local node = set", "  print(key) local node = set")
        self.assertEqual(len(self.printed(CACHE, script)), 10)
        self.assertEqual(self.reported(CACHE, script, ["room"]), [10])

    def test_a_controller_decides_without_a_measure(self):
        idle = """
components:
  users: {kind: clients, arrivals: {curve: [{at: 0s, rate: 0/s}, {at: 30s, rate: 0/s}, {at: 31s, rate: 9/s}]},
          calls: web.page}
  web: {kind: service, on: {page: [{work: 1ms}]}}
  fleet: {kind: controller, every: 10s, watch: p99(page), change: web.replicas, script: s.lua, to: 9}
run: {duration: 45s}
"""
        for rule, second in (("now >= 20", 20), ("measured > 0", 40)):
            result = self.result(idle, f"function decide(measured, current, now) if {rule} then return 6 end end")
            self.assertEqual([one["time_ns"] for one in result["decisions"]], [second * 10**9])


class Telling(Scripts):
    def test_print_is_bounded_and_shows_tables(self):
        script = """print("start", {7, 8, x = {}, [true] = 1.5}, nil, "a\\27b")
          function pick(servers) print(string.rep("x", 150), string.rep("y", 150)) return servers[1] end"""
        lines = self.printed(FRONT, script, "front.replicas=1")
        self.assertTrue(lines[0].startswith("start {7, 8, x = table, true = 1.5} nil a"), lines[0])
        self.assertNotIn("\x1b", lines[0])
        self.assertEqual((len(lines), len(lines[1])), (101, 200))
        self.assertNotIn("start {7", self.napkin(0, "run", FRONT))
        self.assertIn("start {7", self.napkin(0, "run -v", FRONT))

    def test_an_error_has_the_last_lines(self):
        script = "function pick(servers, now) print(now // 1) if now > 3 then error('x') end return servers[1] end"
        self.assertIn("2.0 | 3.0", self.error(FRONT, script))

    def test_a_series_has_its_windows_and_its_chart(self):
        script = 'function pick(servers, now) report("time", now) return servers[1] end'
        means = self.reported(FRONT, script, ["time", "time, 6s..8s"], "run.warm_up=2s")
        self.assertEqual([round(one, 1) for one in means], [6, 7])
        series = self.result(FRONT, script)["reported"][0]
        for time, value in zip(series["times_ns"], series["values"]):
            self.assertAlmostEqual(time / 1e9, value, delta=0.07)
        self.napkin(0, "run --out out", FRONT)
        self.assertIn("time: reported by a script", (self.folder / "out" / "report.html").read_text())
        self.assertIn('no script reports "tim"', self.error(FRONT, script, "expect=[reported(tim) > 0]"))
        self.assertIn("finite", self.error(FRONT, script.replace('"time", now', '"time", 1 / 0')))

    def test_a_sweep_shows_the_measure_of_each_objective(self):
        (self.folder / "s.lua").write_text(LRU)
        table = self.napkin(None, "sweep --vary memo.capacity=5,10 --effort 0", CACHE, "expect=[hit_ratio(memo) < 9%]")
        self.assertIn("verdict hit_ratio(memo)", table)
        missed = self.napkin(None, "sweep --vary memo.capacity=5,10 --effort 0", CACHE, "expect=[hit_ratio(memo) > 9%]")
        self.assertEqual(missed[missed.index("capacity verdict"):].split("MISSED")[0].count("hit_ratio(memo)"), 1)

    def test_a_sweep_says_why_a_point_that_meets_its_objectives_is_not_met(self):
        """97 requests a second need 10 ms each of one core."""
        (self.folder / "s.lua").write_text("function admit() return true end")
        table = self.napkin(None, "sweep --vary web.cores=1,2 --effort 0", GATE, "users.arrivals.constant=97/s",
                            "web.on.page=[{work: 10ms}]", "expect=[p99(page) < 1s]")
        self.assertIn('"1": The objectives hold, but web is 97% busy', table)

    def test_a_script_may_give_a_name_of_napkin_its_own_meaning(self):
        for script in ("local real = report\nreport = function() real('n', 1) end\n"
                       "function admit() report() return true end",
                       "function report(x) return x end\nfunction admit() return report(true) end",
                       "function finished(a, b) assert(b == nil) return true end\n"
                       "function admit() return finished(1) end"):
            self.assertEqual(self.result(GATE, script, "expect=[failed(page) == 0]")["expectations"][0]["value"], 0)


class Slips(Scripts):
    def test_a_function_that_napkin_cannot_call(self):
        for name in ("local function hit", "function on_hit", "function hits", "function Hit"):
            self.assertIn("hit", self.slips(CACHE, LRU + name + "(key) end"), name)
        self.assertIn("finished", self.slips(FRONT, FIRST + "function finish() end"))
        for sound in ("", "function hit() end", "local function spare() end", "function hit() end function hits() end"):
            self.assertEqual(self.slips(CACHE, LRU + sound), "", sound)

    def test_a_status_that_does_not_exist(self):
        for head in ("function finished(s, time, now, how)", "finished = function(s, time, now, how, load)"):
            for test, hint in (('how == "timeout"', 'write "time_out"'), ("'success' ~= how", "one of ok, ")):
                self.assertIn(hint, self.slips(FRONT, f"{FIRST}{head} if {test} then s.n = 1 end end"), test)
        self.assertIn("line 2", self.slips(GATE, 'function admit() return true end\n'
                                                 'function finished(s, t, n, how) s.bad = how == "error" end'))
        for sound in ('function finished(s, time, now, how) s.bad = how == "time_out" or s.how == "open" end',
                      'function finished(s, time, now, how) end -- how == "timeout"',
                      'function finished(s, time) local how = "x" s.bad = how == "y" end',
                      'function finished(s, time, now, how) end local function f(how) return how == "open" end'):
            self.assertEqual(self.slips(FRONT, FIRST + sound), "", sound)

    def test_failures_are_not_the_cause_of_a_rate_that_is_too_high(self):
        (self.folder / "s.lua").write_text("local n = 0 function admit() n = n + 1 return n % 2 == 0 end")
        self.assertIn("not of the miss", self.napkin(1, "run", GATE, "expect=[rate(page) < 10/s]"))
        self.assertNotIn("not of the miss", self.napkin(1, "run", GATE, "expect=[rate(page) > 90/s]"))

    def test_a_changed_list_of_servers(self):
        self.assertIn("servers", self.slips(FRONT, "function pick(s) return #s > 1 and table.remove(s) or s[1] end"))
        rotates = "function pick(s) table.insert(s, table.remove(s, 1)) return s[1] end"
        self.assertEqual(self.slips(FRONT, rotates), "")

    def test_a_wait_that_nothing_takes(self):
        self.assertIn("wait", self.slips(QUOTA, "function admit() return 2 end"))
        self.assertEqual(self.slips(QUOTA, "function admit() return 0 end"), "")
        self.assertEqual(self.slips(GATE, "function admit() return 0.1 end"), "")

    def test_arguments_that_lua_refuses(self):
        for call in ("table.insert({1, 2}, 1.5, 0)", "table.remove({1, 2}, 1.5)", "table.insert({}, 1, 2, 3)"):
            self.assertIn(call[:12], self.slips(FRONT, call + "\n" + FIRST))

    def test_what_lua_allows(self):
        self.assertEqual(self.printed(GATE, '#!/usr/bin/lua\nprint("10" + 1) function admit() return true end'), ["11"])

    def test_a_parameter_that_hides_the_function_hash(self):
        self.assertIn("another name", self.error(FRONT, "function pick(s, now, hash) return s[hash(1)] end"))

    def test_one_seed_gives_one_length_of_a_table_with_gaps(self):
        script = """local slow = {above = 1, most = 2, tries = 3}
          function pick(servers) slow[math.random(32)] = math.random(2) == 1 or nil
            return servers[#slow % #servers + 1] end"""
        self.assertEqual(len({self.result(FRONT, script)["fingerprint"] for _ in range(8)}), 1)


class Limits(Scripts):
    def test_a_call_is_not_charged_for_other_memory(self):
        """With 20 MB, each traversal once cost as much as a call gets."""
        ballast = "ballast = {} for i = 1, 200000 do ballast[i] = {i, i} end\n"
        work = "for _ = 1, 9 do for _ in pairs(setmetatable({1}, {})) do end end"
        self.result(GATE, ballast + f"function admit() {work} return true end")

    def test_a_full_table_is_not_rebuilt_for_each_key(self):
        """Each rebuilding of 65,536 places costs more instructions than a call gets."""
        self.result(CACHE, LRU, "memo.capacity=65536", "users.arrivals.constant=20k/s", "run.duration=5s")

    def test_a_large_ring_may_take_long_to_build(self):
        ring = """local ring = {}
          function prepare(nodes)
            for _, node in ipairs(nodes) do
              for point = 1, 160 do ring[#ring + 1] = {at = hash(node.number, point), node = node} end end
            table.sort(ring, function(a, b) return a.at < b.at end) end
          function owner(nodes, at) return ring[at % #ring + 1].node end"""
        self.result(CACHE, ring, "memo.policy=lru", "memo.replicas=500", "memo.shard_by={script: s.lua}",
                    "run.duration=10ms")

    def test_an_endless_script_still_ends(self):
        emptied = "t = {} for i = 1, 200000 do t[-i] = 1 end for i = 1, 200000 do t[-i] = nil end\n"
        for before, step in (("", "print(1)"), ("", "report('x', 1)"), (emptied, "next(t)"), (emptied, "print(t)")):
            self.assertIn("endless", self.error(FRONT, before + f"function pick() while true do {step} end end"))


if __name__ == "__main__":
    unittest.main()
