title: Envoy with the v3 API
kind: balancer
about: >-
  An HTTP route to one cluster. Retries, outlier detection and health checks are off until they are configured. Write
  eject_for: 30s for outlier detection, and retry or check for the others.
images: [envoy]
values:
  - key: timeout
    value: 15s
    setting: RouteAction.timeout
    basis: documented
    source: "Envoy API, RouteAction"
    note: With per_try_timeout, write that value here, and the timeout of the route in retry.within.
  - key: cancels
    value: true
    basis: documented
    source: "Envoy source, Filter::onDestroy of the router"
  - key: requests
    value: 1024
    setting: max_requests
    basis: documented
    source: "Envoy API, circuit_breaker.proto"
  - key: next_server
    value: false
    setting: retry_policy
    basis: assumed
    note: Without a retry policy, a refused connection is HTTP 503.
  - key: retry?.retries
    value: 1
    setting: num_retries
    basis: documented
    source: "Envoy API, RetryPolicy"
  - key: retry?.to
    value: any
    setting: retry_host_predicate
    basis: assumed
    note: With the predicate previous_hosts, write untried.
  - key: retry?.within
    value: 15s
    setting: RouteAction.timeout
    basis: documented
    source: "Envoy API, RouteAction"
  - key: eject_for
    value: 0s
    setting: base_ejection_time
    basis: documented
    source: "Envoy API, outlier_detection.proto"
    note: With outlier_detection the default is 30s.
  - key: eject.after
    value: [refused, reset, time_out, overloaded, unavailable]
    basis: documented
    source: "Envoy documentation, Outlier detection"
  - key: eject.failures
    value: 5
    setting: consecutive_5xx
    basis: documented
    source: "Envoy API, outlier_detection.proto"
  - key: eject.at_most
    value: 10%
    setting: max_ejection_percent
    basis: documented
    source: "Envoy API, outlier_detection.proto"
    note: One host can always be ejected. Newer versions have the setting always_eject_one_host for this.
  - key: eject.longest
    value: 300s
    setting: max_ejection_time
    basis: documented
    source: "Envoy API, outlier_detection.proto"
  - key: eject.every
    value: 10s
    setting: interval
    basis: documented
    source: "Envoy API, outlier_detection.proto"
  - key: check?.fail_open_below
    value: 50%
    setting: healthy_panic_threshold
    basis: documented
    source: "Envoy documentation, Panic threshold"
gaps:
  - what: A request to an unreachable host waits for timeout, unless the scenario has connect_timeout.
    when: [isolate, partition]
    behind: true
  - what: The panic threshold acts only with check. A successful check does not end an ejection by outlier detection.
  - what: Ejection by success rate, the limit max_retries, retry budgets and the back-off of retries are not modelled.
