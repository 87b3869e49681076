# yaml-language-server: $schema=../napkin.schema.json
# Retries hide the failure of one of four servers. A server dies at 5s and another at 12s. Its
# requests are reset and retried on other servers. A budget limits retries to 20% of first attempts,
# so that they cannot overload the rest. To see the effect of retries:
#   napkin run scenarios/resilience/retry.yaml --set 'components.users.retry.retries=0'
napkin: 1
name: Retries with a budget
about: Servers die; requests are retried on other servers, within a budget.

components:
  users:
    kind: clients
    arrivals: {poisson: 600/s}
    calls: api.get
    timeout: 200ms                  # of one attempt
    deadline: 1s                    # of all attempts together
    retry:                          # all calls share the budget, as behind a gateway
      {backoff: exponential, jitter: full, retries: 3, base: 10ms, cap: 200ms, budget: 20%, budget_scope: component}

  api: {kind: service, replicas: 4, cores: 4, on: {get: [{work: {exponential: 10ms}}]}}

run: {seed: 3, duration: 20s, warm_up: 1s}

timeline:
  - {at: 5s, kill: "api[1]", for: 4s}
  - {at: 12s, kill: "api[2]", for: 4s, power_fails: true}   # no resets, so callers must wait for the timeout

expect:
  - error_rate(get) < 0.1%
  - error_rate(get, 5s..6s) < 0.1%
  - p99(get, 13s..16s) < 800ms
  - p99(get, 17s..20s) < 100ms
