# yaml-language-server: $schema=../napkin.schema.json
# Lesson: napkin learn queue
napkin: 1
lesson: queue
name: One queue
about: A server with one core, and requests that arrive at random.

params: {load: 90/s}

components:
  users: {kind: clients, arrivals: {poisson: "{load}"}, calls: server.get, timeout: 60s}
  server:
    kind: service
    cores: 1
    on: {get: [{work: {exponential: 10ms}}]}

run: {seed: 1, duration: 1200s, warm_up: 20s}

expect:
  - p99(get) < 150ms
  - utilisation(server) > 40%       # a server that is idle most of the time is too expensive
