"""The tables of `napkin trust` in scenarios/TRUST.md. The text above them is not generated."""

import re
from collections.abc import Iterator
from pathlib import Path

from .figures import TRUST, heading_of, read_rows
from .job import MET, SCENARIOS, VERDICTS, Job, RenewError, run
from .record import Record, page_record, read

FOLDERS = ["theory/tables", "theory", "published", "field", "drills"]  # in the order of the page
HEADING = "## Results\n\n"  # without a total, which would mix theory with fitted drills


def scenarios() -> list[Path]:
    return [path for folder in FOLDERS for path in sorted((SCENARIOS / folder).glob("*.yaml"))]


def sections_of(text: str) -> dict[Path, str]:
    return {SCENARIOS / found[1].replace("\\", ""): found[0]
            for found in re.finditer(r"^### .*\n\n(\S+\.yaml).*\n(?:(?!### ).*\n)*", text, re.M)}


def only_table(section: str) -> str:
    """Leaves out the remarks of a run. Those of a drill repeat the page of its product."""
    heading, file, *others = section.split("\n\n")
    return "\n\n".join([heading, file, *(part for part in others if part.startswith("|") or not part)])


def simulated_sections(job: Job, only: str) -> dict[Path, str]:
    done = run(job.napkin, "trust", "--quiet", *(["--only", only] if only else []), "--markdown", statuses=VERDICTS)
    # A fingerprint also changes if all values stay.
    text = re.sub(r", fingerprint [0-9a-f]+", "", done.stdout)
    sections = sections_of(re.sub(r"^\*\*(MET|MISSED|INCONCLUSIVE)\*\* .*\n\n", "", text, flags=re.M))
    heading = heading_of(read_rows("".join(sections.values())))
    if not done.stdout.startswith((heading + "\n", heading + ", but ")):
        raise RenewError(f"the rows of napkin trust add up to '{heading}', but it prints:\n{done.stdout[:200]}")
    if done.returncode != MET:
        job.problems.append(f"napkin does not confirm all results of theory and publications:\n{done.stderr}")
    return {path: only_table(one) if path.parent.name == "drills" else one for path, one in sections.items()}


def renewed(job: Job, selections: list[str]) -> Record:
    introduction, _, tables = read(TRUST).partition(HEADING)
    sections = sections_of(tables)
    for only in selections:
        sections |= simulated_sections(job, only)
    tables = "".join(sections.get(path, "") for path in scenarios())
    return page_record(TRUST, introduction + HEADING + tables, has_prose=False)


def drills(job: Job) -> Iterator[Record]:
    yield renewed(job, ["drills/"])


def records(job: Job) -> Iterator[Record]:
    yield renewed(job, [str(file.relative_to(SCENARIOS).with_suffix("")) for file in job.files] or [""])
