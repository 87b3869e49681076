# yaml-language-server: $schema=../napkin.schema.json
# Five servers elect a leader by Raft. How long are they without one after a crash?
#
#   writer -> servers    the leader sends each write to the others, and answers when three have it on disk
#
# A server that hears nothing from the leader for 150 to 300 ms asks the others for their votes. The time is
# random, so that usually one server asks first.
#
# Estimate: the last heartbeat was 37 ms ago on average. Two of the four other servers lack the last write,
# so they cannot win. The first of the other two waits 200 ms on average, and a vote takes 15 ms:
# 200 - 37 + 15 = 178 ms.
#
# The leader crashes every 3 seconds. Shortly before, two servers are cut off, and miss a write.
#
# Source: D. Ongaro, "Consensus: Bridging Theory and Practice", 2014, chapter 9.
# Notes: here a server first asks whether it would get the votes (PreVote). This takes 5 ms more.
napkin: 1
name: Raft
about: Five servers elect a new leader in less than 200 ms, and lose no write.

params: {timeout: 300ms}                # down to half of it by chance

regions: {here: {same_zone: {latency: 2.5ms}}}

components:
  writer:
    kind: clients
    arrivals: {every: 3.017s}
    calls: servers.write
    timeout: 200ms
    retry: {backoff: immediate, jitter: none, retries: 5}
  servers:
    kind: sql
    replicas: 5
    replication: raft
    fail_over_after: "{timeout}"
    disk: flash
    flush: 5ms
    write: 100us
    apply: 10us

  users:                                # the same with many reads and writes of ten rows
    kind: clients
    arrivals: {poisson: 200/s}
    requests: [{call: rows.read, share: 50%}, {call: rows.write, share: 50%}]
    timeout: 200ms
    key: {uniform: {low: 0, high: 9}}
  rows:
    kind: sql
    replicas: 5
    replication: raft
    fail_over_after: "{timeout}"
    read: 100us
    write: 100us
    apply: 10us

run: {seed: 1, duration: 600s}

timeline:
  - {at: 3.007s, isolate: "servers.shard[0].node[3]", for: 85ms, every: 3.017s}
  - {at: 3.007s, isolate: "servers.shard[0].node[4]", for: 85ms, every: 3.017s}
  - {at: 3.092s, kill: "servers.shard[0].primary", for: 1s, every: 3.017s}
  # Before its crash, the leader of `rows` reaches its users, but no other server.
  - {at: 19.9s, partition: ["rows.shard[0].primary", "rows.shard[0].node[*]"], for: 100ms, every: 60s}
  - {at: 20s, kill: "rows.shard[0].primary", for: 5s, every: 60s}
  - {at: 40s, isolate: "rows.shard[0].primary", for: 5s, every: 60s}
  - {at: 60s, pause: "rows.shard[0].primary", for: 5s, every: 60s}

expect:
  - violations(rows) == 0               # reads and writes fit one server that does one after another
  - lost(rows) == 0
  - lost(servers) == 0

claims:
  - {says: the mean time to a new leader is 181 ms, from: "Ongaro, chapter 9",
     measure: fail_over_time(servers), value: 181ms}

fails_without:
  the majority: [components.rows.replication=async, components.rows.fencing=false]

questions:
  - ask: What if the servers wait for 1 to 2 s?
    answer: The election takes longer by the same factor, because they mostly wait.
    runs:
      - set: [params.timeout=2s]
        shows: {fail_over_time(servers): 1.3s}
  - ask: What if a disk needs 50 ms?
    answer: The candidate writes its new term, and the others write their votes.
    runs:
      - set: [components.servers.flush=50ms]
        shows: {fail_over_time(servers): 263ms}
  - ask: Is a busy group faster?
    answer: No. Each write is as good as a heartbeat, so the last one is never 37 ms ago.
    runs:
      - set: [components.writer.arrivals.every=10ms]
        shows: {fail_over_time(servers): 217ms}
