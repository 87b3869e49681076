# yaml-language-server: $schema=../napkin.schema.json
napkin: 1
name: Example of places
about: The users of two cities call the nearest region, also after it has died.
regions: {east: {}, west: {}}
places:
  boston: {share: 70%, latency: {east: 8ms, west: 36ms}}
  denver: {latency: {east: 24ms, west: 12ms}}
components:
  users: {kind: clients, arrivals: {poisson: 200/s}, calls: names.page}
  names: {kind: dns, to: [web], ttl: 5s, check: {every: 1s}}
  web: {kind: service, regions: [east, west], on: {page: [{work: 1ms}]}}
run: {seed: 1, duration: 30s}
timeline:
  - {at: 10s, kill: east}
expect:
  - p50(page, 0s..10s) < 20ms
  - p50(page, 20s..30s) > 70ms              # from boston to the west
  - error_rate(page, 20s..30s) == 0%
