"""ci_job.py NAPKIN SOURCE [ACTIONLINT]: the CI jobs of the manual ask for no rights, pin their actions, and judge."""
import hashlib
import json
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

# Every job finds this gh first. It keeps the comments and its calls in a file, and lists two comments on a page.
FAKE_GH = r"""
import argparse, json, os, pathlib, sys
file = pathlib.Path(__file__).with_name("state.json")
state = json.loads(file.read_text())
state["calls"].append(sys.argv[1:])
file.write_text(json.dumps(state))
parser = argparse.ArgumentParser()
for name in ("api", "path", "--jq", "--field"):
    parser.add_argument(name)
parser.add_argument("--method", default="GET")
parser.add_argument("--paginate", action="store_true")
call, comments = parser.parse_args(), state["comments"]
kind, login = {"of-the-job": ("Bot", "github-actions[bot]"), "of-ann": ("User", "ann")}[os.environ["GH_TOKEN"]]
if call.method in state["refused"] or (call.path == "user" and kind == "Bot"):
    sys.exit("gh: Resource not accessible by integration (HTTP 403)\nA second line")
if call.path == "user":
    print(login)
elif call.method == "GET":
    assert call.path.split("?")[0] == "repos/shop/designs/issues/7/comments"
    assert call.jq == ".[] | [.id, .user.type, .user.login, .body[:64]] | @tsv"
    for index, one in enumerate(comments if call.paginate else comments[:2]):
        print(index, one["kind"], one["login"], json.dumps(one["body"][:64])[1:-1], sep="\t")
else:
    body = pathlib.Path(call.field.removeprefix("body=@")).read_text(encoding="utf-8")
    assert len(body) <= 65536
    if call.method == "POST":
        assert call.path == "repos/shop/designs/issues/7/comments"
        comments.append({"kind": kind, "login": login, "body": body})
    else:
        assert call.method == "PATCH"
        comments[int(call.path.removeprefix("repos/shop/designs/issues/comments/"))]["body"] = body
    file.write_text(json.dumps(state))
"""
CONTEXT = {"${{ github.token }}": "of-the-job", "${{ github.repository }}": "shop/designs",
           "${{ github.event.pull_request.number }}": "7"}


def write_program(path, text):
    path.parent.mkdir()
    path.write_text(text, encoding="utf-8")
    path.chmod(0o755)


def reset_gh(comments=(), refused=()):
    (top / "fake/state.json").write_text(json.dumps({"comments": comments, "refused": refused, "calls": []}))


def seen_by_gh(what):
    return json.loads((top / "fake/state.json").read_text())[what]


write_program(top / "fake/gh", f"#!{sys.executable}{FAKE_GH}")
os.environ["PATH"] = f"{top / 'fake'}:{os.environ['PATH']}"
reset_gh()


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
    job = subprocess.run(["bash", "-e", "-c", script], cwd=folder, env=environment, check=False,
                         stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    (folder / "log").write_bytes(job.stdout)
    sys.stdout.buffer.write(job.stdout)
    return job.returncode, folder


def on_github(designs, older=None):
    base = manual_inputs["base"].replace("${{ github.base_ref }}", "main")
    return run_action(designs, older, **manual_inputs | {"base": base, "package": address, "sha256": checksum})


def run_action(designs, older=None, variables=None, **changes):
    inputs = {name: CONTEXT.get(one.get("default"), one.get("default")) for name, one in action["inputs"].items()}
    inputs |= {"arguments": "designs/**/*.yaml\n--junit=junit.xml", "package": address, "sha256": checksum} | changes
    [step] = action["runs"]["steps"]
    environment = {name: inputs[re.search(r"inputs\.(\w+)", value)[1]] for name, value in step["env"].items()}
    assert "${{" not in step["run"]
    environment |= variables or {}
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
    for designs, wanted, word in ((MET, 0, "No design has changed"), ("p99(browse) < 2s", 1, "loosened"),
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

assert not seen_by_gh("calls"), "the comment is off by default"
for value in ("yes", "True", ""):
    assert run_action(MET, comment=value)[0] == 2 and not seen_by_gh("calls"), value


def comment_on(designs, wanted, warning=None, **changes):
    """Runs the action with a comment, checks its status and its warnings, and returns the summary of the job."""
    status, folder = run_action(designs, comment="true", **changes)
    warnings = re.findall(r"^::warning::.*", (folder / "log").read_text(encoding="utf-8"), re.MULTILINE)
    assert status == wanted and len(warnings) == bool(warning), (changes, status, warnings)
    assert not warning or warning in warnings[0], warnings
    summary = folder / "verdicts.md"
    return summary.read_text(encoding="utf-8") if summary.exists() else None


def texts():
    """The comments without their first lines."""
    return [one["body"].partition("\n")[2] for one in seen_by_gh("comments")]


# Each of these steps creates a comment of its own, and edits it in its next run.
STEPS = [{}, {"arguments": "designs/*.yaml"}, {"variables": {"GITHUB_JOB": "other"}}, {"token": "of-ann"},
         {"command": "compare", "base": "origin/main"}]
summaries = [comment_on(MET, 0, **changes) for changes in STEPS]
assert texts() == summaries and all(summaries)
for index, changes in enumerate(STEPS):
    summaries[index] = comment_on(MISSED, 1, **changes)
    assert texts() == summaries and "missed" in summaries[index].lower(), changes
summary = comment_on(MET, 1, command="compare", arguments="designs/*.yaml\n--set=web.on.browse[0].work=5ms")
assert texts() == [*summaries, summary] and "worse" in summary.lower()

# Quotes and copies of the comment stay as they are, and push the real one to the second page.
own = seen_by_gh("comments")[0]
assert re.match(r"<!-- napkin \w+ -->\n", own["body"]), own
others = [own | {"kind": "User", "login": "bob"}, own | {"body": "> " + own["body"]}]
reset_gh([*others, own])
assert [comment_on(MET, 0)] == texts()[2:] and seen_by_gh("comments")[:2] == others

# A run without verdicts says so in the comment.
reset_gh()
for designs in ({}, MET):  # the step refuses the pattern, and napkin the option
    comment_on(designs, 2, arguments="designs/*.yaml\n--no-such-option")
    assert len(texts()) == 1 and "status 2" in texts()[0], texts()
reset_gh([own])
comment_on({}, 2)
assert len(texts()) == 1 and "status 2" in texts()[0], "the verdicts of the earlier run still stand"

# A long summary is cut at the end of a line, and napkin's status is kept whatever it is.
write_program(top / "wordy/napkin", f"""#!{sys.executable}
import os, pathlib, sys
assert "of-the-job" not in os.environ.values()
pathlib.Path(sys.argv[-1]).write_text(("\\u20ac" * 50 + "\\n") * 2000, encoding="utf-8")
sys.exit(3)
""")
reset_gh()
summary = comment_on(MET, 3, package="", variables={"PATH": f"{top / 'wordy'}:{os.environ['PATH']}"})
note, kept = texts()[0].split("\n\n")
assert "cut short" in note and summary.startswith(kept) and kept.endswith("\n") and len(summary) > 65536

(top / "without-gh").mkdir()
for name in "bash git mktemp rm curl sha256sum tar gzip sed sort".split():
    (top / "without-gh" / name).symlink_to(shutil.which(name))
for earlier, refused, warning, changes in (
        ([], ["GET"], "403", {}), ([], ["POST"], "403", {}), ([own], ["PATCH"], "403", {}),
        ([], [], "no pull request", {"pull_request": ""}), ([], [], "no number", {"pull_request": "seven"}),
        ([], [], "OWNER/NAME", {"repository": "designs"}), ([], [], "token", {"token": ""}),
        ([], [], "gh is not on the path", {"variables": {"PATH": str(top / "without-gh")}})):
    for expectation, wanted in ((MET, 0), (MISSED, 1)):
        reset_gh(earlier, refused)
        assert comment_on(expectation, wanted, warning, **changes)
        assert seen_by_gh("comments") == earlier and bool(seen_by_gh("calls")) == bool(refused), (refused, changes)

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
