"""The navigation and llms.txt, both from the table of contents in docs/README.md."""

import re
from dataclasses import dataclass
from itertools import groupby
from pathlib import Path

from .pages import ROOT, read

CONTENTS = ROOT / "docs/README.md"


@dataclass
class Entry:
    title: str
    page: Path
    about: str = ""
    group: str = ""  # the heading under which the navigation nests it, if any

    @property
    def address(self) -> str:
        return str(self.page.relative_to(ROOT))

    def children(self) -> list["Entry"]:
        """The README of a folder of docs stands for the pages of that folder that it links to."""
        if self.page.name != "README.md" or self.page.parents[1] != CONTENTS.parent:
            return []
        listed = {entry.page for entries in parts().values() for entry in entries}
        groups: dict[Path, str] = {}
        for group, text in sections(read(self.page), "##"):
            for link in re.findall(r"\]\(([\w/]+\.md)", text):
                groups.setdefault(self.page.parent / link, group)
        return [Entry(read(page).partition("\n")[0].strip("# `"), page, group=group)
                for page, group in groups.items() if page not in listed]

    def navigation(self) -> object:
        children = grouped(self.children())
        return {self.title: [{"Overview": self.address}, *children] if children else self.address}


def sections(text: str, level: str) -> list[tuple[str, str]]:
    """Each heading of this level with its text. The text before the first one has the heading ""."""
    first, *others = re.split(rf"^{level} (.*)\n", text, flags=re.M)
    return [("", first), *zip(others[::2], others[1::2])]


def parts() -> dict[str, list[Entry]]:
    return {part: [Entry(title, (CONTENTS.parent / link).resolve(), about, group)
                   for group, text in sections(body, "###")
                   for title, link, about in re.findall(r"^- \[(.*?)\]\((.*?)\): (.*)", text, re.M)]
            for part, body in sections(read(CONTENTS), "##")[1:]}


def grouped(entries: list[Entry]) -> list[object]:
    """The navigation of these entries, with a folder for each group."""
    items: list[object] = []
    for group, members in groupby(entries, lambda entry: entry.group):
        links = [member.navigation() for member in members]
        items += [{group: links}] if group else links
    return items


def with_children(entries: list[Entry]) -> list[Entry]:
    return [one for entry in entries for one in (entry, *entry.children())]


def all_pages() -> list[Path]:
    pages = [CONTENTS, *(entry.page for entries in parts().values() for entry in with_children(entries))]
    if missing := sorted(set(CONTENTS.parent.rglob("*.md")) - set(pages)):
        raise SystemExit(f"expected a link to {missing[0]} in {CONTENTS}, or in the README of its folder")
    return pages


def navigation() -> list[object]:
    return [{title: grouped(entries)} for title, entries in parts().items()]


def llms_text() -> str:
    summary = " ".join(read(ROOT / "README.md").split("\n\n")[1].split())
    lines = ["# napkin", "", f"> {summary}"]
    for title, entries in parts().items():
        lines += ["", f"## {title}", ""]
        lines += [f"- [{one.title}]({one.address}): {one.about}".removesuffix(": ") for one in with_children(entries)]
    return "\n".join(lines) + "\n"
