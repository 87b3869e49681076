"""Builds small systems, and reads their answers. It adds to stores/store_cases.py."""

import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "stores"))

from store_cases import answer, users  # noqa: E402


def notices(result, code):
    return [one["text"] for one in result["notices"] if one["code"] == code]


def checked(napkin, file, options=""):
    return answer(napkin, file, f"check -j1 --effort 0 {options}")["scenarios"][0]


def estimated(napkin, file, subject, name):
    return next(line["value"] for line in answer(napkin, file, "estimate")["Load"]
                if (line["subject"], line["name"]) == (subject, name))


def poisson(rate, calls, **more):
    return users(0, calls, arrivals={"poisson": f"{rate}/s"}, **more)


def service(replicas=1, **operations):
    return {"kind": "service", "replicas": replicas, "on": operations}


def fault(verb, target, at=2, **more):
    return {"at": f"{at}s", verb: target, **more}
