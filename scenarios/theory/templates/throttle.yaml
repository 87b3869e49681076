# yaml-language-server: $schema=../../napkin.schema.json
# Clients drop requests while the backend rejects many (Google, "Site Reliability Engineering", chapter 21).
# The backend accepts 1,000 requests a second.
# A model for your own parameters. ../tables/throttle.yaml compares it with theory.
napkin: 1
name: Client-side throttling
about: How much of an overload still reaches the backend.

params:
  offered: {poisson: 2000/s}
  k: 2

regions: {here: {same_zone: {latency: 1ns}}}

components:
  users:
    kind: clients
    arrivals: "{offered}"
    throttle: {k: "{k}", window: 10s}
    requests: [{call: backend.pass, as: request}]
  backend: {kind: limiter, limit: 1000, per: 1s, burst: 10, cores: 1000}

run: {seed: 1, duration: 60s, warm_up: 30s}

expect:
  - completed(request) > 0    # the run is long enough for these parameters
