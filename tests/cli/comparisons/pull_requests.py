"""pull_requests.py NAPKIN [CHECK...]: compare --base judges commits, and check --mutate finds what nothing guards."""

import json
import os
import pathlib
import subprocess
import sys
import tempfile
from xml.etree import ElementTree

NAPKIN = pathlib.Path(sys.argv[1]).resolve()
SHOP, SALE, SEARCH, ACCEPTED = "designs/shop.yaml", "designs/sale.yaml", "designs/more/search.yaml", "napkin.accepted"
INDEX, TIMES = "designs/more/parts/index.yaml", "designs/more/times.csv"
BUYERS = "  buyers: {kind: clients, arrivals: {poisson: 20/s}, calls: web.buy}\n"
FILES = {
    SHOP: """napkin: 1
name: Shop
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, calls: web.view}
""" + BUYERS + """  web:
    kind: service
    replicas: 2
    cores: 2
    on:
      view: [{work: 2ms}, {wait: 18ms}]
      buy: [{work: 1ms}, {publish: mail.send}]
  mail: {kind: service, cores: 1, on: {send: [{work: 10ms}]}}
run: {seed: 1, duration: 20s}
expect: [p50(view) < 60ms, mean(view) < 80ms]
""",
    SEARCH: """napkin: 1
name: Search
groups: {index: {from: parts/index.yaml}}
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, calls: api.find}
  api: {kind: service, on: {find: [{wait: {empirical: {file: times.csv, column: time}}}, {call: index.words.get}]}}
run: {seed: 1, duration: 20s}
expect: [p50(find) < 1s]
""",
    INDEX: "napkin: 1\nname: Index\ncomponents:\n  words: {kind: service, on: {get: [{wait: 5ms}]}}\n",
    TIMES: "time\n4ms\n5ms\n6ms\n",
    ACCEPTED: f"{SHOP}: cost # the second server\n",
}
SALE_TEXT = "napkin: 1\nextends: shop.yaml\nname: Sale\ncomponents: {users: {arrivals: {poisson: 150/s}}}\n"


def edited(file, old, new):
    assert FILES[file].count(old) == 1, old
    return {file: FILES[file].replace(old, new)}


SLOWER = edited(SHOP, "18ms", "21ms")
FLEET = edited(SHOP, "replicas: 2", "replicas: 40")
COMMENT = {SHOP: "# Our shop\n" + FILES[SHOP]}
ERRORS = "{branch: [{share: 5%, steps: [{fail: unavailable}]}, {share: 95%, steps: []}]}, {wait: 18ms}"
STORE, MOVED = "designs/store.yaml", "designs/new/shop.yaml"
# A commit has the new texts of its files; None deletes one. Then follow the design and the row that must fail.
HARMFUL = {
    "15% more latency": (SLOWER, SHOP, "p50(view)"),
    "errors": (edited(SHOP, "{wait: 18ms}", ERRORS), SHOP, "error_rate(view)"),
    "a deleted operation": (edited(SHOP, BUYERS, ""), SHOP, "operation buy"),
    "40 servers for 2": (FLEET, SHOP, "cost"),
    "lost headroom": (edited(SHOP, "10ms", "35ms"), SHOP, "headroom"),
    "a loosened objective": (edited(SHOP, "60ms", "90ms"), SHOP, "objective p50(view) < 60ms"),
    "a removed objective": (edited(SHOP, ", mean(view) < 80ms", ""), SHOP, "objective mean(view) < 80ms"),
    "a lost replica":
        (edited(SHOP, "replicas: 2\n    cores: 2", "replicas: 1\n    cores: 4"), SHOP, "single point web"),
    "a moved, indented and slower design":
        ({SHOP: None, MOVED: SLOWER[SHOP].replace("  ", "    ")}, MOVED, "p50(view)"),
    "a deleted design": ({SHOP: None}, SHOP, "design"),
    "a slower imported part": (edited(INDEX, "5ms", "9ms"), SEARCH, "p50(find)"),
    "slower measured times": ({TIMES: "time\n8ms\n9ms\n10ms\n"}, SEARCH, "p50(find)"),
    "a renamed and slower design": ({SHOP: None, STORE: SLOWER[SHOP]}, STORE, "p50(view)"),
    "a new design that misses": ({SALE: SALE_TEXT + "expect: [p50(view) < 1ms]\n"}, SALE, "objective p50(view) < 1ms"),
}
# The design must have this state.
HARMLESS = {
    "a comment": (COMMENT, SHOP, "unchanged"),
    "a description": (edited(SHOP, "name: Shop", "name: Our shop\nabout: It sells hats."), SHOP, "unchanged"),
    "a renamed design": ({SHOP: None, STORE: FILES[SHOP]}, STORE, "unchanged"),
    "the file of another program": ({"designs/compose.yaml": "services: {web: {image: shop}}\n"}, SHOP, "unchanged"),
    "less latency": (edited(SHOP, "18ms", "12ms"), SHOP, "changed"),
    "1% more latency": (edited(SHOP, "18ms", "18.2ms"), SHOP, "changed"),
    "a stricter objective": (edited(SHOP, "60ms", "40ms"), SHOP, "changed"),
    "a further objective": (edited(SHOP, "80ms", "80ms, p50(buy) < 50ms"), SHOP, "changed"),
    "another seed": (edited(SEARCH, "seed: 1", "seed: 2"), SEARCH, "changed"),
    "a renamed component": ({SHOP: FILES[SHOP].replace("mail", "post")}, SHOP, "changed"),
    "a new design": ({SALE: SALE_TEXT}, SALE, "new"),
    "an accepted fleet": (FLEET | {ACCEPTED: FILES[ACCEPTED] + f"{SHOP}: cost # for the sale\n"}, SHOP, "changed"),
}


def git(*arguments):
    return subprocess.run(["git", "-c", "user.name=Test", "-c", "user.email=test@example.org", *arguments],
                          stdout=subprocess.PIPE, text=True, check=True).stdout.strip()


def write(files):
    for name, text in files.items():
        path = pathlib.Path(name)
        path.parent.mkdir(parents=True, exist_ok=True)
        if text is None:
            path.unlink()
        else:
            path.write_text(text, encoding="utf-8")


def commit(files):
    write(files)
    git("add", "--all")
    git("commit", "--quiet", "--message=Change")


def propose(files):
    git("checkout", "--quiet", "-B", "change", "main")
    commit(files)


def napkin(status, *arguments, folder="."):
    options = [] if arguments[0] == "graph" else ["--threads=1", "--quiet"]
    ended = subprocess.run([NAPKIN, *arguments, *options], cwd=folder, capture_output=True,
                           encoding="utf-8", timeout=120, check=False)
    assert ended.returncode == status, f"{arguments}: status {ended.returncode}\n{ended.stdout}{ended.stderr}"
    return ended.stderr if status == 2 else ended.stdout


def answer(status, *arguments, folder="."):
    document = json.loads(napkin(status, *arguments, "--json", folder=folder))
    assert document["version"] == 1, document
    return document


def gate(status, *arguments, folder="."):
    """The judged designs, by their files."""
    report = answer(status, "compare", "--base=main", *(arguments or ["designs"]), folder=folder)
    assert report["verdict"] == ("passed", "failed")[status], report
    assert (report["base"], report["commit"]) == ("main", git("merge-base", "main", "HEAD")), report
    return {design["file"]: design for design in report["designs"]}


def rows(design, verdict="failed"):
    return {row["name"]: row for row in design["rows"] if row["verdict"] == verdict}


def check_harmful_commits():
    for name, (files, file, row) in HARMFUL.items():
        print(" ", name, flush=True)
        propose(files)
        designs = gate(1)
        assert row in rows(designs[file]), designs
        assert [one for one in designs if designs[one]["state"] != "unchanged"] == [file], designs


def check_harmless_commits():
    for name, (files, file, state) in HARMLESS.items():
        print(" ", name, flush=True)
        propose(files)
        design = gate(0)[file]
        assert (design["state"], design["old_file"]) == (state, SHOP if file == STORE else ""), design


def check_extended_file():
    commit({SALE: SALE_TEXT})
    propose(SLOWER)
    designs = gate(1, SALE)
    assert list(designs) == [SALE] and "p50(view)" in rows(designs[SALE]), designs


def check_untouched_repository():
    def snapshot():
        return {path: path.is_file() and path.read_bytes() for path in pathlib.Path().rglob("*")}

    write(COMMENT)
    git("add", SHOP)
    write(SLOWER | {"notes.txt": "untracked\n"})
    before = snapshot()
    assert "p50(view)" in rows(gate(1)[SHOP])
    assert snapshot() == before


def check_missing_base():
    propose(COMMENT)
    assert "mian" in napkin(2, "compare", "--base=mian", "designs")
    assert "desings" in napkin(2, "compare", "--base=main", "desings")
    git("clone", "--quiet", "--depth=1", "--no-single-branch", pathlib.Path.cwd().as_uri(), "clone")
    assert "git fetch --unshallow" in napkin(2, "compare", "--base=origin/main", "designs", folder="clone")
    git("-C", "clone", "fetch", "--quiet", "--unshallow")
    napkin(0, "compare", "--base=origin/main", "designs", folder="clone")


def check_base_that_moved_on():
    propose(COMMENT)
    git("checkout", "--quiet", "main")
    commit(edited(SHOP, "18ms", "5ms") | {SALE: SALE_TEXT})
    git("checkout", "--quiet", "change")
    assert {design["state"] for design in gate(0).values()} == {"unchanged"}


def check_paths():
    commit({SALE: SALE_TEXT})
    propose({SALE: None})
    assert list(gate(0, ".", folder="designs/more")) == [SEARCH]
    assert gate(1, "..", folder="designs/more")[SALE]["state"] == "deleted"
    assert gate(1, *pathlib.Path().glob("designs/*.yaml"))[SALE]["state"] == "deleted"
    assert gate(1, SALE)[SALE]["state"] == "deleted"


def check_acceptance():
    old = f"{SHOP}: design # an earlier reason\n"
    commit({ACCEPTED: old})
    propose({SHOP: None})
    for text in (old, "# Moved down\r\n" + old.replace("\n", "\r\n"), f"{SEARCH}: design # another design\n"):
        write({ACCEPTED: text})
        assert list(rows(gate(1)[SHOP])) == ["design"]
    line, = (one for one in napkin(1, "compare", "--base=main", "designs", "-v").splitlines() if one.endswith("#"))
    write({ACCEPTED: old + line})
    assert f"{ACCEPTED}:2:" in napkin(2, "compare", "--base=main", "designs")
    pathlib.Path(ACCEPTED).write_text(old + line + " the café has closed\n", encoding="cp1252")
    assert f"{ACCEPTED}:2:1: error: expected text in UTF-8" in napkin(2, "compare", "--base=main", "designs")
    pathlib.Path(ACCEPTED).write_text(old + line + " the shop has closed\n", encoding="utf-16")
    assert rows(gate(0)[SHOP], "accepted")["design"]["accepted"] == "the shop has closed"


def check_deleted_folder():
    commit({"designs/old/copy.yaml": FILES[SHOP], SHOP: None})
    propose({"designs/old/copy.yaml": None})
    assert gate(1, *pathlib.Path().glob("designs/*/*.yaml"))["designs/old/copy.yaml"]["state"] == "deleted"


def check_mistakes_do_not_pass():
    propose({"designs/notes.md": "Begin with:\n\nnapkin: 1\n"})
    gate(0, *pathlib.Path().glob("designs/*"), "--fail-if=p99(view) > +1%")
    assert "no design has" in napkin(2, "compare", "--base=main", "designs", "--fail-if=p99(veiw) > +1%")
    propose({SALE: FILES[SHOP].replace("napkin: 1\n", "")})
    assert "sale.yaml" in napkin(2, "compare", "--base=main", "designs")


def check_nothing_is_skipped():
    commit({"designs/B.YAML": FILES[SHOP]})
    pathlib.Path("designs/live.yaml").symlink_to("shop.yaml")
    commit({STORE: SLOWER[SHOP]})
    propose({"designs/B.YAML": SLOWER[SHOP]})
    assert "p50(view)" in rows(gate(1)["designs/B.YAML"])
    pathlib.Path("designs/live.yaml").unlink()
    pathlib.Path("designs/live.yaml").symlink_to("store.yaml")
    napkin(1, "compare", "--base=main", "designs/live.yaml")
    pathlib.Path(SALE).write_text(FILES[SHOP], encoding="utf-16-le")  # without a byte order mark
    assert "sale.yaml" in napkin(2, "compare", "--base=main", SALE)


def check_a_new_design_is_no_renamed_one():
    """It shares only the name of its file, or of its scenario, with a deleted design."""
    for file, name in (("other/shop.yaml", "Index"), ("other/index.yaml", "Shop")):
        propose({SHOP: None, file: f"""napkin: 1\nname: {name}\ncomponents:
  users: {{kind: clients, arrivals: {{poisson: 20/s}}, calls: index.read}}
  index: {{kind: sql, shards: 4}}\nrun: {{duration: 5s}}\nexpect: [p50(read) < 1s]\n"""})
        assert gate(0, "other")[file]["state"] == "new"
    propose({SHOP: None, "other/shop.yaml": SLOWER[SHOP].replace("  ", "    ").replace("Shop", "Store")})
    assert gate(1, "other")["other/shop.yaml"]["old_file"] == SHOP


def check_a_changed_link_to_a_folder():
    link = pathlib.Path("current")
    link.symlink_to("designs")
    commit({"next/shop.yaml": SLOWER[SHOP]})
    gate(0, "current/shop.yaml")
    link.unlink()
    link.symlink_to("next")
    for path in ("current/shop.yaml", "current", "."):
        assert gate(1, path)["next/shop.yaml"]["old_file"] == SHOP


def check_submodule():
    git("init", "--quiet", "--initial-branch=main", "designs/shared")
    os.chdir("designs/shared")
    commit({"shop.yaml": FILES[SHOP]})
    os.chdir("../..")
    commit({SALE: "napkin: 1\nname: Sale\nextends: shared/shop.yaml\n"})
    propose({"lint.yaml": "extends: base.yml\nrules: {}\n"})
    gate(0, ".")
    write({"designs/shared/shop.yaml": SLOWER[SHOP]})
    designs = gate(1, ".")
    assert "p50(view)" in rows(designs[SALE]) and "p50(view)" in rows(designs["designs/shared/shop.yaml"]), designs


def check_faults():
    faulty = FILES[SHOP] + "timeline: [{at: 10s, kill: mail, for: 1s}]\n"
    commit({SHOP: faulty})
    propose({SHOP: faulty.replace("seed: 1", "seed: 2")})
    row = rows(gate(0)[SHOP], "passed")["headroom"]
    assert abs(row["before"] - row["after"]) < 0.01, row
    propose({SHOP: faulty.replace("for: 1s", "for: 1ms")})
    assert rows(gate(1)[SHOP])["faults"]["change"] == "shortened"
    write({ACCEPTED: f"./{SHOP}:  *  # it restarts faster\n"})
    gate(0)


def check_own_limits():
    propose(FLEET)
    gate(0, "designs", "--fail-if=cost > +3000%")
    assert list(rows(gate(1, "designs", "--fail-if=cost > +$500")[SHOP])) == ["cost"]
    propose(edited(SHOP, "10ms", "15ms"))  # mail is 30% busy instead of 20%
    gate(0)
    row = rows(gate(1, "designs", "--fail-if=headroom < -5%")[SHOP])["headroom"]
    assert abs(row["before"] - 0.8) < 0.02 and abs(row["after"] - 0.7) < 0.02, row


def check_formats():
    propose(FLEET)
    text = napkin(1, "compare", "--base=main", "designs", "-v", "--markdown=gate.md", "--junit=gate.xml")
    assert text.startswith("FAILED") and f"{SHOP}: cost #" in text, text
    assert "| FAILED | cost |" in pathlib.Path("gate.md").read_text(encoding="utf-8")
    cases = {case.get("name"): case.find("failure") for case in ElementTree.parse("gate.xml").iter("testcase")}
    assert cases.keys() >= {"p99(view)", "error_rate(view)", "headroom"}, cases
    assert [name for name, failure in cases.items() if failure is not None] == ["cost"], cases


def check_mutants():
    def removals(status, *arguments):
        (scenario,) = answer(status, "check", "--mutate", SHOP, *arguments)["scenarios"]
        return [(one["outcome"], one["line"], one["reason"]) for one in scenario["removals"]]

    assert removals(1) == [("unnoticed", 12, "")]
    assert "unnoticed 12 the message to mail.send" in " ".join(napkin(1, "check", "--mutate", SHOP).split())
    assert removals(4, "--mutate-effort=1") == [("untried", 12, "")]
    write(edited(SHOP, "80ms", "80ms, utilisation(mail) > 10%"))
    assert removals(0) == [("noticed", 12, "utilisation(mail) > 10%")]
    write(edited(SHOP, "60ms", "1ms"))
    assert removals(1) == [] and "does not pass" in napkin(1, "check", "--mutate", SHOP)


def check_json_of_other_commands():
    write(edited(SHOP, "60ms", "1ms"))
    checked = answer(1, "check", SHOP, SEARCH)
    assert [one["verdict"] for one in [checked, *checked["scenarios"]]] == ["missed", "missed", "met"], checked
    objective = checked["scenarios"][0]["objectives"][0]
    assert (objective["line"], objective["unit"]) == (15, "ns") and 20e6 < objective["value"] < 22e6, objective

    graph = answer(0, "graph", SEARCH)
    assert graph["complete"] and {"from": "api", "to": "index.words"} in graph["calls"], graph
    assert {one["component"] for one in graph["trials"] if one["single_point"]} == {"api", "index.words"}, graph

    write(FILES)
    sweep = answer(0, "sweep", SHOP, "--vary=web.on.view[1].wait=10ms,100ms")
    assert [(one["values"], one["verdict"]) for one in sweep["points"]] == [(["10ms"], "met"), (["100ms"], "missed")]

    store = """napkin: 1
name: Store
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, calls: db.write, timeout: 300ms}
  db: {kind: sql, replicas: 3, replication: async, fail_over_after: 100ms, read: 1ms, write: 1ms}
run: {seed: 1, duration: 10s}
"""
    write({STORE: store})
    swarm = answer(0, "swarm", STORE, "--seeds=5")
    assert (swarm["verdict"], swarm["seeds"], swarm["failures"]) == ("kept", 5, []), swarm
    write({STORE: store + "expect: [lost(db) == 0]\n"})
    swarm = answer(1, "swarm", STORE, "--seeds=500")
    assert swarm["verdict"] == "broken" and swarm["failures"], swarm
    napkin(1, "check", swarm["smallest_scenario"])


def main():
    # In a hook, the variables of git point to the developer's repository.
    for name in [name for name in os.environ if name.startswith("GIT_")]:
        del os.environ[name]
    for name in sys.argv[2:] or [name for name in globals() if name.startswith("check_")]:
        print(name, flush=True)
        with tempfile.TemporaryDirectory() as folder:
            os.chdir(folder)
            os.environ.update(GIT_CONFIG_GLOBAL=f"{folder}/no-config", GIT_CONFIG_NOSYSTEM="1")
            git("init", "--quiet", "--initial-branch=main")
            commit(FILES)
            globals()[name]()


main()
