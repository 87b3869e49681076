# The CPU of the shards of catalogue is full at 64,000/s: 13 shards x 8 cores / (25% misses x 6.5ms = 1.625ms) = 64,000/s.
# At that load, app is 51% busy: 64,000/s x 3ms = 192 of 376 cores.
# The cache is about 14% busy: 64,000/s x (50us + 25% x 50us) = 4 of 28 cores.
# With p99=43ms, the limit is 56,200/s (latency_limits.py). Each server of app and each shard is an M/M/8 queue.
napkin: 1
name: Product search
about: A cache answers three of four searches. Each of the others reads one shard of the catalogue.
params: {load: 40000/s, p99: 600ms}
regions: {home: {zones: 3}}
components:
  shoppers:
    kind: clients
    arrivals: {poisson: "{load}"}
    calls: app.search
    users: 1M                       # keys are equally likely, so all shards get the same load
    timeout: 3s
  app:
    kind: service
    replicas: 47
    cores: 8
    on:
      search:
        - work: {exponential: 3ms}
        - {call: answers.get, timeout: 2s}
  answers:
    kind: cache
    replicas: 7
    cores: 4
    get: 50us
    put: 50us
    hit_ratio: 75%
    behind: {call: catalogue.read, timeout: 1s}
  catalogue:
    kind: sql
    shards: 13
    shard_by: modulo
    cores: 8
    read: {exponential: 6.5ms}
run: {duration: 20s, warm_up: 2s}
expect:
  - p99(search) < {p99}
  - error_rate(search) < 1%
