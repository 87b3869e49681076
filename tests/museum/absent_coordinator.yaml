# Seed 816000250 of key_value.yaml: failed(change, after 9000ms) == 0. A node that a change has left out fails the requests for its keys.
napkin: 1
name: "A key-value store under random faults"
components:
  users: {kind: clients, arrivals: {poisson: 3/s}, requests: [{call: store.get, share: 50%}, {call: store.put, share: 20%}, {call: api.change, share: 30%}], timeout: 300ms, users: 10}
  api: {kind: service, on: {change: [{call: store.get, as: old}, {call: store.put, value: old}]}}
  store: {kind: key_value, rows: 1, nodes: 7, dead_after: 500ms}
run: {seed: 816000250, duration: 10s}
timeline:
  - {at: 500ms, for: 1ms, kill: "store.control[2]"}
  - {at: 1s, for: 1s, kill: "store", power_fails: true}
  - {at: 1.2s, add: {to: "store", nodes: 1}}
  - {at: 3.1s, for: 700ms, isolate: "store[0]"}
  - {at: 3.8s, for: 500ms, kill: "store.control[2]"}
  - {at: 4s, for: 400ms, kill: "store.control[0]", power_fails: true}
  - {at: 4.3s, for: 10ms, kill: "store[6]"}
  - {at: 4.5s, for: 1ms, kill: "store.control.leader", power_fails: true}
  - {at: 5s, for: 500ms, kill: "store", power_fails: true}
expect:
  - "failed(change, after 9000ms) == 0"
