napkin: 1
name: CloudFront, the origin has none of 20 objects
about: An edge keeps each error for 10 s, so 2 of the 200 requests per second reach the origin.
components:
  users: {kind: clients, users: 20, arrivals: {constant: 200/s}, calls: edge.get}
  edge: {kind: cdn, like: cloudfront, origin: site.page, ttl: 5s}
  site: {kind: service, on: {page: [{work: 1ms}, {return: not_found}]}}
run: {seed: 1, duration: 40s}
expect: [completed(site) == 80]
