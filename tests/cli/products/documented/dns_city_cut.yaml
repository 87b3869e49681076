napkin: 1
name: One city loses its line to one region
about: Route 53 keeps an address that over 18% of its checkers reach, so the users of this city fail.
regions: {east: {}, west: {}}
places:
  boston: {share: 70%, latency: {east: 10ms, west: 40ms}}
  denver: {latency: {east: 25ms, west: 15ms}}
components:
  users: {kind: clients, arrivals: {constant: 200/s}, calls: names.page}
  names: {kind: dns, to: [web], ttl: 10s, check: {every: 2s}}
  web: {kind: service, regions: [east, west], on: {page: [{work: 1ms}, {return: ok, bytes: 10kB}]}}
run: {seed: 1, duration: 60s}
timeline: [{at: 10s, partition: [boston, east]}]
expect: ["error_rate(page, 40s..60s) > 60%"]
