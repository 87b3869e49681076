napkin: 1
name: A server behind Envoy with a retry policy loses power
about: >-
  Envoy gives up a connection after 5 s by default, and then tries again. max_retries is lifted here. With its default,
  the retries that wait for the dead host take all three places, and about twice as many requests fail.
components:
  users: {kind: clients, arrivals: {constant: 20/s}, calls: front.page, timeout: 14s}
  front: {kind: balancer, like: envoy, to: [web.page], retry: {at_once: null}}
  web: {kind: service, replicas: 4, on: {page: [{wait: 20ms}]}}
run: {seed: 1, duration: 90s}
timeline:
  - {at: 10s, kill: "web[1]", power_fails: true}
expect: ["failed(page, before 90s) < 150"]  # the host stays dead, so the count keeps growing
