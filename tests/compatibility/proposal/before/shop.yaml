# The folder `after` makes this design worse in each way that a line of the stored napkin.accepted names.
napkin: 1
name: Shop
components:
  users: {kind: clients, arrivals: {constant: 20/s}, calls: web.view}
  buyers: {kind: clients, arrivals: {constant: 5/s}, calls: web.buy}
  web: {kind: service, replicas: 2, cores: 1, on: {view: [{work: 2ms}], buy: [{work: 1ms}]}}
run: {seed: 1, duration: 10s}
expect: [p50(view) < 60ms, mean(view) < 80ms]
