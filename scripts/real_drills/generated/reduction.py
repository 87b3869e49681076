"""Reduces a difference to the smallest description that still shows it."""

from dataclasses import replace
from pathlib import Path

from .comparison import Comparison, compare
from .predictions import Predictor
from .real_runs import run_each
from .records import Record


def simpler_one(predictor: Predictor, scratch: Path, known: Comparison) -> Comparison | None:
    """A drill with one thing less, of which two real runs show the same difference."""
    family = predictor.family
    records = [Record(known.record.name, description) for description in family.simpler(known.record.description)]
    measured = [record for record in run_each(family, scratch, records) if record.runs]
    for first in (compare(predictor, record) for record in measured):
        if first.difference == known.difference:
            second = replace(first, record=list(run_each(family, scratch, [first.record]))[0])
            if second.difference == known.difference and not second.needs_another_run:
                return second
    return None


def reduce(predictor: Predictor, scratch: Path, known: Comparison) -> Comparison:
    """Returns `known` itself if nothing can be left out."""
    smallest = known
    while simpler := simpler_one(predictor, scratch, smallest):
        smallest = replace(simpler, record=replace(simpler.record, name=f"{known.record.name}_reduced"))
    return smallest
