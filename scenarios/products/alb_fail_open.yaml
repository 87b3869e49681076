# yaml-language-server: $schema=../napkin.schema.json
napkin: 1
name: All health checks fail
about: >-
  The health check calls a page that needs the database, and the database is down. AWS's Application Load Balancer then
  sends requests to all targets, so those that need no database go on. This is documented, and was not measured.
components:
  users:
    kind: clients
    arrivals: {constant: 20/s}
    requests: [{call: front.page, share: 50%}, {call: front.logo, share: 50%}]
  front: {kind: balancer, like: aws_alb, to: [web.page, web.logo], check: {call: web.page}}
  web: {kind: service, replicas: 4, on: {page: [{call: rows.read}], logo: [{work: 1ms}]}}
  rows: {kind: sql}
run: {seed: 1, duration: 200s}
timeline:
  - {at: 10s, kill: rows, for: 120s}
expect:
  - failed(logo) == 0
