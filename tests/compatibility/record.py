"""record.py NAME NAPKIN SOURCE COMPILER: stores the names that a release adds, and files that its program writes.

NAPKIN is the program in its build folder, which also has the packages of Node.js in `node`. A fifth argument names
another folder of these packages."""
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from public_names import no_longer_demanded, public_names
from surface import DOCUMENTS, HERE, SWEEP, document, output, scenario_names, surface


def record_documents(napkin, release):
    """Stores the inputs too, so that later changes of the folder `inputs` leave this release alone."""
    with tempfile.TemporaryDirectory() as folder:
        scratch = Path(folder)
        shutil.copytree(HERE / "inputs", scratch, dirs_exist_ok=True)
        output(napkin, "init", "answer", "--question", "question.yaml", folder=scratch)
        output(napkin, "run", "shop.yaml", "--traces", "all", "--set", "params.load=5/s", "--set", "run.duration=1s",
               "--set", "run.warm_up=0s", "--out", "run", "-q", folder=scratch)
        shutil.copy(scratch / "run/traces.otlp.json", scratch)
        output(napkin, "init", "open", "--from-traces", "traces.otlp.json", "-q", folder=scratch)
        output(napkin, "init", "traced", "--from-traces", "traces.otlp.json", "--facts", "facts.yaml", "-q",
               folder=scratch)
        shutil.copytree(HERE / "inputs", release / "inputs")
        for name in ("answer.yaml", "traces.otlp.json", "open.facts.yaml", "traced.yaml"):
            shutil.copy(scratch / name, release / "inputs")
        (release / "documents").mkdir()
        for name in DOCUMENTS:
            (release / f"documents/{name}.json").write_text(document(napkin, name, scratch))


def record(name, napkin, source, compiler, packages=None):
    release = HERE / "releases" / name
    earlier = list(release.parent.iterdir())
    release.mkdir()
    lists = {"library": public_names(source, compiler), "scenarios": scenario_names(source), **surface(napkin)}
    for subject, names in lists.items():
        known = {line for one in earlier for line in (one / f"{subject}.txt").read_text().splitlines()}
        if subject == "library":
            names |= no_longer_demanded(known, names)
        (release / f"{subject}.txt").write_text("".join(f"{one}\n" for one in sorted(set(names) - known)))
    with tempfile.TemporaryDirectory() as folder:
        scratch = Path(folder)
        output(napkin, "run", HERE / "desk.yaml", "--out", "run", "-q", folder=scratch)
        shutil.copy(scratch / "run/result.json", release)
        if "sweep" in lists["commands"]:
            for part in (1, 2):
                output(napkin, *SWEEP, "--shard", f"{part}/2", "--out", f"part{part}", folder=scratch)
                (release / f"part{part}").mkdir()
                shutil.copy(scratch / f"part{part}/sweep.jsonl", release / f"part{part}")
            # A journal has the lines of the finished points, so a part is the journal of half a sweep.
            shutil.copy(scratch / "part1/sweep.jsonl", release / "half.journal")
    record_documents(napkin, release)
    subprocess.run(["node", HERE / "page.mjs", source, packages or Path(napkin).parent / "node", release], check=True)


if __name__ == "__main__":
    record(*sys.argv[1:])
