title: etcd 3.4
kind: sql
about: A Raft group with linearizable reads.
images: [etcd]
values:
  - key: replication
    value: raft
    basis: measured
    source: scenarios/drills/etcd_kill.yaml
  - key: replicas
    value: 3
    basis: assumed
    note: The usual size.
  - key: fail_over_after
    value: 2s
    setting: twice --election-timeout
    basis: documented
    source: etcd documentation, Tuning
    note: An election begins after one to two election timeouts of 1 s.
  - key: heartbeat_every
    value: 100ms
    setting: "--heartbeat-interval"
    basis: documented
    source: etcd documentation, Tuning
  - key: ship
    value: 30us
    basis: assumed
  - key: client.entry
    value: follower
    basis: measured
    source: "docs/accuracy.md, Blind drills"
    note: The client of the drills writes to a member that does not hang.
gaps:
  - what: "Each caller stays with one follower. For a client that uses all members in turn, write client: {entry: any}."
    when: [pause, isolate, partition]
  - what: Watches, leases, compaction and the limit of the size of the database are not modelled.
