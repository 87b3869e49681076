# napkin help steps, return: "end the request with this reply".
# CHANGELOG.md: "`return` in a loop with `at_once` ends the whole request, and no longer only one of its parallel parts."
# So all of about 20 requests succeed, and none of them reaches the step after the loop.
napkin: 1
name: A return in one of three parallel parts
components:
  users: {kind: clients, arrivals: {constant: 2/s}, calls: api.get}
  api:
    kind: service
    on:
      get:
        - for_each: 3
          at_once: 3
          steps:
            - {wait: 10ms}
            - {branch: [{when: item == 1, steps: [{return: ok}]}, {steps: []}]}
        - {call: later.note}
  later: {kind: service, on: {note: [{work: 1ms}]}}
run: {duration: 10s}
expect: [completed(get) >= 18, failed(get) == 0, completed(later) == 0]
