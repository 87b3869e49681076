"""The navigation and llms.txt, both from the table of contents in docs/README.md."""

import re
from dataclasses import dataclass
from pathlib import Path

from .pages import ROOT, read

CONTENTS = ROOT / "docs/README.md"


@dataclass
class Entry:
    title: str
    page: Path
    about: str = ""

    @property
    def address(self) -> str:
        return str(self.page.relative_to(ROOT))

    def children(self) -> list["Entry"]:
        """The README of a folder of docs stands for the pages of that folder that it links to."""
        if self.page.name != "README.md" or self.page.parents[1] != CONTENTS.parent:
            return []
        listed = {entry.page for entries in parts().values() for entry in entries}
        pages = dict.fromkeys(self.page.parent / link for link in re.findall(r"\]\(([\w/]+\.md)", read(self.page)))
        return [Entry(read(page).partition("\n")[0].strip("# `"), page) for page in pages if page not in listed]

    def navigation(self) -> object:
        children = [child.navigation() for child in self.children()]
        return {self.title: [{"Overview": self.address}, *children] if children else self.address}


def parts() -> dict[str, list[Entry]]:
    return {section.partition("\n")[0]: [Entry(title, (CONTENTS.parent / link).resolve(), about) for title, link, about
                                         in re.findall(r"^- \[(.*?)\]\((.*?)\): (.*)", section, re.M)]
            for section in read(CONTENTS).split("\n## ")[1:]}


def with_children(entries: list[Entry]) -> list[Entry]:
    return [one for entry in entries for one in (entry, *entry.children())]


def all_pages() -> list[Path]:
    pages = [CONTENTS, *(entry.page for entries in parts().values() for entry in with_children(entries))]
    if missing := sorted(set(CONTENTS.parent.rglob("*.md")) - set(pages)):
        raise SystemExit(f"expected a link to {missing[0]} in {CONTENTS}, or in the README of its folder")
    return pages


def navigation() -> list[object]:
    return [{title: [entry.navigation() for entry in entries]} for title, entries in parts().items()]


def llms_text() -> str:
    summary = " ".join(read(ROOT / "README.md").split("\n\n")[1].split())
    lines = ["# napkin", "", f"> {summary}"]
    for title, entries in parts().items():
        lines += ["", f"## {title}", ""]
        lines += [f"- [{one.title}]({one.address}): {one.about}".removesuffix(": ") for one in with_children(entries)]
    return "\n".join(lines) + "\n"
