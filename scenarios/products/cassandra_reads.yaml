# yaml-language-server: $schema=../napkin.schema.json
napkin: 1
name: Cassandra, reads at consistency ONE
about: >-
  Cassandra reads as many copies as the consistency level needs. Each of three nodes serves a third
  of 900 reads of 1 ms, which is 30% of a core. The objective is documented behaviour, not a
  measurement.
components:
  users: {kind: clients, arrivals: {poisson: 900/s}, calls: store.get}
  store: {kind: key_value, like: cassandra, nodes: 3, n: 3, r: 1, w: 1, cores: 1, read: 1ms}
run: {seed: 1, duration: 20s}
expect:
  - utilisation(store) < 40%
