# yaml-language-server: $schema=../../napkin.schema.json
# Each request passes one station, and some requests pass a second one.
# A model for your own parameters. ../tables/open.yaml compares it with theory.
napkin: 1
name: Open network
about: A web server before a database.

params:
  arrivals: {poisson: 300/s}
  first: {exponential: 0.5ms}
  second: {exponential: 0.4ms}
  on_to_second: 50%
  no_further: 50%

regions: {here: {same_zone: {latency: 1ns}}}

components:
  users:
    kind: clients
    arrivals: "{arrivals}"
    timeout: 1000000s
    requests: [{call: front.ask, as: request}]
  front:
    kind: service
    on:
      ask:
        - {call: web.serve, timeout: 1000000s}
        - branch:
            - {share: "{on_to_second}", steps: [{call: db.query, timeout: 1000000s}]}
            - {share: "{no_further}", steps: []}
  web: {kind: station, service: "{first}"}
  db: {kind: station, classes: {query: {}}, service: "{second}"}

run: {seed: 1, duration: 10s, warm_up: 1s}

expect:
  - completed(request) > 0    # the run is long enough for these parameters
