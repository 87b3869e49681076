# The keys are on few shards, so other placements can dodge the dead one.
napkin: 1
name: Dead shard
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, key: {zipf: {n: 3, s: 3}}, calls: web.get}
  web: {kind: service, replicas: 2, on: {get: [{work: 1ms}, {call: api.get, timeout: 200ms}]}}
  api: {kind: service, replicas: 3, on: {get: [{work: 1ms}, {call: db.read, timeout: 100ms}]}}
  db: {kind: sql, shards: 2, replicas: 2}
timeline: [{at: 5s, kill: "db.shard[0]"}]
run: {duration: 30s}
expect: ["error_rate(get, after 15s) < 1%"]
