# yaml-language-server: $schema=../../napkin.schema.json
# A cache whose keys are requested independently, some more often than others. On a miss it reads
# the key from a store and keeps it. See queue.yaml.
napkin: 1
name: Cache
about: Hit ratio of a cache.

cases: cache.csv
params:
  keys: {zipf: {n: 10k, s: 0.8}}
  policy: lru
  capacity: 100
  warm_up: 1s

regions: {here: {same_zone: {latency: 1ns}}}

components:
  users:
    kind: clients
    population: 1
    think_time: 10us
    key: "{keys}"
    requests: [{call: cache.get, as: request}]
  cache:
    kind: cache
    warm: empty
    policy: "{policy}"
    capacity: "{capacity}"
    get: 0ns
    put: 0ns
    behind: {call: store.get}
  store: {kind: station, classes: {get: {}}, servers: 1M, service: 0ns}

run: {seed: 1, duration: "{warm_up + 2s}", warm_up: "{warm_up}"}
