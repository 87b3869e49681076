"""The new text of a file, and the description of its changes."""

import difflib
import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from .job import RenewError

# With a unit or a separator, because a bare number occurs in too many sentences.
NUMBER = re.compile(r"\$\d+(?:[.,]\d+)*|\b\d+(?:[.,]\d+)*(?: ?(?:%|k?/s|[mu]?s\b)|,\d{3})")


@dataclass
class Record:
    path: Path
    text: str | None  # None removes the file
    changes: list[str]  # lines for the reader


def read(path: Path) -> str:
    return path.read_text(encoding="utf-8")


def numbers_in(text: str) -> set[str]:
    return {re.sub("[ ,]", "", number) for number in NUMBER.findall(text)}


def is_prose(paragraph: str) -> bool:
    return not paragraph.startswith(("    ", "|", "#", "<!--", "```"))


def dependent_prose(page: str, changed_lines: list[int], old_numbers: set[str]) -> Iterator[str]:
    """The first paragraph after each change in its section, and the paragraphs that quote a replaced number."""
    first, follows_change = 0, False
    for paragraph in page.split("\n\n"):
        end = first + paragraph.count("\n") + 2
        if any(first <= line < end for line in changed_lines):
            follows_change = True
        elif paragraph.startswith("#"):
            follows_change = False
        elif is_prose(paragraph) and paragraph and (follows_change or old_numbers & numbers_in(paragraph)):
            yield f"is line {first + 1} still true?"
            yield from (f"  > {line}" for line in paragraph.splitlines())
            follows_change = False
        first = end


def page_record(path: Path, text: str, has_prose: bool = True) -> Record:
    """Describes the changed lines of a page, and then the prose that depends on them."""
    old, new = read(path).splitlines(), text.splitlines()
    changes: list[str] = []
    changed_lines: list[int] = []
    old_numbers: set[str] = set()
    for kind, old_first, old_end, first, end in difflib.SequenceMatcher(None, old, new, autojunk=False).get_opcodes():
        if kind != "equal":
            removed, added = old[old_first:old_end], new[first:end]
            heading = next((line for line in reversed(new[:first + 1]) if line.startswith("##")), "")
            changes += [f"line {first + 1}  {heading}", *(f"  - {line}" for line in removed),
                        *(f"  + {line}" for line in added)]
            changed_lines += [first, *range(first, end)]
            old_numbers |= numbers_in("\n".join(removed)) - numbers_in("\n".join(added))
    if has_prose:
        changes += dependent_prose(text, changed_lines, old_numbers)
    return Record(path, text, changes)


def marked_record(path: Path, figures: dict[str, str]) -> Record:
    """Each figure replaces the lines between <!-- figures: NAME --> and <!-- end -->."""
    text = read(path)
    for name, figure in figures.items():
        place = re.search(f"<!-- figures: {name} -->\n(.*?)<!-- end -->", text, re.S)
        if not place:
            raise RenewError(f"expected <!-- figures: {name} --> and <!-- end --> in {path}")
        text = text[:place.start(1)] + figure + "\n" + text[place.end(1):]
    return page_record(path, text)


def record_with_sentences(path: Path, sentences: list[str]) -> Record:
    """Each sentence replaces the one that differs from it only in its numbers. A table's cell cannot hold a marker."""
    text = read(path)
    for sentence in sentences:
        text, count = re.subn(r"\d+".join(map(re.escape, re.split(r"\d+", sentence))), sentence, text)
        if count != 1:
            raise RenewError(f"expected one sentence like '{sentence}' in {path}, found {count}")
    return page_record(path, text)
