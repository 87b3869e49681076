"""Runs drills with real servers, several at a time."""

import multiprocessing
import os
import sys
import time
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path

from ..lab import DrillError, Lab
from ..load import Counts
from ..measurement import measure
from .family import Family, answers_tally
from .records import Record

ATTEMPTS = 4  # for a valid run
START_EVERY = 1.5  # seconds; servers that all start at once would delay the clients of other drills


def with_one_more_run(family: Family, scratch: Path, record: Record) -> Record:
    """The record gets no run if the drill could not run, or if its client was late in each attempt."""
    async def drill(lab: Lab) -> tuple[str, Counts]:
        return await family.versions(lab, record.description), await family.measure(lab, record.description)

    for _ in range(ATTEMPTS):
        try:
            versions, counts = measure(drill, scratch, family.seconds_max)
        except DrillError as error:
            print(f"{record.name} could not run: {error}", file=sys.stderr)
            break
        if counts.lateness <= family.lateness_max:
            tally = {"sent": counts.sent, **counts.by_measure(), **answers_tally(counts.answers)}
            return replace(record, versions=record.versions or versions, runs=[*record.runs, tally])
        record = replace(record, discarded=record.discarded + 1)
    return record


def run_each(family: Family, scratch: Path, records: Sequence[Record]) -> Iterator[Record]:
    """The records with one more run each, in the order in which they end."""
    def staggered() -> Iterator[Record]:
        for number, record in enumerate(records):
            time.sleep(START_EVERY if 0 < number < family.at_once else 0)
            yield record

    if not records:
        return
    # Linux shares the CPU time between sessions. Without one for each client, a busy machine would delay them all.
    # The processes inherit the handler of SIGTERM, so they close their labs when the pool ends them.
    with multiprocessing.get_context("fork").Pool(min(family.at_once, len(records)), os.setsid) as pool:
        yield from pool.imap_unordered(partial(with_one_more_run, family, scratch), staggered())
