# After github.com/redis/lettuce/issues/1942: Lettuce reads from a silent replica until TCP gives up.
# That is 9,250 reads here.
napkin: 1
name: A client stays with a silent replica
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: app.get, timeout: 5s}
  app: {kind: service, on: {get: [{call: redis.read, timeout: 1s}]}}
  redis: {kind: sql, like: redis_cluster, shards: 1, replicas: 2, read_from: replicas, client: {silent_for: 925s}}
run: {seed: 1, duration: 20min}
timeline: [{at: 60s, kill: "redis.shard[0].node[1]", power_fails: true}]
expect: [failed(get) > 9200, failed(get) < 9300, "failed(get, after 990s) == 0"]
