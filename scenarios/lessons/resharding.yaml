# yaml-language-server: $schema=../napkin.schema.json
# Lesson: napkin learn resharding
napkin: 1
lesson: resharding
name: Resharding
about: Nine servers share the carts of a shop; a tenth server joins after 10 seconds.

params: {shard_by: modulo}

components:
  buyers: {kind: clients, arrivals: {poisson: 4k/s}, calls: carts.put, users: 10k}
  carts: {kind: key_value, nodes: 9, rows: 0, n: 1, r: 1, w: 1, shard_by: "{shard_by}"}

run: {seed: 1, duration: 20s}

timeline:
  - {at: 10s, add: {to: carts, nodes: 1}}

expect:
  - moved(carts) < 2k
