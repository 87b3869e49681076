# yaml-language-server: $schema=../napkin.schema.json
napkin: 1
name: A connection pool after a spike
about: >-
  Node.js 20 with pg.Pool (max 5, no acquisition timeout) in front of PostgreSQL 15; a query takes
  200 ms. In two runs, 1147 and 962 requests failed.
components:
  users: {kind: clients, arrivals: {constant: 20/s}, calls: web.page, timeout: 1s}
  web:
    kind: service
    on: {page: [{call: rows.read, timeout: 1000s, connections: {max: 5, timeout: 1000s}}]}
  rows: {kind: sql, cores: 16, read: 200ms}
run: {seed: 1, duration: 60s}
timeline:
  - {at: 10s, set: users.rate_factor, to: 2}
  - {at: 20s, set: users.rate_factor, to: 1}
expect:
  - failed(page, 5s..60s) >= 739
  - failed(page, 5s..60s) <= 1370
