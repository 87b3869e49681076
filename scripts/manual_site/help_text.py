"""Turns the terminal text of the reference into Markdown, with a heading and an anchor for each key."""

import html
import re
from collections.abc import Iterator

TEXT_BLOCK = re.compile(r"^```text\n(.*?)^```\n", re.M | re.S)
# An entry is a key, an operation, an action or a measure. Its description is the second column.
ENTRY = re.compile(r"(?P<indent>(?:  ){1,5})(?P<name>(?:do: |<)?[\w.>]+(?:, [\w.]+)*)"
                   r"(?: +(?<=.{20})|\n {20})(?P<text>\S.*\n(?: {20}.*\n)*)")
PRODUCT_VALUE = re.compile(r"(?P<indent>  )(?P<name>[\w.?\[\]]+): (?P<text>.*\n(?: {6}.*\n)+)")
PARAGRAPH = re.compile(r"(?:\S.*\n)+")
LIST_ITEM = re.compile(r" +- (.*\n(?: {4,}[^- ].*\n)*)")
EXAMPLE = re.compile(r"Example \((.*)\):\n\n((?s:.*))")
OTHER_LINES = re.compile(r".*\n(?: {4}.*\n)*")
HAS_DEFAULT = re.compile(r";\s(?:default|optional|required)\b(?!:)")
UNFINISHED = re.compile(r"(?:[;,|:]|\b(?:default|at|least|most|more|less|than|napkin|help)|\{[^}]*|\[[^]]*)$")
KIND_HEADING = re.compile(r"## `(\w+)`\n")
SHARED_KEYS = re.compile(r"^- \[(.*)\]\((\.\./shared_keys\.md#.*)\)$", re.M)
SUMMARY_AFTER_SHARED_KEYS = re.compile(r"^(Besides the keys.*\n\n(?:- .*\n)+\n)(\w.*\n\n)", re.M)


def plain(text: str) -> str:
    return re.sub(r"([\\`*\[\]{}#])", r"\\\1", html.escape(" ".join(text.split()), quote=False))


def description(entry: re.Match[str]) -> str:
    """The type and the default of a key, or the value of a product, get a line of their own."""
    lines = entry["text"].splitlines()
    for count in range(1, len(lines)):
        head = " ".join(line.strip() for line in lines[:count])
        if entry.re is PRODUCT_VALUE or (HAS_DEFAULT.search(head) and not UNFINISHED.search(head)):
            return f"*{plain(head)}*  \n{plain(' '.join(lines[count:]))}"
    return plain(entry["text"])


def pieces(text: str) -> Iterator[re.Match[str]]:
    position = 0
    while position < len(text):
        piece = next(found for pattern in (EXAMPLE, ENTRY, PRODUCT_VALUE, PARAGRAPH, LIST_ITEM, OTHER_LINES)
                     if (found := pattern.match(text, position)))
        position = piece.end()
        if piece[0].strip():
            yield piece


class HelpPage:
    """Converts one page. A nested key has its path as its anchor, such as `readiness.every`.

    On a page with several kinds, the path begins with the kind, as in `counters.start`.
    """

    def __init__(self, text: str) -> None:
        self._anchors: set[str] = set()
        self._level = "##"
        self._prefix = ""
        self.markdown = "".join(self._section(section) for section in re.split(r"(?m)^(?=## )", text))

    def _section(self, text: str) -> str:
        kind = KIND_HEADING.match(text)
        self._prefix = f"{kind[1]}." if kind else ""
        self._level = "###" if text.startswith("## ") else "##"
        markdown = SHARED_KEYS.sub(self._shared_keys, TEXT_BLOCK.sub(self._block, text))
        return SUMMARY_AFTER_SHARED_KEYS.sub(r"\2\1", markdown)

    def _new_anchor(self, name: str) -> str:
        anchor = first = self._prefix + re.sub(r"[^\w.]", "", name.split(",")[0].replace("do: NAME", "do"))
        number = 1
        while anchor in self._anchors:
            number += 1
            anchor = f"{first}-{number}"
        self._anchors.add(anchor)
        return anchor

    def _shared_keys(self, item: re.Match[str]) -> str:
        names = re.findall(r"`(\w+)`", item[1])
        return "- " + ", ".join(f"[`{name}`]({item[2]}){{#{self._new_anchor(name)}}}" for name in names)

    def _block(self, block: re.Match[str]) -> str:
        parts: list[str] = []
        path: list[str] = []
        for piece in pieces(block[1]):
            if piece.re in (ENTRY, PRODUCT_VALUE):
                path[len(piece["indent"]) // 2 - 1:] = [piece["name"]]
                name, level = ".".join(path), self._level + ("#" if path[1:] else "")
                parts += [f"{level} `{name}` {{#{self._new_anchor(name)} .key}}", description(piece)]
            elif piece.re is EXAMPLE:
                parts += ["## Example", f"`{piece[1]}` copies this scenario.", f"```yaml\n{piece[2]}```"]
            elif piece.re is PARAGRAPH:
                parts.append(plain(piece[0]))
            elif piece.re is LIST_ITEM:
                parts.append("- " + plain(piece[1]))
            else:
                parts.append(f"```text\n{piece[0]}```")
        return "\n\n".join(parts).replace("```\n\n```text\n", "") + "\n"
