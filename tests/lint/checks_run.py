"""checks_run.py SOURCE PROGRAMS: each check runs somewhere. PROGRAMS lists the folders of the test programs."""

import re
import subprocess
import sys
import unittest
from pathlib import Path

import yaml

SOURCE, PROGRAMS = map(Path, sys.argv[1:3])


def code_of(file):
    return re.sub(r"(?m)^\s*(#|//) .*", "", file.read_text(encoding="utf-8"))


def reached_scripts():
    """The scripts that the gate, the nightly run or the list of ctest names, directly or through other scripts."""
    waiting = {file for folder in ("scripts", "tests") for file in (SOURCE / folder).rglob("*")
               if file.is_file() and file.suffix in ("", ".py", ".sh", ".mjs", ".cmake")}
    pending, reached = [SOURCE / ".ci/run", SOURCE / "scripts/nightly", *SOURCE.glob("tests/**/CMakeLists.txt")], set()
    while pending:
        text = code_of(pending.pop())
        words = set(re.findall(r"[\w.]+", text))
        words |= {f"{module}.py" for module in re.findall(r"(?m)^(?:from|import|generate) (\w+)", text)}
        named = {file for file in waiting if file.name in words}
        waiting -= named
        reached |= named
        pending += named
    return reached


class Checks(unittest.TestCase):
    def test_gate_has_the_first_command_and_the_test_command_of_the_readme(self):
        commands = re.findall(r"(?m)^    (scripts/.*?) *(?:#.*)?$", (SOURCE / "README.md").read_text(encoding="utf-8"))
        steps = re.findall(r'(?m)^step "[^"]*" (.*)$', code_of(SOURCE / ".ci/run"))
        self.assertIn(commands[0], steps)
        self.assertIn(next(command for command in commands if command.startswith("scripts/test")), steps)
        self.assertIn("scripts/test --gate", steps)

    def test_each_part_of_the_nightly_run_has_a_command_and_a_job(self):
        parts = subprocess.check_output([SOURCE / "scripts/nightly", "--list"], text=True).split()
        cases = re.findall(r"(?m)^    (\w[\w |]*)\)", code_of(SOURCE / "scripts/nightly"))
        self.assertCountEqual(parts, " | ".join(cases).split(" | "))
        workflow = yaml.load((SOURCE / ".github/workflows/nightly.yml").read_text(), yaml.BaseLoader)
        self.assertIn("schedule", workflow["on"])
        self.assertIn("scripts/nightly --list", workflow["jobs"]["list"]["steps"][-1]["run"])

    def test_each_script_of_the_tests_is_started(self):
        scripts = {file for file in SOURCE.glob("tests/**/*") if file.suffix in (".py", ".sh", ".mjs", ".cmake")}
        tools = {SOURCE / "tests/compatibility/record.py"}  # a step of a release
        self.assertEqual(scripts - tools - reached_scripts(), set())

    def test_each_source_of_the_tests_belongs_to_a_program(self):
        folders = [SOURCE / "tests" / line.split()[0] for line in ["lint", *PROGRAMS.read_text().splitlines()]]
        self.assertEqual([file for file in SOURCE.glob("tests/**/*_test.cpp")
                          if not any(file.is_relative_to(folder) for folder in folders)], [])


unittest.main(argv=sys.argv[:1])
