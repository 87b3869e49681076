napkin: 1
name: The origin of a CDN dies
about: CloudFront goes on serving the expired objects.
components:
  users: {kind: clients, users: 20, arrivals: {constant: 200/s}, calls: edge.get}
  edge: {kind: cdn, like: cloudfront, origin: site.page, ttl: 5s}
  site: {kind: service, on: {page: [{work: 1ms}, {return: ok, bytes: 10kB}]}}
run: {seed: 1, duration: 40s}
timeline: [{at: 10s, kill: site}]
expect: ["error_rate(get, 20s..40s) == 0%"]
