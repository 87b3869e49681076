# yaml-language-server: $schema=../../napkin.schema.json
# Keys are drawn independently, some more often than others. After a miss, the cache reads the store and keeps the object.
# A model for your own parameters. ../tables/cache.yaml compares it with theory.
napkin: 1
name: Cache
about: How often a cache has what it is asked for.

params:
  keys: {zipf: {n: 10k, s: 0.8}}
  policy: lru
  capacity: 100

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
    policy: "{policy}"
    capacity: "{capacity}"
    get: 0ns
    put: 0ns
    behind: {call: store.get}
  store: {kind: station, classes: {get: {}}, servers: 1M, service: 0ns}

run: {seed: 1, duration: 2s, warm_up: 200ms}

expect:
  - completed(request) > 0    # the run is long enough for these parameters
