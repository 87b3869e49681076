napkin: 1
name: Kafka 4.0, latency of a producer at a low rate
about: >-
  linger.ms is 5 by default since 4.0, so a lone message waits that long.
components:
  users: {kind: clients, arrivals: {constant: 20/s}, calls: log.publish}
  log: {kind: queue, like: kafka, brokers: 3, replicas: 3, partitions: 12,
        consumers: [{call: worker.handle, group: {}}]}
  worker: {kind: service, on: {handle: [{work: 5ms}]}}
run: {seed: 1, duration: 30s}
expect: [p50(publish) > 5ms]
