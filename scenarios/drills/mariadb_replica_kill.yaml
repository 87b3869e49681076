# yaml-language-server: $schema=../napkin.schema.json
napkin: 1
name: MariaDB, the semi-synchronous replica is killed
about: >-
  MariaDB 10.11, one replica, semi-synchronous, rpl_semi_sync_master_timeout 10000, wait point AFTER_SYNC. In 2 real
  runs, the failed requests were 91, 93.
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: rows.write, timeout: 1s}
  rows: {kind: sql, like: mysql, replicas: 2, replication: semi_sync}
run: {seed: 1, duration: 35s}
timeline:
  - {at: 10s, kill: "rows.shard[0].node[1]"}
expect:
  - failed(write, 5s..35s) >= 65
  - failed(write, 5s..35s) <= 119
