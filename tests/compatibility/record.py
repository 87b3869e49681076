"""record.py COMMIT NAPKIN SOURCE: adds the stored data of a release to `releases`, and replaces `last_release`.

NAPKIN is the program in its build folder, which also has the packages of Node.js in `node`. A fourth argument names
another folder of these packages."""
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from manual_examples import record_examples
from recorded import COMPARE_WITH_BASE, DOCUMENTS, HERE, LAST_RELEASE, SWEEP, document, output, propose


def record_documents(napkin, scratch):
    """Stores the inputs too, so that later changes of the folder `inputs` leave this release alone."""
    shutil.copytree(HERE / "inputs", scratch)
    output(napkin, "init", "answer", "--question", "question.yaml", folder=scratch)
    output(napkin, "run", "shop.yaml", "--traces", "all", "--set", "params.load=5/s", "--set", "run.duration=1s",
           "--set", "run.warm_up=0s", "--out", "run", "-q", folder=scratch)
    shutil.copy(scratch / "run/traces.otlp.json", scratch)
    output(napkin, "init", "open", "--from-traces", "traces.otlp.json", "-q", folder=scratch)
    output(napkin, "init", "traced", "--from-traces", "traces.otlp.json", "--facts", "facts.yaml", "-q",
           folder=scratch)
    shutil.copytree(HERE / "inputs", LAST_RELEASE / "inputs")
    for name in ("answer.yaml", "traces.otlp.json", "open.facts.yaml", "traced.yaml"):
        shutil.copy(scratch / name, LAST_RELEASE / "inputs")
    (LAST_RELEASE / "documents").mkdir()
    for name in DOCUMENTS:
        (LAST_RELEASE / f"documents/{name}.json").write_text(document(napkin, name, scratch))


def record_results(napkin, release, scratch):
    output(napkin, "run", HERE / "desk.yaml", "--out", "run", "-q", folder=scratch)
    shutil.copy(scratch / "run/result.json", release)
    for part in (1, 2):
        output(napkin, *SWEEP, "--shard", f"{part}/2", "--out", f"part{part}", folder=scratch)
        (release / f"part{part}").mkdir()
        shutil.copy(scratch / f"part{part}/sweep.jsonl", release / f"part{part}")
    # A journal has the lines of the finished points, so a part is the journal of half a sweep.
    shutil.copy(scratch / "part1/sweep.jsonl", release / "half.journal")


def record_accepted_changes(napkin, release, scratch):
    output(napkin, *COMPARE_WITH_BASE, "--accept", "für den Verkauf: #12", folder=propose(scratch), statuses=(0,))
    shutil.copy(scratch / "napkin.accepted", release)


def record(commit, napkin, source, packages=None):
    napkin, release = Path(napkin).resolve(), HERE / "releases" / commit
    release.mkdir()
    shutil.rmtree(LAST_RELEASE)
    LAST_RELEASE.mkdir()
    with tempfile.TemporaryDirectory() as folder:
        record_results(napkin, release, Path(folder))
        record_accepted_changes(napkin, release, Path(folder, "repository"))
        record_documents(napkin, Path(folder, "inputs"))
    record_examples(Path(source))
    subprocess.run(["node", HERE / "page.mjs", source, packages or napkin.parent / "node", release], check=True)


if __name__ == "__main__":
    record(*sys.argv[1:])
