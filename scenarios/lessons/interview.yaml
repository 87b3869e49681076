# yaml-language-server: $schema=../napkin.schema.json
# Lesson: napkin learn interview
napkin: 1
lesson: interview
name: A link shortener
about: Users open short links, and create new ones.

params: {load: 3k/s}

components:
  users:
    kind: clients
    arrivals: {poisson: "{load}"}
    key: {zipf: {n: 20k, s: 1}}     # 20,000 links, some of them popular
    requests: [{call: front.open, share: 99%}, {call: front.create, share: 1%}]
  front: {kind: balancer, to: [web.open, web.create], balance: least_connections}
  web:
    kind: service
    replicas: 3
    on:
      open: [{call: cache.get}, {work: {exponential: 1ms}}]
      create: [{work: {exponential: 2ms}}, {call: rows.write}]
  cache: {kind: cache, capacity: 100k, behind: {call: rows.read}}
  rows: {kind: sql, cores: 4, fail_over_after: 2s}

run: {seed: 1, duration: 60s, warm_up: 20s}

timeline:
  - {at: 50s, kill: "rows.shard[0].primary", for: 10s}

expect:
  - p99(open, 20s..50s) < 50ms
  - error_rate(open, 55s..60s) < 1%
  - error_rate(create, 55s..60s) < 1%
