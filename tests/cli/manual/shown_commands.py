"""Finds and runs the napkin commands in the text of the manual.

A command is an indented line, or a span in backticks, that begins with "napkin" or "scripts/run". A line must end with
status 0, or with the status that its comment names. A span may give any verdict.
"""

import os
import re
import shlex
import subprocess

PLACEHOLDERS = {"FILE": "shop-5.yaml", "NAME": "mine", "A": "shop-1.yaml", "B": "shop-2.yaml"}
SLOW = re.compile(r"\b(plan|graph|trust)\b|^why |peak|feed|field/|ladder/|tables/|10min"
                  r"|(run|check|swarm) \S*whole/")
TOO_SLOW = "check scenarios/whole/chat.yaml"  # also for --long
VERDICTS = {0, 1, 3}
STOPPED = 4


def manual_pages(source):
    """The reference shows only the syntax of commands. The lessons and the page on extensions have their own tests."""
    pages = [source / "README.md", source / "CONTRIBUTING.md", source / "scenarios/TRUST.md"]
    pages += sorted(page for page in source.glob("docs/**/*.md") if "reference" not in page.relative_to(source).parts)
    pages.remove(source / "docs/internals/extending.md")
    return pages + sorted(source.glob("scenarios/**/README.md"))


def commands_of(page, source):
    """Each command with the statuses that it may have."""
    text = page.read_text(encoding="utf-8")
    for command in re.findall(r"^\$ napkin (init \w+ --question \w+)$", text, re.M):
        yield command, {0}  # later commands need its file
    text = re.sub(r"^```.*?^```", "", text, flags=re.M | re.S)
    program = r"(?:napkin|scripts/run)"
    for found in re.finditer(rf"^    (\$ )?{program} (.*)$|`{program}\s([^`\[]+)`", text, re.M):
        prompt, line, span = found.groups()
        if prompt and page.is_relative_to(source / "scenarios"):
            continue  # `scripts/renew --check transcripts` compares its output
        if span and len(span.split()) == 1 and span.isalpha():
            yield f"{span} --help", {0}  # only the name of a command
        elif span:
            yield " ".join(PLACEHOLDERS.get(word, word) for word in span.split()), VERDICTS
        else:
            command, _, comment = line.partition(" # ")
            status = re.search(r"status (\d+)", comment)
            yield command.strip(), {int(status[1]) if status else 0}


def prepared(command, statuses, is_long=False):
    """Unless `is_long`, a budget stops a slow command early, which still checks its files and options."""
    if command.split()[0].endswith(".yaml"):
        command = "run " + command  # as scripts/run does
    if not SLOW.search(command) or command.endswith("--help") or (command.startswith("trust") and "--only" in command):
        return command, statuses
    if command.startswith("trust"):  # `scripts/nightly trust` runs all rows
        return command + " --quick --only tables/parallel", {0}
    if command == TOO_SLOW:
        return "validate" + command.removeprefix("check"), statuses
    if is_long:
        return command, statuses
    return command + " --max-events 1k", VERDICTS | {STOPPED}


def run(napkin, command, folder):
    return subprocess.run(["bash", "-c", f"{shlex.quote(str(napkin))} {command}"], cwd=folder, check=False,
                          env=os.environ | {"LC_ALL": "C.UTF-8"}, stdin=subprocess.DEVNULL, capture_output=True,
                          encoding="utf-8")
