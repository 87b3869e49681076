napkin: 1
name: Kafka, a handler takes 1.5 s
about: >-
  A Kafka consumer has no time limit for one message, only max.poll.interval.ms of 5 min. Each message is handled
  once.
components:
  users: {kind: clients, arrivals: {constant: 1/s}, calls: log.publish}
  log: {kind: queue, like: kafka, brokers: 3, replicas: 3, partitions: 12,
        consumers: [{call: worker.handle, group: {}}]}
  worker: {kind: service, replicas: 6, on: {handle: [{wait: 1500ms}]}}
run: {seed: 1, duration: 2min}
expect: [duplicated(log) == 0, dead(log) == 0]
