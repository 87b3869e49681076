# yaml-language-server: $schema=../../napkin.schema.json
napkin: 1
answers: payments
name: Reference design

entry: front
components:
  front:
    kind: balancer
    replicas: 2
    cores: 1
    client: {check: {every: 1s, failures: 2}}       # the servers of a dead zone refuse nothing, so callers check them
    to: [shop.pay, shop.balance]
  shop:                                             # after the growth, the requests need 14 cores
    kind: service
    replicas: 5
    client: {check: {every: 1s, failures: 2}}
    on:
      # The payment is on record before the bank hears of it, so it ends in the books even if its buyer leaves.
      pay:
        - {call: pending.publish}
        - {call: bank.charge, key: value, on: {conflict: [{return: conflict}]}}
      # Both calls have the number of the payment as their key, so a second attempt changes nothing.
      settle:
        - call: bank.charge
          key: value
          timeout: 250ms                            # a lost message must not use up the 2 s of the balance
          retry: {retries: 6, base: 10ms, cap: 10ms, after: [time_out]}
          on: {conflict: [{return: ok}]}
        - {call: books.post, key: value, changes: [{key: 0, add: -1}, {key: key, add: 1}]}
      balance: [{call: books.balance, as: paid}, {return: ok, value: paid}]
  pending:
    kind: queue
    brokers: 3
    replicas: 3
    cores: 2
    consumers:                                      # 350 payments wait for the bank; the attempts outlast an outage
      - {call: shop.settle, workers: 600, in_order: false, timeout: 2s, attempts: 4000}
  # A majority has each booking before it leaves the queue. The 3.65 TB of a year fit on one disk.
  books: {kind: ledger, replicas: 3, replication: raft, cores: 2}
