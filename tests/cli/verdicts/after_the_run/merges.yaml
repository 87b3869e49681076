napkin: 1
name: A log-structured store whose merges begin after the run
components:
  users: {kind: clients, arrivals: {poisson: 500/s}, key: {uniform: {low: 0, high: 1M}}, calls: db.write, timeout: 2s}
  db: {kind: sql, rows: 1M, row_bytes: 4kB, write: 100us, disk: hard_disk, engine: {log_structured: {ids: random}}}
run: {duration: 30s, warm_up: 5s}
expect: [p99(write) < 100ms]
