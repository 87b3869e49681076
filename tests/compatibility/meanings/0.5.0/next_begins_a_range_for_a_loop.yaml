# next of tickets: "returns a new id, or the first id of a new range".
# range: "ids that a caller gets at once, and then gives out itself".
napkin: 1
name: Loops count through a range
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: api.get}
  api:
    kind: service
    on:
      get:
        - {call: ids.next, as: first}
        - {for_each: 3, steps: [{call: orders.add, key: first + 2 * item}]}
        - {call: ids.next, as: second}
        - {set: {id: second}}
        - {repeat: 3, steps: [{call: orders.add, key: id}, {set: {id: id + 2}}]}
  ids: {kind: tickets, range: 3, step: 2}
  orders: {kind: journal}
run: {duration: 10s}
expect: [booked_twice(orders) == 0, bookings(orders) >= 594, completed(ids) >= 198]
