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
guide = (source / "docs/guides/ci.md").read_text(encoding="utf-8")
github_text, gitlab_text = re.findall(r"```yml\n(.*?)```", guide, re.DOTALL)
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
assert steps[0]["with"]["fetch-depth"] == gitlab["variables"]["GIT_DEPTH"] == 0

package = top / "package.tar.gz"
(top / "program").symlink_to(napkin.resolve())
with tarfile.open(package, "w:gz") as archive:
    archive.add(top / "program", "napkin-0/bin/napkin")
address, checksum = package.as_uri(), hashlib.sha256(package.read_bytes()).hexdigest()


def write_designs(folder, designs):
    """Writes scenarios with these objectives, by their paths."""
    shutil.rmtree(folder / "designs", ignore_errors=True)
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


def run_job(script, environment, designs, older):
    """Runs a job in a repository whose origin/main has the older designs; returns its status and its folder."""
    folder = pathlib.Path(tempfile.mkdtemp(dir=top))
    environment = {name: value for name, value in os.environ.items() if not name.startswith("GIT_")} | environment
    environment |= {"GITHUB_STEP_SUMMARY": str(folder / "verdicts.md"), "GIT_CONFIG_GLOBAL": str(top / "no-config")}
    write_designs(folder, older or {})
    for words in ("init -q", "add .", "-c user.name=Test -c user.email=test@example.org commit -qm Base --allow-empty",
                  "update-ref refs/remotes/origin/main HEAD"):
        subprocess.run(["git", *words.split()], cwd=folder, env=environment, check=True)
    write_designs(folder, designs)
    return subprocess.run(["bash", "-e", "-c", script], cwd=folder, env=environment, check=False).returncode, folder


def on_github(designs, older=None):
    base = manual_inputs["base"].replace("${{ github.base_ref }}", "main")
    return run_action(designs, older, **manual_inputs | {"base": base, "package": address, "sha256": checksum})


def run_action(designs, older=None, **changes):
    inputs = {name: one.get("default") for name, one in action["inputs"].items()}
    inputs |= {"arguments": "designs/**/*.yaml\n--junit=junit.xml", "package": address, "sha256": checksum} | changes
    [step] = action["runs"]["steps"]
    environment = {name: inputs[re.search(r"inputs\.(\w+)", value)[1]] for name, value in step["env"].items()}
    return run_job(step["run"], environment | {"GITHUB_ACTION_PATH": str(source.resolve())}, designs, older)


def on_gitlab(designs, older=None):
    variables = {"PACKAGE": address, "SHA256": checksum, "CI_MERGE_REQUEST_DIFF_BASE_SHA": "origin/main"}
    return run_job("\n".join(gitlab["script"]), variables, designs, older)


MET, MISSED = "p99(browse) < 1s", "p99(browse) < 1us"
for service, good in ((on_github, "passed"), (on_gitlab, "passed"), (run_action, "met")):
    for expectation, wanted, word in ((MET, 0, good), (MISSED, 1, "missed")):
        status, folder = service(expectation)
        assert status == wanted, f"status {status}, not {wanted}"
        assert word in (folder / "verdicts.md").read_text().lower()
        assert ("<failure" in (folder / "junit.xml").read_text()) == (wanted == 1)

# A design that misses fails the job at any depth, and so does a pattern without a file.
TREE = ["a/b c/deep.yaml", "a/one [1].yaml", "top.yaml"]
for service in (on_github, on_gitlab, run_action):
    for slow in TREE:
        assert service(dict.fromkeys(TREE, MET) | {slow: MISSED})[0] == 1, (service.__name__, slow)
assert run_action({"shop.yml": MET})[0] == 2

# Only the base shows that an objective was loosened, or a design deleted.
for service in (on_github, on_gitlab):
    assert service({})[0] == 2, service.__name__
    for designs, wanted, word in ((MET, 0, "no design has changed"), ("p99(browse) < 2s", 1, "loosened"),
                                  ({}, 1, "deleted")):
        status, folder = service(designs, older=MET)
        assert status == wanted and word in (folder / "verdicts.md").read_text(), (service.__name__, word, status)
for lines, wanted in (("designs/**/*.yaml\n!designs/a", 0), ("designs\n!designs/a", 2)):
    status, _ = run_action({TREE[0]: MISSED, TREE[2]: MET}, command="compare", base="origin/main", arguments=lines)
    assert status == wanted, (lines, status)

for lines, wanted in (("designs/**/*.yaml", TREE), ("designs/**", TREE), ("**.yaml", TREE),
                      ("designs/*.yaml", TREE[2:]), ("designs/a/b c/*.yaml", TREE[:1]),
                      ("designs/a/one [1].yaml", TREE[1:2]), ("./designs/a/**/*.yaml\ndesigns/**/*.yaml", TREE),
                      ("  # all\r\n\r\n\tdesigns/**/*.yaml \r\n  --seed=2\r", TREE),
                      ("designs/**/*.yaml\n!designs/a/b c", TREE[1:]), ("designs/**/*.yaml\n!**/top.*", TREE[:2]),
                      ("--quiet\ndesigns/**/*.yaml\n--set\nweb.on.browse[0].work=2ms", TREE)):
    status, folder = run_action(dict.fromkeys(TREE, MET), arguments=lines + "\n--junit=junit.xml\n")
    assert status == 0, (lines, status)
    suites = [suite.get("name") for suite in ElementTree.parse(folder / "junit.xml").iter("testsuite")]
    assert suites == [f"designs/{name}" for name in wanted], (lines, suites)
for lines in ("designs/*.yaml\nplans/**/*.yaml", "designs/*.yaml\n--quiet\nplans/*.yaml", "designs/*.yaml\n!designs"):
    assert run_action(MET, arguments=lines)[0] == 2, lines

status, folder = run_action(MET, command="compare", arguments="designs/*.yaml\n--set=web.on.browse[0].work=5ms\n")
assert status == 1 and "worse" in (folder / "verdicts.md").read_text().lower(), status
for mistake in ({"sha256": "0" * 64}, {"sha256": ""}, {"command": "plan"}, {"base": "origin/main"}):
    assert run_action(MET, **mistake)[0] == 2, mistake

# The guide's way from an empty repository to an accepted change.
reading = (source / "docs/guides/reading.md").read_text(encoding="utf-8")
small = re.search(r"```yaml\n(# small.yaml\n.*?)```", reading, re.DOTALL)[1]
commands = re.sub(r"^napkin (.*)# status (\d)$", r'status=0; "$NAPKIN" \1|| status=$?; [ $status = \2 ]',
                  "".join(re.findall(r"```sh\n(.*?)```", guide, re.DOTALL)), flags=re.MULTILINE)
user = {"GIT_AUTHOR_NAME": "Test", "GIT_COMMITTER_NAME": "Test", "EMAIL": "test@example.org"}
status, folder = run_job('mkdir empty; cd empty; echo "$SMALL" >small.yaml\n' + commands,
                         user | {"NAPKIN": str(napkin.resolve()), "SMALL": small}, {}, None)
assert status == 0 and (folder / "empty/napkin.accepted").exists(), status

if sys.argv[3:]:  # actionlint checks an action when a workflow beside it uses it
    (top / ".git").mkdir()
    (top / ".github/workflows").mkdir(parents=True)
    (top / ".github/workflows/design.yml").write_text(github_text.replace("OWNER/napkin@COMMIT", "./"))
    shutil.copy(source / "action.yml", top)
    subprocess.run([sys.argv[3]], cwd=top, check=True)
