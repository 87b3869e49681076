"""The definitions of the JSON Schema, with each shared key written out in the maps that have it.

A key has only its own name here, so that the rules of a generator for that key apply.
"""

import json
import subprocess


def definitions_of(napkin):
    definitions = json.loads(subprocess.check_output([napkin, "schema"]))["definitions"]
    for definition in definitions.values():
        for key, rule in definition.get("properties", {}).items():
            if "$ref" in rule:
                definition["properties"][key] = definitions[rule["$ref"].split("/")[-1]]
    for definition in definitions.values():
        for key, rule in list(definition.get("properties", {}).items()):
            if "x-alias-of" in rule:
                del definition["properties"][key]
    return definitions
