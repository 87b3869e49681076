# first of tickets: "the first id". step: "distance between ids". So two servers never give the same id.
napkin: 1
name: Odd and even ids
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: api.get}
  api:
    kind: service
    on:
      get:
        - {call: odd.next, as: one}
        - {call: even.next, as: other}
        - {call: orders.add, key: one}
        - {call: orders.add, key: other}
  odd: {kind: tickets, first: 1, step: 2}
  even: {kind: tickets, first: 2, step: 2}
  orders: {kind: journal}
run: {duration: 10s}
expect: [booked_twice(orders) == 0, bookings(orders) >= 198]
