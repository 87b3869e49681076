# yaml-language-server: $schema=../napkin.schema.json
napkin: 1
name: Example of a client
about: One server dies and one hangs. Each caller finds that out itself.
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, calls: web.page}
  web: {kind: service, replicas: 2, on: {page: [{call: api.get}]}}
  api:
    kind: service
    replicas: 4
    client: {timeout: 200ms, timeouts: 2}
    on: {get: [{work: 1ms}]}
run: {seed: 1, duration: 10s}
timeline:
  - {at: 2s, kill: "api[0]"}
  - {at: 4s, pause: "api[1]"}
expect:
  - failed(page, after 5s) == 0
