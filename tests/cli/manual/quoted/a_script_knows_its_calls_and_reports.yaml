# docs/reference/scripts.md: `pick` "returns an item of `servers`, or `false` to fail the call at once as `unavailable`".
# `call.user` and `call.priority` are "those of the request", and `load.served` is "the whole time that this request has spent there".
# "In the kind `limiter`, `request` has the `key`, `user` and `priority`." Its `finished` "learns that an admitted request has ended".
# "The measure `reported(name)` is the mean of the values."
# So the limiter stops key 1, the balancer fails half of the rest, and the other requests spend 50 ms at the server.
napkin: 1
name: Scripts choose by key and priority
components:
  stopped: {kind: clients, arrivals: {constant: 5/s}, key: 1, requests: [{call: gate.get, as: first, priority: 7}]}
  low: {kind: clients, arrivals: {constant: 5/s}, key: 2, requests: [{call: gate.get, as: second, priority: 3}]}
  high: {kind: clients, arrivals: {constant: 5/s}, key: 2, requests: [{call: gate.get, as: third, priority: 7}]}
  gate:
    kind: limiter
    limit: 100
    per: 1s
    to: [front.get]
    algorithm:
      script: |
        function admit(state, now, rule, request) return request.key ~= 1 end
        function finished(state, latency, now, status)
          report("unavailable", status == "unavailable" and 1 or 0)
        end
  front:
    kind: balancer
    to: [web.get]
    balance:
      script: |
        function pick(servers, now, key_hash, call) return call.priority ~= 3 and servers[1] end
        function finished(server, latency, now, status, load)
          if status == "ok" then report("served", load.served) end
        end
  web: {kind: service, replicas: 2, on: {get: [{wait: 50ms}]}}
run: {duration: 10s}
expect:
  - completed(first, 0s..10s) == 0
  - completed(second, 0s..10s) == 0
  - completed(third, 0s..10s) >= 45
  - reported(unavailable, 0s..10s) >= 0.45
  - reported(unavailable, 0s..10s) <= 0.55
  - reported(served, 0s..10s) >= 0.049
  - reported(served, 0s..10s) <= 0.055
