# yaml-language-server: $schema=../../napkin.schema.json
# A request runs several chains of tasks at once, and ends with the last chain.
# A model for your own parameters. ../tables/parallel.yaml compares it with theory.
napkin: 1
name: Parallel chains
about: The slowest of several chains of tasks.

params:
  before: [{wait: 0ms}]
  chains:
    - {repeat: 2, steps: [{wait: {exponential: 1ms}}]}
    - {repeat: 2, steps: [{wait: {exponential: 1ms}}]}

regions: {here: {same_zone: {latency: 1ns}}}

components:
  users:
    kind: clients
    arrivals: {poisson: 1000/s}
    timeout: 1000000s
    requests: [{call: job.run, as: request}]
  job:
    kind: service
    on: {run: [{repeat: 1, steps: "{before}"}, {parallel: "{chains}"}]}

run: {seed: 1, duration: 10s, warm_up: 1s}

expect:
  - completed(request) > 0    # the run is long enough for these parameters
