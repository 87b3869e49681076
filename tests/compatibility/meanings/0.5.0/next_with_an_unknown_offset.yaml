# next of tickets: "returns a new id, or the first id of a new range".
# range: "ids that a caller gets at once, and then gives out itself".
# These steps also fit the meaning of one id for each call, so they get the upgrade step.
# warns: ids.next returns one id.* step: 20 and no range
napkin: 1
name: A variable chooses the id in a range
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: api.get}
  api:
    kind: service
    on:
      get:
        - {call: ids.next, as: first}
        - {set: {place: {uniform: {low: 0, high: 9}}}}
        - {call: orders.add, key: first + 2 * place}
  ids: {kind: tickets, range: 10, step: 2}
  orders: {kind: journal}
run: {duration: 10s}
expect: [failed(get) == 0]
