# yaml-language-server: $schema=../../napkin.schema.json
# A served request fails with some probability, and returns at once.
# A model for your own parameters. ../tables/feedback.yaml compares it with theory.
napkin: 1
name: Feedback
about: Failed requests come back to the same server.

params:
  arrivals: {poisson: 500/s}
  service: {exponential: 1ms}
  again: 10%
  done: 90%

regions: {here: {same_zone: {latency: 1ns}}}

components:
  users:
    kind: clients
    arrivals: "{arrivals}"
    timeout: 1000000s
    requests: [{call: front.try, as: request}]
  front:
    kind: service
    on:
      try:
        - {call: server.serve, timeout: 1000000s}
        - branch:
            - {share: "{done}", steps: []}
            - {share: "{again}", steps: [{call: front.try, timeout: 1000000s}]}
  server: {kind: station, service: "{service}", record_wait_as: wait}

run: {seed: 1, duration: 10s, warm_up: 1s}

expect:
  - completed(request) > 0    # the run is long enough for these parameters
