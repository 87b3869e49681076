"""Writes requests as proxies and load generators record them. Times are in milliseconds after EPOCH."""

import datetime
import json
from collections.abc import Callable, Iterable
from typing import NamedTuple

from spans import EPOCH

K6 = "metric_name,timestamp,metric_value,expected_response,method,name,status,url\n"
K6_JSON = '{"type":"Metric","data":{"name":"http_req_duration","type":"trend"},"metric":"http_req_duration"}\n'
JMETER = ("timeStamp,elapsed,label,responseCode,responseMessage,threadName,dataType,success,failureMessage,bytes,"
          "sentBytes,grpThreads,allThreads,URL,Latency,IdleTime,Connect\n")
LOCUST_SHARES = (50, 66, 75, 80, 90, 95, 98, 99, 99.9, 99.99, 100)
LOCUST_PERCENTILES = ",".join(f"{share}%" for share in LOCUST_SHARES)
LOCUST_TIMES = [f"{name} Response Time" for name in ("Median", "Average", "Min", "Max")] + ["Average Content Size"]


class Request(NamedTuple):
    start: int
    takes: int
    status: int = 200
    path: str = "/quote"
    agent: str = "Mozilla/5.0 (X11; Linux, x86_64)"


def date(time: int, form: str = "%Y-%m-%dT%H:%M:%S") -> str:
    return f"{datetime.datetime.fromtimestamp(EPOCH + time // 1000, datetime.timezone.utc):{form}}.{time % 1000:03}"


def aws_fields(one: Request) -> str:
    times = "- -1 -1 -1" if one.status >= 500 else f"192.0.2.9:80 0.001 {(one.takes - 1) / 1000:.3f} 0.000"
    return (f"192.0.2.7:4000 {times} {one.status} {'-' if one.status >= 500 else one.status} 80 612 "
            f'"GET https://shop.example:443{one.path} HTTP/1.1" "{one.agent}" - -')


def classic_elb(one: Request) -> str:
    return f"{date(one.start)}000Z shop {aws_fields(one)}\n"


def short_alb(one: Request) -> str:
    return f"https {date(one.start + one.takes)}000Z app/shop/0f {aws_fields(one)}\n"


def alb(one: Request) -> str:
    return f'{short_alb(one)[:-1]} arn:aws:x "Root=1-5" "shop.example" "-" 0 {date(one.start)}000Z "forward" "-" "-"\n'


def envoy(one: Request, details: str = "", route: str = "") -> str:
    return (f'[{date(one.start)}Z] "GET {one.path} HTTP/1.1" {one.status} - {details}0 612 {one.takes} - "-" '
            f'"{one.agent}" "-" "shop.example" "192.0.2.9:80"{route}\n')


def istio(one: Request, cluster: str = "inbound|80||") -> str:
    return envoy(one, 'via_upstream - "-" ', f" {cluster} 127.0.0.6:41854 192.0.2.9:80 192.0.2.7:4000 - default")


def haproxy(one: Request) -> str:
    timers, state = ("0/0/-1/-1", "SC--") if one.status >= 500 else ("0/0/1/2", "----")
    return (f"Jan  1 00:00:00 lb haproxy[7]: 192.0.2.7:4000 [{date(one.start, '%d/%b/%Y:%H:%M:%S')}] in~ web/a "
            f'{timers}/{one.takes} {one.status} 612 - - {state} 1/1/1/1/0 0/0 {{a b|{one.agent}}} '
            f'"GET {one.path} HTTP/1.1"\n')


def nginx_json(one: Request) -> str:
    return json.dumps({"msec": f"{EPOCH + (one.start + one.takes) / 1000:.3f}", "request": f"GET {one.path} HTTP/1.1",
                       "status": one.status, "request_time": one.takes / 1000, "http_user_agent": one.agent}) + "\n"


def envoy_json(one: Request) -> str:
    return json.dumps({"start_time": f"{date(one.start)}Z", "method": "GET", "path": one.path,
                       "response_code": one.status, "duration": one.takes, "user_agent": one.agent}) + "\n"


def traefik(one: Request) -> str:
    return (f'192.0.2.7 - - [{date(one.start, "%d/%b/%Y:%H:%M:%S")[:-4]} +0000] "GET {one.path} HTTP/1.1" {one.status} '
            f'612 "-" "{one.agent}" 7 "web@docker" "http://192.0.2.9:80" {one.takes}ms\n')


def traefik_json(one: Request) -> str:
    return json.dumps({"DownstreamStatus": one.status, "Duration": one.takes * 10**6, "OriginDuration": 1000,
                       "RequestMethod": "GET", "RequestPath": one.path, "StartUTC": f"{date(one.start)}000000Z",
                       "msg": "", "request_User-Agent": one.agent,
                       "time": f"{date(one.start + one.takes)[:-4]}Z"}) + "\n"


def k6_point(metric: str, time: int, value: float, tags: object = None) -> str:
    return json.dumps({"metric": metric, "type": "Point",
                       "data": {"time": f"{date(time)}+00:00", "value": value, "tags": tags}}) + "\n"


def k6_json(one: Request) -> str:
    url = f"http://shop.example{one.path}"
    tags = {"expected_response": str(one.status < 400).lower(), "method": "GET", "name": url,
            "status": str(one.status), "url": url}
    return "".join(k6_point(metric, one.start + one.takes, value, tags)
                   for metric, value in (("http_reqs", 1), ("http_req_duration", one.takes), ("http_req_waiting", 2)))


def k6(one: Request, resolution: int = 1) -> str:
    end, url = (EPOCH * 1000 + one.start + one.takes) // resolution, f"http://shop.example{one.path}"
    values = {"http_reqs": 1, "http_req_duration": one.takes, "http_req_failed": int(one.status >= 400)}
    return "".join(f"{metric},{end},{value},{str(one.status < 400).lower()},GET,{url},{one.status},{url}\n"
                   for metric, value in values.items())


def jmeter(one: Request, label: str = "", message: str = "OK") -> str:
    return (f"{EPOCH * 1000 + one.start},{one.takes},{label or 'GET ' + one.path},{one.status},{message},Group 1-1,"
            f"text,{str(one.status < 400).lower()},,900,150,1,1,http://shop.example{one.path},2,0,1\n")


FORMATS: dict[str, tuple[str, Callable[[Request], str]]] = {
    "alb.log": ("", alb), "short_alb.log": ("", short_alb), "elb.log": ("", classic_elb), "envoy.log": ("", envoy),
    "istio.log": ("", istio), "haproxy.log": ("", haproxy), "k6.csv": (K6, k6), "jmeter.csv": (JMETER, jmeter),
    "no_header.jtl": ("", jmeter), "nginx.jsonl": ("", nginx_json), "envoy.jsonl": ("", envoy_json),
    "traefik.log": ("", traefik), "traefik.jsonl": ("", traefik_json), "k6.json": (K6_JSON, k6_json)}
OF_SERVERS = [name for name in FORMATS if name.endswith((".log", ".jsonl"))]


def log(name: str, requests: Iterable[Request]) -> str:
    """A program writes each line when the request ends."""
    header, line = FORMATS[name]
    return header + "".join(map(line, sorted(requests, key=lambda one: one.start + one.takes)))


def locust_stats(load: int, failing: int = 0) -> str:
    """A minute of requests that take 10 ms. Both arguments are rates per second."""
    values = f"{load * 60},{failing * 60},10,10.0,10,10,612,{load},{failing}" + ",10" * len(LOCUST_SHARES)
    return (f"Type,Name,Request Count,Failure Count,{','.join(LOCUST_TIMES)},Requests/s,Failures/s,"
            f"{LOCUST_PERCENTILES}\r\nGET,/quote,{values}\r\n,Aggregated,{values}\r\n")


def locust_history(steps: list[tuple[int, int]], full: bool = True) -> str:
    """Each step has a load and its failures per second, and lasts 30 s. `full` adds the rows of the route."""
    totals = ",".join(f"Total {name}" for name in ("Request Count", "Failure Count", *LOCUST_TIMES))
    lines = [f"Timestamp,User Count,Type,Name,Requests/s,Failures/s,{LOCUST_PERCENTILES},{totals}",
             f"{EPOCH},0,,Aggregated,0.000000,0.000000{',N/A' * len(LOCUST_SHARES)},0,0,0,0.0,0,0,0"]
    sent = failed = 0
    for second, (load, failing) in enumerate((step for step in steps for _ in range(30)), 1):
        sent, failed = sent + load, failed + failing
        lines += [f"{EPOCH + second},{load},{name},{load:f},{failing:f}{',10' * len(LOCUST_SHARES)},{sent},{failed},"
                  "10,10.0,10,10,612" for name in ["GET,/quote"] * full + [",Aggregated"]]
    return "\r\n".join(lines) + "\r\n"
