# queue: "tasks that may wait for a core; further ones are rejected". Of five tasks, one runs and two wait.
napkin: 1
name: A short queue
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: api.get}
  api:
    kind: service
    on:
      get:
        - {for_each: 5, at_once: 5, steps: [{call: small.get, ignore_failure: true}]}
  small: {kind: service, cores: 1, queue: 2, on: {get: [{work: 10ms}]}}
run: {duration: 10s}
expect: [utilisation(small) >= 28%, utilisation(small) <= 32%]
