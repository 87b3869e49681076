# yaml-language-server: $schema=../napkin.schema.json
# A scenario to start from. Change a number, run it, and compare. For help:
#   napkin help             the parts of a scenario
#   napkin help service     the keys of a component
#   napkin explain FILE     all values, including defaults
#   napkin validate FILE    all mistakes in the file
napkin: 1
name: Starter
about: Users read and change rows through a web tier with a cache.

params: {load: 600/s}               # try --set params.load=2k/s

components:
  users:                            # an open loop: requests do not wait for earlier replies
    kind: clients
    arrivals: {poisson: "{load}"}
    key: {zipf: {n: 20k, s: 1.1}}   # 20,000 rows, some of them popular
    timeout: 2s
    requests:
      - {call: web.view, share: 90%}
      - {call: web.edit, share: 10%}

  web:                              # three servers with two cores each
    kind: service
    replicas: 3
    cores: 2
    on:                             # what a request does, step by step
      view: [{work: {exponential: 2ms}}, {call: cache.get}]
      edit: [{work: {exponential: 4ms}}, {call: rows.write}]

  # The cache starts as full as after a long run at this load. warm: empty is a cold start.
  cache: {kind: cache, capacity: 20k, ttl: 30s, behind: {call: rows.read}}

  rows:
    kind: sql
    cores: 4
    read: {p50: 2ms, p99: 20ms}     # a distribution, given by two percentiles
    write: {mean: 6ms, cv: 1}

run: {seed: 1, duration: 30s, warm_up: 3s}

timeline:
  - {at: 15s, kill: "web[0]", for: 5s}   # how does it affect users?

expect:                             # a missed objective gives exit status 1
  - p99(view) < 60ms
  - p99(edit) < 100ms
  - error_rate(view, 16s..30s) < 1%
  - utilisation(rows) < 75%
