"""The site keeps the whole reference, and its check finds dead links. scripts/site --test runs this file."""

import re
import tempfile
import unittest
from collections import Counter
from pathlib import Path

from manual_site.help_text import HelpPage
from manual_site.links import dead_links
from manual_site.pages import ROOT, read


class Site(unittest.TestCase):
    def test_each_key_has_an_anchor_and_no_word_is_lost(self) -> None:
        for page in [ROOT / "docs/reference/shared_keys.md", *ROOT.glob("docs/reference/topics/*.md")]:
            with self.subTest(page.name):
                text = read(page)
                converted = HelpPage(text).markdown
                keys = re.findall(r"(?m)^ {2,12}(\w+)\s[^;\n]*(?:\n {20}[^;\n]*)*;\s+(?:default|optional|required)\b",
                                  text.partition("\nExample (")[0])
                self.assertFalse(Counter(keys) - Counter(re.findall(r"[#.](\w+)(?:-\d+)? \.key}", converted)))
                self.assertFalse(set(re.findall(r"\w+", text.replace("```text", "")))
                                 - set(re.findall(r"\w+", converted)))

    def test_a_missing_file_a_missing_anchor_and_a_remote_script_are_faults(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "llms.txt").write_text("[a](index.html) [b](gone.md)")
            Path(folder, "index.html").write_text(
                '<a id="top" href="#top"></a><a href="https://example.org"></a><a href="index.html#end"></a>'
                '<img src="gone.webp"><script src="https://example.org/a.js"></script>')
            self.assertCountEqual([fault.split()[3] for fault in dead_links(Path(folder))],
                                  ["gone.md", "index.html#end", "gone.webp", "https://example.org/a.js"])


unittest.main()
