"""Chooses the new files of the tree and runs the linter of each language on them. See scripts/lint."""

import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
EXEMPT = "scripts/lint_exempt.txt"
# A change of one of these files can change the findings in any other.
RULES = {".clang-tidy", "scripts/lint.py", "scripts/packages.txt", "browser/eslint.config.mjs",
         "browser/package-lock.json", "browser/tsconfig.json"}
COMPILER_FLAGS = ["-std=c++23", f"-I{ROOT}", "-isystem", "/usr/include/eigen3", "-isystem", "/usr/include/lua5.4",
                  '-DNAPKIN_COMPILER=""',
                  # The warnings that the gate's g++ cannot give without false alarms.
                  "-Wno-everything", "-Wsign-conversion", "-Wnon-virtual-dtor", "-Wnull-dereference"]
# The default of 225,000 nodes for each function takes six times as long.
ANALYSER_FLAGS = ["-Xclang", "-analyzer-config", "-Xclang", "max-nodes=20000"]


def run(*command: str, cwd: Path = ROOT) -> subprocess.CompletedProcess[str]:
    return subprocess.run(command, cwd=cwd, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)


def git(*arguments: str) -> str:
    done = run("git", "-c", f"safe.directory={ROOT}", "-c", "core.quotePath=false", *arguments)
    if done.returncode != 0:
        sys.exit(done.stdout)
    return done.stdout


def exempt_rows(text: str) -> list[list[str]]:
    return [line.split() for line in text.splitlines() if line and not line.startswith("#")]


def exempt_list_errors(rows: list[list[str]]) -> list[str]:
    """The list names only existing files, and no file that one of its earlier versions lacks."""
    errors = [f"{EXEMPT}: {row[0]} does not exist; remove it, or write its new path before it"
              for row in rows if not (ROOT / row[0]).is_file()]
    originals = {row[-1] for row in rows}
    if len(originals) < len(rows):
        errors.append(f"{EXEMPT}: two lines have the same original path")
    for commit in git("log", "--format=%H", "--diff-filter=AM", "--", EXEMPT).split():
        added = originals - {row[-1] for row in exempt_rows(git("show", f"{commit}:{EXEMPT}"))}
        errors += [f"{EXEMPT}: {path} was added, but the list may only shrink" for path in sorted(added)]
        originals -= added
    return errors


def language_of(path: str) -> str:
    suffix = Path(path).suffix
    if not suffix and (ROOT / path).is_file():
        with open(ROOT / path, "rb") as file:
            first_line = file.readline(100)
        if first_line.startswith(b"#!"):
            suffix = ".py" if b"python" in first_line else ".sh"
    return {".h": "c++", ".cpp": "c++", ".sh": "shell", ".py": "python",
            ".js": "script", ".mjs": "script", ".ts": "script"}.get(suffix, "")


def affected(files: dict[str, list[str]], commit: str) -> dict[str, list[str]]:
    """The files whose findings can differ from those at the commit."""
    changed = {*git("diff", "--name-only", "--no-renames", commit).splitlines(),
               *git("ls-files", "--others", "--exclude-standard").splitlines()}
    if changed & RULES:
        return files
    if EXEMPT in changed:  # a file that has left the list counts as new
        changed |= {row[0] for row in exempt_rows(git("show", f"{commit}:{EXEMPT}"))} & {*sum(files.values(), [])}
    users = defaultdict(list)
    for path in git("ls-files", "--cached", "--others", "--exclude-standard", "*.cpp", "*.h").splitlines():
        if (ROOT / path).is_file():
            for header in re.findall(r'(?m)^#include "(.*)"', (ROOT / path).read_text(errors="replace")):
                users[header].append(path)
    reached, pending = set(changed), list(changed)
    while pending:
        further = set(users[pending.pop()]) - reached
        reached |= further
        pending += further
    # The other linters follow imports, and are fast. So they read all files of a language in which one has changed.
    languages = {language_of(path) for path in changed}
    return {language: [path for path in paths if (path in reached if language == "c++" else language in languages)]
            for language, paths in files.items()}


def tidy(paths: list[str], deep: bool) -> str:
    """Returns the findings in these files. Splits a batch whose files have a name in common."""
    with tempfile.TemporaryDirectory() as folder:
        # The path analysis looks into included sources only if the main file has such a name.
        batch = Path(folder) / "UnifiedSource.cpp"
        batch.write_text("// NOLINTBEGIN\n" + "".join(
            f'#define registration file_{number}_registration\n#include "{ROOT / path}"\n#undef registration\n'
            for number, path in enumerate(paths)) + "// NOLINTEND\n")
        own_files = "/(" + "|".join(re.escape(path) for path in paths) + ")$"
        done = run("clang-tidy-22", "--quiet", f"--config-file={ROOT}/.clang-tidy", "--warnings-as-errors=*",
                   f"--header-filter={own_files}", *([] if deep else ["--checks=-clang-analyzer-*"]),
                   str(batch), "--", *COMPILER_FLAGS, *ANALYSER_FLAGS)
    clashing = [path for path in paths if re.search(f"/{re.escape(path)}:.*clang-diagnostic-error", done.stdout)]
    if "clang-diagnostic-error" in done.stdout and len(paths) > 1:
        apart = clashing if 0 < len(clashing) < len(paths) else paths[:len(paths) // 2]
        return tidy(apart, deep) + tidy([path for path in paths if path not in apart], deep)
    return done.stdout if done.returncode != 0 else ""


def batches_of(paths: list[str]) -> list[list[str]]:
    """Most of the time of clang-tidy goes into the same headers, so it reads many files at once."""
    groups: dict[str, list[str]] = {}
    for path in paths:
        top = path.split("/")[0]
        groups.setdefault(top if top in ("browser", "sim", "tests") else "others", []).append(path)
    return sorted(groups.values(), key=len, reverse=True)


def findings_of(command: list[str], paths: list[str]) -> str:
    if not paths:
        return ""
    done = run(*command, *paths)
    return done.stdout if done.returncode != 0 else ""


def script_findings(paths: list[str]) -> str:
    """Runs ESLint and tsc on a copy of the files, because Node.js finds packages only in the folders above a file."""
    if not paths:
        return ""
    packages = ROOT / "build/node/node_modules"
    typed = [path for path in paths if path.endswith(".ts") and not path.startswith("tests/")]
    with tempfile.TemporaryDirectory() as folder:
        copy = Path(folder)
        shutil.copytree(ROOT / "browser", copy / "browser", ignore=shutil.ignore_patterns("node_modules"))
        for path in paths:
            (copy / path).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / path, copy / path)
        (copy / "node_modules").symlink_to(packages)
        runs = [run(str(packages / ".bin/eslint"), "--config=browser/eslint.config.mjs", "--max-warnings=0", *paths,
                    cwd=copy)]
        if typed:
            (copy / "tsconfig.json").write_text(json.dumps(
                {"extends": "./browser/tsconfig.json", "files": typed, "include": ["browser/**/*.d.ts"]}))
            runs.append(run(str(packages / ".bin/tsc"), cwd=copy))
        return "".join(done.stdout.replace(f"{copy}/", "") for done in runs if done.returncode != 0)


def main() -> int:
    deep = "--deep" in sys.argv
    since = [word.removeprefix("--since=") for word in sys.argv[1:] if word.startswith("--since=")]
    named = [os.path.relpath(path, ROOT) for path in sys.argv[1:] if not re.match("--deep$|--since=", path)]
    rows = exempt_rows((ROOT / EXEMPT).read_text())
    findings = [error + "\n" for error in exempt_list_errors(rows)]
    findings += [f"{path} is not a file\n" for path in named if not (ROOT / path).is_file()]
    paths = named or sorted(set(git("ls-files", "--cached", "--others", "--exclude-standard").splitlines())
                            - {row[0] for row in rows})
    files: dict[str, list[str]] = {"c++": [], "shell": [], "python": [], "script": [], "": []}
    for path in paths:
        if (ROOT / path).is_file():
            files[language_of(path)].append(path)
    if since:
        files = affected(files, since[0])

    findings.append(script_findings(files["script"]))
    findings.append(findings_of(["shellcheck", "--external-sources", "--shell=bash"], files["shell"]))
    findings.append(findings_of([sys.executable, "-m", "flake8", "--max-line-length=120"], files["python"]))
    with tempfile.TemporaryDirectory() as cache:
        findings.append(findings_of(
            [sys.executable, "-m", "mypy", "--strict", "--scripts-are-modules", f"--cache-dir={cache}"],
            [path for path in files["python"] if not path.startswith("tests/")]))
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        findings += pool.map(lambda batch: tidy(batch, deep), batches_of(files["c++"]))

    print("".join(findings), end="")
    print("Checked", ", ".join(f"{len(files[name])} {name}" for name in files if name), "files.")
    return 1 if any(findings) else 0


if __name__ == "__main__":
    sys.exit(main())
