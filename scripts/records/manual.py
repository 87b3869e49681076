"""The output in the `console` blocks of the manual.

The commands of a page run in order, in a folder with the input files of the whole manual. A command must end with
status 0, or with the status that its comment names, so a changed verdict never becomes a record unnoticed.
"""

import re
import shlex
import tempfile
from collections.abc import Iterator
from pathlib import Path

from .job import ROOT, Job, RenewError, run
from .record import Record, page_record, read
from .transcripts import block

CONSOLE = re.compile(r"(?<=^```console\n).*?(?=^```$)", re.M | re.S)
COMMAND = re.compile(r"\$ napkin (.*?)(?: > (\S+))?(?: +# status (\d+))?")
INPUT_FILE = re.compile(r"^```(?:yaml|csv)\n(# ([\w-]+\.(?:yaml|csv))\n.*?)^```", re.M | re.S)
BAD_INPUT = 2  # the exit status whose message goes to the standard error


def slow_pages() -> list[Path]:
    return [ROOT / f"docs/guides/{name}.md" for name in ("calibration", "capacity_plan", "planning")]


def pages() -> list[Path]:
    return sorted(page for page in ROOT.glob("docs/**/*.md") if CONSOLE.search(read(page)) and page not in slow_pages())


def input_files(root: Path = ROOT) -> dict[str, str]:
    """The blocks of YAML or CSV whose first line is a comment with a file name."""
    files: dict[str, str] = {}
    for page in [root / "README.md", *root.glob("docs/**/*.md")]:
        for text, name in INPUT_FILE.findall(read(page)):
            if files.setdefault(name, text) != text:
                raise RenewError(f"expected one {name} in the manual, found another in {page}; rename it")
    return files


def transcript(job: Job, line: str, folder: Path) -> str:
    command = COMMAND.fullmatch(line)
    if not command:
        raise RenewError(f"expected a command of napkin, found '{line}'")
    arguments, output_file, status = command.groups()
    done = run(job.napkin, *shlex.split(arguments), cwd=folder, statuses=[int(status or 0)])
    if output_file:
        (folder / output_file).write_text(done.stdout, encoding="utf-8")
        return f"{line}\n"
    return f"{line}\n" + block(done.stderr if done.returncode == BAD_INPUT else done.stdout, indent="")


def renewed(job: Job, text: str, folder: Path) -> str:
    return CONSOLE.sub(lambda found: "\n".join(
        transcript(job, line, folder) for line in found[0].splitlines() if line.startswith("$ ")), text)


def records(job: Job) -> Iterator[Record]:
    return records_of(job, job.files or pages())


def slow_records(job: Job) -> Iterator[Record]:
    return records_of(job, job.files or slow_pages())


def records_of(job: Job, chosen: list[Path]) -> Iterator[Record]:
    files = input_files()
    for page in chosen:
        with tempfile.TemporaryDirectory() as folder:
            for name, text in files.items():
                Path(folder, name).write_text(text, encoding="utf-8")
            try:
                yield page_record(page, renewed(job, read(page), Path(folder)))
            except RenewError as error:
                job.problems.append(f"{page.relative_to(ROOT)}: {error}")
