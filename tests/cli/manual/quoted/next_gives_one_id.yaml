# tickets with a range: "Each call returns one id, so your steps need no logic for ranges."
# So 100 requests fetch ten ranges.
napkin: 1
name: One id for each order
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: api.get}
  api:
    kind: service
    on:
      get:
        - {call: ids.next, as: id}
        - {call: orders.add, key: id}
  ids: {kind: tickets, range: 10}
  orders: {kind: journal}
run: {duration: 10s}
expect: [booked_twice(orders) == 0, bookings(orders) >= 99, completed(ids) >= 10, completed(ids) <= 11]
