"""manual.py NAPKIN SOURCE: links lead somewhere, no text cites a source by a letter, and generated text is current."""

import os
import re
import subprocess
import sys
from pathlib import Path

napkin, source = sys.argv[1], Path(sys.argv[2])
pages = [*source.glob("*.md"), *source.glob("docs/**/*.md"), *source.glob("scenarios/**/*.md"),
         source / "tests/README.md"]
faults = []


def prose(page):
    return re.sub(r"^```.*?^```", "", page.read_text(encoding="utf-8"), flags=re.M | re.S)


def anchors(page):
    titles = re.findall(r"^#+ (.*)", prose(page), re.M)
    return {re.sub(r"[^\w -]", "", title.lower()).replace(" ", "-") for title in titles}


for page in pages:
    for link in re.findall(r"\]\((?!https?:)([^)\s]+)\)", prose(page)):
        path, _, anchor = link.partition("#")
        target = page.parent / path if path else page
        if not target.exists() or (anchor and target.suffix == ".md" and anchor not in anchors(target)):
            faults.append(f"{page}: the link {link} leads nowhere")

for file in [*pages, *source.glob("scenarios/**/*.yaml"), *source.glob("scenarios/**/*.csv")]:
    for name in re.findall(r"\b[Dd]ocuments?[\s#]+[A-E]\d?\b", file.read_text(encoding="utf-8")):
        faults.append(f'{file}: no reader can open "{name}"; name the work, or write "rule of thumb"')

if subprocess.call([source / "scripts/renew", "--check", "reference", "figures"], env=os.environ | {"NAPKIN": napkin}):
    faults.append("generated text is out of date; run scripts/renew")
if subprocess.call([sys.executable, Path(__file__).with_name("reference_keys.py"), napkin, source]):
    faults.append("the reference lacks a part of the help; correct its generator in scripts/records")
if faults:
    sys.exit("FAILED:\n" + "\n".join(faults))
