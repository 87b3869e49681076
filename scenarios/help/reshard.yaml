# yaml-language-server: $schema=../napkin.schema.json
napkin: 1
name: Example of a resharding
about: Two shards become four. The run sees the start, and plan --move the rest.
components:
  users: {kind: clients, arrivals: {poisson: 200/s}, calls: db.write}
  db: {kind: sql, shards: 2, rows: 100M, row_bytes: 1kB}
run: {seed: 1, duration: 20s}
timeline:
  - {at: 5s, do: db.reshard, with: {shards: 4, copy: 20MB/s}}
expect:
  - p99(write) < 50ms
