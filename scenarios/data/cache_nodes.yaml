# yaml-language-server: $schema=../napkin.schema.json
# Five cache servers share 5,000 articles. What does the database notice when a sixth one joins, and when one dies?
#
#   modulo   server = key % number of servers
#   ring     consistent hashing: a server owns the keys between its points on a ring and the points before them
#
# A cache server that is asked for a key for the first time reads the database. With a sixth server, key % 6
# differs from key % 5 for five of six keys: 4,167 reads. On the ring, the new server takes over a sixth of the
# keys: 833 reads.
#
#   15 s   a sixth server joins
#   30 s   a server dies; the others on the ring take over its keys
#
# Source: rule of thumb.
napkin: 1
name: Cache servers
about: With key % n, a new cache server makes most of the cache useless. With a ring, only its own share.

params: {servers: 5}

components:
  users:
    kind: clients
    arrivals: {poisson: 4k/s}                       # half of them for each cache
    key: {uniform: {low: 0, high: 5k}}
    requests: [{call: modulo.get, as: modulo, share: 50%}, {call: ring.get, as: ring, share: 50%}]

  modulo: {kind: cache, replicas: "{servers}", shard_by: modulo, behind: {call: modulo_rows.read}}
  ring:
    kind: cache
    replicas: "{servers}"
    virtual_nodes: 1000                             # points of a server on the ring
    eject_for: 1h                                   # a dead server does not come back
    behind: {call: ring_rows.read}
  modulo_rows: {kind: sql, cores: 4, read: {exponential: 4ms}, queue: 100}
  ring_rows: {kind: sql, cores: 4, read: {exponential: 4ms}, queue: 100}

run: {seed: 1, duration: 45s}

timeline:
  - {at: 15s, add: {to: modulo, replicas: 1}}
  - {at: 15s, add: {to: ring, replicas: 1}}
  - {at: 30s, kill: "ring[2]"}

expect:
  - "error_rate(ring, 15s..45s) < 0.1%"

claims:
  - {says: "with key % n, nearly all keys move", from: "rule of thumb; our number: 5,000 x 5/6",
     measure: "completed(modulo_rows.read, 15s..30s)", value: 4167}
  - {says: "with consistent hashing, k / n keys move", from: rule of thumb,
     measure: "completed(ring_rows.read, 15s..30s)", value: 833, within: 15%}
  - {says: "if a server dies, only its keys are missing", from: rule of thumb,
     measure: "completed(ring_rows.read, 30s..45s)", value: 833}

fails_without:
  the ring: [components.ring.shard_by=modulo]
  virtual nodes: [components.ring.virtual_nodes=1]

questions:
  - ask: Does the database with the modulo notice the new server?
    answer: >-
      Yes. 1,667 reads a second miss the cache, but it answers 1,000. It is full, and rejects the others.
    runs:
      - set: ['expect=["utilisation(modulo_rows, 15s..17s) < 90%"]']
        shows: {"utilisation(modulo_rows, 15s..17s)": 100%}
  - ask: Why has each server 1,000 points on the ring?
    answer: >-
      With one point, chance decides how many keys a server gets. Here the new one gets about 330, and a share of
      833 would be fair.
    runs:
      - set: [components.ring.virtual_nodes=1]
        shows: {"completed(ring_rows.read, 15s..30s)": 332}
  - ask: Are 20 small servers better than five?
    answer: Each holds fewer keys, so the database notices a dead one less.
    runs:
      - set: [params.servers=20]
        shows: {"completed(ring_rows.read, 30s..45s)": 223}
  - ask: How many reads reach the database when a server dies?
    answer: At first 271 a second. If each article is on two servers, nearly all are still in the cache.
    runs:
      - set: ['expect=["rate(ring_rows.read, 30s..31s) < 100/s"]']
        shows: {"rate(ring_rows.read, 30s..31s)": 271/s}
      - set: [components.ring.copies=2, 'expect=["rate(ring_rows.read, 30s..31s) < 100/s"]']
        shows: {"rate(ring_rows.read, 30s..31s)": 12.2/s}
  - ask: What if a server leaves at 15 s, instead of joining?
    answer: >-
      It is the same: four of five keys move with the modulo, and only those of the server on the ring.
    runs:
      - set:
          - 'timeline=[{at: 15s, remove: {from: modulo, replicas: 1}}, {at: 15s, remove: {from: ring, replicas: 1}}]'
        shows: {"completed(modulo_rows.read, 15s..30s)": 4.07k, "completed(ring_rows.read, 15s..30s)": 1.04k}
