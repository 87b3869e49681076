"""load_and_kill.py NAPKIN [CASE...]: --load and --kill mean what their help says.

Each expected value follows from the arithmetic beside it.
"""

import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "components"))
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "stores"))

from component_cases import checked, notices, service  # noqa: E402
from store_cases import answer, check_cases, near, system, users, values  # noqa: E402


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


CASES = (load_scales_all_users_or_names_the_others, second_kill_takes_a_live_server)

if __name__ == "__main__":
    sys.exit(check_cases(CASES, *sys.argv[1:]))
