# docs/models/network.md: "A server's card receives at the same `bandwidth`, which all senders share".
# Two servers send 250 kB each at the same time. At 10 Mbps, the last byte arrives after 400 ms.
napkin: 1
name: Two uploads through one card
components:
  users: {kind: clients, arrivals: {constant: 1/s}, calls: api.put, timeout: 5s}
  api: {kind: service, on: {put: [{parallel: [{call: left.put, timeout: 5s}, {call: right.put, timeout: 5s}]}]}}
  left: {kind: service, bandwidth: 10Gbps, on: {put: [{call: store.put, bytes: 250kB, timeout: 5s}]}}
  right: {kind: service, bandwidth: 10Gbps, on: {put: [{call: store.put, bytes: 250kB, timeout: 5s}]}}
  store: {kind: service, bandwidth: 10Mbps, on: {put: [{work: 1ms}]}}
run: {duration: 20s}
expect: [failed(put) == 0, min(put) >= 395ms, max(put) <= 480ms]
