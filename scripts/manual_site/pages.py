"""Collects the pages of the site. They keep their paths in the source tree.

A file or folder that a page links to becomes a page too, so the site needs neither the source tree nor a network.
"""

import os
import re
import shutil
from pathlib import Path

from .help_text import HelpPage

ROOT = Path(__file__).resolve().parents[2]
CODE_OR_LINK = re.compile(r"^```(?s:.*?)^```|\]\((?!https?:)([^)\s#]+)", re.M)
PICTURES = (".webp", ".png", ".svg")
LANGUAGES = {".yaml": "yaml", ".yml": "yaml", ".h": "cpp", ".cpp": "cpp", ".py": "python"}
SOURCES = "source"  # the folder of the site for such pages; the search leaves it out


def read(path: Path) -> str:
    return path.read_text(encoding="utf-8")


def place_of(path: Path) -> Path:
    """The path in the site. MkDocs skips names that begin with a dot."""
    name = path.relative_to(ROOT)
    return name if path.suffix in (".md", *PICTURES) else Path(SOURCES, str(name).lstrip(".") + ".md")


def markdown_of(path: Path) -> str:
    if path.suffix == ".md":
        text = re.sub(r"(?m)^<!--.*-->$", "", read(path))
        # Python-Markdown garbles an escaped character of a heading in the table of contents and in the search.
        text = re.sub(r"(?m)^##+ .*", lambda heading: heading[0].replace("\\", ""), text)
        return HelpPage(text).markdown if path.parent.name == "topics" or path.stem == "shared_keys" else text
    head = f"---\nis_source: true\n---\n# {path.relative_to(ROOT)}\n\n"
    if path.is_file():
        return f"{head}````{LANGUAGES.get(path.suffix, 'text')}\n{read(path).rstrip()}\n````\n"
    return head + "".join(
        f"- [`{file.name}`]({path.name}/{file.name})\n" if file.suffix in LANGUAGES or file.name == "README.md"
        else f"- `{file.name}`\n" for file in sorted(path.iterdir()))


def with_site_links(text: str, page: Path, targets: list[Path]) -> str:
    """Rewrites the links of a page, and appends their targets to the list."""
    def link(found: re.Match[str]) -> str:
        if not found[1]:
            return found[0]
        target = (page.parent / found[1]).resolve()
        if not target.exists() or not target.is_relative_to(ROOT):
            raise SystemExit(f"{page}: the link {found[1]} leads nowhere")
        targets.append(target)
        return "](" + os.path.relpath(place_of(target), place_of(page).parent)
    return CODE_OR_LINK.sub(link, text)


def collect(first_pages: list[Path], folder: Path) -> None:
    """Writes these pages, and all that they lead to."""
    waiting = list(first_pages)
    while waiting:
        path = waiting.pop()
        copy = folder / place_of(path)
        if copy.exists():
            continue
        copy.parent.mkdir(parents=True, exist_ok=True)
        if path.suffix in PICTURES:
            shutil.copyfile(path, copy)
        else:
            copy.write_text(with_site_links(markdown_of(path), path, waiting), encoding="utf-8")
