# yaml-language-server: $schema=../../napkin.schema.json
# A cache with a time to live, counted from the last read from the store or from the last request.
# One key is requested at random times. See queue.yaml.
napkin: 1
name: Time to live
about: How often a key has not expired.

cases: expiry.csv
params:
  load: 1k/s
  ttl: 10ms
  renew: false

regions: {here: {same_zone: {latency: 1ns}}}

components:
  users:
    kind: clients
    arrivals: {poisson: "{load}"}
    key: 1
    requests: [{call: cache.get, as: request}]
  cache:
    kind: cache
    warm: empty
    ttl: "{ttl}"
    renew_on_read: "{renew}"
    get: 0ns
    put: 0ns
    behind: {call: store.get}
  store: {kind: station, classes: {get: {}}, servers: 1M, service: 0ns}

run: {seed: 1, duration: 110s, warm_up: 10s}
