# napkin help timeline, fail: "servers of a service that answer each request at once with an error".
# status: "callers see 429 as rate_limited, and the others as unavailable".
# Ten requests a second meet 429 for 2 s, and 503 for 3 s. None of them waits for the 500 ms of the steps.
napkin: 1
name: Two HTTP errors
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: api.get, timeout: 2s}
  api:
    kind: service
    on:
      get:
        - call: web.get
          timeout: 1s
          on: {rate_limited: [{call: limited.note}], unavailable: [{call: broken.note}]}
  web: {kind: service, on: {get: [{wait: 500ms}]}}
  limited: {kind: service, on: {note: [{work: 1ms}]}}
  broken: {kind: service, on: {note: [{work: 1ms}]}}
run: {duration: 12s}
timeline:
  - {at: 2050ms, fail: web, status: 429, for: 2s}
  - {at: 6050ms, fail: web, status: 503, for: 3s}
expect:
  - completed(limited) >= 19
  - completed(limited) <= 21
  - completed(broken) >= 29
  - completed(broken) <= 31
  - max(get, 7s..9s) < 250ms
