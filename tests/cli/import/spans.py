"""Collects spans, and writes them as OTLP/JSON. Times are in milliseconds after EPOCH."""

from __future__ import annotations

import json
from dataclasses import dataclass

EPOCH = 1_767_225_600
SERVER, CLIENT, PRODUCER, CONSUMER = 2, 3, 4, 5
Tags = dict[str, str]


def attributes(tags: Tags) -> list[object]:
    return [{"key": key, "value": {"stringValue": value}} for key, value in tags.items()]


def microseconds(time: float) -> int:
    return EPOCH * 10**6 + round(time * 1000)


@dataclass
class Span:
    number: int
    resource: Tags
    parent: Span | None
    kind: int
    name: str
    start: float
    end: float
    tags: Tags
    link: Span | None = None

    def identity(self) -> Tags:
        trace = self.parent.identity()["traceId"] if self.parent else f"{self.number:032x}"
        return {"traceId": trace, "spanId": f"{self.number:016x}"}

    def otlp(self) -> object:
        return {**self.identity(), "parentSpanId": self.parent.identity()["spanId"] if self.parent else "",
                "name": self.name, "kind": self.kind, "attributes": attributes(self.tags),
                "startTimeUnixNano": f"{microseconds(self.start)}000",
                "endTimeUnixNano": f"{microseconds(self.end)}000",
                "links": [self.link.identity()] if self.link else []}


class Traces:
    def __init__(self) -> None:
        self.spans: list[Span] = []

    def add(self, service: str | Tags, parent: Span | None, kind: int, name: str, start: float, end: float,
            tags: Tags | None = None) -> Span:
        resource = {"service.name": service} if isinstance(service, str) else service
        self.spans.append(Span(len(self.spans) + 1, resource, parent, kind, name, start, end, tags or {}))
        return self.spans[-1]

    def otlp(self) -> str:
        groups: dict[str, list[Span]] = {}
        for span in self.spans:
            groups.setdefault(str(span.resource), []).append(span)
        return json.dumps({"resourceSpans": [
            {"resource": {"attributes": attributes(group[0].resource)},
             "scopeSpans": [{"spans": [span.otlp() for span in group]}]} for group in groups.values()]}) + "\n"
