# yaml-language-server: $schema=../napkin.schema.json
napkin: 1
name: Example of a CDN
about: An edge in each city keeps the popular pictures near the users.
regions: {east: {}}
places:
  boston: {latency: {east: 8ms}}
  paris: {latency: {east: 45ms}}
components:
  users:
    kind: clients
    access: 5ms
    arrivals: {poisson: 500/s}
    key: {zipf: {n: 100k, s: 1.2}}
    calls: edge.get
  edge: {kind: cdn, origin: pictures.get}
  pictures: {kind: object_store, objects: 100k, bytes: 200kB}
run: {seed: 1, duration: 20s, warm_up: 5s}
expect:
  - hit_ratio(edge) > 70%
  - p50(get) < 15ms
