"""procedures.py NAPKIN [CASE...]: stores fail over, move and spend their time as the real tools do.

Each expected value follows from the arithmetic beside it.
"""

import sys

from store_cases import answer, check_cases, decided, keys, near, system, users, values, verdicts


def sized(name, size):
    return {"data": {name: {"size": size}}}


def map_of_regions_keeps_the_standby(napkin):
    store = {"kind": "sql", "like": "postgresql", "regions": {"fra": 2, "dub": 1}, "synchronous_standby_names": "*",
             "write": {"constant": "2ms"}}
    result = answer(napkin, system(
        {"users": users(40, "db.write", region="fra"), "db": store}, [{"at": "5s", "kill": "fra.zone[1]"}], 15,
        ["p50(write, before 5s) < 15ms", "p50(write, after 7s) < 15ms", "lost(db) == 0"],
        regions={"fra": {"zones": 2}, "dub": {}}, links=[{"between": ["fra", "dub"], "latency": "12ms"}]))
    assert verdicts(result) == ["met", "missed", "met"], result["expectations"]
    near(values(result)[1], (2 * 12 + 2 + 0.5) * 1e6, 1e6)


def plan_knows_a_rollback(napkin):
    def reshard(at, shards):
        return {"at": at, "do": "db.reshard", "with": {"shards": shards, "copy": "5MB/s", "step": "2s"}}

    store = {"kind": "sql", "shards": 4, "cores": 1, "read": "40ms", "rows": "100M", "row_bytes": "1kB"}
    file = system({"users": users(23, "db.read", key=keys(10**8)), "db": store},
                  [reshard("2s", 8), {"at": "4s", "do": "db.roll_back"}, reshard("10s", 1)], 50,
                  ["utilisation(db) < 70%"])
    plan = answer(napkin, file, "plan --move -j1")
    merge = plan["steps"][1]
    near(merge["bytes"], 75e9, 1e9)  # three of four shards, and not seven of eight
    assert merge["extra_servers"] == -3
    near(merge["written"]["seconds"], 75e9 / 5e6, 300)
    assert plan["verdict"] == "missed"  # 23/s x 40ms = 92% of the last core


def copy_shares_its_line(napkin):
    """Each standby needs 50/s x 150kB = 60Mbps, so two fit into 200Mbps, but not into 100Mbps."""
    for megabits in (100, 200):
        file = system({"users": users(50, "db.write", region="main", bytes="150kB"),
                       "db": {"kind": "sql", "like": "postgresql", "regions": {"main": 1, "dr": 1},
                              "copy_rate": "50MB/s"}},
                      [{"at": "5s", "add": {"to": "db", "replicas": 1, "region": "dr"}}], 40, ["p99(write) < 100ms"],
                      regions={"main": {}, "dr": {}}, planning=sized("db", "500GB"),
                      links=[{"between": ["main", "dr"], "latency": "20ms", "bandwidth": f"{megabits}Mbps"}])
        is_thin, copy = megabits < 120, 500e9 / ((megabits - 60) * 1e6 / 8)
        estimate = answer(napkin, file, "estimate")
        lines = {line["name"]: line["value"] for line in estimate["Moves"]}
        near(lines["copy"] / 1e9, copy, 0.02 * copy)
        assert ("duration" not in lines) == any("never ends" in note for note in estimate["notes"]) == is_thin, lines
        if is_thin:
            plan = answer(napkin, file, "plan --move -j1")
            assert (plan["written"]["seconds"], plan["verdict"]) == (None, "missed"), plan["written"]
            near(plan["phases"][0]["seconds"], copy, 0.15 * copy)
        file["planning"] = sized("db", "50MB")
        file["run"]["duration"] = "90s"
        move, = answer(napkin, file)["moves"]
        assert (move["never_ends"], move["switched_ns"] is None) == (is_thin, is_thin), move
        assert move["seconds_left"] is None, move


def failover_needs_a_full_copy(napkin):
    def switch(**more):
        store = {"kind": "sql", "like": "redis_sentinel", "replicas": 3, "min-replicas-to-write": 1,
                 "copy_rate": "70MB/s", **more}
        return answer(napkin, system(
            {"users": users(50, "db.write", timeout="1s"), "db": store}, [{"at": "5s", "do": "db.switch_over"}], 60,
            ["failed(write) == 0", "lost(db) == 0", "failed(write, after 45s) == 0"], planning=sized("db", "1400MB")))

    for delay in (5, 0):
        result = switch(**{} if delay else {"repl-diskless-sync-delay": 0})
        failed, lost, later = values(result)
        near(failed / 50, delay + 1400 / 70, 1.5)
        near(lost / 50, 1.2, 0.2)  # the writes during promotion_takes
        assert later == 0 and len(decided(result, "began_full_copy")) == 2 and decided(result, "refused_writes")
    result = switch(switchover="drained")
    assert values(result)[0] <= 50 * 1.5 and values(result)[1] == 0 and not result["moves"], values(result)


def cut_over(napkin, **options):
    """It is due at 12s, and the new shard hangs from 10s to 25s. Half of the writes are for that shard."""
    result = answer(napkin, system(
        {"users": users(100, "db.write", key=keys(10000), timeout="1s"), "db": {"kind": "sql", "rows": "10k"}},
        [{"at": "2s", "do": "db.reshard",
          "with": {"shards": 2, "step": "0s", "at_least": "10s", "keep": "2s", **options}},
         {"at": "10s", "pause": "db.shard[1]", "for": "15s"}], 40,
        ["failed(write) == 0", "max(write) < 1s", "lost(db) == 0", "moving(db) == 0%"]))
    assert values(result)[2:] == [0, 0], values(result)
    near(result["moves"][0]["switched_ns"] / 1e9, 25 + 2, 2)  # at most retry_after and a catch-up later
    return result


def plain_cut_over_holds_the_writes(napkin):
    result = cut_over(napkin)
    near(values(result)[0], 50 * (25 - 12 - 1), 90)
    assert verdicts(result)[0] == "missed"


def cut_over_holds_all_rewritten_rows(napkin):
    """Of the writes of a pause of 4s, those of the first 3s time out after 1s: 20/s x 3s, if all rows move."""
    for store, move, share in (({"shards": 1}, {"shards": 1, "by": "rewriting"}, 1),
                               ({"shards": 1}, {"shards": 2, "by": "rewriting"}, 1),
                               ({"shards": 3, "like": "mongodb"},
                                {"shards": 3, "by": "reshardCollection", "at_least": "0s"}, 1),
                               ({"shards": 1}, {"shards": 2}, 0.5)):
        result = answer(napkin, system(
            {"users": users(20, "db.write", key=keys(1000), timeout="1s", deadline="1s"),
             "db": {"kind": "sql", "rows": 1000, **store}},
            [{"at": "1s", "do": "db.reshard", "with": {**move, "step": "0s", "discovery_takes": "4s"}}], 10,
            ["failed(write) == 0"]))
        near(values(result)[0], 60 * share, 12)


def rewrite_catches_up_with_all_writes(napkin):
    """The writes change 50/s x 1kB, so a copy of 100kB ends at 200kB/s, and never at 30kB/s."""
    for rate, moving in (("200kB/s", 0), ("30kB/s", 1)):
        result = answer(napkin, system(
            {"users": users(50, "db.write", key=keys(100)), "db": {"kind": "sql", "rows": 100, "row_bytes": "1kB"}},
            [{"at": "1s", "do": "db.reshard",
              "with": {"shards": 1, "by": "rewriting", "copy": rate, "step": "0s", "keep": "0s"}}], 20,
            ["moving(db) == 0%"]))
        near(values(result)[0], moving, 0.01)


def cut_over_checks_the_lag(napkin):
    result = cut_over(napkin, lag_max="1s", retry_after="2s")
    assert values(result)[0] == 0 and values(result)[1] < 100e6, values(result)
    assert decided(result, "put_off_cut_over") and not decided(result, "gave_up_cut_over")


def cut_over_gives_up(napkin):
    result = cut_over(napkin, give_up_after="500ms", retry_after="2s")
    assert values(result)[0] == 0, values(result)
    near(values(result)[1], 550e6, 100e6)
    near(sum(one["count"] for one in result["decisions"] if one["type"] == "gave_up_cut_over"), 13 / 2.5, 1)


def hasty_roll_of_a_database(napkin):
    """A replica misses 10s x 50/s x 300B = 150kB. Its copy takes 25s, but the primary stops within 12s."""
    for options in ({}, {"waits_for": "start"}):
        result = answer(napkin, system(
            {"users": users(50, "db.write", timeout="1s"),
             "db": {"kind": "sql", "replicas": 3, "log_size": "50kB", "copy_rate": "20MB/s"}},
            [{"at": "5s", "do": "db.roll", "with": {"start_up": "10s", **options}}], 140,
            ["error_rate(write) < 1%", "lost(db) == 0"], planning=sized("db", "500MB")))
        assert ("missed" in verdicts(result)) == bool(options), result["expectations"]
        assert len(decided(result, "rolled")) == 3 and result["timeline"][0]["outcome"] == "done"
        assert options or (values(result)[0] < 0.01 and values(result)[1] == 0), values(result)


def hasty_roll_of_brokers(napkin):
    """A third of the partitions lose their only copy in sync for 15s, once or twice. A publish waits for 2s."""
    for options in ({}, {"waits_for": "start"}):
        store = {"kind": "queue", "like": "kafka", "brokers": 3, "partitions": 6, "replicas": 2, "bandwidth": "200Mbps"}
        failed, lost = values(answer(napkin, system(
            {"users": users(30, "log.publish", bytes="200kB", deadline="2s"), "log": store},
            [{"at": "4s", "do": "log.roll", "with": options}], 80, ["failed(publish) == 0", "lost(log) == 0"])))
        assert lost == 0 and (0.8 * 10 * 13 <= failed <= 2.4 * 10 * 15 if options else failed == 0), (failed, lost)


def changed_throttle_acts_at_once(napkin):
    """Each copy begins at 2s, has 10MB/s, and is held from 4s to 14s. A new rate acts within 250ms."""
    rows = {"kind": "sql", "rows": "10k", "row_bytes": "10kB"}
    ring = {"kind": "key_value", "nodes": 3, "rows": "10k", "move_bytes": "10kB", "copy_rate": "10MB/s"}
    log = {"kind": "queue", "brokers": 3, "replicas": 3, "partitions": 12, "copy_rate": "10MB/s"}
    node = {"at": "2s", "add": {"to": "db", "instances": 1}}
    disk = {"at": "1s", "kill": "db[1]", "disk_lost": True, "for": "1s"}
    for store, call, event, size in (
            (rows, "write", {"at": "2s", "do": "db.reshard", "with": {"shards": 2, "copy": "10MB/s", "step": "0s"}},
             50e6),
            ({**rows, "replicas": 2, "copy_rate": "10MB/s"}, "write", node, 100e6),
            (ring, "put", node, 75e6), ({**ring, "topology": "gossip"}, "put", node, 75e6), (ring, "put", disk, 100e6),
            (log, "publish", node, 75e6), (log, "publish", disk, 100e6)):
        move, = answer(napkin, system(
            {"users": users(10, "db." + call, key=keys(10000)), "db": store},
            [event, {"at": "4s", "set": "db.copy_rate", "to": "1kB/s"},
             {"at": "14s", "set": "db.copy_rate", "to": "10MB/s"}], 35, ["lost(db) == 0"],
            planning=sized("db", "100MB")))["moves"]
        assert abs(move["bytes"] - size) <= 0.15 * size, (store, event, move)
        held = 14 - max(move["since_ns"] / 1e9, 4)
        late = ((move["caught_up_ns"] or 1e15) - move["since_ns"]) / 1e9 - held - move["bytes"] / 10e6
        late -= store is ring and event is node  # a control group first lets the open writes end, for 1s
        assert -0.5 <= late <= 1, (store, event, move, late)


def ring_copy_outlives_a_crash(napkin):
    """A copy begins at 2s with 5MB/s. Its receiver is down from 8s to 12s, or one of its senders from 8s on."""
    ring = {"kind": "key_value", "nodes": 3, "rows": "10k", "move_bytes": "10kB", "copy_rate": "5MB/s"}
    node = {"at": "2s", "add": {"to": "db", "instances": 1}}
    disk = {"at": "1s", "kill": "db[1]", "disk_lost": True, "for": "1s"}
    for more, event, size, fault, idle in (
            ({}, node, 75e6, {"kill": "db[3]", "for": "4s"}, 6 + 4 + 1),  # it starts again, after the open writes
            ({}, disk, 100e6, {"kill": "db[1]", "for": "4s"}, 4),
            ({"topology": "gossip"}, node, 75e6, {"kill": "db[3]", "for": "4s"}, 6 + 4),  # it starts again
            ({"topology": "gossip"}, disk, 100e6, {"kill": "db[1]", "for": "4s"}, 4),
            ({"topology": "gossip"}, node, 75e6, {"kill": "db[0]"}, 0), ({}, disk, 100e6, {"kill": "db[0]"}, 0),
            ({}, disk, 100e6, {"isolate": "db[0]"}, 10)):
        result = answer(napkin, system({"users": users(10, "db.put", key=keys(10000)), "db": {**ring, **more}},
                                       [event, {"at": "8s", **fault}], 60, ["lost(db) == 0"]))
        move, = result["moves"]
        assert values(result) == [0] and abs(move["bytes"] - size) <= 0.15 * size, (more, event, fault, move)
        assert move["caught_up_ns"], (more, event, fault, move)
        late = move["caught_up_ns"] / 1e9 - 2 - idle - move["bytes"] / 5e6
        assert -0.5 <= late <= 1, (more, event, fault, move, late)


def leaving_node_sends_its_own_rows(napkin):
    """It has 3/4 of 100MB, and may send 5MB/s. Three senders together fill a new node three times as fast."""
    for nodes, event, senders in ((4, {"remove": {"from": "db[3]"}}, 1), (3, {"add": {"to": "db", "nodes": 1}}, 3)):
        ring = {"kind": "key_value", "nodes": nodes, "rows": "10k", "move_bytes": "10kB", "send_rate": "5MB/s"}
        move, = answer(napkin, system({"users": users(10, "db.put", key=keys(10000)), "db": ring},
                                      [{"at": "2s", **event}], 30, ["lost(db) == 0"]))["moves"]
        near(move["bytes"], 75e6, 10e6)
        near((move["caught_up_ns"] - move["since_ns"]) / 1e9, move["bytes"] / 5e6 / senders, 1.5)


def commit_needs_all_its_standbys(napkin):
    for replicas, share in ((2, 1), (3, 0)):
        store = {"kind": "sql", "like": "postgresql", "replicas": replicas, "synchronous_standby_names": "ANY 2 (a, b)"}
        file = system({"users": users(20, "db.write", timeout="1s"), "db": store}, [], 10, ["error_rate(write) < 1%"])
        assert values(answer(napkin, file)) == [share]


def only_a_preference_falls_back(napkin):
    """The primary steps down no sooner than 10s after the loss of its majority."""
    for preference, share in (("secondary", 1), ("secondaryPreferred", 0)):
        file = system({"users": users(10, "web.get", timeout="60s"),
                       "web": {"kind": "service", "on": {"get": [{"call": "db.read", "deadline": "2s"}]}},
                       "db": {"kind": "sql", "like": "mongodb", "readPreference": preference}},
                      [{"at": "5s", "kill": f"db.shard[0].node[{number}]"} for number in (1, 2)], 14,
                      ["error_rate(get, before 5s) < 1%", "error_rate(get, after 8s) < 1%"])
        assert values(answer(napkin, file)) == [0, share], preference


def envoy_ejects_one_host_but_does_not_round_up(napkin):
    """At most 10% may be ejected: 1.5 of 15 hosts, and 0.5 of 5."""
    for hosts, dead, always, share in ((15, 2, True, 1 / 14), (5, 1, True, 0), (5, 1, False, 1 / 5)):
        file = system({"users": users(150, "lb.get"),
                       "lb": {"kind": "balancer", "like": "envoy", "to": ["web.get"],
                              "outlier_detection": {"always_eject_one_host": always}},
                       "web": {"kind": "service", "replicas": hosts, "on": {"get": [{"work": "1ms"}]}}},
                      [{"at": "1s", "kill": f"web[{number}]"} for number in range(dead)], 12,
                      ["error_rate(get, after 4s) < 2%"])
        near(values(answer(napkin, file))[0], share, 0.01)


def leaders_have_their_own_throttle(napkin):
    """Nine new brokers get 3/4 of 3 x 7GB. Three leaders send 10MB/s each, or the nine receive 1MB/s each."""
    for follower, rate in ((10**7, 30e6), (10**6, 9e6)):
        store = {"kind": "queue", "like": "kafka", "brokers": 3, "partitions": 24, "replicas": 3,
                 "leader.replication.throttled.rate": 10**7, "follower.replication.throttled.rate": follower}
        file = system({"users": users(5, "log.publish"), "log": store},
                      [{"at": "2s", "add": {"to": "log", "nodes": 9}}], 12, ["failed(publish) == 0"],
                      planning=sized("log", "7GB"))
        right = 15.75e9 / rate
        lines = {line["name"]: line["value"] for line in answer(napkin, file, "estimate")["Moves"]}
        near(lines["copy"] / 1e9, right, 0.1 * right)
        near(answer(napkin, file)["moves"][0]["bytes_per_second"], rate, 0.1 * rate)
        if follower == 10**7:
            near(answer(napkin, file, "plan --move -j1")["written"]["seconds"], right, 0.1 * right)


def planned_stop_releases_the_standby(napkin):
    """In strict mode, writes wait for the start_up of 15s and the restart_takes of 7s, less their timeout."""
    for is_strict in (False, True):
        store = {"kind": "sql", "like": "patroni", "replicas": 2, "synchronous_mode": True,
                 "synchronous_mode_strict": is_strict}
        failed, lost = values(answer(napkin, system(
            {"users": users(20, "db.write", timeout="1s"), "db": store},
            [{"at": "5s", "do": "db.shard[0].node[1].roll", "with": {"start_up": "15s"}}], 40,
            ["failed(write) == 0", "lost(db) == 0"])))
        near(failed / 20, (15 + 7 - 1) * is_strict, 2 * is_strict)
        assert lost == 0


def timeout_of_the_operation_overrides_that_of_the_socket(napkin):
    for more, share in (({"timeoutMS": 5000}, 0), ({}, 1), ({"timeoutMS": 200, "socketTimeoutMS": 5000}, 1)):
        store = {"kind": "sql", "like": "mongodb", "cores": 8, "read": {"constant": "300ms"}, "socketTimeoutMS": 100}
        file = system({"users": users(5, "web.get", timeout="60s"), "db": {**store, **more},
                       "web": {"kind": "service", "on": {"get": [{"call": "db.read"}]}}}, [], 10,
                      ["error_rate(get) < 1%"])
        assert values(answer(napkin, file)) == [share], more


def log_reaches_back_by_its_size(napkin, replication="async"):
    """The log keeps 5s of writes of 1kB, which for Raft must be more than 4,096. A copy of 40MB takes 4s."""
    rate = 1000 if replication == "raft" else 50
    for away in (3, 8):
        store = {"kind": "sql", "replicas": 3, "replication": replication, "log_size": f"{5 * rate}kB",
                 "copy_rate": "10MB/s", "write": "100us"}
        result = answer(napkin, system(
            {"users": users(rate, "db.write", bytes="1kB"), "db": store},
            [{"at": "10s", "kill": "db.shard[0].node[2]", "for": f"{away}s"}], 30,
            ["failed(write) == 0", "lost(db) == 0", "lag(db, after 27s) < 1s"], planning=sized("db", "40MB")))
        assert values(result)[:2] == [0, 0] and values(result)[2] < 1e9, values(result)
        assert len(result["moves"]) == (away > 5), (replication, away, result["moves"])
        for move in result["moves"]:
            near(move["bytes"], 40e6, 2e6)
            near(move["caught_up_ns"] / 1e9, 10 + away + 4 + 0.5, 1)


def log_of_raft_reaches_back_by_its_size(napkin):
    log_reaches_back_by_its_size(napkin, "raft")


def postgresql_keeps_the_log_of_one_checkpoint(napkin):
    """The standby misses 200kB/s. It may lack one checkpoint_timeout, or wal_keep_size and a segment of 16MiB."""
    for away, more, copies in ((240, {}, 0), (400, {}, 1), (400, {"wal_keep_size": 32}, 1),
                               (400, {"wal_keep_size": 128}, 0), (400, {"checkpoint_timeout": 600}, 0),
                               (400, {"wal_keep_size": None}, 1)):
        store = {"kind": "sql", "like": "postgresql", "replicas": 2, **more}
        result = answer(napkin, system(
            {"users": users(1, "db.write", bytes="200kB"), "db": store},
            [{"at": "5s", "kill": "db.shard[0].node[1]", "for": f"{away}s"}], away + 30, ["lost(db) == 0"],
            planning=sized("db", "100MB")))
        assert len(result["moves"]) == copies, (away, more, result["moves"])
        assert "ignored_setting" not in [one["code"] for one in result["notices"]], more


def forecast_follows_a_changed_throttle(napkin):
    log = {"kind": "queue", "brokers": 3, "replicas": 3, "partitions": 12, "copy_rate": "20MB/s"}
    for store, call in ((log, "publish"), ({"kind": "sql", "replicas": 2, "copy_rate": "20MB/s"}, "write")):
        move, = answer(napkin, system(
            {"users": users(5, "db." + call), "db": store},
            [{"at": "2s", "add": {"to": "db", "instances": 1}}, {"at": "10s", "set": "db.copy_rate", "to": "5MB/s"}],
            20, ["lost(db) == 0"], planning=sized("db", "100GB")))["moves"]
        near(move["bytes_per_second"], 5e6, 0.25e6)


def replica_costs_the_same_with_a_map_of_regions(napkin):
    plain, mapped = (answer(napkin, system(
        {"users": users(5, "db.write"), "db": {"kind": "sql", "like": "postgresql", **servers}},
        [{"at": "2s", "add": {"to": "db", "replicas": 1}}], 10, ["lost(db) == 0"], regions={"main": {}},
        planning=sized("db", "100MB")), "plan --move -j1 -q")["extra_dollars_per_month"]
        for servers in ({"replicas": 2}, {"regions": {"main": 2}}))
    assert plain > 0
    near(mapped, plain, 0.01)


def primary_needs_copies_in_sync(napkin):
    """A replica is away for 10s. A dead one stops counting at once, and a silent one after lag_max."""
    for replicas, fault, lag_max, seconds in ((2, "kill", 3, 10), (2, "pause", 3, 7), (2, "pause", 20, 0),
                                              (3, "kill", 3, 0)):
        store = {"kind": "sql", "replicas": replicas, "in_sync_min": 2, "lag_max": f"{lag_max}s"}
        result = answer(napkin, system(
            {"users": users(50, "db.write"), "db": store}, [{"at": "5s", fault: "db.shard[0].node[1]", "for": "10s"}],
            20, ["failed(write) == 0", "lost(db) == 0", "max(write) < 1s"]))
        near(values(result)[0] / 50, seconds, 1 if seconds else 0)
        assert verdicts(result)[1] == "met" and values(result)[2] < 100e6, values(result)  # it never waits for them
        assert bool(decided(result, "refused_writes")) == bool(seconds)


def workers(work, **more):
    return {"kind": "service", "on": {"handle": [{"work": {"constant": work}}]}, **more}


def pulling(prefetch, count, **more):
    return {"kind": "queue", "partitions": 1, "consumers": [
        {"call": "worker.handle", "workers": count, "in_order": False, "prefetch": prefetch, "timeout": "15s"}], **more}


def prefetch_hides_the_round_trip(napkin):
    for prefetch in (1, 10):
        file = system({"users": users(150, "jobs.publish", region="near"), "jobs": pulling(prefetch, 1, region="near"),
                       "worker": workers("1ms", region="far")}, [], 12, ["rate(worker.handle, after 2s) > 1/s"],
                      regions={"near": {}, "far": {}}, links=[{"between": ["near", "far"], "latency": "50ms"}])
        near(values(answer(napkin, file))[0], prefetch / 0.101, 0.1 * prefetch / 0.101)


def slow_worker(prefetch, seconds, expect, *events):
    """One of two workers needs 1s for a message. The other has time for all."""
    return system({"users": users(40, "jobs.publish"), "jobs": pulling(prefetch, 2),
                   "worker": workers("10ms", replicas=2)},
                  [{"at": "1s", "slow": "worker[0]", "speed": "1%"}, *events], seconds, expect)


def prefetched_messages_wait_behind_a_slow_worker(napkin):
    for prefetch in (1, 10):
        near(values(answer(napkin, slow_worker(prefetch, 30, ["lag(jobs) < 2s"])))[0] / 1e9, prefetch, 0.5)


def prefetched_messages_outlive_their_worker(napkin):
    """The worker dies with ten messages, which return at the latest after their timeout."""
    published, delivered, again, lost, dead, lag = values(answer(napkin, slow_worker(
        10, 30, ["published(jobs) > 0", "delivered(jobs) > 0", "duplicated(jobs) == 0", "lost(jobs) == 0",
                 "dead(jobs) == 0", "lag(jobs, after 25s) < 1s"], {"at": "5.5s", "kill": "worker[0]"})))
    assert (lost, dead) == (0, 0) and lag < 0.1e9, (lost, dead, lag)
    near(delivered, published, 2)
    near(again, 10, 1)


def member_fetches_by_bytes(napkin):
    """Each fetch takes a round trip of 100ms, and brings at least one message of 1kB."""
    for size, messages in (("500B", 1), ("5kB", 5), ("20kB", 20)):
        log = {"kind": "queue", "partitions": 1,
               "consumers": [{"call": "worker.handle", "group": {"fetch_bytes": size, "commit_every": "5s"}}]}
        file = system({"users": users(300, "log.publish", bytes="1kB"), "log": log, "worker": workers("10us")}, [], 12,
                      ["rate(worker.handle, after 2s) > 1/s"], regions={"eu": {"same_zone": {"latency": "50ms"}}})
        near(values(answer(napkin, file))[0], 10 * messages, messages)


def broker_pays_for_each_kilobyte(napkin):
    """10kB cost 1ms. Each copy receives them, and the leader sends them to each other copy and to the consumer."""
    for copies in (1, 3):
        log = {"kind": "queue", "brokers": copies, "replicas": copies, "partitions": 3, "cores": 1, "publish": "1us",
               "deliver": "1us", "kb_work": "100us", "consumers": [{"call": "worker.handle", "workers": 3}]}
        file = system({"users": users(200, "log.publish", bytes="10kB"), "log": log, "worker": workers("10us")}, [], 10,
                      ["utilisation(log) < 70%"])
        right = 200 * 0.001 * 2 * copies / copies
        near(values(answer(napkin, file))[0], right, 0.025)
        near(max(line["value"] for line in answer(napkin, file, "estimate")["Load"]
                 if (line["component"], line["name"], line["resource"]) == ("log", "busy", "cores")), right, 0.01)


def many_producers_fill_no_batches(napkin):
    """One producer sends a request every 50 to 55ms. Each of 40, chosen at random, waits 200ms for the next one."""
    for producers, requests in ((1, 19), (40, 40 / (0.05 + 0.2))):
        log = {"kind": "queue", "cores": 1, "publish": "1us", "batch_work": "1ms", "client": {"linger": "50ms"}}
        file = system({"users": users(200, "web.send"), "log": log,
                       "web": {"kind": "service", "replicas": producers, "on": {"send": [{"call": "log.publish"}]}}},
                      [], 10, ["utilisation(log) < 70%"])
        near(values(answer(napkin, file))[0], requests * 0.001, 0.15 * requests * 0.001)


CASES = (map_of_regions_keeps_the_standby, plan_knows_a_rollback, copy_shares_its_line, failover_needs_a_full_copy,
         cut_over_holds_all_rewritten_rows, rewrite_catches_up_with_all_writes,
         plain_cut_over_holds_the_writes, cut_over_checks_the_lag, cut_over_gives_up, hasty_roll_of_a_database,
         hasty_roll_of_brokers, changed_throttle_acts_at_once, ring_copy_outlives_a_crash,
         leaving_node_sends_its_own_rows, commit_needs_all_its_standbys,
         only_a_preference_falls_back, envoy_ejects_one_host_but_does_not_round_up, leaders_have_their_own_throttle,
         planned_stop_releases_the_standby, timeout_of_the_operation_overrides_that_of_the_socket,
         log_reaches_back_by_its_size, log_of_raft_reaches_back_by_its_size, primary_needs_copies_in_sync,
         prefetch_hides_the_round_trip, prefetched_messages_wait_behind_a_slow_worker,
         prefetched_messages_outlive_their_worker, member_fetches_by_bytes, broker_pays_for_each_kilobyte,
         many_producers_fill_no_batches, postgresql_keeps_the_log_of_one_checkpoint,
         forecast_follows_a_changed_throttle, replica_costs_the_same_with_a_map_of_regions)


if __name__ == "__main__":
    sys.exit(check_cases(CASES, *sys.argv[1:]))
