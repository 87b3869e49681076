"""idle_faults.py NAPKIN [CASE...]: a written fault happens in its manner, is weighed, or withholds MET.

Each expected value follows from the arithmetic beside it.
"""

import pathlib
import sys

SOURCE = pathlib.Path(__file__).resolve().parents[3]
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "components"))
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "stores"))

from component_cases import checked, fault, notices, poisson, service  # noqa: E402
from store_cases import answer, check_cases, near, system, users, values  # noqa: E402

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


def verdicts_with(napkin, components, timeline, objectives, **more):
    result = checked(napkin, system(components, timeline, 5, objectives, **more))
    return [one["verdict"] for one in result["objectives"]]


def dead_place_is_silent(napkin):
    """From 2s on, each third request goes to the dead server, and times out unless it is refused."""
    web = service(3, view=[{"work": "1ms"}]) | {"machine": "box", "cores": 1, "balance": "round_robin"}
    parts = {"users": users(30, "web.view", timeout="100ms"), "web": web}
    places = {"regions": {"eu": {"zones": 3}}, "machines": {"box": {"vcpus": 2, "count": 3}}}
    for event, share in ((fault("kill", "eu.zone[0]"), 1 / 3), (fault("kill", "box[0]"), 1 / 3),
                         (fault("kill", "eu.zone[0]", power_fails=False), 0), (fault("kill", "web[0]"), 0)):
        result = answer(napkin, system(parts, [event], 8, ["error_rate(view, 3s..7s) < 50%"], **places))
        near(values(result)[0], share, 0.02)


def idle_fault_withholds_what_it_could_turn(napkin):
    parts = {"users": users(20, "web.pay"), "web": service(pay=[{"call": "bank.charge"}]),
             "bank": service(charge=[{"wait": "20ms"}]), "others": users(20, "shop.view"),
             "shop": service(view=[{"work": "1ms"}])}
    objectives = ["failed(pay) == 0", "failed(view) == 0"]
    assert verdicts_with(napkin, parts, [fault("slow", "bank", speed="10%")], objectives) == ["inconclusive", "met"]
    assert verdicts_with(napkin, parts, [fault("slow", "bank", speed="10%")],
                         ["failed(pay) == 0", "failed(pay, before 1s) == 0"]) == ["inconclusive", "met"]


def fault_of_a_spare_is_survived(napkin):
    """No request needs the fallback, the regions work on their own, and vector clocks ignore the time."""
    view = [{"call": "db.put", "otherwise": [{"call": "spare.get"}]}]
    parts = {"users": users(20, "web.view"), "web": service(view=view), "spare": service(get=[{"work": "1ms"}]),
             "db": {"kind": "key_value", "versions": "vector_clock"},
             "far_users": users(20, "far.get", region="west"), "far": service(get=[]) | {"region": "west"}}
    for event in (fault("kill", "spare"), fault("slow", "spare", speed="10%"), fault("partition", ["web", "spare"]),
                  fault("partition", ["east", "west"]), fault("step_clock", "db[0]", by="1s")):
        assert verdicts_with(napkin, parts, [event], ["failed(view) == 0"],
                             regions={"east": {}, "west": {}}) == ["met"], event


ONE_SERVER = {"users": users(2, "web.view"), "web": service(view=[{"work": "1ms"}])}


def absent_fault_is_weighed(napkin):
    """The server is down for 1h of 25h, which is 4%."""
    parts = ONE_SERVER | {"users": users(100, "web.view")}
    assert verdicts_with(napkin, parts, [{"kill": "web", "mtbf": "1d", "mttr": "1h"}],
                         ["availability(view) > 97%", "availability(view) > 90%", "max(view) < 1s"]
                         ) == ["inconclusive", "met", "inconclusive"]


def partly_seen_fault_is_weighed(napkin):
    """One server is down for 86%, 33% or 14% of the time, and both of two for 11%. Runs of 5s see 4% at most."""
    for replicas, mtbf, mttr, verdict in (
            (1, "1min", "6min", "inconclusive"), (1, "1min", "30s", "inconclusive"),
            (1, "1min", "10s", "inconclusive"), (2, "1min", "30s", "inconclusive"), (1, "1min", "1s", "met")):
        parts = {"users": users(20, "web.view"), "web": service(replicas, view=[{"work": "1ms"}])}
        file = system(parts, [{"kill": "web", "mtbf": mtbf, "mttr": mttr}], 5, ["availability(view) > 90%"])
        result = checked(napkin, file, "--set run.replications=60")
        assert "came in no run" not in str(result["notices"]), result
        assert result["objectives"][0]["verdict"] == verdict, (mttr, result)


def spare_replica_needs_no_whole_repair(napkin):
    """Each of nine is down for 3% of the time, and five at once hardly ever."""
    parts = {"users": users(10, "web.view"), "web": service(9, view=[{"work": "1ms"}])}
    file = system(parts, [{"kill": "web", "mtbf": "30min", "mttr": "1min"}], 25, ["availability(view) > 95%"])
    assert checked(napkin, file, "--set run.replications=60")["objectives"][0]["verdict"] == "met"


def month_has_the_random_faults_of_the_timeline(napkin):
    """The server fails for 1h of 25h. The rate in planning.faults, 1h of 100h, wins over a kill."""
    for event, rates, share in (({"kill": "web"}, {}, 1 / 25), ({"fail": "web[0]"}, {}, 1 / 25),
                                ({"kill": "web"}, {"web": {"mtbf": "99h", "mttr": "1h"}}, 1 / 100)):
        file = system(ONE_SERVER, [event | {"mtbf": "1d", "mttr": "1h"}], 5, ["availability(view) > 99.9%"],
                      planning={"faults": rates | {"zone": {"mtbf": "0s"}}})
        month = answer(napkin, file, "plan --availability -j1")
        assert month["verdict"] == "missed", month
        near(1 - month["operations"][0]["availability"], share, share / 20)


CASES = (each_fault_has_a_case, idle_fault_is_no_survived_fault, fault_is_judged_in_its_own_time,
         fault_is_judged_by_its_own_effect, fault_of_no_size_is_idle, plain_mtbf_is_a_mean, dead_place_is_silent,
         idle_fault_withholds_what_it_could_turn, fault_of_a_spare_is_survived, absent_fault_is_weighed,
         partly_seen_fault_is_weighed, spare_replica_needs_no_whole_repair,
         month_has_the_random_faults_of_the_timeline)

if __name__ == "__main__":
    sys.exit(check_cases(CASES, *sys.argv[1:]))
