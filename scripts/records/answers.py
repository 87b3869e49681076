"""The status, the events and the answer of every command for a few small designs."""

import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

from .job import ROOT, Job, run
from .record import Record, page_record, read

TEST = ROOT / "tests/cli/verdicts/recorded_answers.py"
ANSWERS = ROOT / "tests/cli/verdicts/small_designs/answers.csv"


def records(job: Job) -> Iterator[Record]:
    with tempfile.TemporaryDirectory() as folder:
        answers = Path(folder, "answers.csv")
        run(sys.executable, "-B", TEST, job.napkin, "--record", answers)
        yield page_record(ANSWERS, read(answers), has_prose=False)
