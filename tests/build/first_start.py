"""first_start.py SOURCE: what scripts/run and scripts/test install and say on other systems.

Each system is a folder of programs: a few POSIX tools, and stand-ins for compilers, CMake and package managers. So the
test shows the decisions of the scripts, and not that napkin compiles there. NAPKIN_BASH names another bash to try.
A program such as `g++=12` has this version; stand_in.sh has the default ones.
"""
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

SOURCE = Path(sys.argv[1])
POSIX_TOOLS = "awk cat cmp cp df dirname env find getconf grep ln mkdir mv readlink rm sed sleep sort touch".split()
NEEDS = [line.split() for line in (SOURCE / "scripts/needs.txt").read_text().splitlines() if line and line[0] != "#"]
LIBRARIES = [row[1] for row in NEEDS if row[0] == "build"]
ALL = [row[1] for row in NEEDS]
APT = ["apt-cache", "apt-get", "dpkg-query"]
TOOLS = ["cmake", "ctest", "ninja"]
DEBIAN_12 = [*APT, "g++=12", "cmake=3.25.1", "ctest", "ninja", "node=18.20.4", "npm"]
TIMED_LOG = "".join(f'{n}/12 Test: Case.{n}\n<end of output>\nTest time = {n:6.2f} sec\n{"-" * 58}\nTest Passed.\n'
                    f'"Case.{n}" end time: Jan 01 12:00 UTC\n' for n in range(1, 13))


class Machine:
    def __init__(self, folder, programs, found, variables):
        self.folder, self.tree = folder, folder / "a tree"
        (folder / "bin").mkdir()
        shutil.copy(SOURCE / "tests/build/stand_in.sh", folder)
        shutil.copytree(SOURCE / "scripts", self.tree / "scripts")
        shutil.copy(SOURCE / "environment.yml", self.tree)
        for tool in POSIX_TOOLS:
            (folder / "bin" / tool).symlink_to(shutil.which(tool))
        (folder / "bin/bash").symlink_to(shutil.which(os.environ.get("NAPKIN_BASH", "bash")))
        for program in ["id", "uname", *programs]:
            name, _, version = program.partition("=")
            (folder / "bin" / name).symlink_to(folder / "stand_in.sh")
            if version:
                (folder / "bin" / f"{name}.version").write_text(f"{version}\n")
        (folder / "found").write_text("".join(f"{name}\n" for name in found))
        (folder / "packages").touch()
        self.variables = {"PATH": folder / "bin", "MACHINE": folder, "NEEDS": SOURCE / "scripts/needs.txt",
                          "PYTHON": sys.executable, "USER_ID": "1000", "SYSTEM": "Linux"} | variables

    def start(self, script, *arguments, **variables):
        return subprocess.Popen([self.tree / script, *arguments], env=self.variables | variables, cwd=self.folder,
                                stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)

    def ends(self, status, script, *arguments, **variables):
        """Keeps the output, the messages and the calls of stand-ins."""
        (self.folder / "calls").write_text("")
        process = self.start(script, *arguments, **variables)
        self.output, self.messages = process.communicate(timeout=60)
        self.calls = (self.folder / "calls").read_text()
        assert process.returncode == status, f"status {process.returncode}\n{self.output}{self.messages}{self.calls}"
        assert not re.search("command not found|unexpected call|unbound variable", self.messages), self.messages
        return self

    def runs(self, **variables):
        self.ends(0, "scripts/run", "shop.yaml", **variables)
        assert self.output == "napkin run shop.yaml\n", self.output
        return self

    def needs_packages(self, status, groups):
        script = f'set -euo pipefail; source "$0"; need_packages {groups}'
        return self.ends(status, "../bin/bash", "-c", script, self.tree / "scripts/lib.sh")

    def compiler(self):
        return re.search(r"(?m)^cmake --preset .*-DCMAKE_CXX_COMPILER=(\S+)", self.calls)[1]

    def installed(self):
        return {word for word in (self.folder / "packages").read_text().split() if re.fullmatch(r"\w[\w.+-]*", word)
                } - {"install"}


class Systems(unittest.TestCase):
    def machine(self, programs, found=(), **variables):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        return Machine(Path(folder).resolve(), programs, found, variables)

    def test_mac_with_the_libraries_builds_and_tests(self):
        mac = self.machine(["clang++", "brew", *TOOLS], ALL, SYSTEM="Darwin").runs()
        self.assertEqual(mac.messages, "")
        self.assertIn("ctest", mac.ends(0, "scripts/test").calls)
        self.assertIn("^gate$ -R Queue", mac.ends(0, "scripts/test", "--gate", "-R", "Queue").calls)
        self.assertIn("scripts/test -R Histogram", mac.ends(0, "scripts/test", "--help").output)

    def test_bare_mac_gets_the_command_of_homebrew(self):
        mac = self.machine(["clang++=17.0.0", "g++=17.0.0"], SYSTEM="Darwin").ends(2, "scripts/run")
        self.assertRegex(mac.messages, r"untested:\n  brew install llvm cmake ninja boost .*yaml-cpp .* node\n")
        self.assertIn("brew has no package for rapidcheck", mac.ends(2, "scripts/test").messages)

    def test_debian_without_root_takes_the_compiler_in_cxx(self):
        debian = self.machine([*APT, "sudo", "g++", "clang++-22", *TOOLS], LIBRARIES, CXX="clang++-22").runs()
        self.assertEqual(debian.compiler(), "clang++-22")
        self.assertNotRegex(debian.calls, "apt-get|sudo")

    def test_first_compiler_that_is_new_enough_builds(self):
        for compilers, chosen in ((["g++", "g++-17", "clang++"], "g++"),
                                  (["g++=15.2.0", "g++-16", "clang++"], "g++-16"),
                                  (["g++=15", "g++-15", "clang++", "clang++-23"], "clang++"),
                                  (["g++=12", "clang++=21.1.8", "clang++-19", "clang++-22"], "clang++-22")):
            self.assertEqual(self.machine([*compilers, *TOOLS], LIBRARIES).runs().compiler(), chosen)

    def test_too_old_compiler_in_cxx_gives_way(self):
        machine = self.machine(["g++", "clang++-19", *TOOLS], LIBRARIES, CXX="clang++-19").runs()
        self.assertRegex(machine.messages, r"CXX=clang\+\+-19 is not .* uses g\+\+\.")
        self.assertEqual(machine.compiler(), "g++")

    def test_too_old_compiler_or_cmake_is_named(self):
        for programs, need in ((["g++=15.2.0", "cmake"], "compiler"), (["clang++=21.1.8", "cmake"], "compiler"),
                               (["g++", "cmake=4.3.9"], "CMake"), (["g++", "cmake=3.31.6"], "CMake")):
            machine = self.machine([*programs, "ninja"], LIBRARIES).ends(2, "scripts/run")
            self.assertIn(f"too old: {need}, Boost", machine.messages)
            self.assertIn("needs g++ 16 or clang 22, and CMake 4.4", machine.messages)

    def test_newer_cmake_serves(self):
        for cmake in "cmake=4.10.0", "cmake=5.0.0-rc1":
            self.assertEqual(self.machine(["g++", cmake, "ninja"], LIBRARIES).runs().messages, "")

    def test_too_old_node_is_missing_for_the_pages_and_stops_no_build(self):
        programs = [*APT, "g++", "node=25.9.0", "npm", *TOOLS]
        self.assertNotIn("apt-get", self.machine(programs, LIBRARIES, USER_ID="0").runs().calls)
        for apt, node in (({}, set()), ({"APT_IS_NEW": "yes"}, {"nodejs"}),
                          ({"APT_IS_NEW": "yes", "UNKNOWN_PACKAGES": "nodejs"}, set())):
            machine = self.machine(programs, set(LIBRARIES) - {"fmt"}, USER_ID="0", **apt).runs()
            self.assertEqual(machine.installed(), {"libfmt-dev"} | node)

    def test_make_serves_instead_of_ninja(self):
        machine = self.machine(["clang++", "cmake", "make"], LIBRARIES).runs()
        self.assertIn("-G Unix Makefiles", machine.calls)
        self.assertNotIn("cmake --preset", machine.runs().calls)

    def test_debian_without_root_uses_conda(self):
        for conda in ("micromamba", "mamba", "conda"):
            debian = self.machine([*DEBIAN_12, "sudo", conda]).runs()
            self.assertRegex(debian.messages, f"from conda-forge in build/environment, with {conda}.*Node.js")
            self.assertIn(f"-DCMAKE_CXX_COMPILER={debian.tree}/build/environment/bin/clang++", debian.calls)
            self.assertNotIn("apt-get", debian.calls)
            self.assertEqual(debian.runs().messages, "")
            self.assertNotIn(conda, debian.ends(0, "scripts/test").calls)

    def test_failed_installation_with_conda_is_tried_again(self):
        machine = self.machine(["conda"])
        machine.ends(2, "scripts/run", IS_OFFLINE="yes")
        self.assertIn("Not found, or too old: compiler, CMake", machine.messages)
        machine.runs()

    def test_debian_without_root_and_conda_gets_the_command_of_apt(self):
        debian = self.machine([*APT, "sudo", "g++", "node", "npm", *TOOLS], set(LIBRARIES) - {"fmt"})
        self.assertIn("apt-get install --no-install-recommends libfmt-dev\n", debian.ends(2, "scripts/run").messages)
        self.assertEqual(debian.installed(), set())

    def test_fedora_with_the_libraries_hears_nothing_of_packages(self):
        self.assertEqual(self.machine(["dnf", "g++", *TOOLS], LIBRARIES).runs().messages, "")

    def test_fedora_gets_the_command_of_dnf_for_what_it_lacks(self):
        fedora = self.machine(["dnf", "g++", "node", "npm", *TOOLS], set(ALL) - {"rapidcheck"})
        self.assertIn("untested:\n  sudo dnf install rapidcheck-devel\n", fedora.ends(2, "scripts/test").messages)
        fedora.runs()

    def test_ubuntu_installs_with_sudo_and_says_so(self):
        ubuntu = self.machine([*APT, "sudo", "g++=15"], MAY_SUDO="yes", APT_IS_NEW="yes").runs()
        self.assertRegex(ubuntu.messages, r"Installing Debian packages: .* g\+\+-16 cmake .*libfmt-dev .*nodejs npm\n")
        self.assertEqual(ubuntu.compiler(), "g++-16")
        for_program = ubuntu.installed()
        ubuntu.ends(0, "scripts/test")
        self.assertEqual(ubuntu.installed() - for_program,
                         {"libgtest-dev", "libgmock-dev", "librapidcheck-dev", "python3", "python3-yaml", "git"})

    def test_apt_adds_only_libraries_to_suitable_tools(self):
        for programs, is_new in (["g++"], ""), (["clang++-22", "node", "npm"], "yes"):
            machine = self.machine([*APT, *programs, *TOOLS], set(LIBRARIES) - {"CLI11"}, USER_ID="0",
                                   APT_IS_NEW=is_new).runs()
            self.assertEqual(machine.installed(), {"libcli11-dev"})

    def test_conda_follows_if_a_tool_of_apt_is_too_old(self):
        for programs in DEBIAN_12, [*APT, "g++"], [*APT, *TOOLS]:
            machine = self.machine([*programs, "conda"], USER_ID="0").runs()
            self.assertIn("Installing environment.yml", machine.messages)
            self.assertEqual(machine.installed(), set())

    def test_debian_12_without_conda_hears_what_apt_lacks(self):
        for user in "0", "1000":
            debian = self.machine(DEBIAN_12, USER_ID=user).ends(2, "scripts/run")
            self.assertEqual(re.findall(r"apt knows no (\w+) that is new", debian.messages), ["compiler", "CMake"])
            self.assertRegex(debian.messages, "(?s)recommends libboost-dev .* libssl-dev\n.*micromamba")
            self.assertEqual(debian.installed(), set())

    def test_groups_of_packages_leave_suitable_tools_alone(self):
        for is_new in "", "yes":
            machine = self.machine([*APT, "g++", "node", "npm", *TOOLS], USER_ID="0", APT_IS_NEW=is_new)
            installed = machine.needs_packages(0, "build test pages site").installed()
            self.assertLessEqual({"libfmt-dev", "libgtest-dev", "mkdocs"}, installed)
            self.assertEqual(installed & {"g++-16", "cmake", "nodejs", "npm"}, set())
            self.assertNotIn("apt-get", machine.needs_packages(0, "build test pages site").calls)

    def test_groups_of_packages_replace_too_old_tools_that_they_need(self):
        debian = self.machine(DEBIAN_12, USER_ID="0").needs_packages(0, "test")
        self.assertIn("apt knows no compiler", debian.needs_packages(2, "build").messages)
        debian = self.machine([*DEBIAN_12, "conda"], USER_ID="0").needs_packages(0, "build")
        self.assertEqual(debian.messages.count("Installing environment.yml"), 1)
        newer = self.machine(DEBIAN_12, USER_ID="0", APT_IS_NEW="yes").needs_packages(0, "build")
        self.assertLessEqual({"g++-16", "cmake"}, newer.installed())

    def test_user_chooses_the_way(self):
        machine = self.machine([*APT, "conda"], USER_ID="0", APT_IS_NEW="yes")
        self.assertIn("found 'pip'", machine.ends(2, "scripts/run", NAPKIN_INSTALL="pip").messages)
        self.assertNotRegex(machine.ends(2, "scripts/run", NAPKIN_INSTALL="none").calls, "apt-get|conda")
        self.assertNotIn("apt-get", machine.runs(NAPKIN_INSTALL="conda").calls)

    def test_missing_optional_tool_is_listed_and_fails_only_the_gate(self):
        log = "7/9 Test: Metrics.Read\nskipped for lack of promtool"
        machine = self.machine(["clang++", *TOOLS], ALL, TEST_LOG=log)
        self.assertIn("Metrics.Read needs promtool", machine.ends(0, "scripts/test").output)
        machine.ends(1, "scripts/test", NAPKIN_ALL_TOOLS="1")
        machine.ends(0, "scripts/test", NAPKIN_ALL_TOOLS="1", TEST_LOG="")
        machine.ends(8, "scripts/test", TEST_STATUS="8")

    def test_only_a_build_from_nothing_records_its_time(self):
        record = "build/release/first_build.cpu"
        machine = self.machine(["clang++", *TOOLS], ALL).runs()
        self.assertRegex((machine.tree / record).read_text(), r"^\d+ \d+\n$")
        (machine.tree / record).write_text("900 100\n")
        self.assertEqual((machine.runs().tree / record).read_text(), "900 100\n")
        resumed = self.machine(["clang++", *TOOLS], ALL).ends(2, "scripts/run", BUILD_FAILS="yes")
        self.assertIn("Could not build napkin", resumed.messages)
        for other in resumed, self.machine(["clang++", "ccache", *TOOLS], ALL):
            self.assertFalse((other.runs().tree / record).exists())

    def test_tier_ends_with_its_result(self):
        machine = self.machine(["clang++", *TOOLS], ALL, TEST_LOG=TIMED_LOG)
        self.assertRegex(machine.ends(0, "scripts/test").output, r"\nPASSED: .*\n$")
        self.assertNotRegex(machine.output, "budget|dearest")
        self.assertRegex(machine.ends(8, "scripts/test", TEST_STATUS="8", CI="1").output, r"\nFAILED: .*\n$")

    def test_tier_in_ci_names_its_dearest_tests_and_its_budget(self):
        machine = self.machine(["clang++", *TOOLS], ALL, TEST_LOG=TIMED_LOG, CI="1")
        machine.ends(8, "scripts/test", TEST_STATUS="8")
        self.assertEqual(re.findall(r"(?m)^ +(\S+) s  (.*)", machine.output),
                         [(f"{n}.0", f"Case.{n}") for n in range(12, 2, -1)])
        self.assertIn("budget is 0.4 of the first build, whose time is not known", machine.output)
        (machine.tree / "build/release/first_build.cpu").write_text("900 100\n")
        self.assertIn("0.00 of the first build (1000 s), within their budget of 0.7",
                      machine.ends(0, "scripts/test", "--gate").output)
        for arguments in ["-R", "Case"], ["--long"], ["--all"]:
            self.assertRegex(machine.ends(0, "scripts/test", *arguments).output, r"took \d+ s of CPU time\.\n")

    def test_tier_above_its_budget_passes(self):
        machine = self.machine(["clang++", *TOOLS], ALL, TEST_LOG=TIMED_LOG, CI="1").runs()
        (machine.tree / "build/release/first_build.cpu").write_text("1 0\n")
        self.assertRegex(machine.ends(0, "scripts/test", TEST_CPU_SECONDS="1.3").output,
                         r"took (\d+) s of CPU time: \1.00 of the first build \(1 s\), above their budget of 0.4")

    def test_cases_run_in_batches_unless_they_are_selected(self):
        machine = self.machine(["clang++", *TOOLS], ALL)
        self.assertIn("--label-exclude ^(gate|long|single)$", machine.ends(0, "scripts/test").calls)
        self.assertIn("--label-exclude ^(gate|long|batch)$ -R Sql", machine.ends(0, "scripts/test", "-R", "Sql").calls)

    def test_plain_test_command_has_the_tests_of_the_library_again(self):
        machine = self.machine(["clang++", *TOOLS], ALL)
        self.assertIn("-DNAPKIN_LIBRARY_TESTS=OFF", machine.ends(0, "scripts/test", NAPKIN_LIBRARY_TESTS="OFF").calls)
        self.assertIn("-DNAPKIN_LIBRARY_TESTS=ON", machine.ends(0, "scripts/test").calls)

    def test_link_to_the_script_works(self):
        machine = self.machine(["clang++", *TOOLS], LIBRARIES)
        (machine.folder / "bin/napkin").symlink_to("../a tree/scripts/run")
        self.assertEqual(machine.ends(0, "../bin/napkin", "list").output, "napkin list\n")

    def test_second_build_waits_for_the_first_but_not_for_a_dead_one(self):
        machine = self.machine(["clang++", *TOOLS], LIBRARIES).runs()
        lock = machine.tree / "build/.builder"
        first = machine.start("scripts/run", BUILD_SECONDS="2")
        while not lock.exists() and first.poll() is None:
            time.sleep(0.01)
        self.assertIn(f"Waiting for process {first.pid}", machine.runs().messages)
        self.assertEqual(re.findall("(?m)^(ninja|built)", machine.calls)[-3:], ["built", "ninja", "built"])
        first.communicate()
        lock.write_text(f"{first.pid}\n")
        self.assertEqual(machine.runs().messages, "")

    def test_scripts_have_nothing_that_bash_3_or_the_tools_of_bsd_lack(self):
        newer = re.compile(r"\b(mapfile|readarray|coproc|flock|realpath|truncate|tac|declare -[Agn]|local -[An]|wait -n"
                           r"|readlink -f|sed -[iuzr]|grep -\w*P|head -n -\d|stat -c|date -d|timeout [-\d$])"
                           r"|&>>| \|& |;;&|\$\{\w+(,,|\^\^|@Q)|\[-\d+\]\}")
        files = [SOURCE / "scripts" / name for name in ("run", "test", "renew", "lib.sh", "tools.sh")]
        files += [SOURCE / "tests/with_tool.sh", *SOURCE.glob("tests/cli/**/*.sh"), *SOURCE.glob("tests/lint/*.sh")]
        self.assertEqual([f"{file.name}: {line}" for file in files for line in file.read_text().splitlines()
                          if newer.search(re.sub(r"(^| )# .*", "", line))], [])


unittest.main(argv=sys.argv[:1])
