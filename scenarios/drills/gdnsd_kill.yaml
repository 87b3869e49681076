# yaml-language-server: $schema=../napkin.schema.json
napkin: 1
name: gdnsd, the near site is killed
about: >-
  gdnsd 3.8 with simplefo, a check every 2 s, down after three failures, and a fixed TTL of 10 s; 20 resolvers.
  In real runs, 367, 417 and 444 requests failed.
regions: {near: {}, far: {}}
places: {city: {latency: {near: 100us, far: 200us}}}
components:
  users: {kind: clients, arrivals: {constant: 40/s}, calls: names.page}
  names: {kind: dns, to: [web], ttl: 10s, resolvers: 20, check: {every: 2s, timeout: 1s, failures: 3}}
  web: {kind: service, regions: [near, far], on: {page: [{wait: 20ms}]}}
run: {seed: 1, duration: 45s}
timeline:
  - {at: 10s, kill: near, for: 25s, power_fails: false}
expect:
  - failed(page, 5s..45s) >= 287
  - failed(page, 5s..45s) <= 532
