"""ci_job.py NAPKIN SOURCE [ACTIONLINT]: the CI jobs of the manual ask for no rights, pin their actions, and judge."""
import hashlib
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
from xml.etree import ElementTree

import yaml

napkin, source = map(pathlib.Path, sys.argv[1:3])
github_text, gitlab_text = re.findall(r"```yml\n(.*?)```", (source / "docs/guides/ci.md").read_text(), re.DOTALL)
github, gitlab = yaml.safe_load(github_text), yaml.safe_load(gitlab_text)["napkin"]
action = yaml.safe_load((source / "action.yml").read_text())
scratch = tempfile.TemporaryDirectory()
top = pathlib.Path(scratch.name)

assert github["permissions"] == {"contents": "read"}, github["permissions"]
steps = github["jobs"]["napkin"]["steps"]
for step in steps:
    assert re.search(r"@([0-9a-f]{40}|COMMIT)$", step["uses"]), f"not pinned: {step['uses']}"
[manual_inputs] = [step["with"] for step in steps if step["uses"].startswith("OWNER/")]
assert manual_inputs.keys() <= action["inputs"].keys()

package = top / "package.tar.gz"
(top / "program").symlink_to(napkin.resolve())
with tarfile.open(package, "w:gz") as archive:
    archive.add(top / "program", "napkin-0/bin/napkin")
address, checksum = package.as_uri(), hashlib.sha256(package.read_bytes()).hexdigest()


def run_job(script, environment, designs):
    """Runs a job on scenarios with these objectives, by their paths; returns its status and its folder."""
    folder = pathlib.Path(tempfile.mkdtemp(dir=top))
    for name, expectation in (designs if isinstance(designs, dict) else {"my shop.yaml": designs}).items():
        (folder / "designs" / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / "designs" / name).write_text(f"""
napkin: 1
name: Shop
components:
  users: {{kind: clients, arrivals: {{poisson: 100/s}}, calls: web.browse}}
  web: {{kind: service, on: {{browse: [{{work: 1ms}}]}}}}
run: {{duration: 5s}}
expect: ["{expectation}"]
""", encoding="utf-8")
    environment = os.environ | environment | {"GITHUB_STEP_SUMMARY": str(folder / "verdicts.md")}
    return subprocess.run(["bash", "-e", "-c", script], cwd=folder, env=environment, check=False).returncode, folder


def on_github(designs, **changes):
    inputs = manual_inputs | {"package": address, "sha256": checksum} | changes
    [step] = action["runs"]["steps"]
    environment = {name: inputs[re.search(r"inputs\.(\w+)", value)[1]] for name, value in step["env"].items()}
    return run_job(step["run"], environment | {"GITHUB_ACTION_PATH": str(source.resolve())}, designs)


def on_gitlab(designs):
    return run_job("\n".join(gitlab["script"]), {"PACKAGE": address, "SHA256": checksum}, designs)


MET, MISSED = "p99(browse) < 1s", "p99(browse) < 1us"
for service in (on_github, on_gitlab):
    for expectation, wanted, word in ((MET, 0, "met"), (MISSED, 1, "missed")):
        status, folder = service(expectation)
        assert status == wanted, f"status {status}, not {wanted}"
        assert word in (folder / "verdicts.md").read_text().lower()
        assert ("<failure" in (folder / "junit.xml").read_text()) == (wanted == 1)

# A design that misses fails the job at any depth, and so does a pattern without a file.
TREE = ["a/b c/deep.yaml", "a/one [1].yaml", "top.yaml"]
for service in (on_github, on_gitlab):
    for slow in TREE:
        assert service(dict.fromkeys(TREE, MET) | {slow: MISSED})[0] == 1, (service.__name__, slow)
    assert service({"shop.yml": MET})[0] != 0, service.__name__

for lines, wanted in (("designs/**/*.yaml", TREE), ("designs/**", TREE), ("**.yaml", TREE),
                      ("designs/*.yaml", TREE[2:]), ("designs/a/b c/*.yaml", TREE[:1]),
                      ("designs/a/one [1].yaml", TREE[1:2]), ("./designs/a/**/*.yaml\ndesigns/**/*.yaml", TREE),
                      ("  # all\r\n\r\n\tdesigns/**/*.yaml \r\n  --seed=2\r", TREE),
                      ("designs/**/*.yaml\n!designs/a/b c", TREE[1:]), ("designs/**/*.yaml\n!**/top.*", TREE[:2]),
                      ("--quiet\ndesigns/**/*.yaml\n--set\nweb.on.browse[0].work=2ms", TREE)):
    status, folder = on_github(dict.fromkeys(TREE, MET), arguments=lines + "\n--junit=junit.xml\n")
    assert status == 0, (lines, status)
    suites = [suite.get("name") for suite in ElementTree.parse(folder / "junit.xml").iter("testsuite")]
    assert suites == [f"designs/{name}" for name in wanted], (lines, suites)
for lines in ("designs/*.yaml\nplans/**/*.yaml", "designs/*.yaml\n--quiet\nplans/*.yaml", "designs/*.yaml\n!designs"):
    assert on_github(MET, arguments=lines)[0] == 2, lines

status, folder = on_github(MET, command="compare", arguments="designs/*.yaml\n--set=web.on.browse[0].work=5ms\n")
assert status == 1 and "worse" in (folder / "verdicts.md").read_text().lower(), status
for mistake in ({"sha256": "0" * 64}, {"sha256": ""}, {"command": "plan"}):
    assert on_github(MET, **mistake)[0] == 2, mistake

if sys.argv[3:]:  # actionlint checks an action when a workflow beside it uses it
    (top / ".git").mkdir()
    (top / ".github/workflows").mkdir(parents=True)
    (top / ".github/workflows/design.yml").write_text(github_text.replace("OWNER/napkin@COMMIT", "./"))
    shutil.copy(source / "action.yml", top)
    subprocess.run([sys.argv[3]], cwd=top, check=True)
