napkin: 1
name: Kafka with many producers of small messages
about: >-
  After softwaremill/mqperf, 2020. Each producer sends 5.5 messages of 100 B on average, and waits for their
  acknowledgements. The rate of take is the throughput.
params: {producers: 1000}
machines:
  box: {count: 3, vcpus: 8, bandwidth: 10Gbps}
components:
  threads: {kind: clients, population: "{producers}", think_time: 0s, calls: producer.send, timeout: 30s}
  producer:
    kind: service
    replicas: "{producers}"
    on:
      send:
        - parallel:
            - {call: log.publish, bytes: 100B}
            - {call: log.publish, bytes: 100B}
            - {call: log.publish, bytes: 100B}
            - {call: log.publish, bytes: 100B}
            - {call: log.publish, bytes: 100B}
            - branch: [{share: 50%, steps: [{call: log.publish, bytes: 100B}]}, {share: 50%}]
  log:
    kind: queue
    like: kafka
    machine: box
    brokers: 3
    num.partitions: 80
    default.replication.factor: 3
    min.insync.replicas: 2
    acks: all
    linger.ms: 0
    consumers: [{call: readers.take, group: {}}]
  readers: {kind: service, replicas: 80, on: {take: [{work: 1us}]}}
run: {seed: 1, duration: 400ms, warm_up: 150ms}
expect: [rate(take) > 1/s]
