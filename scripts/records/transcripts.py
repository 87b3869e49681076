"""The output of commands in pages."""

import re
import shlex
import shutil
import tempfile
from collections.abc import Iterator
from pathlib import Path

from .job import ROOT, SCENARIOS, Job, RenewError
from .record import Record, marked_record, page_record, read

# An indented command, and the indented lines up to the next command or paragraph.
TRANSCRIPT = re.compile(r"^(    \$ napkin (.*)\n)(?:\n*    (?!\$ napkin).*\n)*", re.M)


def block(output: str, indent: str = "    ") -> str:
    """Indents the output, and leaves out the speed of this machine."""
    output = re.sub(r"(?m)^( *Run +seed .*), \S*/s$", r"\1", output)
    return "".join(f"{indent}{line}".rstrip() + "\n" for line in output.rstrip().splitlines())


def pages() -> list[Path]:
    return sorted(page for page in SCENARIOS.rglob("*.md") if TRANSCRIPT.search(read(page)))


def records(job: Job) -> Iterator[Record]:
    for page in job.files or pages():
        with tempfile.TemporaryDirectory() as folder:  # the commands leave results beside the scenario
            shutil.copytree(page.parent, folder, dirs_exist_ok=True)
            text = TRANSCRIPT.sub(
                lambda found: found[1] + block(job.output(*shlex.split(found[2], comments=True), cwd=Path(folder))),
                read(page))
        yield page_record(page, text)


def sample(job: Job) -> Iterator[Record]:
    page = ROOT / "README.md"
    scenario = re.search(r"^```yaml\n(# (\w+\.yaml)\n.*?)^```", read(page), re.M | re.S)
    if not scenario:
        raise RenewError(f"expected a block of YAML that begins with its file name in {page}")
    plan_command = re.search(r"`scripts/run (plan [^`]*)`", read(page))
    if not plan_command:
        raise RenewError(f"expected a command `scripts/run plan ...` in {page}")
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, scenario[2]).write_text(scenario[1], encoding="utf-8")
        output = job.output("run", scenario[2], "--quiet", cwd=Path(folder))
        plan = job.output(*shlex.split(plan_command[1]), "--quiet", cwd=Path(folder))
    yield marked_record(page, {"sample": "\n" + block(output), "plan": "\n" + block(plan)})
