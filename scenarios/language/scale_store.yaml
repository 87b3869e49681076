# yaml-language-server: $schema=../napkin.schema.json
# Two nodes join a store of four under load. Their keys are copied over the network. Until that is
# done, the old nodes answer reads, and writes also go to the new nodes.
napkin: 1
name: A growing store
about: Nodes join a key-value store under load; no data is lost, and requests stay fast.

components:
  users:
    kind: clients
    arrivals: {poisson: 600/s}
    key: {zipf: {n: 5k, s: 0.8}}
    requests: [{call: profiles.get, share: 70%}, {call: profiles.put, share: 30%}]
  profiles: {kind: key_value, nodes: 4, move_bytes: 4KiB}

run: {seed: 1, duration: 20s, replications: 5}      # one run cannot tell the p99 during the copy

timeline:
  - {at: 10s, add: {to: profiles, nodes: 2}}

expect:
  - lost(profiles) == 0
  - error_rate(put) == 0%
  - error_rate(get) == 0%
  - p99(get) < 10ms
