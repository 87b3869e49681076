# One slow broker, whose partition falls behind.
napkin: 1
name: One slow broker
components:
  events: {kind: clients, arrivals: {poisson: 500/s}, calls: app.send, bytes: 1kB}
  app: {kind: service, on: {send: [{publish: topic.publish, bytes: 1kB}]}}
  topic:
    kind: queue
    like: kafka
    brokers: 5
    partitions: 5
    replicas: 3
    min.insync.replicas: 2
    acks: 1
    buffer.memory: 1MB
    consumers: [{call: sink.take, workers: 5}]
  sink: {kind: service, on: {take: [{work: 100us}]}}
timeline: [{at: 5s, slow: "topic[4]", speed: 0.1%}]
run: {duration: 60s}
expect: [error_rate(send) < 1%]
