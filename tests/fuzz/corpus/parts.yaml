napkin: 1
name: x
params: {load: 5}
workload: {daily_users: 1M, send: {per_user_per_day: 20, peak: "{load}", bytes: 30B}}
regions: {east: {zones: 2}, west: {}}
links: [{between: [east, west], latency: 20ms, loss: 1%, duplicate: 1%, reorder: 5%}]
components:
  users: {kind: clients, arrivals: {poisson: 1k/s}, users: 1k, calls: front.get, timeout: 1s, retry: {retries: 2}}
  phones: {kind: clients, region: west, population: 5, think_time: {exponential: 10ms}, requests: [{call: kv.put, share: 50%}, {call: log.publish, share: 50%}]}
  front: {kind: balancer, to: [a.get], replicas: 2}
  a:
    kind: service
    replicas: 2
    on:
      get:
        - work: {p50: 1ms, p99: 5ms}
        - parallel: [{call: db.read}, {call: kv.get, ignore_failure: true}]
        - {call: cache.get, not_found: [{call: db.write}], otherwise: [{wait: 1ms}]}
        - branch: [{share: 30%, steps: [{publish: log.publish}]}, {share: 70%, steps: [{repeat: 2, steps: [{work: 10us}]}]}]
        - respond: ok
        - call: push.push
  db: {kind: sql, shards: 2, replicas: 2, replication: semi_sync, fail_over_after: 100ms}
  kv: {kind: key_value, nodes: 3}
  cache: {kind: cache, capacity: 100, ttl: 1s}
  log: {kind: queue, partitions: 2, consumers: [{call: a.get, workers: 2, attempts: 2, retry_delay: 1ms}]}
  push: {kind: push_service, users: 1k, connected: 100, deliver: users.deliver}
  channels: {kind: channel_service, channels: 10, members: 3, users: 1k, users_online: 100, push: push.push}
run: {seed: 3, duration: 1s, warm_up: 100ms}
timeline:
  - {at: 200ms, kill: "db.shard[0].primary", for: 100ms}
  - {at: 300ms, partition: [a, kv], for: 50ms}
  - {at: 300ms, slow: "a[0]", speed: 10%, for: 100ms}
  - {at: 400ms, isolate: "a[1]"}
  - {at: 500ms, heal: true}
  - {at: 500ms, pause: cache, for: 50ms}
  - {at: 600ms, step_clock: "kv[1]", by: -1s}
expect:
  - p99(get) < 100ms
  - error_rate(get) < 5%
  - lost(db) == 0
