# HAProxy's `timeout server: 0` means no limit, and `timeout client` is accepted beside it.
# So a reply may take longer than `timeout client`, and than the default of 50 s.
napkin: 1
name: HAProxy without a limit for its servers
components:
  users: {kind: clients, arrivals: {constant: 1/s}, calls: front.get, timeout: 2min}
  front: {kind: balancer, like: haproxy, timeout client: 30s, timeout server: 0, to: [web.get]}
  web: {kind: service, on: {get: [{wait: 60s}]}}
run: {duration: 10min}
expect: [failed(get) == 0, p50(get) >= 59s]
