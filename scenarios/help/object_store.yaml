# yaml-language-server: $schema=../napkin.schema.json
napkin: 1
name: Example of an object store
about: Files in two regions; when one dies, the other one has all of them.
regions: {east: {zones: 3}, west: {zones: 3}}
components:
  users:
    kind: clients
    users: 1M
    arrivals: {poisson: 100/s}
    requests:
      - {call: files.get, share: 90%}
      - {call: files.put, share: 10%, bytes: 2MB}
    retry: {retries: 1}
  files:
    kind: object_store
    regions: [east, west]
    objects: 1M
    bytes: 500kB
    client: {check: {every: 1s, failures: 2}}   # a dead region is silent
run: {seed: 1, duration: 20s}
timeline:
  - {at: 10s, kill: east}
expect:
  - p50(get, 0s..10s) < 40ms
  - error_rate(get, 14s..20s) == 0%
