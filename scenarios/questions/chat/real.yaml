# yaml-language-server: $schema=../../napkin.schema.json
napkin: 1
answers: chat
name: Reference design

entry: front
components:
  front:
    kind: balancer
    replicas: 3
    cores: 2
    client: {check: {every: 1s, failures: 2}}       # the servers of a dead zone refuse nothing, so callers check them
    to: [chat.send, chat.history]
  chat:
    kind: service
    replicas: 12
    cores: 8
    client: {check: {every: 1s, failures: 2}}
    holds:                                          # for a history that many users open
      recent: {kind: cache, ttl: 1s, behind: {call: messages.range}}
    on:
      send: [{call: outbox.publish}]
      history: [{call: recent.get, value: 0, first: 10, as: page}, {return: ok, value: page}]
  # The phones and the history sort the messages, so none waits for another. A delivery occupies its worker for 50 ms.
  outbox:
    kind: queue
    like: kafka
    client: {timeout: 500ms}                        # Kafka's own producer waits 30 s for a silent broker
    brokers: 3
    partitions: 12
    replicas: 3
    consumers:
      - {call: messages.put, workers: 200, in_order: false, attempts: 4000}  # the attempts outlast a long outage
      - {call: fan_out.spread, workers: 640, in_order: false, attempts: 4000}
  fan_out:
    kind: service
    replicas: 3
    cores: 2
    client: {check: {every: 1s, failures: 2}}
    on:
      spread:                                       # without a receipt, the queue delivers the message again
        - {call: groups.followers, as: members}
        - {call: status.read, keys: members, as: online}  # the others will read the history
        - for_each_of: online
          at_once: 3
          steps: [{call: sockets.push, user: item}, {call: phones.receipt, user: item}]
  sockets: {kind: push_service, deliver: phones.deliver, replicas: 3, cores: 2}
  # A row for each group, and a column for each message. The disks decide the number of shards.
  messages: {kind: columns, sorted: descending, shards: 10, replicas: 2, replication: semi_sync, cores: 2}
