# yaml-language-server: $schema=../../napkin.schema.json
napkin: 1
answers: notifications
name: Reference design

entry: api
components:
  api:
    kind: service
    replicas: 3
    cores: 1
    on:
      notify: [{call: outbox.publish}]
  # All copies have a notification before the shop gets its reply.
  outbox:
    kind: queue
    brokers: 3
    partitions: 6
    replicas: 3
    cores: 1
    consumers:
      - {call: senders.send, workers: 300, in_order: false, attempts: 30, retry_delay: 500ms}
  senders:
    kind: service
    replicas: 2
    cores: 1
    on:
      send: [{call: provider.send}]
