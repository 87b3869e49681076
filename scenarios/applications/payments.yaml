# yaml-language-server: $schema=../napkin.schema.json
# The provider has charged a customer, but its answer is lost. May the shop try again?
#
#   buyer -> shop -> states       the payment: started, authorized, captured, cleared, funded
#                 -> provider     charges the credit card; the idempotency key is the number of the payment
#                 -> sales        a log, from which the dashboard adds up the sales of each seller
#                 -> books        double entry: minus for the provider (account 0), plus for the seller (1 to 10)
#   provider -> webhooks -> shop  each later state of the payment, at least once and in any order
#
# The provider remembers the keys. It charges each key once, and answers a known key with ok.
#
# Estimate: the network to the provider loses 5% of all messages. Of 100 payments a second, 5 lose their
# answer. Without keys, all of them would be charged twice: 100 in 20 seconds.
#
# The network to the log loses 1%. The log has no such keys, so it gets about 20 sales twice. The dashboard skips them.
#
#   10 s   one of three shop servers crashes. Some of its buyers were charged, but are not in the books.
#   15 s   the dashboard crashes, and reads the log again from the start
#   24 s   the shop reconciles the provider's charges with its books, and adds the missing payments
#   26 s   the shop pays each seller's balance out
#   30 s   an auditor compares charges, books, states, dashboard and transfers
#
# Source: rule of thumb.
napkin: 1
name: Payments
about: Answers of the provider are lost, and the shop tries again. No buyer is charged twice.

params:
  retry: {retries: 20, cap: 500ms}
  later: [{fail: unavailable}]                      # the provider sends the webhook again

regions: {city: {}, bank: {}}
links: [{between: [city, bank], latency: 5ms}]

components:
  buyers:
    kind: clients
    arrivals: {poisson: 100/s, spikes: [{at: 20s, for: 20s, times: 0}]}         # the shop closes at 20 s
    calls: shop.pay
    key: {uniform: {low: 1, high: 11}}                                          # the seller
    timeout: 20s
  accountant: {kind: clients, arrivals: {every: 24s}, calls: shop.reconcile, timeout: 20s}
  treasurer: {kind: clients, arrivals: {every: 26s}, calls: shop.pay_out, timeout: 20s}
  follower: {kind: clients, population: 1, think_time: 500ms, calls: dashboard.follow, timeout: 20s}

  shop:
    kind: service
    replicas: 3
    on:
      pay:                                          # the value is the number of the payment
        - {set: {amount: {uniform: {low: 1, high: 100}}}}
        - {call: states.start, key: value, value: amount, user: key}
        - {call: provider.charge, key: value, value: amount, timeout: 500ms, retry: "{retry}"}
        - {call: shop.book, key: value}
      book:
        - {call: states.read, as: payment}
        - {call: sales.add, value: payment, timeout: 100ms, retry: "{retry}"}
        - {call: books.post, changes: [{key: 0, add: 0 - payment}, {key: payment.version, add: payment}]}
      webhook:
        - branch:
            - {when: value == 0, steps: [{call: states.authorize, not_found: "{later}"}]}
            - {when: value == 1, steps: [{call: states.capture, not_found: "{later}"}]}
            - {when: value == 2, steps: [{call: states.clear, not_found: "{later}"}]}
            - {steps: [{call: states.fund, not_found: "{later}"}]}
      reconcile:
        - {call: books.entries, key: 0, as: entries}
        - {call: charges.reconcile, value: entries, as: missing, timeout: 200ms, retry: "{retry}"}
        - {for_each_of: missing, at_once: 100, steps: [{call: shop.repair, key: item}]}
      repair: [{call: shop.book}]
      pay_out:                                      # account 11 has what was paid out
        - for_each: 10
          at_once: 10
          steps:
            - {call: books.balance, key: item + 1, as: owed}
            - {call: books.post, key: item + 1, changes: [{key: item + 1, add: 0 - owed}, {key: 11, add: owed}]}
            - {call: provider.transfer, key: item + 1, value: owed, timeout: 200ms, retry: "{retry}"}
  states: {kind: payments}
  books: {kind: ledger}
  sales: {kind: journal}

  dashboard:
    kind: service
    holds: {position: {kind: counters}, counted: {kind: members}, totals: {kind: counters, by: value}}
    on:
      follow:
        - {call: position.read, key: 0, as: done}
        - {call: sales.since, value: done, as: new, timeout: 100ms, retry: "{retry}"}
        - for_each_of: new
          steps:
            - {call: states.read, key: item, as: payment}
            - {call: counted.add, key: item, as: is_new}                        # the log may have a sale twice
            - branch: [{when: is_new == 1, steps: [{call: totals.add, key: payment.version, value: payment}]}, {steps: []}]
            - {call: position.add, key: 0}
      total: [{call: totals.read, as: total}, {return: ok, value: total}]

  provider:
    kind: service
    region: bank
    holds: {keys: {kind: idempotency_keys}}
    on:
      charge:
        - {call: keys.begin, as: token}
        - branch: [{when: token == 0, steps: [{return: ok}]}, {steps: []}]
        - {call: charges.add}
        - {wait: 100ms}
        - {for_each: 4, steps: [{call: webhooks.publish, value: item}]}
        - {call: keys.complete, value: token}
      transfer:
        - {call: keys.begin, as: token}
        - branch: [{when: token == 0, steps: [{return: ok}]}, {steps: []}]
        - {call: transfers.add}
        - {call: keys.complete, value: token}
  webhooks:
    kind: queue
    region: bank
    consumers: [{call: shop.webhook, workers: 200, in_order: false, timeout: 200ms, retry_delay: 200ms, attempts: 50}]
  charges: {kind: journal, region: bank, grace: 1s}
  transfers: {kind: journal, region: bank}

  auditor: {kind: clients, belongs_to: test, arrivals: {every: 30s}, calls: audit.all, timeout: 5s}
  audit:
    kind: service
    belongs_to: test
    on:
      all: [{publish: audit.books}, {publish: audit.states}, {for_each: 10, steps: [{publish: audit.seller, key: item + 1}]}]
      books:
        - {call: books.entries, key: 0, as: entries}
        - {call: charges.reconcile, value: entries, timeout: 100ms, retry: "{retry}"}
      states:                                       # 4 is "funded"
        - {call: charges.since, value: 0, as: charged, timeout: 100ms, retry: "{retry}"}
        - {call: states.state, keys: charged, as: sum}
        - branch: [{when: sum != 4 * charged.count, steps: [{fail: unavailable}]}, {steps: []}]
      seller:
        - {call: dashboard.total, as: shown}
        - {call: transfers.read, as: paid, timeout: 100ms, retry: "{retry}"}
        - {call: books.balance, as: left}
        - branch: [{when: shown != paid or paid == 0 or left > 0, steps: [{fail: unavailable}]}, {steps: []}]

run: {seed: 1, duration: 34s}

timeline:
  - {at: 0s, degrade: [city, bank], loss: 5%}
  - {at: 10s, kill: "shop[1]", for: 5s}
  - {at: 15s, kill: dashboard, for: 1s}
  - {at: 0s, degrade: [sales], loss: 1%}

expect:                                             # after these faults; a crash of the provider would lose its keys
  - booked_twice(charges, before 33s) == 0
  - booked_twice(transfers, before 33s) == 0
  - completed(audit.books) == 1
  - differences(charges, before 33s) == 0           # each charge is in the books, with its amount
  - completed(audit.states) == 1                    # each charged payment is funded
  - completed(audit.seller) == 10                   # each seller got what the dashboard shows
  - rate(books.post, before 20s) > 50/s             # payments are booked at once, not only by the reconciliation

claims:
  - {says: reconciliation finds and repairs payments that are not in the books, from: rule of thumb,
     measure: completed(shop.repair), is: at_least, value: 1}
  - {says: retries write some sales to the log twice, from: our estimate,
     measure: "booked_twice(sales, before 33s)", is: at_least, value: 1}

fails_without:
  the ledger entry: ['components.shop.on.book[2]={wait: 0s}']
  idempotency keys: ['components.provider.on.charge[1]={wait: 0s}']
  reconciliation: [components.accountant.arrivals.every=1h]
  repeating early webhooks: ['params.later=[{return: ok}]']
  the pay-out: [components.treasurer.arrivals.every=1h]
  replaying the log:                                # the dashboard keeps its position, and loses its totals
    - 'components.kept={kind: counters}'
    - components.dashboard.on.follow[0].call=kept.read
    - components.dashboard.on.follow[2].steps[3].call=kept.add
  skipping repeated sales:
    - 'components.dashboard.on.follow[2].steps[2]={call: totals.add, key: payment.version, value: payment}'

questions:
  - ask: What if the provider does not check the keys?
    answer: It charges once more for each lost answer.
    runs:
      - set: ['components.provider.on.charge[1]={wait: 0s}']
        shows: {"booked_twice(charges, before 33s)": 99.8}
  - ask: What if the provider has two servers, and each remembers only its own keys?
    answer: Many retries reach the other server, which does not know the key.
    runs:
      - set: [components.provider.replicas=2]
        shows: {"booked_twice(charges, before 33s)": 43.4}
  - ask: How can two servers be safe?
    answer: They ask the same store for the keys.
    runs:
      - set:
          - components.provider.replicas=2
          - claims=[]
          - 'components.all_keys={kind: idempotency_keys, region: bank}'
          - components.provider.on.charge[0].call=all_keys.begin
          - components.provider.on.charge[5].call=all_keys.complete
        shows: {"booked_twice(charges, before 33s)": 0}
  - ask: How long must the provider keep a key?
    answer: Until the last retry. If it forgets a key after 200 ms, it charges twice again.
    runs:
      - set: [components.provider.holds.keys.retention=200ms]
        shows: {"booked_twice(charges, before 33s)": 99.8}
