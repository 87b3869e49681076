# yaml-language-server: $schema=../../napkin.schema.json
# Each attempt fails with the same probability.
# A model for your own parameters. ../tables/retry.yaml compares it with theory.
napkin: 1
name: Retries
about: How many tries a request costs.

params:
  fails: 10%
  works: 90%
  retries: 2

regions: {here: {same_zone: {latency: 1ns}}}

components:
  users:
    kind: clients
    arrivals: {poisson: 1000/s}
    timeout: 1000000s
    retry: {backoff: immediate, jitter: none, retries: "{retries}"}
    requests: [{call: api.get, as: request}]
  api:
    kind: service
    on:
      get:
        - branch:
            - {share: "{works}", steps: []}
            - {share: "{fails}", steps: [{fail: overloaded}]}

run: {seed: 1, duration: 10s, warm_up: 1s}

expect:
  - completed(request) > 0    # the run is long enough for these parameters
