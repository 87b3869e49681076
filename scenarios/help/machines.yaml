# yaml-language-server: $schema=../napkin.schema.json
napkin: 1
name: Example of machines
about: A service and its database share a machine, which dies for a second.
machines:
  box: {type: m7i.xlarge, flush: 1ms}
components:
  users: {kind: clients, arrivals: {poisson: 300/s}, calls: web.view}
  web:
    kind: service
    machine: box
    on: {view: [{work: 2ms}, {call: rows.read}]}
  rows: {kind: sql, machine: box, cores: 2, read: {exponential: 3ms}}
run: {seed: 1, duration: 12s}
timeline:
  - {at: 8s, kill: box, for: 1s}
expect:
  - utilisation(box, before 8s) < 70%
  - p99(view, before 8s) < 50ms
