# Seed 820000705 of key_value.yaml: failed(get, after 9000ms) == 0. After each timeout, the control group paused for another second, while two nodes stayed out.
napkin: 1
name: "A key-value store under random faults"
about: "Keys are read, written, and changed by clients who have read them. `napkin swarm` adds faults, and draws the number of nodes, the quorums, and time stamps or vector clocks."
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, requests: [{call: store.get, share: 50%}, {call: store.put, share: 20%}, {call: api.change, share: 30%}], timeout: 300ms, users: 5k}
  api: {kind: service, on: {change: [{call: store.get, as: old}, {call: store.put, value: old}]}}
  store: {kind: key_value, rows: 1, nodes: 7, r: local, w: 3, compare_every: 100ms, dead_after: 500ms, read_from: quorum}
run: {seed: 820000705, duration: 10s}
timeline:
  - {at: 1s, for: 1ms, kill: "store", power_fails: true}
  - {at: 1.5s, for: 1ms, kill: "store", power_fails: true}
  - {at: 1.62s, for: 1ms, kill: "store", power_fails: true}
  - {at: 2.18s, add: {to: "store", nodes: 1}}
  - {at: 2.681s, for: 1ms, isolate: "store[6]"}
  - {at: 2.84s, for: 1s, degrade: ["store[0]"], loss: 10%}
  - {at: 3.6s, for: 100ms, partition: ["store.control[2]", "store[4]"]}
  - {at: 4s, for: 500ms, kill: "store[5]"}
  - {at: 5s, for: 1s, kill: "store[5]", power_fails: true}
expect:
  - "failed(get, after 9000ms) == 0"
