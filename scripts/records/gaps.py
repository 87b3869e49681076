"""The sections "What is not" of the pages on the models, from the gaps that the kinds declare."""

import textwrap
from collections.abc import Iterator
from typing import Any

import yaml  # type: ignore[import]

from .job import ROOT, Job
from .record import Record, marked_record, read

CONDITIONS = "[warns](../reference/product_files.md#conditions)"


def item_of(gap: dict[str, Any]) -> str:
    conditions = " or ".join(f"`{condition}`" for condition in gap.get("when", []))
    effect = ", and gives no headroom" if gap.get("hides_limit") else ""
    text = f"{gap['what']} " + gap.get("harmless", f"A run {CONDITIONS} at {conditions}{effect}.")
    # A line of Markdown that begins with > is a quotation.
    lines = textwrap.fill(text.replace(" > ", "\0>\0"), 125, initial_indent="- ", subsequent_indent="  ",
                          break_on_hyphens=False, break_long_words=False)
    return lines.replace("\0", " ")


def records(_: Job) -> Iterator[Record]:
    for path in sorted((ROOT / "models/gaps").glob("*.yaml")):
        page = ROOT / f"docs/models/{path.stem}.md"
        if "## What is not" in read(page):
            items = "\n".join(item_of(gap) for gap in yaml.safe_load(read(path))["gaps"])
            yield marked_record(page, {"gaps": items})
