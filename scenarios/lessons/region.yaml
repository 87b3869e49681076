# yaml-language-server: $schema=../napkin.schema.json
# Lesson: napkin learn region
napkin: 1
lesson: region
name: A region dies
about: Each region serves the users near it; the region west fails after 20 seconds.

params: {load: 200/s}               # of the users near each region

regions: {east: {}, west: {}}
links: [{between: [east, west], latency: 35ms}]

components:
  users: {kind: clients, regions: [east, west], arrivals: {poisson: "{load}"}, calls: names.page}
  names:                            # sends the users to the nearest region that is alive
    kind: dns
    regions: [east, west]
    to: [web.east.page, web.west.page]
    ttl: 5s
    check: {every: 1s}
  web:
    kind: service
    regions: {east: 3, west: 3}
    cores: 1
    on: {page: [{work: {exponential: 10ms}}]}

run: {seed: 1, duration: 100s}

timeline:
  - {at: 20s, kill: web.west}

expect:
  - p99(page, 40s..100s) < 600ms
  - error_rate(page, 40s..100s) < 1%
  - utilisation(web, 0s..20s) > 30% # of the busiest server, while both regions are alive
