# yaml-language-server: $schema=../napkin.schema.json
# Two data centres in one city, 1 ms apart. Both serve all users, and both write to the same database: its primary is in
# one of them, and its replica in the other. A write waits for both. Then the first data centre is lost for good. A fire
# does not reach everything at once: the line to the other data centre breaks 100 ms earlier.
#
#   users -> balancer -> site -> orders       two balancers, four servers and the database are spread over both
#
# Estimate: all writes fail until the replica has taken over, 3.2 s after the line broke. The users leave out the dead
# balancer. Each of their attempts at the other one waits for up to 1 s, so six attempts outlast the outage, and no
# request fails. No order is lost, because the replica has each one before its buyer gets an answer.
# Afterwards, half of the servers do all the work.
#
# The price is the way to the other data centre and back, for each write. In one city it is small. Data centres that are
# far apart write only locally and copy later, see region_lost.yaml.
#
# Source: rule of thumb: first several data centres in one city, 1 to 3 ms apart, which share their writes.
napkin: 1
name: Two data centres in one city
about: Both data centres write to one database. If one of them is lost, writes stop for 3 s, and no order is lost.

params: {distance: 1ms, replication: semi_sync, fail_over_after: 3s}

regions: {city: {zones: 2, between_zones: {latency: "{distance}"}}}

components:
  users:
    kind: clients
    arrivals: {poisson: 1k/s}
    calls: front.buy
    users: 100k
    timeout: 1s
    retry: {retries: 5, backoff: immediate, jitter: none}     # enough to outlast the fail-over
  front: {kind: balancer, replicas: 2, to: [site.buy], check: {every: 1s}}
  site:
    kind: service
    replicas: 4
    cores: 2
    on: {buy: [{work: {exponential: 2ms}}, {call: orders.write}]}
  orders:
    kind: sql
    replicas: 2
    replication: "{replication}"
    acknowledge_timeout: 1s                                   # then the last server goes on alone
    fail_over_after: "{fail_over_after}"
    control: provider                                         # a third site decides; two cannot form a majority
    write: 500us
    apply: 500us

run: {seed: 1, duration: 60s}

timeline:
  - {at: 19.9s, partition: ["city.zone[0]", "city.zone[1]"]}
  - {at: 20s, kill: "city.zone[0]"}

expect:
  - error_rate(buy, 0s..20s) == 0%
  - error_rate(buy, 30s..60s) == 0%
  - "mean(orders.write, 0s..20s) < 6ms"             # there and back, at most twice
  - fail_over_time(orders) < 3.3s

claims:
  - {says: no write is lost with a data centre, from: "our claim: a write waits for both", measure: lost(orders), value: 0}
  - {says: no request fails, from: "our estimate: 6 attempts x 1 s outlast 3.2 s", measure: failed(buy), value: 0}
  - {says: half of the servers do all the work, from: 1k/s x 2 ms / 4 cores,
     measure: "utilisation(site, 30s..60s)", value: 50%}

fails_without:
  the third site: [components.orders.control=null]
  the wait for the other data centre: [params.replication=async]
  the fail-over: [params.fail_over_after=never]

questions:
  - ask: What if writes do not wait for the replica?
    answer: The lost data centre has accepted orders that nobody else has.
    runs:
      - set: [params.replication=async]
        shows: {lost(orders): 23.8}
  - ask: Why not between two distant cities, 50 ms apart?
    answer: Each write then takes 100 ms.
    runs:
      - set: [params.distance=50ms]
        shows: {"mean(orders.write, 0s..20s)": 101ms}
  - ask: Is it better to take over after 1 s?
    answer: The slowest percent of the requests waits 3 s instead of over 4 s, but any short disturbance has the same effect.
    runs:
      - set: [params.fail_over_after=1s, 'expect=[p99(buy) < 4s]']
        shows: {p99(buy): 3.01s}
  - ask: What if the replica is silent for 10 s, and users give up after 50 ms?
    answer: >-
      The database goes on alone after 1 s. Each user has sent six requests by then, not one. The servers
      still answer the old requests, although no user waits for them. So new requests are late, too. This
      retry storm lasts much longer than its cause.
    runs:
      - set:
          - components.users.timeout=50ms
          - 'timeline=[{at: 20s, pause: "orders.shard[0].node[1]", for: 10s}]'
          - expect=["error_rate(buy, 22s..32s) == 0%"]
        shows: {"error_rate(buy, 22s..32s)": 100%}
  - ask: How to prevent the storm?
    answer: With two retries instead of five, the servers can keep up.
    runs:
      - set:
          - components.users.timeout=50ms
          - 'timeline=[{at: 20s, pause: "orders.shard[0].node[1]", for: 10s}]'
          - expect=["error_rate(buy, 22s..32s) == 0%"]
          - components.users.retry.retries=2
        shows: {"error_rate(buy, 22s..32s)": 0%}
