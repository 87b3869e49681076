# yaml-language-server: $schema=../../napkin.schema.json
# The textbook model. With its defaults, it is M/M/1 at half of its capacity.
# A model for your own parameters. ../tables/queue.yaml compares it with theory.
napkin: 1
name: A queue
about: Requests arrive at a station and are served.

params:
  arrivals: {poisson: 500/s}
  service: {exponential: 1ms}

regions: {here: {same_zone: {latency: 1ns}}}

components:
  users:
    kind: clients
    arrivals: "{arrivals}"
    timeout: 1000000s
    requests: [{call: server.serve, as: request}]
  server: {kind: station, service: "{service}", record_wait_as: wait}

run: {seed: 1, duration: 10s, warm_up: 1s}

expect:
  - completed(request) > 0    # the run is long enough for these parameters
