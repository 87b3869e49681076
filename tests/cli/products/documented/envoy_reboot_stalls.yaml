# After github.com/envoyproxy/envoy/issues/39737.
# The host closes its connections and then is silent, so it has no active request, and gets
# all new ones. They wait for 5 s. The 100 users send 980 requests a second before, and again when three checks of
# 7 s and the last connections have failed.
napkin: 1
name: A rebooting host attracts all requests
components:
  load: {kind: clients, population: 100, think_time: 1ms, calls: front.get, timeout: 30s}
  front:
    kind: balancer
    like: envoy
    to: [web.get]
    balance: least_request
    check: {every: 4s, timeout: 3s, failures: 3, successes: 2, fail_open_below: 0%}
  web: {kind: service, replicas: 3, on: {get: [{work: 1ms}, {wait: {exponential: 100ms}}]}}
run: {seed: 1, duration: 60s}
timeline: [{at: 20s, kill: "web[0]"}, {at: 20001ms, isolate: "web[0]"}]
expect: ["rate(get, 21s..24s) < 20/s", "rate(get, 50s..60s) > 900/s"]
