# yaml-language-server: $schema=../../napkin.schema.json
napkin: 1
answers: ids
name: Reference design

entry: front
components:
  front:
    kind: balancer
    replicas: 3
    cores: 1
    client: {check: {every: 1s, failures: 2}}       # the servers of a dead zone refuse nothing, so callers check them
    to: [api.new_id]
  api:                                              # the peak keeps 15 cores busy
    kind: service
    replicas: 6
    client: {check: {every: 1s, failures: 2}}
    holds:
      # An id has the time, the number of the server and a count, so no server asks another one.
      # A server whose clock is set back goes on from its latest id.
      numbers: {kind: snowflake, clock_back: borrow}
    on:
      new_id: [{call: numbers.next, as: id}, {return: ok, value: id}]
