# deadline: "time limit of all attempts and of the calls that they cause".
# ignore_failure: "continue after a failure".
napkin: 1
name: A deadline ends the retries
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: api.get}
  api:
    kind: service
    on:
      get:
        - {call: slow.get, timeout: 200ms, deadline: 300ms, retry: {retries: 5, base: 1ms}, ignore_failure: true}
  slow: {kind: service, on: {get: [{wait: 500ms}]}}
run: {duration: 10s}
expect: [failed(get) == 0, p50(get) >= 295ms, p50(get) <= 310ms]
