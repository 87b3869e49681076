# Seed 816000462 of resharding.yaml: moving(db) == 0%. A partition cuts a host off from itself.
napkin: 1
name: "A database that moves rows under random faults"
components:
  users: {kind: clients, arrivals: {poisson: 1/s}, key: {uniform: {low: 0, high: 1}}, requests: [{call: db.read, share: 60%}, {call: db.write, share: 40%}], timeout: 300ms, retry: {retries: 1, backoff: immediate, jitter: none}}
  db: {kind: sql, rows: 1, shards: 2, read: 1ms, write: 1ms, disk: hard_disk}
run: {seed: 816000462, duration: 10s}
timeline:
  - {at: 1s, for: 500ms, kill: "db.shard[0].node[0]"}
  - {at: 1.5s, for: 600ms, kill: "db.shard[1].node[0]"}
  - {at: 2.1s, for: 100ms, degrade: ["db.shard[1].node[0]"], loss: 10%}
  - {at: 3s, for: 3s, partition: ["db.shard[1].node[0]", "db.shard[1].node[0]"]}
  - {at: 5.7s, for: 1ms, kill: "db.shard[1].primary"}
  - {at: 1s, do: db.reshard, with: {shards: 3, step: 300ms, keep: 1s}}
expect:
  - "moving(db) == 0%"
