napkin: 1
name: One of two zones has two of three members
regions: {east: {zones: 2}}
components:
  users: {kind: clients, arrivals: {constant: 20/s}, calls: db.write}
  db: {kind: sql, replicas: 3, replication: raft, fail_over_after: 1s}
run: {seed: 1, duration: 12s}
timeline:
  - {at: 2s, kill: "east.zone[0]", power_fails: false}
expect:
  - failed(write, after 6s) == 0
