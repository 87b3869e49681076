# yaml-language-server: $schema=../napkin.schema.json
# A look-aside cache that stays empty after it has lost its contents.
#
# Source: Bronson et al., "Metastable Failures in Distributed Systems", HotOS 2021, section 2.2,
#   look-aside cache.
# Model: a web application asks a cache. On a miss it asks a database and puts the answer into the
#   cache. The cache has a hit ratio of 90% and the database serves 300 queries a second, so the
#   system can serve 3,000 requests a second. Above 300 it is vulnerable: when the cache loses its
#   contents, every request goes to the database, and the answers arrive too late for the cache.
# Numbers: 90% hits, 300 queries a second, a tenfold amplification of queries.
# Notes: the paper gives an argument, not a measurement. We chose the load (1,500 a second), the
#   timeout (1 s) and the keys (10,000 equally popular ones, 9,000 of them cached).
napkin: 1
name: Look-aside cache
about: A cache loses its contents, and the database is too slow to fill it again.

components:
  users:
    kind: clients
    calls: web.page
    timeout: 10s
    key: {uniform: {low: 0, high: 10k}}
    arrivals:
      curve:                        # fill the cache before the load rises
        - {at: 0s, rate: 250/s}
        - {at: 120s, rate: 250/s}
        - {at: 150s, rate: 1500/s}
  web:
    kind: service
    cores: 64
    on:
      page:
        - call: cache.get
          not_found:
            - {call: db.query, timeout: 1s}
            - {call: cache.put}
  cache: {kind: cache, warm: empty, capacity: 9k, cores: 16, get: 20us, put: 20us}
  db: {kind: station, servers: 30, service: 100ms, classes: {query: {}}}

run: {seed: 1, duration: 300s}

timeline:
  - {at: 200s, kill: "cache[0]", for: 1s}

expect:
  - error_rate(page, 160s..200s) < 1%         # normal before the failure

claims:
  - {says: minutes after the cache came back it is still empty and requests fail,
     from: "HotOS 2021, section 2.2", measure: "error_rate(page, 252s..288s)", is: at_least, value: 80%}
