"""manual_commands.py NAPKIN SOURCE [--long]: each napkin command of the manual runs, and ends with the right status.

The commands of a page run in order in one folder, which has the scenarios and the YAML files of all pages.
scripts/renew checks the `console` blocks.

Without --long, a budget stops the slow commands early.
"""

import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from shown_commands import commands_of, manual_pages, prepared, run

napkin, source, is_long = Path(sys.argv[1]).resolve(), Path(sys.argv[2]).resolve(), sys.argv[3:] == ["--long"]


def save_scenarios(pages, folder):
    """Saves each block of YAML whose first line is a comment with its file name."""
    for page in pages:
        for block, name in re.findall(r"^```yaml\n(# (\S+\.yaml)\n.*?)^```", page.read_text("utf-8"), re.M | re.S):
            (folder / name).write_text(block, encoding="utf-8")


def main():
    pages, faults, passed = manual_pages(source), [], set()
    with tempfile.TemporaryDirectory() as scratch:
        shutil.copytree(source / "scenarios", Path(scratch, "scenarios"))
        for number, page in enumerate(pages):
            folder = Path(scratch, str(number))
            folder.mkdir()
            (folder / "scenarios").symlink_to(Path(scratch, "scenarios"))
            save_scenarios(pages, folder)
            for written, wanted in commands_of(page, source):
                command, statuses = prepared(written, wanted, is_long)
                done = run(napkin, command, folder)
                print(f"{done.returncode}  {page.relative_to(source)}: napkin {command}", flush=True)
                if done.returncode in statuses:
                    passed.add(command.split()[0])
                else:
                    faults.append(f"{page}: napkin {command}: expected status {sorted(statuses)}, found "
                                  f"{done.returncode}\n{done.stdout[-1000:]}{done.stderr[-1000:]}")
    if missing := {"run", "check", "plan", "sweep", "swarm", "init"} - passed:
        faults.append(f"no page has a working example of {sorted(missing)}")
    part = "plans" if is_long else "manual"
    if subprocess.call([source / "scripts/renew", "--check", part], env=os.environ | {"NAPKIN": str(napkin)}):
        faults.append(f"the manual shows other output; run scripts/renew {part}")
    if faults:
        sys.exit("FAILED:\n" + "\n".join(faults))


main()
