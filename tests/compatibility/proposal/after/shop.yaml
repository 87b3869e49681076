napkin: 1
name: Shop
components:
  users: {kind: clients, arrivals: {constant: 20/s}, calls: web.view}
  web: {kind: service, replicas: 1, cores: 16, on: {view: [{work: 20ms}]}}
run: {seed: 1, duration: 10s}
expect: [p50(view) < 90ms]
