# yaml-language-server: $schema=../../napkin.schema.json
napkin: 1
answers: payments
name: Reference design

entry: shop
components:
  shop:
    kind: service
    replicas: 3
    cores: 1
    on:
      # Both calls have the number of the payment as their key, so a second attempt changes nothing.
      pay:
        - {call: bank.charge, key: value, on: {conflict: [{return: conflict}]}}
        - {call: books.post, key: value, changes: [{key: 0, add: -1}, {key: key, add: 1}]}
      balance: [{call: books.balance, as: paid}, {return: ok, value: paid}]
  books: {kind: ledger, replicas: 3, replication: raft, fail_over_after: 2s, cores: 1}
