# yaml-language-server: $schema=../../napkin.schema.json
# A request without a timely answer is sent again, and the first answer counts. There are enough servers.
# A model for your own parameters. ../tables/hedge.yaml compares it with theory.
napkin: 1
name: Hedge
about: A second try after a while.

params:
  hedge_after: 1ms
  service: {exponential: 1ms}

regions: {here: {same_zone: {latency: 1ns}}}

components:
  users:
    kind: clients
    arrivals: {poisson: 1000/s}
    timeout: 1000000s
    hedge_after: "{hedge_after}"
    requests: [{call: server.serve, as: request}]
  server: {kind: station, servers: 1M, service: "{service}"}

run: {seed: 1, duration: 10s, warm_up: 1s}

expect:
  - completed(request) > 0    # the run is long enough for these parameters
