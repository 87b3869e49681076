"""Says why a drawn system might rightly not recover from its faults.

The rules describe real systems, and read only the keys and the timeline of a scenario. They never ask napkin what has
happened in a run. `parts` are the components as `napkin explain` prints them, so all their values are texts.
"""

import dataclasses
import re
from collections.abc import Iterator

from healthy_sample import BUSY_MAX, features_of
from redundancy import calls_of

# For each key: what it does after a fault, and the name of the policy in an answer.
POLICIES = {"views": ("each view must find a fault by itself", "views"),
            "hedge_after": ("a hedge turns slower replies into more calls", "hedge_after"),
            "breaker": ("a breaker lets few requests through", "its breakers")}
# Limits of each host that calls can reach while its cores are idle.
LIMITS = {"limit", "requests", "max_connections", "concurrency"}
MESSAGES_MAX = 100_000  # no partition gets more in the longest run of a drawn system


@dataclasses.dataclass(frozen=True)
class Reason:
    text: str
    named_as: str  # a regular expression for the beginning of the same reason in the words of napkin


def count_of(text: str) -> float:
    return float(text.replace("k", "e3").replace("M", "e6"))


def is_hit(name: str, target: str, system: dict) -> bool:
    """Whether the target is a host of this component, or a place or a machine that may have one."""
    first = re.split(r"[.\[]", target)[0]
    return first in (name, system["components"][name].get("machine"), *system["regions"])


def calls_from(part: dict, callee: str) -> Iterator[dict]:
    """The steps and consumers of a component that send to another one, or the component itself."""
    yield from calls_of(part, callee)
    if any(str(part.get(key)).startswith(f"{callee}.") for key in ("calls", "push", "origin")):
        yield part


def attempts_at(name: str, parts: dict) -> float:
    """The most calls that one request of a user can cause at a component, by retries and hedges."""
    most = 1.0
    for caller, keys in parts.items():
        for call in calls_from(keys, name) if caller != name else []:
            policy = parts[name].get("publisher", {}) | parts[name].get("client", {}) | call.get("client", {}) | call
            own = (1 + count_of(policy.get("retry", {}).get("retries", "0"))) * (2 if "hedge_after" in policy else 1)
            most = max(most, own * attempts_at(caller, parts))
    return most


def needs_every_voter(part: dict) -> bool:
    """A majority of one or two voters is all of them."""
    if part.get("replication") == "raft":
        return int(part.get("replicas", 1)) <= 2
    return part.get("control") == "primaries" and int(part.get("shards", 1)) <= 2


def may_keep_one_copy(part: dict) -> bool:
    """Whether a store can acknowledge a write that only one disk has."""
    if part["kind"] == "key_value":
        return "1" in (part.get("n"), part.get("w"))
    is_store = part["kind"] == "queue" or "replication" in part
    return is_store and (part.get("replicas", "1") == "1" or part.get("replication") == "async"
                         or part.get("acknowledge", "all") != "all")


def of_own_keys(name: str, parts: dict) -> Iterator[Reason]:
    """Loops that any fault can start."""
    part = parts[name]
    memory = part.get("memory", {}) if part["kind"] == "service" else {}
    grows = any(memory.get(key, "0B") != "0B" for key in ("per_request", "leak"))
    if "liveness" in part or grows:
        yield Reason(f"a probe or a lack of memory restarts {name}", rf"{name}\b\S* restarts again and again")
    if any("max_poll_interval" in call.get("group", {}) for call in calls_of(parts, name)):
        yield Reason(f"a slow member of {name} leaves its consumer group", rf"{name}\b\S* misses the time limit")
    if attempts_at(name, parts) * BUSY_MAX >= 1:  # without faults, a drawn system is less busy than this
        yield Reason(f"repeated calls can fill {name}", rf"{name}\b\S* stays overloaded")


def of_losses(name: str, part: dict, system: dict, timeline: list[dict]) -> Iterator[Reason]:
    """Faults whose effect does not end."""
    outages = [event for event in timeline for verb in ("kill", "pause", "isolate")
               if verb in event and is_hit(name, event[verb], system)]
    loses_host = any("for" not in event for event in outages)
    loses_disk = any(event.get("disk_lost") == "true" for event in outages)
    if loses_host and LIMITS & set(features_of(system["components"][name])):
        yield Reason(f"the other hosts of {name} have a limit", rf"the rest of {name}\b")
    if loses_disk and may_keep_one_copy(part):
        yield Reason(f"{name} loses a disk with the only copy", rf"a disk had the only copy .* lost\({name}\b")
    if (loses_host or loses_disk) and needs_every_voter(part):
        yield Reason(f"{name} loses one of at most two voters", rf"{name}\b\S* could not fail over")


def reasons_to_stay_down(system: dict, parts: dict, timeline: list[dict]) -> Iterator[Reason]:
    """None, if the system must recover. `system` is the scenario as it was drawn, and `timeline` has its faults."""
    for name in system["components"]:
        yield from of_losses(name, parts[name], system, timeline)
        yield from of_own_keys(name, parts)
    features = set(features_of(parts))
    if all(one == "views: 1" for one in features if one.startswith("views: ")):
        features.discard("views")
    for key, (text, words) in POLICIES.items():
        if key in features:
            yield Reason(text, f"it recovers without {words}")


def reasons_to_stop_answering(parts: dict) -> Iterator[str]:
    """None, if a run without faults must answer however long it is."""
    for name, part in parts.items():
        only_grows = part["kind"] == "queue" and not {"consumers", "retention"} & set(part)
        if (only_grows and part["when_full"] == "reject" and count_of(part["length"]) <= MESSAGES_MAX
                and any(call for caller in parts.values() for call in calls_from(caller, name))):
            yield f"{name} has no consumers, so it fills"
