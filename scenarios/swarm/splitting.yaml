# yaml-language-server: $schema=../napkin.schema.json
napkin: 1
name: A database whose shards are split under random faults
about: >-
  Clients read and write rows while replicas become the primaries of new shards. `napkin swarm` adds
  faults, and draws the replication. Each shard needs a second replica to be split.
components:
  users:
    kind: clients
    arrivals: {poisson: 100/s}
    key: {uniform: {low: 0, high: 40}}
    requests: [{call: db.read, share: 60%}, {call: db.write, share: 40%}]
    timeout: 300ms
    retry: {retries: 1, backoff: immediate, jitter: none}     # a rare caller may know an old primary
  db: {kind: sql, rows: 1k, shards: 2, replicas: 2, read: 1ms, write: 1ms}
run: {seed: 1, duration: 10s}
timeline: [{at: 1s, do: db.reshard, with: {shards: 4, by: splitting, keep: 1s}}]
expect:
  - error_rate(read) < 1%
