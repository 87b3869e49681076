# The CPU of app is full at 1,600,000/s: 960 servers x 4 cores / 2.4ms = 1,600,000/s.
# At that load, last_seen is 20% busy on average: 1,600,000/s x 20us = 32 of 160 cores.
# With p99=27ms, the limit is 1,362,000/s (latency_limits.py). Browsers choose at random, so a server is an M/M/4 queue.
napkin: 1
name: Tracking pixels
about: Browsers fetch a pixel. A server checks the visit and notes it in memory. There are 1,000 servers in all.
params: {load: 1000000/s, p99: 500ms}
regions: {home: {zones: 3}}
components:
  browsers:
    kind: clients
    arrivals: {poisson: "{load}"}
    calls: app.pixel
    timeout: 2s
  app:
    kind: service
    replicas: 960
    cores: 4
    on:
      pixel:
        - work: {exponential: 2.4ms}
        - {call: last_seen.put, timeout: 1s}
  last_seen:
    kind: cache
    replicas: 40
    shard_by: modulo
    cores: 4
    put: 20us
run: {duration: 20s, warm_up: 2s}
expect:
  - p99(pixel) < {p99}
  - error_rate(pixel) < 1%
