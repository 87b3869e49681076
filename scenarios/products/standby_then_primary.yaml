# yaml-language-server: $schema=../napkin.schema.json
napkin: 1
name: A primary that must never continue alone
about: >-
  The standby dies, then the primary. PostgreSQL with a synchronous standby acknowledges no write between 10 s and 20
  s, so it loses none.
components:
  users: {kind: clients, arrivals: {constant: 20/s}, calls: rows.write, timeout: 1s}
  rows: {kind: sql, like: postgresql, replicas: 2, replication: semi_sync}
run: {seed: 1, duration: 45s}
timeline:
  - {at: 10s, kill: "rows.shard[0].node[1]", for: 15s}
  - {at: 20s, kill: "rows.shard[0].node[0]"}
expect:
  - lost(rows) == 0
