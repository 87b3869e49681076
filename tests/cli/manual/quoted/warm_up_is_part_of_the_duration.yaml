# warm_up: "simulated time at the start that is not measured". So 6 s with 60 requests remain.
napkin: 1
name: A warm-up
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: api.get}
  api:
    kind: service
    on:
      get:
        - {work: 1ms}
run: {duration: 10s, warm_up: 4s}
expect: [completed(api) >= 59, completed(api) <= 61]
