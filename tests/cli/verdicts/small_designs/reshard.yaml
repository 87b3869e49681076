# Two shards become four. The copy takes 50 s, so the run sees only its start.
napkin: 1
name: reshard
components:
  users: {kind: clients, arrivals: {poisson: 50/s}, calls: db.write}
  db: {kind: sql, shards: 2, rows: 1M, row_bytes: 1kB}
timeline:
  - {at: 5s, do: db.reshard, with: {shards: 4, copy: 10MB/s}}
run: {seed: 1, duration: 20s}
expect: [p99(write) < 50ms]
