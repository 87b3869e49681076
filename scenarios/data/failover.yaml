# yaml-language-server: $schema=../napkin.schema.json
# The primary of a database fails. How long can nobody write, and which writes are lost?
#
#   users -> primary -> two replicas       they receive the log of the primary
#            control                       three hosts that choose the primary
#
# Two databases differ in what a write waits for:
#
#   fast   async        nothing
#   safe   semi_sync    one replica has received it
#
# At 10 s the primaries crash, and at 30 s the next ones are paused. The control group waits 3 s for a
# heartbeat, then it promotes the replica with the longest log. Estimate: 100/s x 3 s = 300 writes fail each time.
#
# At 50 s the primaries are cut off from all servers, but not from their users. `fast` accepts writes until it
# must expect that another primary exists, after 3 s. Estimate: 100/s x 3 s = 300 writes are lost.
#
# Source: rule of thumb: a replica is promoted, and some rows may be lost.
napkin: 1
name: Fail-over
about: Primaries crash, are paused and are cut off. The replication decides which writes are lost.

params: {fail_over_after: 3s, fencing: true}

components:
  users:
    kind: clients
    arrivals: {constant: 100/s}
    timeout: 200ms
    requests: [{call: fast.write, as: fast_write}]
  others:
    kind: clients
    arrivals: {constant: 100/s}
    timeout: 200ms
    requests: [{call: safe.write, as: safe_write}]
  fast:
    kind: sql
    replicas: 3
    fail_over_after: "{fail_over_after}"
    fencing: "{fencing}"
    write: 1ms
    apply: 1ms
  safe:
    kind: sql
    replicas: 3
    replication: semi_sync
    acknowledge_timeout: never                      # it never continues alone
    fail_over_after: "{fail_over_after}"
    write: 1ms
    apply: 1ms

run: {seed: 1, duration: 80s}

timeline:
  - {at: 10.005s, kill: "fast.shard[0].primary", for: 10s}
  - {at: 10.005s, kill: "safe.shard[0].primary", for: 10s}
  - {at: 30.005s, pause: "fast.shard[0].primary", for: 10s}
  - {at: 30.005s, pause: "safe.shard[0].primary", for: 10s}
  - {at: 50.005s, partition: ["fast.shard[0].primary", "fast.shard[0].node[*]"], for: 10s}
  - {at: 50.005s, partition: ["fast.shard[0].primary", fast.control], for: 10s}
  - {at: 50.005s, partition: ["safe.shard[0].primary", "safe.shard[0].node[*]"], for: 10s}
  - {at: 50.005s, partition: ["safe.shard[0].primary", safe.control], for: 10s}

expect:
  - lost(safe) == 0
  - fail_over_time(safe) < 3.5s                     # 1.1 times fail_over_after, and 0.2 s

claims:
  - {says: the writes of 3 s fail, from: 100/s x 3 s,
     measure: "failed(safe_write, 5s..25s)", value: 300}
  - {says: an asynchronous primary loses what only it has, from: 100/s x 3 s,
     measure: lost(fast), value: 300}

fails_without:
  the wait for a replica: [components.safe.replication=async]
  fencing: [params.fencing=false]
  the fail-over: [params.fail_over_after=never]

questions:
  - ask: What if `safe` gives up to wait after a second?
    answer: It accepts writes alone for 2 s, and a new primary does not have them.
    runs:
      - set: [components.safe.acknowledge_timeout=1s]
        shows: {lost(safe): 202}
  - ask: What if an old primary does not stop by itself?
    answer: >-
      It accepts writes until the network is repaired: 10 s instead of 3 s. In split_brain.yaml, other clients
      write to the next primary meanwhile.
    runs:
      - set: [params.fencing=false]
        shows: {lost(fast): 1k}
  - ask: Is it better to wait for 0.5 s only?
    answer: Fewer writes fail. But each pause of half a second has the same effect.
    runs:
      - set: [params.fail_over_after=500ms]
        shows: {"failed(safe_write, 5s..25s)": 52}
