"""Measures how the time of `napkin init --facts` grows with the services of a manifest.

Usage: many_services.py NAPKIN. The goal: four times the services cost at most eight times the CPU time.
"""

import os
import pathlib
import random
import statistics
import subprocess
import sys
import tempfile

napkin = str(pathlib.Path(sys.argv[1]).resolve())
SMALL, LARGE, RATIO_MAX, ROUNDS = 250, 1000, 8, 5


def compose(count, callees):
    return "services:\n" + "".join(
        f"  s{index}: {{image: app, depends_on: [{', '.join(f's{one}' for one in callees(index, count))}]}}\n"
        for index in range(count))


def kubernetes(count):
    return "".join(f"""---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: s{index}
spec:
  template:
    spec:
      containers:
        - image: app
          env: [{{name: NEXT_HOST, value: s{index + 1}}}]
""" for index in range(count))


SHAPES = {
    "a chain": lambda count: compose(count, lambda index, _: range(max(index - 1, 0), index)),
    # The calls multiply from service to service, so their rates have no useful limit.
    "the last three": lambda count: compose(count, lambda index, _: range(max(index - 3, 0), index)),
    "three at random, with loops": lambda count: compose(
        count, lambda index, size: random.Random(index).sample(range(size), 3)),
    "a chain of Deployments": kubernetes,
}


def cpu_seconds(folder, text):
    pathlib.Path(folder, "manifest.yaml").write_text(text, encoding="utf-8")
    with subprocess.Popen([napkin, "init", "x", "--force", "--facts", "manifest.yaml"], cwd=folder,
                          stdout=subprocess.DEVNULL) as child:
        _, status, usage = os.wait4(child.pid, 0)
    if status != 0:
        sys.exit("napkin init has failed")
    return usage.ru_utime + usage.ru_stime


ratios = []
with tempfile.TemporaryDirectory() as scratch:
    for name, shape in SHAPES.items():
        rounds = [[cpu_seconds(scratch, shape(count)) for count in (SMALL, LARGE)] for _ in range(ROUNDS)]
        ratios.append(statistics.median(large / small for small, large in rounds))
        print(f"{name}: {LARGE} services cost {ratios[-1]:.1f} times as much as {SMALL}, "
              f"{statistics.median(large for _, large in rounds):.2f} CPU seconds")
sys.exit(0 if max(ratios) <= RATIO_MAX else 1)
