# yaml-language-server: $schema=../napkin.schema.json
# Lesson: napkin learn replication
napkin: 1
lesson: replication
name: Replication
about: A database and its replica; the line between them breaks, and then the primary dies.

params: {broken_for: 2s}            # from 9.5 s on

components:
  users: {kind: clients, arrivals: {constant: 400/s}, calls: rows.write}
  rows:
    kind: sql
    replicas: 2
    replication: async              # a write is confirmed before the replica has it
    cores: 8
    write: 2ms
    fail_over_after: 1s

run: {seed: 1, duration: 20s}

timeline:
  - {at: 9500ms, isolate: "rows.shard[0].node[1]", for: "{broken_for}"}
  - {at: 10s, kill: "rows.shard[0].primary", for: 5s}

expect:
  - lost(rows) == 0
  - p99(write, 0s..9s) < 50ms
