# Warnings for the limitations in docs/models/queue.md. docs/reference/product_files.md has the format.
gaps:
  - what: Without a size in `planning.data`, a partition moves only with the messages that a consumer still needs.
    kinds: [queue]
    when: [scaled and unsized and without like]
    worsens: [outage, replica_lag]
    by: 1min
    one_server: true
    effect: a real partition moves with its whole retained log, which takes longer
    depends_on: the size of the data
  - what: >-
      A publisher has no limit on its requests in flight, whereas a real one queues its messages behind a slow broker.
    kinds: [queue]
    when: [slow_link and rate > 1k/s, slowed and rate > 1k/s, in_flight > 1000]
    hides_limit: true
    worsens: [capacity]
    effect: a real publisher limits its requests in flight, so messages queue behind a slow broker
    depends_on: the settings of the publisher
  - what: Consumers read from memory, whereas a real backlog of many gigabytes would have to come from the disk.
    kinds: [queue]
    when: [queued > 8GB]
    worsens: [lag, length]
    effect: "real consumers would read a backlog of {value} from disk, and can catch up more slowly"
    name: backlog_on_disk
    by: 2x
