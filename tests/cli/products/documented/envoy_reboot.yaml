# After github.com/envoyproxy/envoy/issues/39737: with least_request, the reboot of one host stops all traffic.
# From the report: the health check and the ejection. The load is invented. choice_count cannot be written.
napkin: 1
name: One of three hosts behind Envoy reboots
components:
  load: {kind: clients, population: 100, think_time: 1ms, calls: front.get, timeout: 30s}
  front:
    kind: balancer
    like: envoy
    to: [web.get]
    balance: least_request
    eject_for: 20s
    eject: {failures: 20, longest: 40s, at_most: 70%, every: 5s}
    check: {every: 4s, timeout: 3s, failures: 3, successes: 2, fail_open_below: 0%}
  web: {kind: service, replicas: 3, on: {get: [{work: 1ms}, {wait: {exponential: 100ms}}]}}
run: {seed: 1, duration: 80s}
timeline: [{at: 20s, kill: "web[0]", power_fails: true, for: 40s}]
expect: ["rate(get, 21s..24s) > 500/s"]
