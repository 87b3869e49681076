# next of tickets: "returns a new id, or the first id of a new range".
# range: "ids that a caller gets at once, and then gives out itself".
# These steps also fit the meaning of one id for each call, so they get the upgrade step.
# warns: ids.next returns one id.* step: 3 and no range
napkin: 1
name: A service passes a range on
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: api.get}
  api:
    kind: service
    on:
      get:
        - {call: numbers.take, as: first}
        - {for_each: 3, steps: [{call: orders.add, key: first + item}]}
  numbers: {kind: service, on: {take: [{call: ids.next, as: id}, {return: ok, value: id}]}}
  ids: {kind: tickets, range: 3}
  orders: {kind: journal}
run: {duration: 10s}
expect: [failed(get) == 0]
