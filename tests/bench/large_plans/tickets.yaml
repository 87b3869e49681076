# The CPU of the primary of seats is full at 3,200/s: 16 cores / (3ms read + 20% x 10ms write = 5ms) = 3,200/s.
# At that load, app is 48% busy: 3,200/s x (80% x 3ms + 20% x 6ms) = 11.52 of 24 cores.
# The standby is 4% busy: 640 writes/s x 1ms = 0.64 of 16 cores.
# With p99=31ms, the limit is 2,836/s (latency_limits.py). A browse takes its round trips and the times in two queues.
# Their work is a mix of exponential times, so the formula is an approximation. A separate simulation of these queues
# put the limit about 1.5% higher.
napkin: 1
name: Ticket shop
about: Fans look at seats and buy tickets. One SQL primary serves all reads and writes.
params: {load: 2000/s, p99: 500ms}
regions: {home: {zones: 3}}
components:
  fans:
    kind: clients
    arrivals: {poisson: "{load}"}
    requests: [{call: app.browse, share: 80%}, {call: app.buy, share: 20%}]
    timeout: 3s
  app:
    kind: service
    replicas: 6
    cores: 4
    on:
      browse:
        - work: {exponential: 3ms}
        - {call: seats.read, timeout: 1s}
      buy:
        - work: {exponential: 6ms}
        - {call: seats.read, timeout: 1s}
        - {call: seats.write, timeout: 1s}
  seats:
    kind: sql
    replicas: 2                     # the primary, and a standby that answers no reads
    replication: async
    read_from: primary
    cores: 16
    read: {exponential: 3ms}
    write: {exponential: 10ms}
    apply: {exponential: 1ms}
    locks: none                     # each purchase inserts a new row
run: {duration: 20s, warm_up: 2s}
expect:
  - p99(browse) < {p99}
  - p99(buy) < 800ms
  - error_rate(browse) < 1%
  - error_rate(buy) < 1%
