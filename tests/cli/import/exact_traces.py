"""Twenty seconds of traces from systems whose right values follow from arithmetic."""

import random
from collections.abc import Callable, Iterator

from spans import CLIENT, SERVER, Tags, Traces


def arrivals(draw: random.Random, rate: float) -> Iterator[float]:
    at = 0.0
    while (at := at + draw.expovariate(rate / 1000)) < 20_000:
        yield at


def web(rate: float = 20, resource: Callable[[random.Random, float], Tags] = lambda draw, at: {}) -> Traces:
    """Requests compute for 8 to 12 ms, and never wait. At 20/s, that is 4 CPU seconds."""
    traces, draw = Traces(), random.Random(3)
    for at in arrivals(draw, rate):
        traces.add({"service.name": "web", **resource(draw, at)}, None, SERVER, "GET /quote", at,
                   at + draw.uniform(8, 12))
    return traces


def locked_row(tagged: bool = True) -> Traces:
    """Each request locks one row for 8 to 12 ms. p99 passes 100 ms at about 77/s, and 100/s fill the lock."""
    traces, draw, free = Traces(), random.Random(1), 0.0
    for at in arrivals(draw, 30):
        locked = max(at + 0.3, free)
        free = locked + draw.uniform(8, 12)
        root = traces.add("tickets", None, SERVER, "POST /seats", at, free + 0.3)
        if tagged:
            for text, start, end in (("SELECT * FROM shows WHERE id = 7 FOR UPDATE", at + 0.3, locked + 0.5),
                                     ("COMMIT", locked + 0.5, free)):
                traces.add("tickets", root, CLIENT, "query", start, end, {"db.system": "mysql", "db.statement": text})
        else:
            traces.add("tickets", root, CLIENT, "SQL SELECT", at + 0.3, free, {"peer.service": "mysql"})
    return traces


def busy_loop() -> Traces:
    """An event loop parses each result for 4 ms, before the span of the query ends. The database has no queue."""
    traces, draw, free = Traces(), random.Random(4), 0.0
    for at in arrivals(draw, 100):
        free = max(at + 0.3, free) + draw.uniform(3.2, 4.8)
        root = traces.add("tickets", None, SERVER, "GET /seats", at, free + 0.05)
        traces.add("tickets", root, CLIENT, "SELECT", at + 0.05, free, {"db.system": "mysql"})
    return traces


def light_and_heavy() -> Traces:
    """At 20/s, nine of ten requests compute for 1 ms, and the others for 41 ms. That is 2 CPU seconds."""
    traces = Traces()
    for number in range(400):
        name, time = ("GET /item", 1) if number % 10 < 9 else ("GET /report", 41)
        traces.add("web", None, SERVER, name, 50 * number, 50 * number + time)
    return traces


def fan_out() -> Traces:
    """Four calls at once to one event loop, which needs 3 ms for each. A server span starts after the queue."""
    traces, draw, free = Traces(), random.Random(2), 0.0
    page, thumbs = ({"service.name": name, "telemetry.sdk.language": "nodejs"} for name in ("page", "thumbs"))
    for at in arrivals(draw, 20):
        root = traces.add(page, None, SERVER, "GET /album", at, at)
        for _ in range(4):
            start = max(at + 0.15, free)
            free = start + draw.uniform(2.4, 3.6)
            call = traces.add(page, root, CLIENT, "GET", at + 0.1, free + 0.05)
            traces.add(thumbs, call, SERVER, "GET /thumb", start, free)
        root.end = free + 0.15
    return traces
