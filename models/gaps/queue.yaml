# "What is not" in docs/models/queue.md. docs/reference/product_files.md has the format.
gaps:
  - what: There is no replay and no compaction.
    harmless: A scenario cannot ask for them.
  - what: A partition moves without a limit on its bandwidth, and only with the messages that a consumer still needs.
    kinds: [queue]
    when: [scaled and without like]
  - what: >-
      A publisher has no batches and no limit on its requests in flight. A real one queues its messages behind a slow
      broker.
    kinds: [queue]
    when: [slow_link and rate > 1k/s, slowed and rate > 1k/s, in_flight > 1000]
    hides_limit: true
  - what: >-
      `client.linger` delays messages as a batch does, but each one costs `publish`, and nothing is compressed.
    harmless: A real batch is cheaper.
  - what: Publishers call the leader directly. No other broker forwards or holds their messages.
    harmless: Kafka works like this, and the other products warn where it matters.
  - what: Consumers read from memory. A backlog of many gigabytes would have to come from the disk.
    kinds: [queue]
    when: [queued > 8GB]
  - what: A batch without `group` has the messages of one partition, and its worker does not wait for it to fill.
    harmless: A real worker fetches less often.
  - what: The request of a free worker for a message costs no time and no traffic.
    harmless: Its acknowledgement, which does travel, stands for it.
  - what: A message for `dead_letters` is sent once, and is lost if that queue is down.
    harmless: Its work counts as failed anyway, and the run reports the dropped message.
