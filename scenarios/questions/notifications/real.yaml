# yaml-language-server: $schema=../../napkin.schema.json
napkin: 1
answers: notifications
name: Reference design

entry: front
components:
  front:
    kind: balancer
    replicas: 2
    cores: 1
    client: {check: {every: 1s, failures: 2}}       # the servers of a dead zone refuse nothing, so callers check them
    to: [api.notify]
  api:                                              # after the growth, 14,000 requests a second need 28 cores
    kind: service
    replicas: 10
    client: {check: {every: 1s, failures: 2}}
    on:
      notify: [{call: outbox.publish}]
  # All copies have a notification before the shop gets its reply.
  outbox:
    kind: queue
    like: kafka
    client: {timeout: 500ms}                        # Kafka's own producer waits 30 s for a silent broker
    brokers: 3
    partitions: 12
    replicas: 3
    consumers:                                      # 1,500 calls are in progress; the attempts outlast an outage
      - {call: senders.send, workers: 2400, in_order: false, attempts: 4000}
  senders:
    kind: service
    replicas: 2
    client: {check: {every: 1s, failures: 2}}
    on:
      send: [{call: provider.send, retry: {retries: 2}}]
