# A balancer and a cache are single points of failure, and no caller checks the cache.
napkin: 1
name: Food delivery
params: {load: 200/s}
regions: {eu: {zones: 3}}
components:
  customers:
    kind: clients
    arrivals: {poisson: "{load}"}
    key: {zipf: {n: 5k, s: 1}}
    requests: [{call: lb.menu, share: 85%}, {call: lb.order, share: 15%}]
  lb: {kind: balancer, like: aws_alb, to: [api.menu, api.order]}
  api:
    kind: service
    replicas: 3
    cores: 2
    on:
      menu:
        - work: {p50: 6ms, p99: 25ms}
        - call: redis.get
          not_found: [{call: postgres.read, as: row}, {call: redis.put, value: row}]
      order: [{work: {p50: 12ms, p99: 40ms}}, {call: postgres.write}]
  redis: {kind: cache, like: redis, capacity: 5k, ttl: 60s, warm: settled}
  postgres: {kind: sql, like: rds_multi_az, cores: 2, read: {exponential: 4ms}, write: {exponential: 8ms}}
run: {seed: 1, duration: 20s, warm_up: 2s}
expect: [p99(menu) < 100ms, p99(order) < 200ms, error_rate(order) < 1%]
