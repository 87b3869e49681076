"""The budget of a generator. It counts simulated events, so every machine tries the same cases."""

import collections
import concurrent.futures
import itertools
import json
import os

FACTORS = {"k": 10**3, "M": 10**6, "G": 10**9}


def events_in(folder):
    """The events of all results below a folder."""
    return sum(json.loads(file.read_text())["events"] for file in folder.rglob("result.json"))


def outcomes_within(budget, cases, attempt):
    """Tries the cases in order until their events reach the budget, such as "2M".

    `attempt` returns the events and the outcome of a case. NAPKIN_TEST_JOBS cases run at a time.
    """
    left = int(budget[:-1]) * FACTORS[budget[-1]] if budget[-1] in FACTORS else int(budget)
    jobs = int(os.environ.get("NAPKIN_TEST_JOBS", "1"))
    cases, running, outcomes = iter(cases), collections.deque(), []
    with concurrent.futures.ThreadPoolExecutor(jobs) as pool:
        while left > 0:
            # Cases wait for a free thread, so that one slow case leaves no core idle.
            running.extend(pool.submit(attempt, case) for case in itertools.islice(cases, 4 * jobs - 3 - len(running)))
            if not running:
                break
            events, outcome = running.popleft().result()
            left -= max(events, 1000)  # a case that fails before its first event also ends the budget
            outcomes.append(outcome)
        pool.shutdown(cancel_futures=True)
    return outcomes
