# Wrong: the bank takes the second payment of a buyer for a repeat of the first.
napkin: 1
answers: payments
name: buyer_as_key

entry: front
components:
  front: {kind: balancer, replicas: 2, cores: 1, to: [shop.pay, shop.balance]}
  shop:
    kind: service
    replicas: 5
    on:
      pay:
        - {call: bank.charge, key: user, on: {conflict: [{return: conflict}]}}
        - {call: books.post, key: value, changes: [{key: 0, add: -1}, {key: key, add: 1}]}
      balance: [{call: books.balance, as: paid}, {return: ok, value: paid}]
  books: {kind: ledger, replicas: 3, replication: raft, cores: 2}
