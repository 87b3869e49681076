# Seed 816002143 of key_value_regions.yaml: lost(store) == 0. A paused leader replaces the reported ring by an older one.
napkin: 1
name: "A key-value store over two regions under random faults"
regions: {east: {}, west: {}}
links: [{between: [east, west], latency: 20ms}]
components:
  users: {kind: clients, regions: [east, west], arrivals: {poisson: 3/s}, requests: [{call: store.get, share: 60%}, {call: store.put, share: 40%}], timeout: 300ms}
  store: {kind: key_value, regions: [east, west], rows: 1, n: 2, shard_by: jump}
run: {seed: 816002143, duration: 6000ms}
timeline:
  - {at: 4s, add: {to: "store", nodes: 1}}
  - {at: 5s, for: 925ms, pause: "store.control.leader"}
expect:
  - "lost(store) == 0"
