# One slow broker fills a limit that all partitions share.
napkin: 1
name: One slow broker, with the buffer as a limit of calls
components:
  events: {kind: clients, arrivals: {poisson: 500/s}, calls: app.send, bytes: 1kB, timeout: 5min}
  app: {kind: service, on: {send: [{call: topic.publish, bytes: 1kB, limit: 1000}]}}
  topic:
    kind: queue
    like: kafka
    brokers: 5
    partitions: 5
    replicas: 3
    min.insync.replicas: 2
    acks: 1
    consumers: [{call: sink.take, workers: 5}]
  sink: {kind: service, on: {take: [{work: 100us}]}}
timeline: [{at: 5s, slow: "topic[4]", speed: 0.01%}]
run: {duration: 60s}
expect: ["error_rate(send, 30s..60s) < 25%"]
