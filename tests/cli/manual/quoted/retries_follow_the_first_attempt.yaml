# retries: "attempts after the first one". So 100 requests make 300 attempts.
napkin: 1
name: Two retries
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: api.get}
  api:
    kind: service
    on:
      get:
        - {call: broken.get, retry: {retries: 2, base: 1ms}}
  broken: {kind: service, on: {get: [{fail: unavailable}]}}
run: {duration: 10s}
expect: [arrival_rate(broken) >= 29/s, arrival_rate(broken) <= 31/s]
