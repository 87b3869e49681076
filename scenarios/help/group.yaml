# yaml-language-server: $schema=../napkin.schema.json
napkin: 1
name: Example of a consumer group
about: Two workers share eight partitions. One of them dies.
components:
  buyers: {kind: clients, arrivals: {poisson: 50/s}, calls: orders.publish}
  orders:
    kind: queue
    partitions: 8
    consumers:
      - call: workers.process
        group: {session_timeout: 3s, commit_every: 1s, assign: sticky}
  workers: {kind: service, replicas: 2, on: {process: [{work: 5ms}]}}
run: {seed: 1, duration: 20s}
timeline:
  - {at: 10s, kill: "workers[0]"}
expect:
  - lag(orders) < 6s           # the session timeout and two commits
  - lost(orders) == 0
