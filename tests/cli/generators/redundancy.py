"""Says which symmetric systems outlive the loss of a third of their servers.

The rules describe real systems, and read only the keys of a scenario. They never ask napkin what it would survive.
All values are texts, as `napkin explain` prints them with the keys of products and the defaults.
"""

import dataclasses
from collections.abc import Iterator

from symmetric_systems import SPANNING


@dataclasses.dataclass(frozen=True)
class Weakness:
    text: str
    is_even: bool = True  # false if the harm depends on where a leader or a certain key happens to be


def calls_of(node: object, callee: str) -> Iterator[dict]:
    """The steps, consumers and components that send to a component."""
    if isinstance(node, dict):
        targets = [node.get(key) for key in ("call", "publish", "write", "deliver", "on_connect")]
        targets += node["to"] if isinstance(node.get("to"), list) else []
        if any(str(target).startswith(f"{callee}.") for target in targets):
            yield node
    for inner in node.values() if isinstance(node, dict) else node if isinstance(node, list) else []:
        yield from calls_of(inner, callee)


def has_leaders(part: dict) -> bool:
    return part["kind"] in ("sql", "counters", "queue")


def is_pushed(consumer: dict, callee: dict) -> bool:
    """Whether the broker calls this consumer, whose workers would otherwise pull."""
    client = callee.get("client", {}) | consumer.get("client", {})
    policies = {"retry", "deadline", "connections", "hedge", "breaker", "throttle", "limit"}
    return (callee["kind"] != "service" or "on_demand" in callee or bool(policies & {*consumer, *client})
            or client.get("balance", callee.get("balance", "round_robin")) != "round_robin")


def evades(call: dict, callee: dict, is_silent: bool) -> bool:
    """Whether a caller stops sending to a lost server."""
    client = callee.get("client", {})
    balance = client.get("balance", callee.get("balance", "round_robin"))
    has_policy = balance != "round_robin" or "retry" in client or "deadline" in client
    if "workers" in call and callee["kind"] == "service" and not has_policy:
        return True  # a dead worker fetches no messages
    if call.get("kind") == "balancer":
        check = call.get("check", {})
        return "check" in call and check.get("fail_open_below") != "100%" and call.get("balance") != "by_number"
    policy = {key: callee[key] for key in ("balance", "eject_for") if key in callee and callee["kind"] != "balancer"}
    policy |= callee.get("client", {}) | call.get("client", {})
    if policy.get("balance") == "by_number":
        return False
    if "check" in policy:
        return True
    stays_away = policy.get("eject_for") != "0s" and policy.get("probe") != "requests"
    if is_silent:
        return stays_away and "publish" not in call and int(policy.get("timeouts", has_leaders(callee))) > 0
    return stays_away or policy.get("next_server") != "false"


def of_primaries(store: dict) -> Iterator[Weakness]:
    if store.get("control") == "primaries":
        primaries = int(store.get("shards", 1))
        # The primaries go to the zones in turn, but all begin in the same region.
        lost = primaries if "regions" in store else (primaries + 2) // 3
        if 2 * lost >= primaries:
            yield Weakness("a failover needs a majority of the primaries", is_even=False)
    if store.get("fail_over_after") == "never":
        yield Weakness("no replica is promoted", is_even=False)
    if store.get("replication") == "sync":
        yield Weakness("a write waits for all replicas", is_even=False)
    if store.get("acknowledge_timeout") == "never" and int(store.get("acknowledgements", 1)) > 1:
        yield Weakness("a write waits for both replicas", is_even=False)


def of_quorums(store: dict, is_silent: bool) -> Iterator[Weakness]:
    copies = int(store.get("n", 3))
    left = copies - (copies + 2) // 3
    local = 1 if "regions" in store else copies // 2 + 1
    reads, writes = (local if store[key] == "local" else int(store[key]) for key in ("r", "w"))
    if left < max(reads, writes):
        yield Weakness("too few copies for a quorum")
    if store.get("read_repair") == "before_answer" and store.get("read_from") == "all" and left <= copies - reads:
        yield Weakness("a read waits until every later read would find its value")
    # Without heartbeats, real reads find out whether a dead node is back.
    meets_dead_copy = is_silent or store.get("membership") != "heartbeats"
    if meets_dead_copy and store.get("read_from") == "quorum" and "speculate_after" not in store:
        yield Weakness("a read asks no spare copy", is_even=False)


def weaknesses(system: dict, is_silent: bool) -> Iterator[Weakness]:
    """None, if the system must work without any one of its zones or regions."""
    parts = system["components"]
    for event in system.get("timeline", []):
        if event["with"].get("by") == "splitting":
            yield Weakness("a split divides the servers of a shard", is_even=False)
    for name, part in parts.items():
        kind = part["kind"]
        if kind in ("clients", "dns") or (len(system["regions"]) > 1 and kind not in SPANNING):
            continue  # a lost region takes the callers of its own components with it
        if kind != "push_service" and not all(evades(call, part, is_silent) for call in calls_of(parts, name)):
            # A choice by latency tries a lost server so rarely that chance decides the verdict.
            is_rare = "latency" in part.get("client", {}).get("balance", "") + part.get("balance", "")
            yield Weakness("a caller keeps sending to a lost server", is_even=not has_leaders(part) and not is_rare)
        if is_silent and "on_demand" in part and any(any(calls_of(part, callee)) for callee in parts):
            yield Weakness("an instance on demand ends before it notices a silent server", is_even=False)
        if any(call.get("throttle", {}).get("window", "").endswith("ms") for call in calls_of(parts, name)):
            # An open call is not yet accepted, and calls overlap more often at fewer callers.
            yield Weakness("a throttle with a window below a second rejects overlapping calls", is_even=False)
        if kind in ("sql", "counters"):
            yield from of_primaries(part)
        if kind == "key_value":
            yield from of_quorums(part, is_silent)
