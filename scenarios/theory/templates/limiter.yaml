# yaml-language-server: $schema=../../napkin.schema.json
# Requests reach a rate limiter at random, or in bursts.
# A model for your own parameters. ../tables/limiter.yaml compares it with theory.
napkin: 1
name: Rate limiter
about: How much a limiter turns away.

params:
  arrivals: {poisson: 900/s}
  algorithm: token_bucket
  limit: 1
  per: 1ms
  burst: 5
  refill: steady

regions: {here: {same_zone: {latency: 1ns}}}

components:
  users:
    kind: clients
    arrivals: "{arrivals}"
    requests: [{call: limiter.pass, as: request}]
  limiter:
    kind: limiter
    algorithm: "{algorithm}"
    limit: "{limit}"
    per: "{per}"
    burst: "{burst}"
    refill: "{refill}"

run: {seed: 1, duration: 10s, warm_up: 1s}

expect:
  - completed(request) > 0    # the run is long enough for these parameters
