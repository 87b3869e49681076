# yaml-language-server: $schema=../napkin.schema.json
napkin: 1
name: Kafka, leaders after restarts
about: >-
  Two of three brokers restart, one after the other. Kafka gives them their partitions back within
  five minutes. Then each broker accepts a third of the messages again. The objective is documented
  behaviour, not a measurement.
components:
  users: {kind: clients, arrivals: {poisson: 20/s}, calls: log.publish}
  log:
    kind: queue
    like: kafka
    brokers: 3
    partitions: 12
    replicas: 3
    in_sync_min: 2
    cores: 1
    publish: 30ms
run: {seed: 1, duration: 12min}
timeline:
  - {at: 10s, kill: "log[0]", for: 20s}
  - {at: 60s, kill: "log[1]", for: 20s}
expect:
  - utilisation(log, 10min..12min) < 30%
