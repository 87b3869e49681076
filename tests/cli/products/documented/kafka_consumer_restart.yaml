napkin: 1
name: Kafka, a consumer crashes and is back after 3 s
about: >-
  Without group.instance.id, the restarted process is a new member. The rebalance waits until the session of the
  old one has expired, 42 to 45 s after the crash.
components:
  users: {kind: clients, arrivals: {constant: 20/s}, calls: log.publish}
  log: {kind: queue, like: kafka, brokers: 3, replicas: 3, partitions: 12,
        consumers: [{call: worker.handle, group: {}}]}
  worker: {kind: service, replicas: 3, on: {handle: [{work: 5ms}]}}
run: {seed: 1, duration: 90s}
timeline:
  - {at: 20s, kill: "worker[0]", for: 3s}
expect: [lag(log) > 30s]
