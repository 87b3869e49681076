napkin: 1
name: A server behind HAProxy with option redispatch loses power
about: With Debian's haproxy.cfg, it gives up a connection after 5 s, and then tries another server.
components:
  users: {kind: clients, arrivals: {constant: 20/s}, calls: front.page, timeout: 14s}
  front: {kind: balancer, like: haproxy, to: [web.page], retry: {to: other}}
  web: {kind: service, replicas: 4, on: {page: [{wait: 20ms}]}}
run: {seed: 1, duration: 90s}
timeline:
  - {at: 10s, kill: "web[1]", power_fails: true}
expect: [failed(page) == 0]
