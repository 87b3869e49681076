# yaml-language-server: $schema=../../napkin.schema.json
# A node joins a full key-value store. Each key has one node on the ring.
# A model for your own parameters. ../tables/rebalance.yaml compares it with theory.
napkin: 1
name: Rebalancing
about: How many keys move when a node joins.

params:
  nodes: 10

regions: {here: {same_zone: {latency: 1ns}}}

components:
  users:
    kind: clients
    arrivals: {curve: [{at: 0s, rate: 5k/s}, {at: 10s, rate: 5k/s}, {at: 10001ms, rate: 0/s}]}
    key: {uniform: {low: 0, high: 1000000000}}
    requests: [{call: store.put, as: request}]
  store:
    kind: key_value
    nodes: "{nodes}"
    n: 1
    r: 1
    w: 1
    virtual_nodes: 10000
    cores: 100
    write: 1us

run: {seed: 1, duration: 20s}

timeline:
  - {at: 12s, add: {to: store, nodes: 1}}

expect:
  - completed(request) > 0    # the run is long enough for these parameters
