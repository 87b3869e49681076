# yaml-language-server: $schema=../napkin.schema.json
napkin: 1
name: Kafka with default settings
about: >-
  A broker and later a consumer are killed. A Kafka producer repeats a message for two minutes, so no
  message fails. The dead consumer keeps its partitions for 45 s. The objectives are documented
  behaviour, not measurements.
components:
  users: {kind: clients, arrivals: {poisson: 30/s}, calls: log.publish}
  log:
    kind: queue
    like: kafka
    brokers: 3
    partitions: 6
    replicas: 3
    consumers: [{call: workers.handle, workers: 6, group: {}}]
  workers: {kind: service, replicas: 3, on: {handle: [{work: 1ms}]}}
run: {seed: 1, duration: 120s}
timeline:
  - {at: 10s, kill: "log[0]", for: 20s}
  - {at: 50s, kill: "workers[0]"}
expect:
  - failed(publish) == 0
  - lag(log) > 42s
