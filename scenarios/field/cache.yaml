# yaml-language-server: $schema=../napkin.schema.json
napkin: 1
name: Node.js, Redis and PostgreSQL on one laptop
about: The frame of the measured systems with a cache. The service reads the database after a miss, and fills the cache.

extends: laptop.yaml
cases: cache.csv

params:
  generator_cores: 2
  keys: 1M
  skew: 1.1                             # of the Zipf distribution of the keys
  ttl: 5s
  service: {p50: 80us, p95: 591us}      # CPU time of a request in the service
  read: {p50: 125us, p95: 496us}        # CPU time in PostgreSQL
  link: {p50: 38us, p95: 402us}         # one way between service and database, with the driver

components:
  users: {key: {zipf: {n: "{keys}", s: "{skew}"}}}
  front: {cores: 64, on: {get: [{call: api.get}]}}
  api:
    kind: service
    machine: laptop
    cores: 1
    queue: 1M
    on:
      get:
        - work: "{service}"
        - wait: 97us                    # both ways between service and Redis
        - call: cache.get
          not_found: [{call: driver.query, connections: {max: 10}}, {call: cache.put}]
  cache: {kind: cache, warm: empty, machine: laptop, cores: 1, capacity: 2M, ttl: "{ttl}", get: 30.6us, put: 30.6us, queue: 1M}
  driver: {kind: service, cores: 64, on: {query: [{wait: "{link}"}, {call: rows.read}, {wait: "{link}"}]}}
  rows: {kind: sql, machine: laptop, cores: 2, read: "{read}"}

run: {duration: "{ttl + 10s}", warm_up: "{ttl}"}
