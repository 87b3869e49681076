# Changes to scenarios/questions/payments/real.yaml.
- about: Without books, the balance is the length of a list
  round: years
  verdict: missed
  says: No store keeps a record
  hint: short lists forget
  change:
    components:
      shop:
        on:
          settle: [&again {call: bank.charge, key: value, on: {conflict: [{return: ok}]}}, {call: paid.add}]
          balance: [{call: paid.newest, as: all}, {return: ok, value: all.count}]
      books: null
      paid: {kind: lists, length: 5000, shards: 6, replicas: 2, replication: semi_sync}
- about: A counter credits a repeated payment twice
  round: bad_network
  verdict: missed
  says: balance
  hint: a counter does not
  change:
    components:
      shop: {on: {settle: [*again, {call: books.add}], balance: [{call: books.read, as: paid}, {return: ok, value: paid}]}}
      books: {kind: counters, cores: 16}
- about: With a new key for each attempt, the bank charges twice
  round: bad_network
  verdict: missed
  says: charged_once
  hint: bank.charge with a random key
  change:
    components:
      pending: null
      shop:
        on:
          settle: null
          pay:
            - {call: bank.charge, key: {uniform: {low: 1, high: 1T}}, on: {conflict: [{return: conflict}]}}
            - &post {call: books.post, key: value, changes: [{key: 0, add: -1}, {key: key, add: 1}]}
- about: With asynchronous copies
  round: parts
  verdict: missed
  says: books
  hint: before a second server has it
  change: {components: {books: {replication: async, cores: 8}}}
- about: A standby instead of Raft also carries the load
  round: growth
  verdict: met
  says: p99
  change: {components: {books: {replicas: 2, replication: semi_sync}}}
- about: Charges and books, without a record before the charge
  corrected: true
  round: no_return
  verdict: missed
  search: false
  says: never got the payment
  hint: record from before the charge
  change:
    components:
      pending: null
      shop: {on: {settle: null, pay: [&charge {call: bank.charge, key: value, on: {conflict: [{return: conflict}]}}, *post]}}
- about: The queue gets a payment only after its charge
  round: no_return
  verdict: missed
  search: false
  says: never got the payment
  hint: record from before the charge
  change: {components: {shop: {on: {pay: [*charge, {call: pending.publish}], settle: [*post]}}}}
- about: Credits a payment whose buyer has left, without asking the bank
  round: away
  verdict: missed
  search: false
  says: at most
  hint: only after the ok
  change:
    components:
      shop: {on: {settle: [{branch: [{when: user == 1G, steps: [{return: ok}]}, {steps: []}]}, *post]}}
- about: The reminder of an unfinished payment gives up
  round: away
  verdict: missed
  search: false
  says: charges_booked
  hint: gives a message for shop.settle up
  change:
    components:
      shop: {on: {pay: [{call: pending.publish}, *charge, *post]}}
      pending: {consumers: [{call: shop.settle, workers: 600, in_order: false}]}
- about: Confirms a declined card
  round: answers
  verdict: missed
  search: false
  says: wrong answers
  hint: conflict
  change: {components: {shop: {on: {pay: [{call: pending.publish}, {call: bank.charge, key: value, on: {conflict: []}}]}}}}
- about: Books each payment three seconds later
  round: answers
  verdict: missed
  search: false
  says: balances_right
  hint: within 2 s
  change:
    components:
      shop: {on: {settle: [{wait: 3s}, *again, *post]}}
      pending: {consumers: [{call: shop.settle, workers: 6000, in_order: false, attempts: 4000, timeout: 5s}]}
- about: A balance adds up 20 accounts, one after another
  round: day
  verdict: missed
  search: false
  says: p99.balance
  hint: calls in a row
  change: {components: {shop: {on: {balance: [{for_each: 20, steps: [{call: books.balance, key: key + 1000 * item}]}]}}}}
- about: The textbook's design, with a table of the payments and their states, and a queue of reminders
  round: all
  verdict: met
  change:
    components:
      orders: {kind: sql, shards: 6, replicas: 2, replication: semi_sync, cores: 4}
      pending: {consumers: [{call: shop.settle, workers: 5000, in_order: false, attempts: 4000, timeout: 3s}]}
      shop:
        replicas: 6
        on:
          pay:
            - {call: orders.write, key: value, value: 1}
            - {call: pending.publish}
            - *charge
            - *post
            - &done {call: orders.write, key: value, value: 2}
          settle:
            - {wait: 1s}
            - {call: orders.read, key: value, as: state}
            - branch: [{when: state == 2, steps: []}, {steps: [*again, *post, *done]}]
- about: A table of the pending payments, which nobody reads again
  round: no_return
  verdict: missed
  search: false
  says: never got the payment
  hint: worker that comes back to this record
  change:
    components:
      orders: &orders {kind: sql, shards: 3, replicas: 2, replication: semi_sync, cores: 4}
      pending: null
      shop: {on: {settle: null, pay: [&open {call: orders.write, key: value, value: 1}, *charge, *post]}}
- about: The same table, and a queue whose consumer charges and books each payment again
  round: all
  verdict: met
  change:
    components:
      orders: *orders
      books: {replication: semi_sync, cores: 4}
      shop: {replicas: 6, on: {pay: [*open, {call: pending.publish}, *charge, *post]}}
- about: The largest machines everywhere
  round: budget
  verdict: missed
  search: false
  says: largest item is shop
  hint: bill has these items
  change: {components: {shop: {cores: 16}, pending: {cores: 16}, books: {cores: 16}}}
- {about: Relies on the keys of the bank, round: new_bank, verdict: missed, hint: before it calls the bank, says: charged_once, change: {}}
- about: With idempotency keys, under a name that the question also uses
  round: new_bank
  verdict: met
  says: pay
  change:
    components:
      shop:
        on:
          pay:
            - {call: pending.publish}
            - {call: shop.charge, retry: {retries: 10, base: 50ms, after: [rate_limited]}, on: {conflict: [{return: conflict}]}}
          settle: [{call: shop.charge, on: {conflict: [{return: ok}]}}, *post]
          charge:
            - {call: known.begin, key: value, as: token, on: {rate_limited: [{return: rate_limited}]}}
            - branch: [{when: token == 0, steps: [{return: ok}]}, {steps: []}]
            - call: bank.charge
              key: value
              retry: {retries: 3}
              on: {conflict: [{call: known.abandon, key: value, value: token}, {return: conflict}]}
            - {call: known.complete, key: value, value: token}
      known: {kind: idempotency_keys, cores: 1, shards: 6, replicas: 2, replication: semi_sync}
- {about: Without its balancer, round: all, verdict: met, change: {entry: shop, components: {front: null}}}
- about: Two cores for all requests
  round: peak
  verdict: missed
  search: false
  says: shop.cores would be
  hint: shop.cores needs
  change: {components: {shop: {replicas: 2, cores: 1}}}
- about: Books no payment
  corrected: true
  round: answers
  verdict: missed
  says: balances_right.* at least
  hint: ""
  search: false
  change: {components: {shop: {on: {settle: []}}}}
- about: Charges no card
  round: answers
  verdict: missed
  says: charged_once.* but not shown
  hint: ""
  search: false
  change:
    components: {shop: {on: {pay: [{call: books.post, key: value, changes: [{key: 0, add: -1}, {key: key, add: 1}]}]}}}
