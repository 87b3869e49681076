"""questions.py NAPKIN [NAME...]: everyday questions keep their answers, each within its number of events.

Events and answers are the same on every machine. The interval of a capacity must overlap that of release 0.3.0, and
be no wider.
"""

import collections
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile

Question = collections.namedtuple("Question", "command events_max status interval", defaults=(0, None))

FILES = pathlib.Path(__file__).resolve().parent / "questions"
QUESTIONS = {
    "survive": Question("plan saas.yaml --survive 'any 1 of app, pg'", 14e6),
    "zone": Question("plan rides.yaml --survive zone", 8e6),
    "max": Question("plan saas.yaml --max load", 14e6, interval=(683, 735)),
    "max-10x": Question("plan saas.yaml --max load --set load=3000/s --set app.replicas=60"
                        " --set machines.nodes.count=60 --set pg.cores=40", 25e6, interval=(6300, 6850)),
    "plan": Question("plan shop.yaml", 8e6, status=1),
    "pairs": Question("run whole/chat --set daily_users=1M --set servers=40"
                      " --set timeline=[] --set expect=[] --set run.duration=4s", 450e3),
}


def is_met(napkin, name):
    question = QUESTIONS[name]
    words = [FILES / word if word.endswith(".yaml") else word for word in shlex.split(question.command)]
    with tempfile.TemporaryDirectory() as folder:
        ended = subprocess.run([napkin, *words, "-q", "--max-memory", "3GiB"], cwd=folder, capture_output=True,
                               text=True, check=False)
    events = int(re.findall(r"(\d[\d,]*)\s+events", ended.stdout)[-1].replace(",", ""))
    holds = events <= question.events_max and ended.returncode == question.status
    if question.interval:
        low, high = map(float, re.search(r"\((\d+)/s to (\d+)/s\)", ended.stdout).groups())
        least, most = question.interval
        holds = holds and low <= most and high >= least and high / low <= most / least
    print(f"{'met' if holds else 'MISSED':7}{name:9}{events:12,} of {question.events_max:10,.0f} events  "
          + ended.stdout.splitlines()[0], flush=True)
    return holds


sys.exit(not all([is_met(pathlib.Path(sys.argv[1]).resolve(), name) for name in sys.argv[2:] or QUESTIONS]))
