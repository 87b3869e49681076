# yaml-language-server: $schema=../../napkin.schema.json
# One server has two classes of requests, and one class is more urgent.
# A model for your own parameters. ../tables/classes.yaml compares it with theory.
napkin: 1
name: Two classes
about: Urgent requests are served before the others.

params:
  high: {poisson: 300/s}
  low: {poisson: 500/s}
  service: {exponential: 1ms}
  discipline: priority_preemptive

regions: {here: {same_zone: {latency: 1ns}}}

components:
  urgent:
    {kind: clients, arrivals: "{high}", calls: server.high, timeout: 1000000s}
  others:
    {kind: clients, arrivals: "{low}", calls: server.low, timeout: 1000000s}
  server:
    kind: station
    discipline: "{discipline}"
    service: "{service}"
    classes: {high: {priority: 1}, low: {}}

run: {seed: 1, duration: 10s, warm_up: 1s}

expect:
  - completed(high) > 0       # the run is long enough for these parameters
