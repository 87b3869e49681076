napkin: 1
name: A leak that fills the memory after 400 s
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, calls: web.get, timeout: 2s}
  web: {kind: service, replicas: 2, start_up: 30s, memory: {limit: 1GB, leak: 50kB}, on: {get: [{work: 2ms}]}}
run: {duration: 60s, warm_up: 5s}
expect: [error_rate(get) < 1%]
