# tickets with a range: "Each call returns one id, so your steps need no logic for ranges."
# So 100 requests fetch ten ranges.
napkin: 1
name: Three keys from one id
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: api.get}
  api:
    kind: service
    on:
      get:
        - {call: ids.next, as: id}
        - {call: orders.add, key: id}
        - {call: orders.add, key: id + 1M}
        - {call: orders.add, key: id * 2 + 2M}
  ids: {kind: tickets, range: 10}
  orders: {kind: journal}
run: {duration: 10s}
expect: [booked_twice(orders) == 0, bookings(orders) >= 297, completed(ids) >= 10, completed(ids) <= 11]
