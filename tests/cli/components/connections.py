"""connections.py NAPKIN [CASE...]: long connections begin, age and end as real ones do, and so do retries of HAProxy.

Each expected value follows from the arithmetic or the measurement beside it.
"""

import math
import pathlib
import statistics
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "stores"))

from store_cases import answer, check_cases, near, system, users, values  # noqa: E402

NO_HEARTBEATS = {"check": {"every": "1h"}}


def codes(result):
    return [one["code"] for one in result["notices"]]


def doubts(result):
    return [one["text"] for one in result["notices"] if one["consequence"] == "doubt"]


def sockets(devices, **more):
    return {"kind": "push_service", "replicas": 2, "users": devices, "connected": devices,
            "deliver": "phones.deliver", **more}


def balancer(to, **more):
    return {"kind": "balancer", "to": [to], **more}


def storm(napkin, devices, own, to="sockets.connect", **parts):
    """One of two Socket.IO servers dies. The other completes 50 handshakes a second, also abandoned ones."""
    client = {"timeout": "5s", "check": {"every": "25s", "timeout": "20s", "failures": 1},
              "retry": {"backoff": "exponential", "base": "8s", "cap": "13s", "jitter": "equal"}}
    return values(answer(napkin, system(
        {"phones": users(50, "api.send", users=devices),
         "api": {"kind": "service", "on": {"send": [{"publish": "sockets.push"}]}},
         "front": balancer(to, like="haproxy", balance="leastconn", **{"option redispatch": True}),
         "sockets": sockets(devices, through="front.connect", cores=5, client=client,
                            reconnect_after={"uniform": {"low": "1500ms", "high": "4500ms"}}, **own), **parts},
        [{"at": "15s", "kill": "sockets[0]"}], 80,
        ["connections(sockets, 70s..80s) > 0", "failed(front.connect) == 0", "p50(deliver, ok) < 1s"])))


def check_storm(napkin, own, **more):
    """Of 2,000 real devices, 1,307 and 1,328 stayed connected, and about 3,050 handshakes failed.

    Of 400, the 200 that return need 4s, and none gives up.
    """
    connected, failed, latency = storm(napkin, 2000, own, **more)
    near(connected, 1318, 0.25 * 1318)
    near(failed, 3050, 0.25 * 3050)
    assert storm(napkin, 400, own, **more)[0] == 400
    return latency


def abandoned_handshake_connects_no_user(napkin):
    check_storm(napkin, {"connect": "100ms"})


def storm_lasts_behind_a_service(napkin):
    """Real pushes did not wait for the handshakes, and took 2 to 5ms."""
    door = {"kind": "service", "cores": 5, "on": {"connect": [{"work": "100ms"}, {"call": "sockets.connect"}]}}
    assert check_storm(napkin, {}, to="door.connect", door=door) < 5e6


def storm_lasts_with_steps_of_a_handshake(napkin):
    auth = {"kind": "service", "cores": 5, "on": {"check": [{"work": "100ms"}]}}
    assert check_storm(napkin, {"handshake": [{"call": "auth.check", "timeout": "10min"}]}, auth=auth) < 5e6


def handshake_waits_or_refuses(napkin):
    """100 devices lose their server at 1s, and dial at 2s. Waits need no core, so all end together."""
    for step, early, late in (({"wait": "2s"}, 100, 200), ({"wait": "6s"}, 100, 100),
                              ({"fail": "unavailable"}, 100, 100), ({"wait": "1ms"}, 200, 200)):
        file = system({"phones": users(1, "sockets.push", users=200),
                       "sockets": sockets(200, cores=1, reconnect_after="1s", handshake=[step])},
                      [{"at": "1s", "kill": "sockets[0]"}], 20,
                      ["connections(sockets, 3.5s..3.9s) > 0", "connections(sockets, after 15s) > 0"])
        found = values(answer(napkin, file))
        assert found == [early, late], (step, found)


def behind(proxies, seconds, expect, devices=500, messages=0.001, client=NO_HEARTBEATS):
    """The handshakes pass all proxies in their order. A device dials 1s after it has lost its connection."""
    names = [f"proxy{number}" for number in range(len(proxies))] + ["sockets"]
    chain = {name: balancer(f"{to}.connect", **own) for name, to, own in zip(names, names[1:], proxies)}
    return system({"phones": users(0, "sockets.push", users=devices, arrivals={"poisson": f"{messages}/s"}), **chain,
                   "sockets": sockets(devices, through="proxy0.connect", reconnect_after="1s", client=client)},
                  [], seconds, expect)


def check_quiet(napkin, limit, *proxies):
    """Each of 500 connections lasts for the limit, and its device is away for 1s. The servers count whole seconds."""
    result = answer(napkin, behind(proxies, 3 * limit, [f"rate(proxy0.connect, after {limit}s) > 0/s",
                                                        f"connections(sockets, after {limit}s) > 0"]))
    rate, least = values(result)
    assert abs(rate * (limit + 1) / 500 - 1) < 0.1, (proxies, rate, 500 / (limit + 1))
    assert 500 - 3 * 500 / limit <= least < 500, (proxies, least)
    assert "stale_connections" in codes(result) and "ignored_setting" not in codes(result), result["notices"]


def check_kept(napkin, proxy, **more):
    result = answer(napkin, behind([proxy], 130, ["connections(sockets) > 0"], devices=100, **more))
    assert values(result) == [100] and "stale_connections" not in codes(result), (proxy, more, values(result))


def proxies_close_quiet_connections(napkin):
    for limit, proxy in ((60, {"like": "nginx"}), (20, {"like": "nginx", "proxy_read_timeout": "20s"}),
                         (300, {"like": "envoy"}), (20, {"like": "envoy", "stream_idle_timeout": "20s"}),
                         (60, {"like": "aws_alb"}), (20, {"like": "aws_alb", "idle_timeout.timeout_seconds": 20}),
                         (20, {"quiet_timeout": "20s"})):
        check_quiet(napkin, limit, proxy)
    for proxy in ({}, {"like": "envoy", "stream_idle_timeout": "0s"}):
        check_kept(napkin, proxy)


def tunnel_of_haproxy_overrides_client_and_server(napkin):
    """Without timeout tunnel, the shorter one of the other two closes the connection."""
    for limit, timeouts in ((50, {}), (20, {"server": "20s"}), (20, {"client": "20s"}), (50, {"client": "2m"}),
                            (30, {"client": "2m", "server": "30s"}), (90, {"client": "90s", "server": "2m"}),
                            (20, {"tunnel": "20s"}), (80, {"tunnel": "80s", "client": "20s", "server": "30s"})):
        check_quiet(napkin, limit, {"like": "haproxy", **{f"timeout {key}": time for key, time in timeouts.items()}})
    check_kept(napkin, {"like": "haproxy", "timeout tunnel": "1d", "timeout client": "20s"})


def shorter_limit_of_a_chain_counts(napkin):
    chain = {"like": "aws_alb"}, {"like": "nginx", "proxy_read_timeout": "20s"}
    check_quiet(napkin, 20, *chain)
    check_quiet(napkin, 20, *reversed(chain))


def heartbeats_and_messages_keep_a_connection(napkin):
    """With a message every 2s, a silence of 50s has a chance of exp(-25). That also holds at the start."""
    for like in ("nginx", "haproxy", "aws_alb"):
        check_kept(napkin, {"like": like}, client={"check": {"every": "25s"}})
    check_kept(napkin, {"like": "envoy", "stream_idle_timeout": "30s"}, client={"check": {"every": "25s"}})
    check_kept(napkin, {"like": "haproxy"}, messages=50)


def rare_messages_lengthen_a_connection(napkin):
    """With messages at the rate r, the first silence of 20s ends after (exp(20 r) - 1) / r on average."""
    for rate in (0.015, 0.1):
        right = 2000 / (math.expm1(20 * rate) / rate + 1)
        for found in values(answer(napkin, behind(
                [{"quiet_timeout": "20s"}], 80, [f"rate(proxy0.connect, {span}) > 0/s" for span in
                                                 ("2s..12s", "after 40s")], devices=2000, messages=2000 * rate))):
            near(found, right, 0.2 * right)


def connections_end_at_their_age(napkin):
    """4,000 connections of 10s need 400 handshakes a second from the start. At 5ms, these fill 2 of 8 cores."""
    for age in ("10s", {"exponential": "10s"}):
        for front in ({}, {"front": balancer("sockets.connect")}):
            own = sockets(4000, max_age=age, connect="5ms", reconnect_after="10ms",
                          **({"through": "front.connect"} if front else {}))
            file = system({"phones": users(1, "sockets.push", users=4000), "sockets": own, **front}, [], 15,
                          [*(f"rate(sockets.connect, {span}) > 0/s" for span in ("0s..1s", "1s..9s", "9s..15s")),
                           "utilisation(sockets) < 70%", "connections(sockets) > 0"])
            first, second, third, busy, least = values(answer(napkin, file))
            near(first, 400, 60)
            near(second, 400, 25)
            near(third, 400, 25)
            near(busy, 0.25, 0.03)
            near(least, 4000 - 400 * 0.015, 20)
            near(max(line["value"] for line in answer(napkin, file, "estimate")["Load"]
                     if (line["component"], line["name"], line["resource"]) == ("sockets", "busy", "cores")),
                 0.25, 0.02)


def stalled_viewer(napkin, **own):
    """A loop sends 1kB to 20 viewers in turn, twice a second. One of them does not read from 10s to 40s."""
    send = {"call": "sockets.push", "user": "item", "bytes": "1kB", "timeout": "10min", "ignore_failure": True}
    return values(answer(napkin, system(
        {"phones": {"kind": "clients", "population": 1, "think_time": "490ms", "calls": "hub.broadcast",
                    "timeout": "10min"},
         "hub": {"kind": "service", "on": {"broadcast": [{"for_each": 20, "at_once": 1, "steps": [send]}]}},
         "sockets": sockets(20, reconnect_after="1s", **own)},
        [{"at": "10s", "set": "sockets.stalled_devices", "to": 1, "for": "30s"}], 60,
        ["rate(broadcast, 20s..39s) > 1/s", "connections(sockets, 20s..39s) > 0", "completed(deliver) > 0",
         "max(deliver) < 1s", "rate(broadcast, after 45s) > 1/s", "connections(sockets, after 45s) > 0"])))


def stalled_device_fills_its_buffer(napkin):
    """There are 2,400 messages, of which 60 fall in the stall, and 10 fit into the buffer.

    close loses all 60 and two more until the device is back, drop loses 50, and block stops the loop for 25s.
    """
    buffer = {"send_buffer": "10kB"}
    unlimited = stalled_viewer(napkin)
    near(unlimited[2], 2400, 25)
    near(unlimited[3] / 1e9, 30, 0.6)
    for own, rate, connected, missing, margin, oldest in (
            (buffer, 2, 19, 62, 2, 0), ({**buffer, "when_full": "close"}, 2, 19, 62, 2, 0),
            ({**buffer, "when_full": "drop"}, 2, 20, 50, 2, 30),
            ({**buffer, "when_full": "block"}, 0, 20, 25 * 40, 25, 30)):
        found = stalled_viewer(napkin, **own)
        for value, right, off in zip(found, (rate, connected, unlimited[2] - missing, oldest * 1e9, 2, 20),
                                     (0.1, 0, margin, 0.6e9, 0.1, 0)):
            assert abs(value - right) <= off, (own, found, right)


def slow_device_fills_its_buffer(napkin):
    """A loop sends 5kB four times a second to a device that reads two such messages. The buffer has room for four."""
    def viewer(**own):
        return values(answer(napkin, system(
            {"phones": users(0.001, "hub.nothing", users=1, bandwidth="80kbps"),
             "poller": {"kind": "clients", "population": 1, "users": 1, "think_time": "250ms", "calls": "hub.tell",
                        "timeout": "10s"},
             "hub": {"kind": "service", "on": {"nothing": [{"work": "1us"}], "tell": [
                 {"call": "sockets.push", "user": 0, "bytes": "5kB", "timeout": "10s", "ignore_failure": True}]}},
             "sockets": sockets(1, reconnect_after="3s", client=NO_HEARTBEATS, **own)}, [], 40,
            ["rate(tell, after 10s) > 1/s", "rate(deliver, 10s..20s) > 1/s", "max(deliver) < 1s",
             "connections(sockets) > 0"])))

    assert viewer()[2] > 15e9  # the message of second 20 arrives at 40s
    # Closing discards the buffer. It is full after 1.75s, when the message of 0.75s is on its way, and arrives at 2s.
    for rule, sent, connected, age in (("drop", 4, 1, 4 * 0.5), ("block", 2, 1, 4 * 0.5), ("close", 4, 0, 1.25)):
        rate, delivered, oldest, least = viewer(send_buffer="20kB", when_full=rule)
        near(rate, sent, 0.1)
        near(oldest / 1e9, age, 0.55 if connected else 0.05)
        assert least == connected and (abs(delivered - 2) <= 0.2 if connected else delivered < 2), (rule, delivered)


def buffer_that_fills_after_the_run_is_not_met(napkin):
    """A device gets 20kB a second and reads 10kB. So 300kB are full after 30s. At 5kB a second, they never are."""
    def checked(rate, seconds):
        return answer(napkin, system(
            {"senders": users(rate, "api.send", users=1),
             "phones": users(1, "api.ping", users=1, bandwidth="80kbps"),
             "api": {"kind": "service", "on": {"ping": [{"work": "1ms"}],
                                               "send": [{"call": "sockets.push", "bytes": "10kB"}]}},
             "sockets": sockets(1, send_buffer="300kB", when_full="drop", client=NO_HEARTBEATS)}, [], seconds,
            ["failed(send) == 0"]), "check -j1")["scenarios"][0]

    short = checked(2, 20)
    assert short["verdict"] == "inconclusive" and "sockets.send_buffer" in str(short), short
    assert checked(2, 60)["verdict"] == "missed"
    assert checked(0.5, 20)["verdict"] == "met"


def three_servers(rate, timeout, front, down, seconds, expect):
    """They serve 240/s together. One dies at 15s."""
    work = {"work": {"uniform": {"low": "50ms", "high": "150ms"}}}
    return system({"users": users(0, "front.page", arrivals={"poisson": f"{rate}/s"}, timeout=timeout),
                   "front": balancer("web.page", **front),
                   "web": {"kind": "service", "replicas": 3, "cores": 8, "on": {"page": [work]}}},
                  [{"at": "15s", "kill": "web[0]", **down}], seconds, expect)


def dead_server_of_haproxy_takes_the_retries(napkin):
    """Only it has free slots. In two real runs, 195 and 226 requests failed, all within 5s of the kill."""
    front = {"like": "haproxy", "maxconn": 8, "timeout queue": "2s", "option redispatch": True,
             "option httpchk": "GET /health"}
    expect = ["failed(page) == 0", "failed(page, after 21s) == 0"]
    results = [answer(napkin, three_servers(190, "3s", front, {"for": "6s"}, 42, expect), f"run -j1 -q --seed {seed}")
               for seed in range(1, 6)]
    near(statistics.mean(values(result)[0] for result in results), 210, 0.25 * 210)
    for result in results:
        assert values(result)[1] == 0 and "gap" not in codes(result), (values(result), doubts(result))
    calm = answer(napkin, three_servers(40, "3s", front, {"for": "6s"}, 25, expect))
    near(values(calm)[0], 40 * 0.1 / 3, 2)  # with free slots elsewhere, only the requests in progress fail


def run_names_a_tipping_point(napkin):
    """At 85%, nginx recovers from 3s without a server in a third of the runs.

    It always does at 42%, and never if 204/s meet the 160/s of two servers for good.
    """
    for rate, down, tips in ((204, {"for": "3s"}, True), (100, {"for": "3s"}, False), (204, {}, False)):
        file = three_servers(rate, "2s", {"like": "nginx", "proxy_read_timeout": "1s"}, down, 80,
                             ["error_rate(page, 70s..80s) < 1%"])
        result = answer(napkin, file)
        assert ("tipping" in codes(result)) == tips, (rate, down, doubts(result))


CASES = (abandoned_handshake_connects_no_user, storm_lasts_behind_a_service, storm_lasts_with_steps_of_a_handshake,
         handshake_waits_or_refuses, proxies_close_quiet_connections, tunnel_of_haproxy_overrides_client_and_server,
         shorter_limit_of_a_chain_counts, heartbeats_and_messages_keep_a_connection,
         rare_messages_lengthen_a_connection, connections_end_at_their_age, stalled_device_fills_its_buffer,
         slow_device_fills_its_buffer, dead_server_of_haproxy_takes_the_retries, run_names_a_tipping_point,
         buffer_that_fills_after_the_run_is_not_met)

if __name__ == "__main__":
    sys.exit(check_cases(CASES, *sys.argv[1:]))
