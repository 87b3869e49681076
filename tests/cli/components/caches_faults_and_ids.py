"""caches_faults_and_ids.py NAPKIN [CASE...]: settled caches, faults, keys and options mean what their help says.

Each expected value follows from the arithmetic beside it.
"""

import pathlib
import sys

SOURCE = pathlib.Path(__file__).resolve().parents[3]
sys.path.insert(0, str(SOURCE / "tests/cli/stores"))

from store_cases import answer, check_cases, keys, near, system, users, values, verdicts  # noqa: E402


def notices(result, code):
    return [one["text"] for one in result["notices"] if one["code"] == code]


def checked(napkin, file, options=""):
    return answer(napkin, file, f"check -j1 --effort 0 {options}")["scenarios"][0]


def estimated(napkin, file, subject, name):
    return next(line["value"] for line in answer(napkin, file, "estimate")["Load"]
                if (line["subject"], line["name"]) == (subject, name))


def poisson(rate, calls, **more):
    return users(0, calls, arrivals={"poisson": f"{rate}/s"}, **more)


def service(replicas=1, **operations):
    return {"kind": "service", "replicas": replicas, "on": operations}


def cached(size):
    return [{"call": "objects.get", "not_found": [{"call": "db.read"}, {"call": "objects.put", "bytes": size}]}]


def popular_story(stories, **cache):
    """For each read of one object of 900kB, there are 15 of 500 pages of 2kB. A card sends 100Mbps."""
    return system({"readers": poisson(15 * stories, "web.page", key={"uniform": {"low": 1, "high": 500}}),
                   "crowd": poisson(stories, "web.story", key=0),
                   "web": service(page=cached("2kB"), story=cached("900kB")),
                   "objects": {"kind": "cache", "replicas": 8, "bandwidth": "100Mbps", **cache}, "db": {"kind": "sql"}},
                  [], 30, ["error_rate(story, after 10s) < 5%"])


def settled_cache_keeps_a_large_object(napkin):
    """20/s of 900kB are 144Mbps, and 5/s are 36Mbps."""
    for cache in ({"warm": "settled"}, {"hit_ratio": "99%"}, {"warm": "settled", "memory": "2MB"}):
        for stories, verdict in ((20, "missed"), (5, "met")):
            result = checked(napkin, popular_story(stories, **cache))
            assert result["verdict"] == verdict, (cache, stories, result["objectives"])


def plan_knows_the_large_object(napkin):
    """The card is full at 13.9 stories a second, or 222/s in all. Its queue reaches the timeout a little earlier."""
    load = answer(napkin, popular_story(20), "plan --max load -j1 -q --effort 0")["holds"]
    assert 0.7 * 222 <= load <= 1.03 * 222, load


def estimate_knows_the_large_object(napkin):
    """The card of its server is 144% busy, and not 19% as the mean of all eight."""
    lines = answer(napkin, popular_story(20), "estimate")["Load"]
    near(max(line["value"] for line in lines if (line["name"], line["resource"]) == ("busy", "network")), 1.44, 0.05)


def settled_sizes_keep_their_distribution(napkin):
    """A tenth of the objects have 100kB, which take 8ms at 100Mbps. The others have 1kB, so the mean is 10.9kB."""
    size = {"discrete": {"values": ["1kB", "100kB"], "weights": [9, 1]}}
    for cache in ({"warm": "settled"}, {"hit_ratio": "100%"}):
        median, slow, sent = values(answer(napkin, system(
            {"users": poisson(50, "web.page", key=keys(20000)), "web": service(page=cached(size)),
             "objects": {"kind": "cache", "bandwidth": "100Mbps", **cache}, "db": {"kind": "sql"}}, [], 60,
            ["p50(page) < 1s", "p95(page) < 1s", "bandwidth(objects) < 1Gbps"])))
        near(median / 1e6, 1 + 0.08, 0.2)
        near(slow / 1e6, 1 + 8, 0.5)
        near(sent, 50 * 10.9e3 * 8, 0.2 * 50 * 10.9e3 * 8)


def memory_holds_objects_by_their_own_size(napkin):
    """All 2,000 keys are equally popular. Half have 1kB and half 9kB, so 5MB hold half of each."""
    file = system({"few": poisson(200, "web.small", key=keys(1000)),
                   "many": poisson(200, "web.large", key={"uniform": {"low": 1000, "high": 1999}}),
                   "web": service(small=cached("1kB"), large=cached("9kB")), "db": {"kind": "sql"},
                   "objects": {"kind": "cache", "memory": "5MB", "warm": "settled"}}, [], 20,
                  ["hit_ratio(objects, before 3s) > 0%", "hit_ratio(objects, after 10s) > 0%"])
    for found in [*values(answer(napkin, file)), estimated(napkin, file, "objects", "hit ratio")]:
        near(found, 0.5, 0.05)


def read_through(rate, key, read, expect, seconds=10, cache=None, **more):
    return system({"users": poisson(rate, "cache.get", key=key, **more),
                   "cache": {"kind": "cache", "behind": {"call": "db.read"}, **(cache or {})},
                   "db": {"kind": "sql", "cores": 1, "read": read}}, [], seconds, expect)


def new_keys_always_miss(napkin):
    """The cache has room for all 100 old keys. Each share of 500/s that is new takes 2ms at the database."""
    for share in (0, 0.1, 0.5):
        for cache, span in (({}, "after 4s"), ({"warm": "settled"}, "before 4s")):
            file = read_through(500, keys(100), "2ms", [f"hit_ratio(cache, {span}) > 0%"], 8, cache,
                                new_keys=f"{share:.0%}")
            near(values(answer(napkin, file))[0], 1 - share, 0.03 if share else 0)
        near(estimated(napkin, file, "cache", "hit ratio"), 1 - share, 0.005)
        near(estimated(napkin, file, "db", "busy"), share, 0.005)


def new_keys_evict_old_ones(napkin):
    """An object stays for T. Then 1,000 (1 - exp(-x)) old and 1,000 x new ones fill 1,000 places, with x = 0.567."""
    right = 0.5 * (1 - 0.567)
    file = read_through(1000, keys(1000), "100us", ["hit_ratio(cache, before 2s) > 0%",
                                                    "hit_ratio(cache, after 5s) > 0%"],
                        cache={"capacity": 1000, "warm": "settled"}, new_keys="50%")
    for found in [*values(answer(napkin, file)), estimated(napkin, file, "cache", "hit ratio")]:
        near(found, right, 0.03)


def verdict_that_needs_few_misses_has_a_doubt(napkin):
    """A steep law misses 0.2% of 1,000 reads a second. Another 2% are 20/s, which overload a database at 60ms."""
    steep, busy = {"zipf": {"n": "10M", "s": 1.7}}, "utilisation(db) < 70%"
    settled = {"capacity": "500k", "ttl": "1h", "warm": "settled"}
    for is_doubted, key, read, objective, cache, more in (
            (True, steep, "60ms", "error_rate(get) < 1%", settled, {}),
            (True, steep, "40ms", busy, settled, {}),  # 88% busy
            (True, steep, "10ms", "p99(get) < 5ms", settled, {}),  # the percentile would be a miss
            (False, steep, "10ms", busy, settled, {}),  # 22% busy
            (False, steep, "10ms", "p95(get) < 5ms", settled, {}),
            (False, steep, "60ms", busy, settled, {"new_keys": "0%"}),
            (False, steep, "60ms", busy, {"hit_ratio": "99.9%"}, {}),
            (False, keys(1000), "60ms", busy, settled, {})):  # a closed set
        result = answer(napkin, read_through(1000, key, read, [objective], cache=cache, **more))
        found = notices(result, "few_misses")
        assert len(found) == is_doubted and "missed" not in verdicts(result), (read, objective, cache, more, found)
        assert all("users.new_keys" in text for text in found), found


def fault(verb, target, at=2, **more):
    return {"at": f"{at}s", verb: target, **more}


KILLED, PAUSED, CUT = fault("kill", "web[0]", 1), fault("pause", "web[0]", 1), fault("partition", ["web", "api"], 1)
# For each verb: a timeline whose last event changes nothing, and one in which all events act.
FAULTS = {
    "kill": ([KILLED, fault("kill", "web[0]")], [KILLED, fault("kill", "web[1]")]),
    "crash": ([fault("crash", "spare")], [fault("crash", "api")]),
    "pause": ([PAUSED, fault("pause", "web[0]")], [PAUSED]),
    "slow": ([fault("slow", "api", speed="10%")], [fault("slow", "web", speed="10%")]),
    "slow_link": ([fault("slow_link", "spare", by="50ms")], [fault("slow_link", "api", by="50ms")]),
    "fail": ([fault("fail", "ids")], [fault("fail", "api", status=503)]),
    "degrade": ([fault("degrade", ["spare"], loss="50%")], [fault("degrade", ["api"], loss="100%")]),
    "isolate": ([fault("isolate", "spare")], [fault("isolate", "api")]),
    "partition": ([fault("partition", ["api", "ids"])], [CUT]),
    "step_clock": ([fault("step_clock", "api", by="-1s")], [fault("step_clock", "ids", by="-1s")]),
    "drift_clock": ([fault("drift_clock", "api", drift_ppm=500)], [fault("drift_clock", "ids", drift_ppm=500)]),
    "restart": ([fault("restart", "web[0]")], [KILLED, fault("restart", "web[0]")]),
    "resume": ([fault("resume", "web[0]")], [PAUSED, fault("resume", "web[0]")]),
    "heal": ([fault("heal", True)], [CUT, fault("heal", True)]),
}


def with_faults(napkin, timeline):
    """`api` only waits, only `ids` reads its clock, and no request reaches `spare`."""
    view = [{"work": "1ms"}, {"call": "api.get"}, {"call": "ids.next"}]
    return answer(napkin, system(
        {"users": users(20, "web.view"), "web": service(2, view=view, rare=[{"call": "spare.get"}]),
         "api": service(get=[{"wait": "20ms"}]), "spare": service(get=[{"work": "1ms"}]), "ids": {"kind": "snowflake"}},
        timeline, 5, ["p99(view) < 100ms"]))


def each_fault_has_a_case(_):
    files = (SOURCE / "sim/timeline/verbs").glob("*.cpp")
    faults = {file.stem for file in files if "VerbRegistration" in (text := file.read_text(encoding="utf-8"))
              and ".is_planned = true" not in text}
    assert faults == set(FAULTS), faults ^ set(FAULTS)


def idle_fault_is_no_survived_fault(napkin):
    for verb, (idle, acting) in FAULTS.items():
        found = notices(with_faults(napkin, idle), "idle_fault")
        assert len(found) == 1 and "changed nothing" in found[0], (verb, found)
        assert verb != "slow" or "slow_link" in found[0], found
        result = with_faults(napkin, acting)
        assert "changed nothing" not in str(result["notices"]), (verb, result["notices"])


def fault_is_judged_in_its_own_time(napkin):
    """No request comes between two that are 50ms apart. A repair after a fault is only spare."""
    between = {"at": "2.03s", "for": "10ms"}
    assert notices(with_faults(napkin, [{"slow": "web", "speed": "10%", **between}]), "idle_fault")
    assert notices(with_faults(napkin, [{"slow_link": "api", "by": "50ms", **between}]), "idle_fault")
    assert not notices(with_faults(napkin, [KILLED, fault("restart", "web[1]")]), "idle_fault")


def fault_is_judged_by_its_own_effect(napkin):
    """Only the other fault stops messages."""
    for timeline in ([CUT, fault("isolate", "spare")],
                     [fault("degrade", ["api"], loss="100%"), fault("slow_link", "spare", by="50ms")]):
        found = notices(with_faults(napkin, timeline), "idle_fault")
        assert len(found) == 1 and "spare" in found[0], (timeline, found)


def fault_of_no_size_is_idle(napkin):
    for event in (fault("slow", "web", speed="100%"), fault("slow_link", "api", by="0s"),
                  fault("degrade", ["api"], loss="0%"), fault("step_clock", "ids", by="0s"),
                  fault("drift_clock", "ids", drift_ppm=0)):
        assert notices(with_faults(napkin, [event]), "idle_fault"), event


def plain_mtbf_is_a_mean(napkin):
    """Each of three hosts is down for 2s of 32s. All together are for (1/16)^3 of the time, or 1/16 if in step."""
    for mtbf, share, margin in (("30s", 0, 0.003), ({"exponential": "30s"}, 0, 0.003),
                                ({"constant": "30s"}, 1 / 16, 0.01)):
        result = answer(napkin, system(
            {"users": poisson(5, "front.page"), "web": service(3, page=[{"work": "1ms"}]),
             "front": {"kind": "balancer", "like": "nginx", "to": ["web.page"], "max_fails": 0}},
            [{"kill": "web", "mtbf": mtbf, "mttr": "2s"}], 960, ["error_rate(page) < 1%"]))
        near(values(result)[0], share, margin)
        ended = [event for event in result["timeline"] if event["until_ns"] is not None]
        assert {event["until_ns"] - event["since_ns"] for event in ended} == {2 * 10**9}, mtbf


def orders(size, timeline=(), **more):
    steps = [{"call": "ids.next", "as": "id"}, {"call": "orders.add", "key": "id"}]
    return system({"users": users(200, "web.order"), "web": service(2, order=steps), "orders": {"kind": "journal"},
                   "ids": {"kind": "tickets", "range": size, "cores": 1, "work": "1ms", **more}}, list(timeline), 10,
                  ["completed(ids) > 0", "booked_twice(orders) == 0", "bookings(orders) > 0", "failed(order) == 0"])


def range_of_tickets_saves_calls(napkin):
    """Each of two servers needs 1,000 ids. A call takes 1ms of one core."""
    for size in (1, 10, 300):
        calls, twice, booked, failed = values(answer(napkin, orders(size, step=2)))
        near(calls, 2 * -(-1000 // size), 2)
        near(booked, 2000, 2)
        assert (twice, failed) == (0, 0), size
        near(estimated(napkin, orders(size), "ids", "busy"), 0.2 / size, 0.01 / size)


def crash_loses_a_range_and_repeats_no_id(napkin):
    """A range outlasts the run. So each server fetches one, and the crashed one another. Nobody misses `ids`."""
    for target, fetched in (("web[0]", 3), ("ids", 2)):
        calls, twice, _, failed = values(answer(napkin, orders(5000, [fault("kill", target, **{"for": "1s"})])))
        assert (calls, twice) == (fetched, 0) and (target != "ids" or failed == 0), (target, calls, twice, failed)


def concurrent_calls_fetch_one_range(napkin):
    """Seven more calls come to each of two servers in the 70ms of its first fetch. A range outlasts the run."""
    file = orders(5000, region="west") | {"regions": {"east": {}, "west": {}},
                                          "links": [{"between": ["east", "west"], "latency": "35ms"}]}
    calls, twice, booked, failed = values(answer(napkin, file))
    assert (calls, twice, failed) == (2, 0, 0), (calls, twice, failed)
    near(booked, 2000, 2)


def two_groups(readers, replicas=2, **more):
    return system({"readers": readers, "writers": users(10, "web.put"),
                   "web": service(replicas, get=[{"work": "1ms"}], put=[{"work": "1ms"}])}, [], 20,
                  ["rate(get) > 0/s", "rate(put) > 0/s", "failed(get) == 0"], **more)


def measured(result):
    return [one["value"] for one in result["objectives"]]


def load_scales_all_users_or_names_the_others(napkin):
    plain = users(10, "web.get")
    by_parameter = two_groups(plain | {"arrivals": {"constant": "{load}"}}, params={"load": "10/s"})
    closed = two_groups({"kind": "clients", "population": 10, "think_time": "1s", "calls": "web.get"})
    for file, load, reads, writes, named in (
            (two_groups(plain), "10x", 100, 100, None), (two_groups(plain), "100/s", 50, 50, None),
            (by_parameter, "10x", 100, 10, "load of writers stays"),
            (by_parameter, "100/s", 100, 10, "load of writers stays"),
            (closed, "10x", 100, 100, None), (closed, "100/s", 100, 100, "population of readers")):
        result = checked(napkin, file, f"--load {load}")
        near(measured(result)[0], reads, 0.06 * reads)
        near(measured(result)[1], writes, 0.06 * writes)
        found = [text for text in notices(result, "advice") if "readers" in text or "writers" in text]
        assert len(found) == bool(named) and all(named in text for text in found), (load, named, result["notices"])


def second_kill_takes_a_live_server(napkin):
    """Without a server, 10 reads fail in each second. A server that has come back is the first one again."""
    for kills, targets, failed in (("web@5s web@6s", [0, 1], 140), ("web@10s web@5s", [1, 0], 100),
                                   ("web@5s..7s web@10s", [0, 0], 0), ("web[0]@5s web@6s", [0, 1], 140),
                                   ("web@5s web@5s", [0, 1], 150)):
        options = "".join(f" --kill {one}" for one in kills.split())
        result = answer(napkin, two_groups(users(10, "web.get")), "run -j1 -q" + options)
        killed = [event["target"] for event in result["timeline"]]
        assert sorted(killed) == sorted(f"web[{number}]" for number in targets), (kills, killed)
        near(values(result)[2], failed, 2)


CASES = (settled_cache_keeps_a_large_object, plan_knows_the_large_object, settled_sizes_keep_their_distribution,
         memory_holds_objects_by_their_own_size, new_keys_always_miss, new_keys_evict_old_ones,
         verdict_that_needs_few_misses_has_a_doubt, each_fault_has_a_case, idle_fault_is_no_survived_fault,
         fault_is_judged_in_its_own_time, plain_mtbf_is_a_mean, range_of_tickets_saves_calls,
         crash_loses_a_range_and_repeats_no_id, load_scales_all_users_or_names_the_others,
         second_kill_takes_a_live_server, estimate_knows_the_large_object, fault_is_judged_by_its_own_effect,
         fault_of_no_size_is_idle, concurrent_calls_fetch_one_range)

if __name__ == "__main__":
    sys.exit(check_cases(CASES, *sys.argv[1:]))
