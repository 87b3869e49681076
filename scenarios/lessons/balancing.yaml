# yaml-language-server: $schema=../napkin.schema.json
# Lesson: napkin learn balancing
napkin: 1
lesson: balancing
name: Balancing
about: Ten servers behind a load balancer, which sends each request to the next one in turn.

params: {slow_server: 65%}         # the speed of one of the ten servers

components:
  users: {kind: clients, arrivals: {poisson: 600/s}, calls: front.page, timeout: 5s}
  front: {kind: balancer, to: [web.page], balance: round_robin}
  web:
    kind: service
    replicas: 10
    cores: 1
    on: {page: [{work: {exponential: 10ms}}]}

run: {seed: 1, duration: 60s, warm_up: 10s}

timeline:
  - {at: 0s, slow: "web[3]", speed: "{slow_server}"}

expect:
  - p99(page) < 150ms
  - error_rate(page) < 0.1%
