# Seed 820000581 of tables.yaml: moving(db) == 0%. A shard took its own pause for a slow source, and then waited 7 s for a dead one.
napkin: 1
name: "Rows with values under random faults"
about: "Rows are read, written, deleted and changed by transactions, and move to another shard meanwhile. `napkin swarm` adds faults, and draws the number of shards and replicas, and the replication."
components:
  users: {kind: clients, users: 10, arrivals: {poisson: 25/s}, requests: [{call: db.read, share: 50%}, {call: db.write, share: 25%}, {call: db.delete, share: 5%}, {call: bank.pay, share: 20%}], timeout: 300ms, retry: {retries: 1, backoff: immediate, jitter: none}}
  bank: {kind: service, on: {pay: [{call: db.transaction, changes: [{key: user, value: 10}, {key: user, add: -3}], timeout: 200ms, retry: {retries: 2, backoff: immediate, jitter: none}}]}}
  db: {kind: sql, read: 1ms, write: 1ms, tables: {accounts: {rows: 10, start: 1}}, fail_over_after: 200ms, shards: 2, disk: hard_disk}
run: {seed: 820000581, duration: 12s}
timeline:
  - {at: 100ms, set: "users.rate_factor", to: 0.1}
  - {at: 1.11s, for: 3s, pause: "db.shard[0].node[0]"}
  - {at: 4.1s, for: 50ms, kill: "db.shard[1].primary", power_fails: true}
  - {at: 1s, do: db.reshard, with: {shards: 3, step: 500ms, keep: 500ms}}
expect:
  - "moving(db) == 0%"
