# yaml-language-server: $schema=../napkin.schema.json
# A cache has room for 50 objects. Which one should it evict? Eight caches with different policies see the same 3,000
# requests, from the file eviction.csv.
#
# The trace is synthetic. Its requests follow Zipf's law over 500 keys. After every 400 of them, a scan reads 100 keys that
# nobody reads again. In the second half, other keys are popular.
#
#   lru, fifo, clock           keep each new object, so a scan evicts the popular ones
#   lfu                        survives scans, but keeps objects that are no longer popular
#   arc, 2q, s3_fifo, sieve    keep a new object only for a short time, unless it is read again
#
# tests/cli/scenarios/eviction.py writes the trace, and calculates the hits of five policies without napkin.
napkin: 1
name: Eviction policies
about: Eight policies get the same trace. Scans hurt LRU, and a change of taste hurts LFU.

params: {capacity: 50}

components:
  users: {kind: clients, arrivals: {trace: eviction.csv}, requests: [{call: web.get}]}
  web:
    kind: service
    on:
      get:
        - parallel:
            - {call: lru.get}
            - {call: fifo.get}
            - {call: clock.get}
            - {call: lfu.get}
            - {call: arc.get}
            - {call: two_q.get}
            - {call: s3_fifo.get}
            - {call: sieve.get}
  lru: {kind: cache, warm: empty, policy: lru, capacity: "{capacity}", behind: {call: rows.read}}
  fifo: {kind: cache, warm: empty, policy: fifo, capacity: "{capacity}", behind: {call: rows.read}}
  clock: {kind: cache, warm: empty, policy: clock, capacity: "{capacity}", behind: {call: rows.read}}
  lfu: {kind: cache, warm: empty, policy: lfu, capacity: "{capacity}", behind: {call: rows.read}}
  arc: {kind: cache, warm: empty, policy: arc, capacity: "{capacity}", behind: {call: rows.read}}
  two_q: {kind: cache, warm: empty, policy: 2q, capacity: "{capacity}", behind: {call: rows.read}}
  s3_fifo: {kind: cache, warm: empty, policy: s3_fifo, capacity: "{capacity}", behind: {call: rows.read}}
  sieve: {kind: cache, warm: empty, policy: sieve, capacity: "{capacity}", behind: {call: rows.read}}
  rows: {kind: sql, cores: 8, read: 1ms}

run: {seed: 1, duration: 31s}

expect:
  - hit_ratio(fifo) < 38%
  - hit_ratio(lru) > 40%
  - hit_ratio(lru) < 42%
  - hit_ratio(clock) > 40%
  - "hit_ratio(lfu, 0s..15s) > 44%"
  - "hit_ratio(lfu, 15s..30s) < 25%"
  - hit_ratio(sieve) > 43%
  - hit_ratio(two_q) > 43%
  - hit_ratio(s3_fifo) > 45%
  - hit_ratio(arc) > 45%
fails_without:
  the resistance to scans: [components.s3_fifo.policy=lru]
  the order of use: [components.lru.policy=fifo]
questions:
  - ask: Does the policy matter if the cache is large?
    answer: No. With room for all keys, only the first request for each key misses.
    runs:
      - set: [params.capacity=2k]
        shows: {hit_ratio(fifo): 60.8%, hit_ratio(arc): 60.8%}
  - ask: And if it is small?
    answer: Then it matters more.
    runs:
      - set: [params.capacity=10]
        shows: {hit_ratio(fifo): 16.5%, hit_ratio(arc): 27%}
  - ask: Can a policy count requests and still follow a change of taste?
    answer: W-TinyLFU halves all counts from time to time, so old popularity fades.
    runs:
      - set: [components.lfu.policy=w_tiny_lfu]
        shows: {"hit_ratio(lfu, 15s..30s)": 42.3%}
