# yaml-language-server: $schema=../napkin.schema.json
# Lesson: napkin learn percentiles
napkin: 1
lesson: percentiles
name: Percentiles
about: A page needs answers from several servers; one answer in fifty is slow.

params: {servers: 40}               # that a page asks, all at the same time

components:
  users: {kind: clients, arrivals: {poisson: 100/s}, calls: web.page}
  web:
    kind: service
    cores: 64
    on: {page: [{for_each: "{servers}", at_once: 100, steps: [{call: part.get}]}]}
  part:
    kind: service
    cores: 1000
    on: {get: [{wait: {discrete: {values: [10ms, 200ms], weights: [98, 2]}}}]}

run: {seed: 1, duration: 100s, warm_up: 1s}

expect:
  - p90(page) < 50ms
  - rate(part) > 350/s              # a page still needs several servers
