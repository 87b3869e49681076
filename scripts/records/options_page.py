"""The page with the `--help` of each command. An option that many commands have alike stands once."""

import re
from collections import Counter

from .topic_pages import block, one_line, paragraphs

OPTION = re.compile(r"^  (?:-\w,)?(--[\w-]+).*\n(?: {4}.*\n)*", re.M)
EXIT_STATUS = "Exit status: 0 met;"  # commands.md has this paragraph as a table
SHARED_FROM = 3  # commands


def shared_options(helps: dict[str, str]) -> set[str]:
    """The most frequent description of each option, if enough commands have it."""
    counts = Counter((found[1], found[0]) for text in helps.values() for found in OPTION.finditer(text))
    shared: dict[str, str] = {}
    for (name, entry), count in counts.most_common():
        if count >= SHARED_FROM:
            shared.setdefault(name, entry)
    return set(shared.values())


def options_page(helps: dict[str, str]) -> str:
    shared = shared_options(helps)
    universal = {entry for entry in shared if all(entry in text for text in helps.values())}
    headings: dict[str, str] = {}  # of each shared option, in the first command that has it
    sections = []
    for command, text in helps.items():
        own, names = [], []
        for paragraph in paragraphs(text):
            heading = paragraph.partition("\n")[0]
            for option in OPTION.finditer(paragraph):
                if option[0] in shared:
                    headings.setdefault(option[0], heading)
                    paragraph = paragraph.replace(option[0], "")
                    names += [] if option[0] in universal else [f"`{option[1]}`"]
            is_empty_list = heading.endswith(":") and one_line(paragraph) == heading
            if not is_empty_list and not paragraph.startswith(EXIT_STATUS):
                own.append(paragraph)
        also = f"\nIt also has these [shared options](#shared-options): {', '.join(names)}.\n" if names else ""
        sections.append(f"## {command}\n\n" + block("\n".join(own)) + also)
    lists = [heading + "\n" + "".join(entry for entry in headings if headings[entry] == heading)
             for heading in dict.fromkeys(headings.values())]
    return "\n".join(["[Commands](commands.md) has the exit statuses. A command that differs says so below.\n",
                      "## Shared options\n\n" + block("\n".join(lists)), *sections])
