"""idle_faults.py NAPKIN [CASE...]: a fault that changes nothing is named, and random faults keep their rate.

Each expected value follows from the arithmetic beside it.
"""

import pathlib
import sys

SOURCE = pathlib.Path(__file__).resolve().parents[3]
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "components"))
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "stores"))

from component_cases import fault, notices, poisson, service  # noqa: E402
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


CASES = (each_fault_has_a_case, idle_fault_is_no_survived_fault, fault_is_judged_in_its_own_time,
         fault_is_judged_by_its_own_effect, fault_of_no_size_is_idle, plain_mtbf_is_a_mean)

if __name__ == "__main__":
    sys.exit(check_cases(CASES, *sys.argv[1:]))
