--- # credits through a queue, in a set for each seller: passes
components:
  books: {kind: sorted_sets, replicas: 2, replication: semi_sync, fail_over_after: 2s, acknowledge_timeout: 5s, cores: 1}
  paid:
    {kind: queue, brokers: 3, replicas: 3, cores: 1, fail_over_after: 2s,
     consumers: [{call: books.add, workers: 16, in_order: false, attempts: 50, retry_delay: 200ms}]}
  shop:
    on:
      pay: [{call: bank.charge, key: value, on: {conflict: [{return: conflict}]}}, {call: paid.publish}]
      balance: [{call: books.top, as: all}, {return: ok, value: all.count}]
--- # stores nothing: loses answers: balances_right.* at least
components: {shop: {on: {pay: [{call: bank.charge, key: value, on: {conflict: [{return: conflict}]}}]}}}
--- # one server: loses parts: Loss of books
components: {books: {replicas: 1, replication: async}}
--- # loses acknowledged writes: loses parts: Loss of books.* at least.* and then lost
components: {books: {replication: async}}
--- # too expensive: loses budget: largest item is books
components: {books: {cores: 8}}
--- # counts each attempt: loses parts: balances_right.* at most
components:
  books: {kind: counters, replicas: 2, replication: semi_sync, cores: 1}
  shop:
    on:
      pay: [{call: bank.charge, key: value, on: {conflict: [{return: conflict}]}}, {call: books.add}]
      balance: [{call: books.read, as: paid}, {return: ok, value: paid}]
--- # gives the bank a new key in each attempt: loses parts: charged_once.* shown again
components:
  shop:
    on:
      pay:
        - {call: bank.charge, key: {uniform: {low: 0, high: 1T}}, on: {conflict: [{return: conflict}]}}
        - {call: books.post, key: value, changes: [{key: 0, add: -1}, {key: key, add: 1}]}
--- # confirms declined cards: loses answers: none_declined
components:
  shop:
    on:
      pay:
        - {call: bank.charge, key: value, on: {conflict: []}}
        - {call: books.post, key: value, changes: [{key: 0, add: -1}, {key: key, add: 1}]}
--- # charges nothing: loses answers: charged_once.* but not shown
components: {shop: {on: {pay: [{call: books.post, key: value, changes: [{key: 0, add: -1}, {key: key, add: 1}]}]}}}
