"""Draws the description of a drill with HAProxy or nginx.

The seeds 1 to 100, 101 to 200 and so on each cover, for both products, all pairs of an algorithm, a limit, a retry
rule, a fault and a group of servers. Other settings are rare, because one can mask the effect of another.

A description has these keys:

  product   haproxy or nginx
  settings  under the product's own names; true stands for a setting without a value
  weights   one for each server
  backups   how many of the last servers are backups
  method    GET or POST
  rate      requests per second
  work      seconds for each request
  timeout   of the users, in seconds
  faults    at most one for each server: {kind, server, at, for}; the kinds are kill, hang, slow (with `takes`, the
            seconds for each request) and error (with `status`)
"""

import math
import random

from .family import Description, Json
from .pairs import ROWS, levels_of

PRODUCTS = ("haproxy", "nginx")
SEEDS_OF_TABLE = 100
FOR_GOOD = 60  # seconds; longer than a drill
SLACK_MIN = 0.05  # seconds
REDISPATCH: Json = {"option redispatch": True}
TO_WHOM: list[Json] = [{}, REDISPATCH]  # a retry goes to the same server, or to another one
# A level has variants, of which the dice choose one.
ALGORITHMS: dict[str, dict[str, list[Json]]] = {
    "haproxy": {
        "in turn": [{}],
        "least connections": [{"balance": "leastconn"}],
        "hash": [{"balance": "source"}, {"balance": "uri"}],
        "consistent hash": [{"balance": key, "hash-type": "consistent"} for key in ("source", "uri")],
        "two draws": [{"balance": "random"}, {"balance": "random"}, {"balance": "random(2)"}],
        "one draw": [{"balance": "random(1)"}],
        "in a fixed order": [{"balance": "static-rr"}]},
    "nginx": {
        "in turn": [{}],
        "least connections": [{"least_conn": True}],
        "hash": [{"hash": "$request_uri"}],
        "consistent hash": [{"hash": "$request_uri consistent"}],
        "two draws": [{"random": "two"}],
        "one draw": [{"random": True}],
        "hash of the address": [{"ip_hash": True}]},
}
NEXT = "proxy_next_upstream"
RETRY_RULES: dict[str, dict[str, list[Json]]] = {
    "haproxy": {
        "default": [{}],
        "few": [{"retries": 0}, {"retries": 1}],
        "redispatch": [REDISPATCH],
        "counted redispatch": [REDISPATCH | {"retries": count} for count in (1, 2, 5)],
        "after sending": [{"retry-on": "conn-failure empty-response response-timeout"} | to for to in TO_WHOM],
        "by status": [{"retry-on": f"conn-failure {statuses}"} | to
                      for statuses in ("503", "500", "404 502 504") for to in TO_WHOM],
        "all errors": [{"retry-on": "all-retryable-errors"} | to for to in [*TO_WHOM, REDISPATCH]]},
    "nginx": {
        "default": [{}],
        "few": [{NEXT: "off"}, {f"{NEXT}_tries": 1}, {NEXT: "error"}],
        "bounded": [{f"{NEXT}_tries": 2}, {f"{NEXT}_timeout": "1500ms"}],
        "no ejection": [{"max_fails": 0}],
        "post": [{}, {}, {NEXT: "error timeout non_idempotent"}, {NEXT: "error timeout http_500 http_503"}],
        "by status": [{NEXT: f"error timeout {words}"} for words in ("http_503", "http_500", "http_404 http_429")],
        "all errors": [{NEXT: "error timeout http_500 http_502 http_503 http_504"}]},
}
LIMITS = {"haproxy": ["none", "tight", "tight with timeout queue", "never reached"],
          "nginx": ["tight", "none", "never reached"]}
FAULTS = ["restart", "kill", "hang", "slow", "error 503", "other error", "several"]
GROUPS = ["equal", "weights", "backup", "one server"]
OTHER_SETTINGS: dict[str, dict[str, list[object]]] = {
    "haproxy": {"option httpchk": ["GET /health", "GET /probe"], "timeout connect": ["200ms", "1s"],
                "timeout check": ["1s"], "inter": ["500ms", "1s", "3s"], "fall": [1, 2, 5], "rise": [1, 3],
                "option abortonclose": [True], "option http-server-close": [True], "http-reuse": ["never", "always"]},
    "nginx": {"max_fails": [2, 3, 5], "fail_timeout": ["2s", "5s", "30s"], "proxy_connect_timeout": ["1s"],
              "proxy_ignore_client_abort": ["on"], "keepalive": [16], "worker_processes": [2]},
}
SERVER_TIMEOUT = {"haproxy": "timeout server", "nginx": "proxy_read_timeout"}


def factors_of(product: str) -> dict[str, list[str]]:
    return {"algorithm": list(ALGORITHMS[product]), "limit": LIMITS[product], "retry": list(RETRY_RULES[product]),
            "fault": FAULTS, "group": GROUPS}


def plan_of(seed: int) -> tuple[str, dict[str, str]]:
    """The product, and the level of each factor."""
    table, place = divmod(seed - 1, SEEDS_OF_TABLE)
    row, number = divmod(place, len(PRODUCTS))
    product = PRODUCTS[number]
    # The last seeds of a table are left over, and get a row of another one.
    return product, levels_of(factors_of(product), f"{product} {table} {row // ROWS}", row % ROWS)


def draw_group(dice: random.Random, level: str, allows_backup: bool) -> tuple[list[int], int]:
    """The weights, and the number of backups."""
    if level == "one server":
        return [1], 0
    if level == "weights":
        return dice.sample([1, 2, 3, 4], dice.randint(2, 3)), 0
    if level == "backup" and allows_backup:
        return [1] * dice.randint(2, 3), 1
    return [1] * dice.randint(2, 4), 0


def draw_limit(dice: random.Random, product: str, level: str, in_progress: float) -> Json:
    """A tight limit has room for the requests that are in progress on a server while all are well."""
    if level == "none":
        return {}
    limit = 200 if level == "never reached" else math.ceil(in_progress * dice.uniform(1.1, 1.8)) + 1
    queue = {"timeout queue": dice.choice(["300ms", "2s"])} if level == "tight with timeout queue" else {}
    return {"maxconn" if product == "haproxy" else "max_conns": limit, **queue}


def with_slack(limit: int, rate: float, work: float, servers: int) -> int:
    """nginx refuses what exceeds its limit. If some servers only just had room for all requests, a delay of a few
    milliseconds on the machine would decide the count."""
    while any(0 <= round(up * limit / rate - work, 6) < SLACK_MIN for up in range(1, servers + 1)):
        limit += 1
    return limit


def draw_fault(dice: random.Random, level: str, server: int, at: float) -> Json:
    """The times keep a distance from the sums of the timeouts, where a millisecond would decide about all requests."""
    lasting = dice.choice([5, 10, FOR_GOOD])
    faults: dict[str, Json] = {
        "restart": {"kind": "kill", "for": dice.choice([2, 5, 10])},
        "kill": {"kind": "kill", "for": FOR_GOOD},
        "hang": {"kind": "hang", "for": lasting},
        "slow": {"kind": "slow", "for": lasting, "takes": dice.choice([0.6, 1.3, 1.3, 3.4, 3.4])},
        "error 503": {"kind": "error", "for": lasting, "status": 503},
        "other error": {"kind": "error", "for": lasting, "status": dice.choice([500, 500, 502, 504, 429, 404])}}
    return {"server": server, "at": round(at, 2), **faults[level]}


def draw_faults(dice: random.Random, level: str, servers: int, are_hidden: bool) -> list[Json]:
    """If retries would hide the fault of one server, it often hits all of them."""
    at, victims = dice.uniform(3, 9), dice.sample(range(servers), servers)
    if level == "several":
        return [draw_fault(dice, dice.choice(FAULTS[:-1]), server, at + dice.uniform(0, 4)) for server in victims[:2]]
    fault = draw_fault(dice, level, victims[0], at)
    if are_hidden and fault["kind"] in ("kill", "error") and dice.random() < 0.6:
        return [fault, *(fault | {"server": server, "at": round(at + 1, 2), "for": 3} for server in victims[1:])]
    return [fault]


def draw(seed: int) -> Description:
    product, levels = plan_of(seed)
    dice = random.Random(seed)
    algorithm = dice.choice(ALGORITHMS[product][levels["algorithm"]])
    allows_backup = product == "haproxy" or set(algorithm) <= {"least_conn"}  # nginx refuses the others
    weights, backups = draw_group(dice, levels["group"], allows_backup)
    rate, work, primaries = dice.randint(20, 40), dice.choice([0.02, 0.1, 0.2]), len(weights) - backups
    limit = draw_limit(dice, product, levels["limit"], rate * work * max(weights) / sum(weights[:primaries]))
    if "max_conns" in limit:
        limit["max_conns"] = with_slack(limit["max_conns"], rate, work, len(weights))
    retry = dice.choice(RETRY_RULES[product][levels["retry"]])
    are_hidden = levels["retry"] != "few" if product == "nginx" else "option redispatch" in retry
    faults = draw_faults(dice, levels["fault"], primaries, are_hidden)
    others = {name: dice.choice(OTHER_SETTINGS[product][name])
              for name in dice.sample(list(OTHER_SETTINGS[product]), dice.choice([0, 1, 1, 2]))}
    if any(fault["kind"] in ("hang", "slow") for fault in faults) and dice.random() < 0.7:
        others[SERVER_TIMEOUT[product]] = dice.choice(["1s", "2s"])
    return {"product": product, "settings": others | algorithm | limit | retry, "weights": weights, "backups": backups,
            "method": "POST" if levels["retry"] == "post" else "GET", "rate": rate, "work": work,
            "timeout": dice.choice([2.8, 4.8]), "faults": faults}
