# It meets its objectives narrowly, so the runs of a confirmation cannot decide them.
napkin: 1
name: Food delivery
params: {load: 50/s}
regions:
  eu:
    zones: 3
    between_zones: {latency: 500us}
components:
  users:
    kind: clients
    arrivals: {poisson: '{load}'}
    key:
      zipf: {n: 2k, s: 0.9}
    timeout: 10s
    requests:
    - {call: alb.menu, share: 90%}
    - call: alb.order
      share: 10%
      key:
        uniform: {low: 0, high: 1M}
  alb:
    kind: balancer
    like: aws_alb
    replicas: 3
    to: [api.menu, api.order]
    check: {every: 10s}
  api:
    kind: service
    replicas: 6
    cores: 2
    requests: 200
    'on':
      menu:
      - work: {p50: 80ms, p99: 300ms}
      - call: menus.get
        timeout: 100ms
        not_found:
        - {call: db.read, timeout: 3s, as: row}
        - {publish: menus.put, value: row}
        otherwise:
        - {call: db.read, timeout: 3s}
      - {respond: ok, bytes: 15kB}
      order:
      - work: {p50: 150ms, p99: 600ms}
      - {call: payments.charge, timeout: 5s}
      - {call: db.write, timeout: 3s}
      - {call: orders.publish}
      - {respond: ok, bytes: 1kB}
  menus:
    kind: cache
    like: redis
    memory: 4GB
    ttl: 5min
    warm: {objects: 2k}
  db:
    kind: sql
    like: rds_multi_az
    cores: 4
    read: {exponential: 30ms}
    write: {exponential: 50ms}
  payments:
    kind: service
    belongs_to: provider
    'on':
      charge:
      - wait: {p50: 300ms, p99: 1200ms}
  orders:
    kind: queue
    like: sqs
    consumers:
    - {call: dispatch.assign, workers: 30}
  dispatch:
    kind: service
    replicas: 3
    cores: 2
    'on':
      assign:
      - work: {exponential: 300ms}
      - {call: db.write, timeout: 3s}
run: {duration: 120s, warm_up: 10s}
expect: [mean(menu) < 170ms, error_rate(menu) < 1%, mean(order) < 1100ms, error_rate(order) < 1%, lag(orders) < 3900ms]
timeline:
- {at: 20s, slow: db, speed: 33%, for: 40s}
