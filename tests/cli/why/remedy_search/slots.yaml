# Slots move to a fourth shard, one round trip at a time.
napkin: 1
name: Slots move
components:
  users: {kind: clients, arrivals: {poisson: 200/s}, key: {uniform: {low: 0, high: 1M}}, calls: app.script}
  app: {kind: service, on: {script: [{call: redis.transaction, changes: [{key: key, add: 1}, {key: key, add: 1}]}]}}
  redis: {kind: sql, like: redis_cluster, shards: 3, rows: 4M, row_bytes: 100B}
timeline: [{at: 5s, do: redis.reshard, with: {shards: 4}}]
run: {duration: 5min}
expect:
  - "moving(redis, before 2min) == 0%"
  - "rate(redis.shard[3].transaction, 150s..200s) > 20/s"
  - "p99(script, 10s..200s) < 5ms"
