"""Builds a test program with all changes of some source files. The sources stay as they are."""
import concurrent.futures
import hashlib
import json
import os
import pathlib
import pickle
import re
import shlex
import shutil
import subprocess
import sys

import changes

CACHE = [shutil.which("ccache")] if shutil.which("ccache") else []


class Build:
    """The changed sources stand below build/mutants; the compiler sees them at their usual paths."""

    def __init__(self, root, program, files):
        self.root, self.files = root, files
        self.ninja = root / "build/alone"
        self.work = root / "build/mutants"
        self.program = self.work / program
        self.changes = {}  # by file
        subprocess.run(["bash", "-euo", "pipefail", "-c", '. scripts/lib.sh; lock_build; build alone "$0"; unlock_build',
                        program], cwd=root, check=True)
        *self.compile_lines, self.link_line = self.query("commands", f"tests/{program}").strip().split("\n")

    def query(self, *arguments):
        command = ["ninja", "-C", self.ninja, "-t", *arguments]
        return subprocess.run(command, check=True, capture_output=True, text=True).stdout

    def make(self):
        objects = self.affected_objects()
        for file in self.files:
            users = [target for target in objects if file in objects[target]]
            if not users:
                sys.exit(f"{self.program.name} does not contain {file}; write --program")
            command = self.command(next((user for user in users if str(file) in user), users[0]))
            options = [word for word in command if re.match("-[ID]|-std", word)]
            self.changes[file] = self.changes_in(file, options, command[command.index("-c") + 1])
        for number, change in enumerate((change for found in self.changes.values() for change in found), 1):
            change.number = number
        self.compile(objects)
        link = re.sub(r"^: && | && :$", "", self.link_line)
        further = [shlex.quote(self.compile_switch())]
        for target in objects:
            changed = shlex.quote(str(self.output(target)))
            if f" {target} " in link:
                link = link.replace(f" {target} ", f" {changed} ")
            else:
                further.append(changed)  # instead of the member of an archive
        output = f" -o {shlex.quote(str(self.program))} {' '.join(further)}"
        link = re.sub(r" -o \S+", lambda _: output, link, count=1)
        subprocess.run(link, shell=True, cwd=self.ninja, check=True)

    def changes_in(self, file, options, within):
        """Reads them from the last build if the file is the same, because clang takes seconds to find them."""
        text = (self.root / file).read_bytes() + pathlib.Path(changes.__file__).read_bytes()
        store = self.work / f"{str(file).replace('/', '+')}.{hashlib.sha256(text).hexdigest()[:16]}"
        if not store.exists():
            self.work.mkdir(parents=True, exist_ok=True)
            store.write_bytes(pickle.dumps(changes.changes_in(self.root / file, options, within)))
        return pickle.loads(store.read_bytes())

    def affected_objects(self):
        """The objects of the program that contain a changed file, with all files that they contain."""
        compiled = set(re.findall(r" -o (\S+\.o) ", "\n".join(self.compile_lines)))
        wanted = {str(self.root / file): file for file in self.files}
        objects = {}
        for entry in self.query("deps").split("\n\n"):
            target, *files = entry.split("\n")
            target = target.split(":")[0]
            if target in compiled:
                objects[target] = {wanted[file.strip()] for file in files if file.strip() in wanted}
        return {target: contained for target, contained in objects.items() if contained}

    def command(self, target):
        words = shlex.split(next(line for line in self.compile_lines if f" -o {target} " in line))
        return words[next(place for place, word in enumerate(words) if re.search(r"/(clang|g)\+\+[-\d]*$", word)) :]

    def write_sources(self):
        roots = []
        for file, found in self.changes.items():
            path = self.work / file
            path.parent.mkdir(parents=True, exist_ok=True)
            text = (self.root / file).read_text("latin-1")
            path.write_text(changes.with_switches(text, found), "latin-1")
            roots.append({"name": str(self.root / file), "type": "file", "external-contents": str(path)})
        overlay = {"version": 0, "use-external-names": False, "roots": roots}
        (self.work / "overlay.yaml").write_text(json.dumps(overlay))

    def compile(self, targets):
        """Compiles until there are no errors, each time without the changes on the lines that had one."""
        while True:
            self.write_sources()
            with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
                errors = "".join(pool.map(self.errors_in, targets))
            wrong = set(re.findall(r"(?m)^(\S.*?):(\d+):\d+: ", errors))
            count = sum(map(len, self.changes.values()))
            for file, found in self.changes.items():
                name = str(self.root / file)
                self.changes[file] = [change for change in found if (name, str(change.line)) not in wrong]
            if not errors:
                return
            if count == sum(map(len, self.changes.values())):
                sys.exit(f"{self.program.name} does not compile:\n{errors}")

    def errors_in(self, target):
        output = self.output(target)
        command = [*self.command(target), "-O1", "-g0", "-w", "-ferror-limit=0", "-ivfsoverlay", self.work / "overlay.yaml",
                   "-include", self.root / "tests/mutants/switch.h", "-o", output, "-MF", output.with_suffix(".d")]
        # The cache must compare what the compiler reads, not the sources at their usual paths.
        done = subprocess.run(CACHE + command, cwd=self.ninja, capture_output=True, text=True,
                              env={**os.environ, "CCACHE_NODIRECT": "1"})
        return done.stderr if done.returncode else ""

    def output(self, target):
        return self.work / target.replace("/", "+")

    def compile_switch(self):
        output = self.work / "switch.o"
        source = self.root / "tests/mutants/switch.cpp"
        command = ["clang++-22", "-std=c++23", "-O1", f"-I{self.root}", "-c", source, "-o", output]
        subprocess.run(CACHE + command, check=True)
        return str(output)
