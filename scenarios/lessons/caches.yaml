# yaml-language-server: $schema=../napkin.schema.json
# Lesson: napkin learn caches
napkin: 1
lesson: caches
name: A cache and its database
about: A cache answers most requests; the database answers the others.

params: {capacity: 1k}              # objects that fit into the cache

components:
  users:
    kind: clients
    arrivals: {poisson: 1k/s}
    calls: cache.get
    key: {zipf: {n: 20k, s: 1.1}}   # 20,000 articles, some of them popular
  cache: {kind: cache, capacity: "{capacity}", policy: fifo, behind: {call: rows.read}}
  rows: {kind: sql, cores: 4, read: {exponential: 10ms}}

run: {seed: 1, duration: 100s, warm_up: 60s}

expect:
  - mean(get) < 4.5ms
