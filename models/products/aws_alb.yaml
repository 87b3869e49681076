title: AWS Application Load Balancer with instance or IP targets
kind: balancer
about: >-
  Only health checks eject a target, and no request is repeated. If all targets are unhealthy, all of them get requests.
synonyms: [alb]
priced_as: {hour: balancer.hour, unit: balancer.unit, free_between_zones: all}
client: any HTTP client
values:
  - key: timeout
    value: 60s
    setting: idle_timeout.timeout_seconds
    basis: documented
    source: "User Guide for Application Load Balancers, load balancer attributes"
  - key: eject_for
    value: 0s
    basis: assumed
    note: The guide names only health checks as a reason to take a target out of service.
  - key: next_server
    value: false
    basis: assumed
    note: The guide names no retry. A refused connection is HTTP 502.
  - key: client.check.every
    value: 20s
    basis: assumed
    note: >-
      AWS takes a dead node of the balancer out of DNS. Three failed checks stand for that, and for the 60 s in which
      clients keep an answer.
  - key: check.every
    value: 30s
    setting: HealthCheckIntervalSeconds
    basis: documented
    source: "User Guide for Application Load Balancers, Health checks"
  - key: check.timeout
    value: 5s
    setting: HealthCheckTimeoutSeconds
    basis: documented
    source: "User Guide for Application Load Balancers, Health checks"
  - key: check.failures
    value: 2
    setting: UnhealthyThresholdCount
    basis: documented
    source: "User Guide for Application Load Balancers, Health checks"
  - key: check.successes
    value: 5
    setting: HealthyThresholdCount
    basis: documented
    source: "User Guide for Application Load Balancers, Health checks"
  - key: check.fail_open_below
    value: 0.01%
    basis: documented
    source: "User Guide for Application Load Balancers, Health checks"
    note: This share means that no target is healthy. A target group can set a higher one.
  - key: connect_timeout
    value: 10s
    basis: documented
    source: User Guide for Application Load Balancers, Troubleshooting, HTTP 504
  - key: keep_alive
    value: true
    basis: assumed
    note: Connections to the targets stay open.
keeps:
  - keys: [counts_connecting]
    why: napkin assumes that a request counts as load from the choice of its server on.
  - keys: [balance]
    why: The default algorithm of a target group is round robin.
  - keys: [retry, eject, fail_open_below]
    why: No request is repeated, and only checks eject a target.
  - keys: [check.only_connects, check.counted_from, check.waits_a_period]
    why: A check is an HTTP request at a fixed interval, with a timeout of its own.
  - keys: [requests, cancels]
    why: The balancer has no limit of requests. That an attempt outlasts its caller is assumed.
  - keys: [learns_after]
    why: The delay depends on the tool that changes the list of servers.
  - keys: [client, avoided_for]
    why: The callers of a proxy belong to the application. Most HTTP clients try the next address of a name.
gaps:
  - what: >-
      A new target gets requests as soon as it is ready. A real one must first pass a check; learns_after can stand for
      that time.
    when: [added, started, scaled, replaced, rolled_out]
    behind: true
  - what: The balancer does not add nodes of its own when the load grows.
    when: [busy_cores]
  - what: Slow start, which is off by default, is not modelled.
    harmless: It would only spare a new target.
