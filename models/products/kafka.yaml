title: Apache Kafka 4.0
kind: queue
about: >-
  One topic with the default settings of broker, producer and consumer. Calls and one-way messages to the
  queue get the timeout and the retries of a producer. Write `group: {}` for a consumer that polls, and
  `replicas` for the replication factor, which is 1 by default.
images: [kafka, cp-kafka]
priced_as: {machines: kafka., storage: kafka.storage, free_between_zones: replication}
client: the Java producer and consumer 4.0
values:
  - key: fail_over_after
    value: 9s
    setting: broker.session.timeout.ms
    basis: documented
    source: "Kafka source, KRaftConfigs"
  - key: lag_max
    value: 30s
    setting: replica.lag.time.max.ms
    basis: documented
    source: "Kafka source, ReplicationConfigs"
  - key: return_leaders_every
    value: 300s
    setting: leader.imbalance.check.interval.seconds
    basis: documented
    source: "Kafka source, ReplicationConfigs"
    note: auto.leader.rebalance.enable is on by default.
  - key: metadata_every
    value: 300s
    setting: metadata.max.age.ms
    basis: documented
    source: Kafka for Architects (Manning), on the Metadata API
  - key: in_sync_min
    value: 1
    setting: min.insync.replicas
    basis: assumed
  - key: flush_every
    value: 30s
    setting: log.flush.interval.ms
    basis: assumed
    note: Kafka leaves flushing to the operating system.
  - key: retention
    value: 168h
    setting: log.retention.hours
    basis: assumed
  - key: length
    value: 100M
    basis: assumed
    note: Kafka has no limit on the number of messages. This is the largest one of napkin.
  - key: when_full
    value: drop_oldest
    basis: assumed
  - key: acknowledge
    value: all
    setting: acks
    basis: documented
    source: "Kafka source, ProducerConfig"
  - key: idempotent
    value: true
    setting: enable.idempotence
    basis: documented
    source: "Kafka source, ProducerConfig"
  - key: publisher.timeout
    value: 30s
    setting: request.timeout.ms
    basis: documented
    source: "Kafka source, ProducerConfig"
  - key: publisher.deadline
    value: 120s
    setting: delivery.timeout.ms
    basis: documented
    source: "Kafka source, ProducerConfig"
  - key: publisher.retry.retries
    value: 1000
    setting: retries
    basis: documented
    source: "Kafka source, ProducerConfig"
    note: Kafka has practically no limit. The deadline ends the retries long before this number.
  - key: publisher.retry.base
    value: 100ms
    setting: retry.backoff.ms
    basis: documented
    source: "Kafka source, CommonClientConfigs"
  - key: publisher.retry.cap
    value: 1s
    setting: retry.backoff.max.ms
    basis: documented
    source: "Kafka source, CommonClientConfigs"
  - key: publisher.retry.jitter
    value: none
    basis: assumed
    note: Kafka varies each wait by 20%, which keeps its mean.
  - key: consumers[].group?.session_timeout
    value: 45s
    setting: session.timeout.ms
    basis: documented
    source: "Kafka source, ConsumerConfig"
  - key: consumers[].group?.commit_every
    value: 5s
    setting: auto.commit.interval.ms
    basis: documented
    source: "Kafka source, ConsumerConfig"
  - key: consumers[].group?.assign
    value: range
    setting: partition.assignment.strategy
    basis: documented
    source: "Kafka source, ConsumerConfig"
  - key: consumers[].group?.max_poll_interval
    value: 5min
    setting: max.poll.interval.ms
    basis: documented
    source: "Kafka source, ConsumerConfig"
  - key: consumers[].group?.max_poll_records
    value: 500
    setting: max.poll.records
    basis: documented
    source: "Kafka source, ConsumerConfig"
  - key: page_cache
    value: true
    basis: assumed
    note: The operating system keeps what a dead process has written.
  - key: restart_takes
    value: 10s
    basis: assumed
    note: The start of the JVM, and the recovery of small logs.
  - key: client.linger
    value: 5ms
    setting: linger.ms
    basis: documented
    source: Kafka source, ProducerConfig
  - key: client.connect_timeout
    value: 10s
    setting: socket.connection.setup.timeout.ms
    basis: documented
    source: Kafka source, CommonClientConfigs
  - key: client.keep_alive
    value: true
    basis: assumed
    note: Connections stay open.
  - key: consumers[].timeout
    value: 5min
    setting: max.poll.interval.ms
    basis: assumed
    note: A message has no time limit of its own. If you raise max_poll_interval, raise this one too.
  - key: consumers[].attempts
    value: 1M
    basis: assumed
    note: Kafka has no dead letters. This is the largest number of napkin.
  - key: consumers[].group?.static_members
    value: false
    setting: group.instance.id
    basis: assumed
    note: A restarted process is a new member. With this setting, write true.
  - key: bytes_max
    value: 1MiB
    setting: max.request.size
    basis: documented
    source: Kafka, ProducerConfig.java
keeps:
  - keys: [replication, control]
    why: Followers fetch from the leader, and three controllers choose among the in-sync replicas.
  - keys: [requests]
    why: A broker lets requests wait, and rejects none.
  - keys: [publisher.retry.backoff, publisher.retry.multiplier, publisher.retry.after, publisher.retry.budget,
           publisher.retry.budget_floor, publisher.retry.budget_scope]
    why: The producer repeats all temporary failures, and doubles its wait each time.
  - keys: [client.next_server, client.eject_for, client.timeouts, client.probe, client.check]
    why: After a failure or a timeout, the producer asks another broker for the leaders. It sends no heartbeats.
  - keys: ["consumers[].in_order", "consumers[].batch"]
    why: A consumer reads each partition in order. Its batches are those of group.
  - keys: ["consumers[].retry_delay"]
    why: The application decides about a failed message.
  - keys: ["consumers[].pending_max", "consumers[].silent_for"]
    why: The members of a group read for themselves, and have a session timeout.
gaps:
  - what: Without group, a silent consumer keeps its messages until timeout. Kafka moves its partitions after 45 s.
    when: [callee_hung, callee_unreachable]
  - what: A killed broker does not move its leaders first. For a controlled shutdown, write the action roll.
    when: [came_back_from_fault]
  - what: >-
      Without a size in planning.data, a broker copies only the unconsumed messages. Kafka copies the whole retained
      log.
    when: [scaled and unsized, lost_disk and came_back and unsized]
  - what: >-
      A failed message is repeated until it succeeds. In Kafka the application decides, so write attempts and
      retry_delay of the consumer.
    when: [handler_failed]
  - what: Each message costs a request, also in a batch. A real broker needs less CPU time for a batch (batch.size).
    when: [busy_cores]
  - what: The buffer of a producer has no limit. A real producer blocks when 32 MiB wait (buffer.memory).
    when: [hung, unreachable, refused]
  - what: A replica that is not in sync never becomes the leader (unclean.leader.election.enable).
    harmless: That is the default.
settings:
  - {name: num.partitions, key: partitions, example: 12}
  - {name: default.replication.factor, key: replicas, example: 2}
  - {name: min.insync.replicas, key: in_sync_min, example: 2}
  - {name: broker.session.timeout.ms, key: fail_over_after, unit: ms, example: 6000}
  - {name: replica.lag.time.max.ms, key: lag_max, unit: ms, example: 15000}
  - {name: leader.imbalance.check.interval.seconds, key: return_leaders_every, unit: s, example: 60}
  - {name: log.flush.interval.ms, key: flush_every, unit: ms, example: 1000}
  - {name: log.retention.hours, key: retention, unit: h, means: {"-1": 10y}, example: 24}
  - {name: retention.ms, key: retention, unit: ms, means: {"-1": 10y}, example: 3600000}
  - {name: metadata.max.age.ms, key: metadata_every, unit: ms, example: 30000}
  - {name: acks, key: acknowledge, means: {"0": none, "1": leader, "-1": all}, example: 1}
  - {name: acks, key: idempotent, means: {"0": "false", "1": "false", "-1": keep, all: keep}, example: 1}
  - {name: enable.idempotence, key: idempotent, example: false}
  - {name: request.timeout.ms, key: publisher.timeout, unit: ms, example: 5000}
  - {name: delivery.timeout.ms, key: publisher.deadline, unit: ms, example: 60000}
  - {name: retries, key: publisher.retry.retries, means: {"2147483647": keep}, example: 5}
  - {name: retry.backoff.ms, key: publisher.retry.base, unit: ms, example: 200}
  - {name: retry.backoff.max.ms, key: publisher.retry.cap, unit: ms, example: 2000}
  - {name: linger.ms, key: client.linger, unit: ms, example: 20}
  - {name: socket.connection.setup.timeout.ms, key: client.connect_timeout, unit: ms, example: 2000}
  - {name: max.request.size, key: bytes_max, unit: B, example: 524288}
  - {name: session.timeout.ms, key: "consumers[].group.session_timeout", unit: ms, example: 20000}
  - {name: auto.commit.interval.ms, key: "consumers[].group.commit_every", unit: ms, example: 1000}
  - {name: max.poll.records, key: "consumers[].group.max_poll_records", example: 100}
  - {name: max.poll.interval.ms, key: "consumers[].group.max_poll_interval", unit: ms, example: 60000}
  - {name: max.poll.interval.ms, key: "consumers[].timeout", unit: ms, example: 60000}
  - {name: partition.assignment.strategy, key: "consumers[].group.assign",
     means: {RangeAssignor: range, RoundRobinAssignor: round_robin, StickyAssignor: sticky}, example: StickyAssignor}
not_modelled: [batch.size, buffer.memory, max.block.ms, compression.type, max.in.flight.requests.per.connection,
               fetch.min.bytes, fetch.max.wait.ms, heartbeat.interval.ms, enable.auto.commit, auto.offset.reset,
               group.instance.id, group.protocol, isolation.level, transactional.id, unclean.leader.election.enable,
               retention.bytes, cleanup.policy]
