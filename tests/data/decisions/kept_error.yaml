napkin: 1
name: A CDN repeats a short failure of its origin
components:
  users: {kind: clients, arrivals: {constant: 20/s}, calls: edge.get, key: 1}
  edge: {kind: cdn, warm: empty, origin: api.get, ttl: 1s, error_ttl: 30s}
  api: {kind: service, eject_for: 0s, on: {get: [{work: 1ms}]}}
run: {seed: 1, duration: 10s}
timeline:
  - {at: 1s, kill: api, for: 500ms}
expect:
  - failed(get) == 0
