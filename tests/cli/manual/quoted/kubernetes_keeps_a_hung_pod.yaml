# napkin help controller, rules: "kubernetes: it [...] replaces a hung pod only if you write replace_after".
# One of two replicas hangs in each service. Only the controller with replace_after has two working ones again.
napkin: 1
name: A hung pod stays
components:
  readers: {kind: clients, arrivals: {constant: 1/s}, calls: kept.get}
  writers: {kind: clients, arrivals: {constant: 1/s}, calls: replaced.put}
  kept: {kind: service, replicas: 2, on: {get: [{work: 1ms}]}}
  replaced: {kind: service, replicas: 2, on: {put: [{work: 1ms}]}}
  keeps: {kind: controller, rules: kubernetes, every: 5s, watch: utilisation(kept), keep: 50%, change: kept.replicas, from: 2, to: 2}
  replaces:
    {kind: controller, rules: kubernetes, every: 5s, watch: utilisation(replaced), keep: 50%, change: replaced.replicas, from: 2, to: 2,
     replace_after: 10s}
run: {duration: 100s}
timeline:
  - {at: 2s, pause: "kept[0]", for: 95s}
  - {at: 2s, pause: "replaced[0]", for: 95s}
expect:
  - instances(kept, 80s..90s) == 1
  - instances(replaced, 80s..90s) == 2
