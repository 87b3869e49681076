# yaml-language-server: $schema=../../napkin.schema.json
napkin: 1
answers: chat
name: Reference design

entry: chat
components:
  chat:
    kind: service
    replicas: 3
    cores: 2
    on:
      send: [{call: outbox.publish}]
      history: [{call: messages.newest, first: 10, as: page}, {return: ok, value: page}]
  # The messages of a group share a partition, so they stay in order. Each consumer gets all messages.
  outbox:
    kind: queue
    brokers: 3
    partitions: 48
    replicas: 3
    cores: 1
    fail_over_after: 2s
    consumers:
      - {call: messages.add, workers: 48, attempts: 50, retry_delay: 200ms}
      - {call: push.spread, workers: 48, attempts: 50, retry_delay: 200ms}
  push:
    kind: service
    replicas: 2
    cores: 1
    on:
      spread:
        - {call: groups.followers, as: members}
        - for_each_of: members
          at_once: 3
          steps: [{call: phones.deliver, user: item, timeout: 100ms, retry: {retries: 3}}]
  messages:
    {kind: lists, replicas: 2, replication: semi_sync, fail_over_after: 2s, acknowledge_timeout: 5s, cores: 2}
