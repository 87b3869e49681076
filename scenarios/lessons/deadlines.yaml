# yaml-language-server: $schema=../napkin.schema.json
# Lesson: napkin learn deadlines
napkin: 1
lesson: deadlines
name: Deadlines and hedging
about: One of five servers is ten times slower than the others.

params: {second_request_after: 40ms} # to another server, if there is no answer yet

components:
  users:
    kind: clients
    arrivals: {poisson: 200/s}
    calls: api.get
    timeout: 2s
    hedge_after: "{second_request_after}"
  api: {kind: service, replicas: 5, cores: 8, on: {get: [{work: {exponential: 8ms}}]}}

run: {seed: 1, duration: 100s, warm_up: 1s}

timeline:
  - {at: 0s, slow: "api[3]", speed: 10%}

expect:
  - p99(get) < 50ms
  - arrival_rate(api) < 250/s
