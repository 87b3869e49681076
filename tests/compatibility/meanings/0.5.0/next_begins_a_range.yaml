# next of tickets: "returns a new id, or the first id of a new range".
# range: "ids that a caller gets at once, and then gives out itself".
napkin: 1
name: An import takes three ids at once
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: api.get}
  api:
    kind: service
    on:
      get:
        - {call: ids.next, as: first}
        - {call: orders.add, key: first}
        - {call: orders.add, key: first + 1}
        - {call: orders.add, key: first + 2}
  ids: {kind: tickets, range: 3}
  orders: {kind: journal}
run: {duration: 10s}
expect: [booked_twice(orders) == 0, bookings(orders) >= 297, completed(ids) >= 99]
