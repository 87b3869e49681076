# yaml-language-server: $schema=../../napkin.schema.json
# Requests arrive in batches.
# A model for your own parameters. ../tables/batch.yaml compares it with theory.
napkin: 1
name: Batches
about: Each arrival brings a number of requests at once.

params:
  batches: {poisson: 160/s}
  size: 5
  service: {exponential: 1ms}

regions: {here: {same_zone: {latency: 1ns}}}

components:
  users: {kind: clients, arrivals: "{batches}", calls: splitter.batch, timeout: 1000000s}
  splitter:
    kind: service
    cores: 1
    on: {batch: [{repeat: "{size}", steps: [{publish: server.serve}]}]}
  server: {kind: station, service: "{service}", record_wait_as: wait}

run: {seed: 1, duration: 10s, warm_up: 1s}

expect:
  - completed(batch) > 0      # the run is long enough for these parameters
