# yaml-language-server: $schema=../napkin.schema.json
# A planned change of the primary. Patroni stops the writes, lets the standby catch up, and promotes
# it. Writes fail until the client has found the new primary, but none is lost.
napkin: 1
name: A planned switchover
about: PostgreSQL with Patroni hands over to its standby, while a client keeps writing.

components:
  users: {kind: clients, arrivals: {constant: 20/s}, calls: rows.write, timeout: 1s}
  rows: {kind: sql, like: patroni}

timeline:
  - {at: 10s, do: rows.switch_over}

run: {seed: 1, duration: 40s}

expect:
  - failed(write) < 100             # the writes of five seconds
  - lost(rows) == 0
