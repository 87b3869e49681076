"""The table that compares `plan --availability` with long runs. Its test prints the values."""

import re
import sys
from collections.abc import Iterator

from .job import ROOT, Job, RenewError, run
from .record import Record, marked_record

SYSTEMS = {"lone": "one server and one database", "balanced": "two servers behind a balancer",
           "fail_over": "a primary with a replica", "shards": "three shards with popular keys",
           "quorum": "three nodes with a quorum of two"}


def records(job: Job) -> Iterator[Record]:
    lines = ["| system | faults in the run | failed in the run | the sum |", "|---|---|---|---|"]
    for name, title in SYSTEMS.items():
        output = run(sys.executable, "tests/cli/planning/monthly_faults.py", job.napkin, name).stdout
        found = re.search(r"the sum is (\S+)%, a run with (\d+) faults has (\S+)%", output)
        if not found:
            raise RenewError(f"expected the sum and the run of {name}, found:\n{output}")
        lines.append(f"| {title} | {int(found[2]):,} | {float(found[3]):.2f}% | {float(found[1]):.2f}% |")
    yield marked_record(ROOT / "docs/accuracy.md", {"availability": "\n".join(lines)})
