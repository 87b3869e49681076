# yaml-language-server: $schema=../napkin.schema.json
napkin: 1
name: A queue under random faults
about: >-
  Orders are published. Workers ship them, and the members of a consumer group charge the customers.
  Each order is on three brokers. `napkin swarm` adds faults, and draws the number of partitions and
  the time of a fail-over.
components:
  users:
    kind: clients
    arrivals: {poisson: 100/s}
    calls: orders.publish
    timeout: 300ms
    retry: {retries: 1, backoff: immediate, jitter: none}     # a rare caller may know an old leader
  orders:
    kind: queue
    brokers: 3
    replicas: 3
    acknowledge: all
    flush_every: 0s
    disk: flash
    consumers:
      - {call: workers.ship, workers: 4, attempts: 1000}
      - {call: billing.charge, attempts: 1000, group: {session_timeout: 600ms, commit_every: 200ms}}
  workers: {kind: service, on: {ship: [{work: 2ms}]}}
  billing: {kind: service, replicas: 3, on: {charge: [{work: 2ms}]}}
run: {seed: 1, duration: 10s}
expect:
  - error_rate(publish) < 1%
