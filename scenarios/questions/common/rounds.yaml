# The rounds of the shipped questions. Each question supplies its clients, its hints and three lists of objectives:
#
#   fast        latency and errors while nothing fails
#   right       the checks of the answers
#   recovered   errors from the time `back` on
#
# It also gives `real`, and the parameter `times`: the story's load divided by that of a round.
napkin: 1
extends: failover.yaml

scale: >-
  State the real fleet for this story. Small runs judge its data and its faults, and measure the work of each request.
  The judge calculates the real size from them. There, no part may be more than 80% busy.
  After the loss of a server or a zone, the remaining servers must carry the peak, and may be 100% busy.

params:
  reads: 1              # factors of the ordinary load
  writes: 1
  hot: 0                # 1: the users with one popular key are active
  audit: 0              # 1: auditors read old writes again
  back: 11s             # 8 s after a loss; the default failover of a store needs 5 s
  copy_first:           # the hints for a write that was lost with a server
    - A server that acknowledges a write before a second server has it can lose that write.
    - "A store needs replicas: 2 and replication: semi_sync, or a quorum. A queue needs brokers and replicas."

run: {duration: 7s, warm_up: 1s}

rounds:
  day:
    title: An ordinary day
    about: An ordinary day, with the objectives for latency and errors.
    expect: "{fast}"
    hints:
      - A request is slow if it waits for a free core, or for too many timers and calls in a row.
      - Multiply the rate of each operation by its CPU time. The product is the number of busy cores.
      - Each call to another server takes up to 4 ms, because it may cross zones. Count the calls in a row.
  answers:
    title: Right answers
    about: The replies of users are compared with their earlier writes.
    params: {audit: 1}
    expect: "{right}"
  peak:
    title: The peak
    about: Three times the load.
    times: "{times}"
    params: {reads: 3, writes: 3}
    expect: ["{fast}", "{right}"]
    hints:
      - The replay shows which part is full. A part should be at most 80% busy.
      - Add cores or servers to that part, or send it less work.
  hot_key:
    title: A hot key
    times: "{times}"
    hot: true
    params: {hot: 1}
    expect: ["{fast}", "{right}"]
  parts:
    title: The loss of each part
    about: In each of several runs, one server falls behind, and then dies with its disk. Service returns within 8 s.
    params: {audit: 1}
    run: &long {duration: 16s}
    lose: {of: a server of each part, at: 3s, lag: 500ms}
    expect: &after_loss ["{recovered}", "{right}"]
    hints:
      - Each part needs a second server that can do its job.
      - A server that acknowledges a write before a second server has it can lose that write.
      - "A store needs replicas: 2 and replication: semi_sync, or a quorum. A queue needs brokers and replicas."
  zone:
    title: The loss of a zone
    about: The same for each of the three zones. Its servers are silent, and refuse no connection.
    params: {audit: 1}
    run: *long
    lose: {of: each zone, at: 3s, lag: 500ms}
    expect: *after_loss
    hints:
      - "A dead zone is silent, so callers wait for its servers. Give each balancer, service and cache health checks:
         client: {{check: {{every: 1s, failures: 2}}}}."
      - "A product may wait long for a silent server, as Kafka does for 30 s. Shorten that with client: {{timeout: 500ms}}."
      - The servers of a part go to the zones in turn. A zone takes servers of several parts at once.
      - The other zones must have a copy of all data, and carry the whole load.
  split:
    title: A split network
    about: For 8 s, one zone cannot reach the other two. Users reach all three.
    params: {audit: 1}
    run: *long
    lose: {of: the network of each zone, at: 500ms, for: 8s}
    expect: *after_loss
    hints:
      - Both sides are alive, and each takes the other for dead. Only one side may accept writes.
      - With semi_sync, a primary goes on alone after acknowledge_timeout, and is replaced after fail_over_after.
      - Make the first time more than twice the second one, or use raft or a quorum.
  power:
    title: A power cut
    about: All servers lose their power for a second, and return with their disks.
    params: {audit: 1}
    run: *long
    lose: {of: everything, at: 3400ms, lag: 500ms, for: 1s}
    expect: *after_loss
    hints:
      - Copies in memory do not help if all servers stop.
      - A cache and the structures that a service holds begin empty.
      - A queue keeps only the messages that it has flushed to its disks.
  growth:
    title: Growth
    about: Twice the reads, and six times the writes.
    times: "{times}"
    params: {reads: 2, writes: 6}
    expect: ["{fast}", "{right}"]
    hints:
      - A cache does not take writes off a store, and each replica applies all writes.
      - Shards or more nodes share the writes.
