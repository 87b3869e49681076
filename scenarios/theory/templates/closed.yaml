# yaml-language-server: $schema=../../napkin.schema.json
# A fixed number of users think, ask and wait for the answer. A request passes the stations in order.
# A model for your own parameters. ../tables/closed.yaml compares it with theory.
napkin: 1
name: Closed network
about: Users who wait for their answers set the pace.

params:
  population: 10
  think: {exponential: 1000ms}
  stations:
    - {call: first.serve, timeout: 1000000s}
    - {call: second.serve, timeout: 1000000s}
    - {call: third.serve, timeout: 1000000s}
  first: {exponential: 5ms}
  second: {exponential: 30ms}
  third: {exponential: 27ms}

regions: {here: {same_zone: {latency: 1ns}}}

components:
  users:
    kind: clients
    population: "{population}"
    think_time: "{think}"
    timeout: 1000000s
    requests: [{call: front.ask, as: request}]
  front: {kind: service, on: {ask: "{stations}"}}
  first: {kind: station, service: "{first}"}
  second: {kind: station, service: "{second}"}
  third: {kind: station, service: "{third}"}

run: {seed: 1, duration: 100s, warm_up: 10s}

expect:
  - completed(request) > 0    # the run is long enough for these parameters
