# The folder `after` lacks this design.
napkin: 1
name: Search
components:
  users: {kind: clients, arrivals: {constant: 5/s}, calls: api.find}
  api: {kind: service, on: {find: [{work: 1ms}]}}
run: {seed: 1, duration: 10s}
expect: [p50(find) < 60ms]
