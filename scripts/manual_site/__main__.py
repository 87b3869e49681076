"""Builds build/site, or build/public if the argument is the path of napkin.html.

Only a site without dead links replaces the previous one.
"""

import json
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from . import contents
from .links import dead_links
from .pages import ROOT, SOURCES, collect, read

HERE = Path(__file__).resolve().parent
SITE = ROOT / "build/site"
PUBLIC_SITE = ROOT / "build/public"  # apart from SITE, or the packages would contain napkin.html twice
MERMAID = ROOT / "build/site_node/node_modules/@mermaid-js/tiny"
THEME_LICENCE = Path("/usr/share/doc/mkdocs-material/copyright")


def run_mkdocs(pages: Path, site: Path, has_workplace: bool) -> None:
    settings = pages.with_name("mkdocs.yml")
    settings.write_text(json.dumps({
        "INHERIT": str(HERE / "mkdocs.yml"), "docs_dir": str(pages), "site_dir": str(site),
        "extra": {"has_workplace": has_workplace},
        "theme": {"custom_dir": str(HERE / "theme")}, "nav": contents.navigation()}), encoding="utf-8")
    done = subprocess.run([sys.executable, "-m", "mkdocs", "build", "--config-file", settings],
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    if done.returncode != 0:
        sys.exit(done.stdout[-4000:])


def make_search_offline(site: Path) -> None:
    """A page on a disk may load a script, but neither JSON nor a worker. The theme takes both from `__search`."""
    index = json.loads(read(site / "search/search_index.json"))
    index["docs"] = [entry for entry in index["docs"] if not entry["location"].startswith(SOURCES + "/")]
    (worker,) = site.glob("assets/javascripts/workers/search.*.js")
    (site / "search/offline.js").write_text(
        f"var __search = {{index: Promise.resolve({json.dumps(index)}),\n"
        f"  worker: URL.createObjectURL(new Blob([{json.dumps(read(worker))}], {{type: 'text/javascript'}}))}};\n",
        encoding="utf-8")


def shrink(site: Path) -> None:
    """Removes what only a web server or another language needs, and the indentation of the templates."""
    shutil.rmtree(site / "assets/javascripts/lunr")
    for pattern in ("404.html", "sitemap.*", "search/*.json", "assets/**/*.map"):
        for file in list(site.glob(pattern)):
            file.unlink()
    for page in site.rglob("*.html"):
        frame, start, content = read(page).partition("<article")
        page.write_text(re.sub(r"\n\s+", "\n", frame) + start + content, encoding="utf-8")


def main(workplace: Path | None) -> None:
    target = PUBLIC_SITE if workplace else SITE
    with tempfile.TemporaryDirectory() as folder:
        pages, site = Path(folder, "pages"), Path(folder, "site")
        collect(contents.all_pages(), pages)
        run_mkdocs(pages, site, has_workplace=workplace is not None)
        make_search_offline(site)
        shrink(site)
        shutil.copyfile(MERMAID / "dist/mermaid.tiny.js", site / "assets/mermaid.js")
        shutil.copyfile(MERMAID / "LICENSE", site / "assets/mermaid.licence.txt")
        shutil.copyfile(THEME_LICENCE, site / "assets/theme.licence.txt")
        shutil.copytree(pages, site, dirs_exist_ok=True)  # llms.txt links to the Markdown
        (site / "llms.txt").write_text(contents.llms_text(), encoding="utf-8")
        if workplace:
            shutil.copyfile(workplace, site / "napkin.html")
        if faults := dead_links(site):
            sys.exit("\n".join(faults))
        shutil.rmtree(target, ignore_errors=True)
        shutil.move(site, target)
    print(f"Open {target}/index.html", file=sys.stderr)


if __name__ == "__main__":
    main(Path(sys.argv[1]) if sys.argv[1:] else None)
