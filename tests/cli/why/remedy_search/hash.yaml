# All requests have one key, so a hash sends them to one server.
napkin: 1
name: Hash balancing, with the limit moved to the servers
components:
  users: {kind: clients, population: 100, think_time: 1s, ramp_up: 0s, key: 7, calls: front.get, timeout: 10s}
  front: {kind: balancer, like: haproxy, to: [app.get], balance: consistent_hash}
  app: {kind: service, replicas: 10, requests: 10, on: {get: [{wait: 1s}]}}
run: {duration: 60s}
expect: [error_rate(get) < 1%]
