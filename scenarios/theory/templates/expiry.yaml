# yaml-language-server: $schema=../../napkin.schema.json
# A cache gets random requests for one key. The key expires after it was loaded, or after its last use.
# A model for your own parameters. ../tables/expiry.yaml compares it with theory.
napkin: 1
name: Time to live
about: How often a key is still alive.

params:
  arrivals: {poisson: 1000/s}
  ttl: 10ms
  renew: false

regions: {here: {same_zone: {latency: 1ns}}}

components:
  users:
    kind: clients
    arrivals: "{arrivals}"
    key: 1
    requests: [{call: cache.get, as: request}]
  cache:
    kind: cache
    ttl: "{ttl}"
    renew_on_read: "{renew}"
    get: 0ns
    put: 0ns
    behind: {call: store.get}
  store: {kind: station, classes: {get: {}}, servers: 1M, service: 0ns}

run: {seed: 1, duration: 10s, warm_up: 1s}

expect:
  - completed(request) > 0    # the run is long enough for these parameters
