title: Apache Cassandra 5.0
kind: key_value
about: >-
  One table with default options, and a driver that sends each request to an owner of its key. `n` is
  the replication factor. `r` and `w` are the consistency levels: 1 for ONE, 2 for QUORUM with three
  copies, and `local` for LOCAL_QUORUM.
images: [cassandra, scylla]
values:
  - key: r
    value: 1
    setting: consistency level of reads
    basis: assumed
    note: The usual drivers begin with ONE or LOCAL_ONE.
  - key: w
    value: 1
    setting: consistency level of writes
    basis: assumed
  - key: read_from
    value: quorum
    basis: documented
    source: "Cassandra documentation, Dynamo, Tunable Consistency"
  - key: speculate_after
    value: p99
    setting: speculative_retry
    basis: documented
    source: "Cassandra source, TableParams.java"
  - key: read_repair
    value: before_answer
    setting: read_repair
    basis: documented
    source: "Cassandra documentation, Read repair"
  - key: quorum
    value: strict
    basis: assumed
    note: A hint counts only for the consistency level ANY.
  - key: timeout
    value: 2s
    setting: write_request_timeout
    basis: documented
    source: "Cassandra source, Config.java"
  - key: read_timeout
    value: 5s
    setting: read_request_timeout
    basis: documented
    source: "Cassandra source, Config.java"
  - key: hint_rate
    value: 512/s
    setting: hinted_handoff_throttle
    basis: assumed
    source: "Cassandra source, cassandra.yaml"
    note: 1024 KiB per second, shared by two senders, with hints of 1 KiB.
  - key: hints_max
    value: 1000M
    setting: max_hint_window
    basis: assumed
    source: "Cassandra source, Config.java"
    note: Cassandra keeps the hints of three hours, whatever their number.
  - key: membership
    value: heartbeats
    basis: assumed
  - key: topology
    value: gossip
    basis: assumed
  - key: client.check
    value: {every: 30s, timeout: 5s, failures: 1}
    setting: heartbeat of the driver
    basis: assumed
    note: A driver closes the connections to a node that misses a heartbeat.
gaps:
  - what: >-
      A node counts as down after a fixed number of missed heartbeats. Cassandra adapts this time
      (phi_convict_threshold).
    when: [pause, isolate, partition]
  - what: A coordinator does not prefer the copies that have answered fastest (dynamic_snitch).
    when: [slow, slow_link, degrade]
  - what: >-
      A write is durable when it is acknowledged. Cassandra flushes its commit log later
      (commitlog_sync).
  - what: >-
      A joining node answers before it has all its keys. In Cassandra, it first streams them.
    when: [add, remove]
  - what: Hints are kept for longer than max_hint_window.
  - what: >-
      The 16 tokens of a node (num_tokens) are placed for an even load. The default of virtual_nodes
      stands for this.
  - what: A digest costs as much as a full read. There are no lightweight transactions and no scans.
