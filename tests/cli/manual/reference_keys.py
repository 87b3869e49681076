"""reference_keys.py NAPKIN SOURCE: the reference has each key, action and option, although it states repeats once."""

import os
import re
import subprocess
import sys
from pathlib import Path

napkin, reference = sys.argv[1], Path(sys.argv[2]) / "docs/reference"
KEY = re.compile(r"^ {2,12}(\w+)\s[^;\n]*(?:\n {20}[^;\n]*)*;\s+(?:default|optional|required)\b", re.M)
ACTION = re.compile(r"^  do: (NAME\.\w+)", re.M)
PRODUCT_VALUE = re.compile(r"^  ([\w.?\[\]]+): .*\n {6}\S", re.M)
OPTION = re.compile(r"^  (?:-\w,)?(--[\w-]+)", re.M)


def output(*arguments: str) -> str:
    return subprocess.check_output([napkin, *arguments], encoding="utf-8", env=os.environ | {"COLUMNS": "80"})


def names_in(listing: str) -> list[str]:
    return re.findall(r"^  ([a-z]\w*) {2,}\S", listing, re.M)


def section(page: Path, anchor: str) -> str:
    """The whole page, if there is no anchor."""
    text = page.read_text(encoding="utf-8")
    for part in text.split("\n## ")[1:]:
        if re.sub(r"[^\w -]", "", part.partition("\n")[0].lower()).replace(" ", "-") == anchor:
            return part
    return "" if anchor else text


def entry_of(topic: str) -> str:
    """The text on a topic, with what it links to. A rare kind also has the introduction of its page."""
    page = reference / f"topics/{topic}.md"
    if page.exists():
        text = section(page, "")
    else:
        page = page.with_name("other_kinds.md")
        text = section(page, topic) and section(page, "").partition("\n## ")[0] + section(page, topic)
    links = re.findall(r"\]\(([\w./]+\.md)#?([\w-]*)\)", text)
    return "\n".join([text, *(section(page.parent / path, anchor) for path, anchor in links)])


def entries(text: str) -> set[str]:
    return {name for pattern in (KEY, ACTION, PRODUCT_VALUE) for name in pattern.findall(text)}


faults, count = [], 0
for topic in names_in(output("help", "--all")):
    expected = entries(output("help", topic, "--all").partition("\nExample (")[0])
    count += len(expected)
    faults += [f"{topic} lacks {name}" for name in sorted(expected - entries(entry_of(topic)))]

shared = set(OPTION.findall(section(reference / "options.md", "shared-options")))
for command in names_in(output("--help")):
    text = section(reference / "options.md", command)
    found = {"--help", "--help-all", *OPTION.findall(text), *shared.intersection(re.findall(r"`(--[\w-]+)`", text))}
    faults += [f"{command} lacks {name}" for name in OPTION.findall(output(command, "--help")) if name not in found]

if count < 2000:
    faults.append(f"the help has only {count} keys")
if faults:
    sys.exit("FAILED:\n" + "\n".join(faults))
