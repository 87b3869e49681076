"""manual_examples.py NAPKIN SOURCE [--all]: the examples of the last release's manual keep their exit status.

last_release/manual.yaml has the files that this manual shows, and for each page its commands with their statuses.
Without --all, a command runs only if today's manual lacks it, or has other files for it. The tests of the manual run
the rest. A budget of events keeps the runs short, so a stopped run passes too.

last_release/breaks.yaml lists the examples that end otherwise now. An entry fails if its example does not.
"""
import re
import shutil
import sys
import tempfile
from pathlib import Path

import yaml

from recorded import HERE, LAST_RELEASE

sys.path += [str(HERE.parent / "cli/manual"), str(HERE.parents[1] / "scripts")]
from records.manual import COMMAND, CONSOLE, input_files  # noqa: E402
from shown_commands import STOPPED, commands_of, manual_pages, prepared, run  # noqa: E402

RECORD, BREAKS = LAST_RELEASE / "manual.yaml", LAST_RELEASE / "breaks.yaml"
NO_BREAKS = """\
# The examples of manual.yaml that now end with another status. Each entry has the `page` and the `command` as they
# stand there, today's `status`, and in `upgrade` a quotation of its upgrade step in CHANGELOG.md.
"""
WRITES_INPUT = re.compile(r"^(init|learn) | --out ")  # for later commands of its page
SIMULATES = re.compile(r"(run|check|why|compare|sweep|swarm|judge) (?!--help)")


def console_commands(page):
    for block in CONSOLE.findall(page.read_text(encoding="utf-8")):
        for found in filter(None, map(COMMAND.fullmatch, block.splitlines())):
            arguments, output_file, status = found.groups()
            yield arguments + (f" > {output_file}" if output_file else ""), {int(status or 0)}


def examples_of(source):
    """The files of a manual, and the commands of each page with their statuses. Its `console` blocks are a page of
    their own, because they run in a folder of their own."""
    files = input_files(source)
    pages = {page.relative_to(source).as_posix(): commands_of(page, source) for page in manual_pages(source)}
    for page in sorted(source.glob("docs/**/*.md")):
        name = page.relative_to(source).as_posix()
        pages[f"{name}, console"] = console_commands(page)
        topics = re.findall(r"--from help/(\w+)\):$", page.read_text(encoding="utf-8"), re.M)
        for topic in topics:
            text = (source / f"scenarios/help/{topic}.yaml").read_text(encoding="utf-8")
            files[f"help_{topic}.yaml"] = re.sub(r"^# yaml-language-server.*\n", "", text)
        pages[f"{name}, help"] = [(f"validate help_{topic}.yaml", {0}) for topic in topics]
    listed = {name: [[command, sorted(statuses)] for command, statuses in pages[name]] for name in sorted(pages)}
    return {"files": dict(sorted(files.items())), "pages": {name: rows for name, rows in listed.items() if rows}}


def record_examples(source):
    class Dumper(yaml.SafeDumper):
        """Writes a file as a block, and a command with its statuses as one line."""

    Dumper.add_representer(str, lambda dumper, text: dumper.represent_scalar(
        "tag:yaml.org,2002:str", text, style="|" if "\n" in text else None))
    Dumper.add_representer(list, lambda dumper, items: dumper.represent_sequence(
        "tag:yaml.org,2002:seq", items, flow_style=not isinstance(items[0], list)))
    text = yaml.dump(examples_of(source), Dumper=Dumper, sort_keys=False, allow_unicode=True, width=1000)
    RECORD.write_text("# Written by record.py.\n" + text, encoding="utf-8")
    BREAKS.write_text(NO_BREAKS, encoding="utf-8")


def names_any(text, files):
    return not files.isdisjoint(re.findall(r"[\w-]+\.(?:yaml|csv)", text))


def changed_files(old, today):
    """The files that today's manual shows otherwise or not at all, and the files that read them."""
    changed = {name for name, text in old.items() if today.get(name) != text}
    while readers := {name for name, text in old.items() if names_any(text, changed)} - changed:
        changed |= readers
    return changed


def chosen(rows, is_untested):
    """The untested commands of a page, with the commands that write their input or read their output."""
    picked, is_input_untested = [], False
    for command, statuses in rows:
        is_needed = is_input_untested or is_untested(command, statuses)
        if is_needed or WRITES_INPUT.search(command):
            picked.append((command, statuses, is_needed))
        is_input_untested |= is_needed and bool(WRITES_INPUT.search(command))
    while picked and not picked[-1][2]:
        picked.pop()
    return [(command, statuses) for command, statuses, _ in picked]


def shortened(command, statuses):
    if WRITES_INPUT.search(command):
        return command, set(statuses)
    command, statuses = prepared(command, set(statuses))
    if SIMULATES.match(command) and "--max-events" not in command:
        return f"{command} --max-events 100k", statuses | {STOPPED}
    return command, statuses


def faults_of_page(napkin, page, rows, breaks, folder):
    for written, wanted in rows:
        command, statuses = shortened(written, wanted)
        done = run(napkin, command, folder)
        print(f"{done.returncode}  {page}: napkin {command}", flush=True)
        if (page, written) in breaks:
            statuses = {breaks[page, written]["status"]} - statuses
        if done.returncode not in statuses:
            yield (f"{page}: napkin {written}: expected status {sorted(statuses)}, found {done.returncode}; "
                   f"mend the program, or correct {BREAKS.name}\n{done.stdout[-1000:]}{done.stderr[-1000:]}")


def faults_of_breaks(breaks, old, source):
    changelog = " ".join((source / "CHANGELOG.md").read_text(encoding="utf-8").split())
    for (page, command), entry in breaks.items():
        if command not in dict(old["pages"].get(page, [])):
            yield f"{BREAKS.name}: expected an example of {RECORD.name}, found {page}: {command}"
        if not entry["upgrade"] or entry["upgrade"] not in changelog:
            yield f"{BREAKS.name}: expected a quotation of CHANGELOG.md, found '{entry['upgrade']}'"


def main(napkin, source, runs_all):
    old, today = yaml.load(RECORD.read_text(encoding="utf-8"), yaml.CSafeLoader), examples_of(source)
    listed = yaml.load(BREAKS.read_text(encoding="utf-8"), yaml.CSafeLoader) or []
    breaks = {(entry["page"], entry["command"]): entry for entry in listed}
    changed, faults = changed_files(old["files"], today["files"]), list(faults_of_breaks(breaks, old, source))
    with tempfile.TemporaryDirectory() as scratch:
        for number, (page, rows) in enumerate(old["pages"].items()):
            def is_untested(command, statuses, page=page):
                return (runs_all or (page, command) in breaks or names_any(command, changed)
                        or [command, statuses] not in today["pages"].get(page, []))

            if rows := chosen(rows, is_untested):
                folder = Path(scratch, str(number))
                folder.mkdir()
                for name, text in old["files"].items():
                    (folder / name).write_text(text, encoding="utf-8")
                if any("scenarios/" in command for command, _ in rows):
                    shutil.copytree(source / "scenarios", folder / "scenarios")
                faults += faults_of_page(napkin, page, rows, breaks, folder)
    if faults:
        sys.exit("FAILED:\n" + "\n".join(faults))


if __name__ == "__main__":
    main(Path(sys.argv[1]).resolve(), Path(sys.argv[2]).resolve(), sys.argv[3:] == ["--all"])
