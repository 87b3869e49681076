# yaml-language-server: $schema=../../napkin.schema.json
# The texts are written once, and read by their id. That needs no primary: each region has one copy,
# and a write or a read needs two of the three. Any two quorums share a copy, so a read finds each
# acknowledged text, also while a region is dead.
napkin: 1
name: Quorum store

params: {servers: 1}

components:
  texts:
    kind: key_value
    regions: {east: "{2 * servers}", west: "{2 * servers}", south: "{2 * servers}"}
    copies: {east: 1, west: 1, south: 1}
    r: 2
    w: 2
    rows: 0
    values: true
