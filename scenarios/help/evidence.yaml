# yaml-language-server: $schema=../napkin.schema.json
napkin: 1
name: Example of evidence
about: napkin plan first checks the model against these invented measurements.
params: {load: 50/s}
components:
  users: {kind: clients, arrivals: {poisson: "{load}"}, calls: web.buy}
  web: {kind: service, cores: 2, on: {buy: [{work: 10ms}]}}
run: {seed: 1, duration: 60s, warm_up: 2s}
expect:
  - p90(buy) < 50ms
evidence:
  tests:
    - {load: 50/s, p50: 10ms, p99: 18ms, errors: 0%}
    - {load: 150/s, p50: 15ms, p99: 48ms, errors: 0%}
