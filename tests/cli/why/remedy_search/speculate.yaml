# A speculative read waits for the p99 of reads, which a dead node raises.
napkin: 1
name: Speculative retry with a dead node
components:
  stress: {kind: clients, population: 25, think_time: 0s, calls: db.get, timeout: 12s}
  db:
    kind: key_value
    like: cassandra
    nodes: 3
    basic.request.consistency: QUORUM
    speculative_retry: 99PERCENTILE
timeline: [{at: 2s, kill: "db[2]", power_fails: true}]
run: {duration: 10s}
expect: ["rate(get, 2s..8s) > 4k/s"]
