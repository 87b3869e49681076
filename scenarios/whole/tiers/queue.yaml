# yaml-language-server: $schema=../../napkin.schema.json
# The writer does not wait for the reader. A queue with a copy in each region keeps the order to wake
# the reader, and gives it to a worker until a push server has taken it.
#
# A reader without a connection needs no further attempt: the phone asks for its inbox when it connects.
napkin: 1
name: Queue and workers

params: {servers: 1}

components:
  outbox:
    kind: queue
    regions: {east: "{servers}", west: "{servers}", south: "{servers}"}
    cores: 1
    partitions: "{12 * servers}"
    replicas: 3
    in_sync_min: 2
    fail_over_after: 2s
    lag_max: 2s
    consumers: [{call: workers.wake, workers: "{1k * servers}", in_order: false, attempts: 60}]
  workers:
    kind: service
    regions: {east: "{servers}", west: "{servers}", south: "{servers}"}
    cores: 1
    on:
      wake: [{work: 200us}, {call: push.sockets.push}]
