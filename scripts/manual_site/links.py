"""Checks the links of a finished site."""

import html
import os
import re
from pathlib import Path
from urllib.parse import unquote

from .pages import read

LINK = re.compile(r'<(\w+)\b[^<>]*? (?:href|src)="([^"]*)"')


def dead_links(site: Path) -> list[str]:
    """Links without a file or an anchor in the site, and scripts, styles or pictures from the network."""
    files = {str(file) for file in site.rglob("*") if file.is_file()}
    # The scripts and licences in napkin.html may contain text that looks like a link.
    texts = {file: read(Path(file)) for file in sorted(files - {str(site / "napkin.html")}) if file.endswith(".html")}
    anchors = {file: {"", *re.findall(r' id="([^"]*)"', text)} for file, text in texts.items()}
    links = {file: LINK.findall(text) for file, text in texts.items()}
    links[str(site / "llms.txt")] = [("a", link) for link in re.findall(r"\]\((.*?)\)", read(site / "llms.txt"))]
    faults = []
    for file, found in links.items():
        for tag, link in dict.fromkeys(found):
            if tag == "a" and link.startswith(("https:", "http:")):
                continue
            path, _, anchor = unquote(html.unescape(link)).partition("#")
            target = os.path.normpath(os.path.join(os.path.dirname(file), path)) if path else file
            if target not in files or anchor not in anchors.get(target, {""}):
                faults.append(f"{os.path.relpath(file, site)}: the link {link} leads nowhere")
    return faults
