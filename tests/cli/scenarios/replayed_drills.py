"""replayed_drills.py NAPKIN SOURCE: the generated drills that agreed with their real counts still do.

It needs no servers. With NAPKIN_SAMPLE, it takes the chosen drills and a few drawn ones of each family.
After a correction that makes further drills agree, run scripts/drills --replay --accept.
"""

import importlib
import math
import os
import sys
from pathlib import Path

import yaml

NAPKIN, SOURCE = sys.argv[1], Path(sys.argv[2])
DRAWN_IN_SAMPLE = 4  # of each family
sys.dont_write_bytecode = True
sys.path.insert(0, str(SOURCE / "scripts"))
drills = importlib.import_module("real_drills.generated.__main__")


def sample_of(records: list) -> list:
    drawn = [record for record in records if record.name.isdigit()]
    step = math.ceil(len(drawn) / DRAWN_IN_SAMPLE) | 1  # odd, as the products of a family can take turns
    return [record for record in records if not record.name.isdigit()] + drawn[::step]


def check_lists_of_products() -> None:
    """The list `drilled` of a product has the settings of its records."""
    varied: dict[str, set] = {}
    for family in drills.FAMILIES:
        for record in drills.Records(drills.FOLDER / f"{family.name}.jsonl").read().values():
            product = record.description.get("product", family.name.replace("sentinel", "redis_sentinel"))
            varied.setdefault(product, set()).update(record.description["settings"])
    for product, settings in varied.items():
        listed = set(yaml.safe_load((SOURCE / f"models/products/{product}.yaml").read_text())["drilled"])
        assert listed == settings, (product, listed ^ settings)


check_lists_of_products()
replayed = differing = 0
for family in drills.FAMILIES:
    predictor = drills.Predictor(NAPKIN, family)
    agreed = [one for one in drills.Records(drills.FOLDER / f"{family.name}.jsonl").read().values() if one.agreed]
    wanted = sample_of(agreed) if "NAPKIN_SAMPLE" in os.environ else agreed
    for comparison in drills.compare_recorded(predictor, wanted):
        replayed += 1
        if comparison.difference:
            differing += 1
            print(family.name, end=" ")
            drills.print_difference(predictor, comparison)
print(f"{replayed - differing} of {replayed} drills still agree.")
sys.exit(differing > 0 or replayed == 0)
