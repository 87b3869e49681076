# yaml-language-server: $schema=../napkin.schema.json
# A web shop that handles 3,000 requests per second with six servers. The page README.md beside this
# file plans it for 12,000.
napkin: 1
name: A planner's afternoon
about: Six servers, a cache and a database handle 3,000 requests per second.

params: {load: 3k/s}

components:
  customers:
    kind: clients
    arrivals: {poisson: "{load}"}
    timeout: 2s
    key: {zipf: {n: 200k, s: 1}}                              # some goods are popular
    requests: [{call: front.view, share: 90%}, {call: front.buy, share: 10%}]
  front: {kind: balancer, replicas: 2, to: [web.view, web.buy], balance: least_connections, check: {every: 1s}}
  web:
    kind: service
    replicas: 6
    cores: 4
    on:
      view: [{work: {exponential: 4ms}}, {call: cache.get}]
      buy: [{work: {exponential: 6ms}}, {call: rows.write}]
  cache: {kind: cache, replicas: 2, capacity: 50k, ttl: 60s, behind: {call: rows.read}}
  rows:
    kind: sql
    replicas: 2
    replication: semi_sync
    cores: 8
    read: {exponential: 1ms}
    write: {exponential: 3ms}
    fail_over_after: 2s

run: {seed: 1, duration: 10s, warm_up: 2s}

expect:
  - p99(view) < 100ms
  - p99(buy) < 150ms
  - error_rate(buy) < 1%

planning:                                                     # for napkin plan without a question
  start: 2027-01
  months: 24
  growth: {per_month: 5% (3% to 7%)}
  peaks: [{month: 10, times: 1.3, every_year: true}]          # the sale in November
  average: 40%                                                # 3k/s is the busiest hour of a day
  reserve: 15%
  survive: any 1 of web, rows
  step_months: 12                                             # one purchase a year
  vary: [web.replicas=6..24, cache.replicas=2..4, "rows.shards=1,2,4"]
  data:
    rows: {size: 400GB, adds: 30GB, room: 1TB, copy: 50MB/s}
    cache: {size: 8GB, room: 12GB, in_memory: true}
  expect: [availability(buy) > 99.95%]
