"""tickets.py NAPKIN [CASE...]: ranges of tickets save calls, and repeat no id.

Each expected value follows from the arithmetic beside it.
"""

import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "stores"))

from component_cases import estimated, fault, service  # noqa: E402
from store_cases import answer, check_cases, near, system, users, values  # noqa: E402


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


def arithmetic_on_an_id_keeps_the_range(napkin):
    """Each of two servers needs 1,000 ids, or ten ranges. The ids are even, so id + 1 is free."""
    file = orders(100, step=2, first=2)
    file["components"]["web"]["on"]["order"].append({"call": "orders.add", "key": "id + 1"})
    calls, twice, booked, _ = values(answer(napkin, file))
    near(calls, 20, 2)
    near(booked, 4000, 4)
    assert twice == 0, twice


CASES = (range_of_tickets_saves_calls, crash_loses_a_range_and_repeats_no_id, concurrent_calls_fetch_one_range,
         arithmetic_on_an_id_keeps_the_range)

if __name__ == "__main__":
    sys.exit(check_cases(CASES, *sys.argv[1:]))
