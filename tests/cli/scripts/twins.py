"""twins.py NAPKIN [TEST...]: a script and the built-in algorithm that it copies give the same counts.

A seeded generator draws the scenarios and their faults. TWIN_SEEDS=50 in the environment tries more of them.
"""

import json
import os
import pathlib
import random
import shutil
import sys
import unittest

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / "verdicts"))

from scenario_case import Case  # noqa: E402

SEEDS = int(os.environ.get("TWIN_SEEDS", "3"))
SECONDS = 6

# The other twins are in scenarios/scripts.
SCRIPTS = {
    "weighted": """
function pick(servers)
  local best, total = nil, 0
  for _, server in ipairs(servers) do
    server.credit, total = (server.credit or 0) + server.weight, total + server.weight
    if not best or server.credit > best.credit then best = server end
  end
  best.credit = best.credit - total
  return best
end""",
    "least_connections_in_turn": """
local turn = 0
local function touch(server)
  turn = turn + 1
  server.turn = turn
  return server
end
local function load(server) return server.in_flight == 0 and 0 or (server.in_flight + 1) / server.weight end
function pick(servers)
  local best = servers[1]
  for _, server in ipairs(servers) do
    if load(server) < load(best) or (load(server) == load(best) and (server.turn or 0) < (best.turn or 0)) then
      best = server
    end
  end
  return touch(best)
end
function finished(server) touch(server) end""",
    "fifo": """
local keys, places, first, last = {}, {}, 1, 0
function insert(key)
  last = last + 1
  keys[last], places[key] = key, last
end
function remove(key) keys[places[key]], places[key] = nil, nil end
function victim()
  while not keys[first] do first = first + 1 end
  return keys[first]
end""",
    "sieve": """
local ENDS = "ends"
local older, newer, visited, hand = {[ENDS] = ENDS}, {[ENDS] = ENDS}, {}, ENDS
function insert(key)
  local newest = older[ENDS]
  older[key], newer[key], newer[newest], older[ENDS] = newest, ENDS, key, key
end
function hit(key) visited[key] = true end
function remove(key)
  local before, after = older[key], newer[key]
  if hand == key then hand = after end
  newer[before], older[after], older[key], newer[key], visited[key] = after, before, nil, nil, nil
end
function victim()
  while hand == ENDS or visited[hand] do visited[hand], hand = nil, newer[hand] end
  return hand
end""",
    "fixed_window": """
function admit(state, now, rule)
  local window = math.floor(now * 1e9 + 0.5) // math.floor(rule.per * 1e9 + 0.5)
  if window ~= state.window then state.window, state.remaining = window, rule.limit end
  if state.remaining == 0 then return false end
  state.remaining = state.remaining - 1
  return true
end""",
    "keep": """
function decide(measured, current)
  local ratio = measured / with.keep
  if math.abs(ratio - 1) <= 0.1 then return current end
  return current * ratio - 0.01
end""",
    "add": """
function decide(measured, current)
  return measured < with.below and current + with.add or with.otherwise
end""",
}


def moment(draw):
    return f"{draw.randrange(500, 1000 * SECONDS - 1500)}ms"


def faults(draw, hosts, kinds=("kill", "crash", "pause")):
    """Each kind of fault hits one of the hosts, or is left out."""
    return [{"at": moment(draw), kind: draw.choice(hosts)}
            | ({} if kind == "crash" else {"for": f"{draw.randrange(100, 1200)}ms"})
            for kind in kinds if draw.random() < 0.7]


def resizing(draw, name):
    events = [{"at": moment(draw), "add": {"to": name, "instances": draw.randint(1, 2)}},
              {"at": moment(draw), "remove": {"from": name, "instances": 1}}]
    return [event for event in events if draw.random() < 0.7]


def servers(name, count):
    return [f"{name}[{number}]" for number in range(count)]


def users(draw, **keys):
    return {"kind": "clients", "arrivals": {"poisson": f"{draw.randint(150, 300)}/s"}, "timeout": "400ms",
            "retry": {"retries": draw.randint(0, 2)}} | keys


def service(replicas, work, *steps):
    return {"kind": "service", "replicas": replicas, "cores": 1,
            "on": {"page": [*steps, {"work": {"exponential": work}}]}}


def balancer(draw, policy, callers=1):
    count = draw.randint(3, 6)
    front = {"kind": "balancer", "replicas": callers, "to": ["web.page"], "balance": policy, "timeout": "200ms",
             "eject_for": draw.choice(["0s", "300ms", "1s"]), "weights": [draw.randint(1, 3) for _ in range(count)]}
    return ({"users": users(draw, calls="front.page"), "front": front, "web": service(count, "7ms")},
            faults(draw, servers("web", count)) + faults(draw, servers("front", callers)) + resizing(draw, "web"))


def balancers(draw, policy):
    """Not for round robin: all built-in ones but the first begin at a random server, and drift. A script does not."""
    return balancer(draw, policy, callers=draw.randint(2, 3))


def cache(draw, policy):
    count = draw.randint(2, 3)
    requests = [{"call": "memo.get", "share": "65%"}, {"call": "memo.delete", "share": "5%"},
                {"call": "memo.put", "share": "30%",
                 "bytes": {"uniform": {"low": "100B", "high": draw.choice(["110B", "600B", "3kB"])}}}]
    memo = {"kind": "cache", "warm": "empty", "replicas": count, "copies": draw.randint(1, 2), "policy": policy}
    memo |= {"memory": f"{draw.randint(2, 6)}kB"} if draw.random() < 0.8 else {"capacity": draw.randint(5, 30)}
    if draw.random() < 0.7:
        memo |= {"ttl": f"{draw.randint(200, 1500)}ms", "renew_on_read": draw.random() < 0.3}
    if draw.random() < 0.7:
        memo["behind"] = {"call": "web.page"}
    clear = [{"at": moment(draw), "do": "memo.clear"}] if draw.random() < 0.3 else []
    return ({"users": users(draw, requests=requests, key={"zipf": {"n": 500, "s": 0.9}}), "memo": memo,
             "web": service(2, "1ms")}, faults(draw, servers("memo", count)) + resizing(draw, "memo") + clear)


def limiter(draw, policy):
    """The limiter itself only pauses: a crash destroys the counts of a script, but not those of a built-in one."""
    gate = {"kind": "limiter", "algorithm": policy, "limit": draw.randint(20, 60), "burst": draw.randint(2, 30),
            "per": f"{draw.randint(400, 900)}ms", "to": ["web.page"]}
    return ({"users": users(draw, calls="gate.page"), "gate": gate, "web": service(3, "5ms")},
            faults(draw, servers("web", 3)) + faults(draw, ["gate"], ["pause"]) + resizing(draw, "web"))


def limits(draw, policy):
    shards, replicas = draw.randint(1, 2), draw.randint(1, 3)
    gate = {"kind": "limits", "algorithm": policy, "limit": draw.randint(2, 5), "burst": draw.randint(1, 6),
            "per": f"{draw.randint(400, 900)}ms", "shards": shards, "replicas": replicas, "fail_over_after": "500ms"}
    nodes = [node for shard in range(shards) for node in servers(f"gate.shard[{shard}].node", replicas)]
    nodes = nodes if replicas > 1 else servers("gate.shard", shards)
    joins = [{"at": moment(draw), "add": {"to": "gate", "replicas": 1}}] if draw.random() < 0.5 else []
    return ({"users": users(draw, calls="web.page", users=draw.randint(5, 25)), "gate": gate,
             "web": service(2, "1ms", {"call": "gate.take", "key": "user"})}, faults(draw, nodes) + joins)


def placement_of_rows(draw, policy):
    shards = draw.randint(2, 6)
    requests = [{"call": "rows.read", "share": "60%"}, {"call": "rows.write", "share": "40%"}]
    move = {"shards": shards + draw.choice([-1, 1, 3]), "step": "200ms", "keep": "500ms"}
    return ({"users": users(draw, requests=requests, key={"uniform": {"low": 0, "high": 1000}}),
             "rows": {"kind": "sql", "shards": shards, "rows": 1000, "shard_by": policy}},
            faults(draw, [f"rows.shard[{shard}].node[0]" for shard in range(shards)])
            + [{"at": moment(draw), "do": "rows.reshard", "with": move}])


def placement_of_objects(draw, policy):
    components, timeline = cache(draw, "lru")
    components["memo"]["shard_by"] = policy
    return components, timeline


def rule_of(policy, values):
    """The keys of a controller: those of the built-in rule, or a script that gets the same values."""
    return policy | {"with": values} if isinstance(policy, dict) else values


def autoscaler(draw, policy):
    """Only the controller adds and removes servers: `keep` knows which ones it has not asked for, a script does not."""
    count = draw.randint(2, 6)
    fleet = {"kind": "controller", "every": f"{draw.randint(200, 600)}ms", "watch": "utilisation(web)",
             "change": "web.replicas", "from": 2, "to": 10, "takes": f"{draw.randint(0, 800)}ms",
             "cool_down": f"{draw.randint(0, 1000)}ms", "replace_after": "1s"}
    fleet |= rule_of(policy, {"keep": f"{draw.randint(40, 70)}%"})
    return ({"users": users(draw, calls="web.page"), "web": service(count, "10ms"), "fleet": fleet},
            faults(draw, servers("web", 2))
            + [{"at": moment(draw), "set": "users.rate_factor", "to": draw.choice([0.3, 2])}])


def throttle(draw, policy):
    rule = {"kind": "controller", "every": f"{draw.randint(200, 600)}ms", "watch": "mean(web)",
            "change": "gate.limit", "from": 20, "to": 400}
    rule |= rule_of(policy, {"below": f"{draw.randint(15, 40)}ms", "add": draw.randint(10, 60), "otherwise": 40})
    if not isinstance(policy, dict):
        rule["resumes"] = True
    return ({"users": users(draw, calls="gate.page"), "gate": {"kind": "limiter", "limit": 20, "to": ["web.page"]},
             "web": service(2, "10ms"), "rule": rule}, faults(draw, servers("web", 2)) + resizing(draw, "web"))


def counts_of(result):
    """The fingerprint covers every event. A script's limiter has no resource `limit`, so resources are left out."""
    counts = {part: result[part] for part in ("events", "fingerprint", "operations", "decisions", "moves")}
    for component in result["components"]:
        for instance in component["instances"]:
            counts[instance["address"]] = instance["operations"], instance["values"]
    return counts


class Twins(Case):
    def setUp(self):
        super().setUp()
        for script in (HERE.parents[2] / "scenarios/scripts").glob("*.lua"):
            shutil.copy(script, self.folder)
        for name, text in SCRIPTS.items():
            (self.folder / f"{name}.lua").write_text(text)

    def counts(self, system, seed, policy):
        components, timeline = system(random.Random(f"{system.__name__} {seed}"), policy)
        text = (f"components: {json.dumps(components)}\ntimeline: {json.dumps(timeline)}\n"
                f"run: {{seed: {seed}, duration: {SECONDS}s, replications: 1, trace: false}}\n")
        return counts_of(json.loads(self.napkin(None, "run --json --force", text))), text

    def assert_twins(self, system, name, other=None):
        """The algorithm `other` shows that the counts depend on the decisions."""
        for seed in range(1, SEEDS + 1):
            with self.subTest(seed=seed):
                own, text = self.counts(system, seed, {"script": f"{name}.lua"})
                built_in, _ = self.counts(system, seed, name)
                self.assertEqual([part for part in own | built_in if own.get(part) != built_in.get(part)], [], text)
                if seed == 1 and other:
                    self.assertNotEqual(own["fingerprint"], self.counts(system, seed, other)[0]["fingerprint"])

    def test_round_robin(self):
        self.assert_twins(balancer, "round_robin", "random")

    def test_weighted_round_robin(self):
        self.assert_twins(balancer, "weighted", "round_robin")

    def test_least_connections_in_turn(self):
        self.assert_twins(balancers, "least_connections_in_turn", "round_robin")

    def test_lru(self):
        self.assert_twins(cache, "lru", "fifo")

    def test_fifo(self):
        self.assert_twins(cache, "fifo", "lru")

    def test_sieve(self):
        self.assert_twins(cache, "sieve", "clock")

    def test_s3_fifo(self):
        self.assert_twins(cache, "s3_fifo", "qd_lp_fifo")

    def test_token_bucket(self):
        self.assert_twins(limiter, "token_bucket", "fixed_window")

    def test_fixed_window(self):
        self.assert_twins(limiter, "fixed_window", "sliding_window_log")

    def test_token_bucket_of_each_key(self):
        self.assert_twins(limits, "token_bucket", "fixed_window")

    def test_fixed_window_of_each_key(self):
        self.assert_twins(limits, "fixed_window", "sliding_window_log")

    def test_jump_hash_of_rows(self):
        self.assert_twins(placement_of_rows, "jump", "modulo")

    def test_jump_hash_of_objects(self):
        self.assert_twins(placement_of_objects, "jump", "modulo")

    def test_controller_of_a_size(self):
        self.assert_twins(autoscaler, "keep", {"script": "scaler.lua"})

    def test_controller_of_a_setting(self):
        self.assert_twins(throttle, "add")


if __name__ == "__main__":
    unittest.main()
