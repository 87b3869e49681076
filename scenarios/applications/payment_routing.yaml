# yaml-language-server: $schema=../napkin.schema.json
# A shop has two payment providers. The cheap one disappears for ten seconds. Which payments may go to the
# other one?
#
#   buyer -> shop -> cheap        1% of the amount; normally gets all payments
#                 -> dear         3% of the amount
#                 -> unclear      a queue of payments whose answer is missing
#
# Only payments that the cheap provider cannot have seen. A circuit breaker finds them: after five failures
# in a row it does not send anything for two seconds. The others stay with the same provider: perhaps it
# has charged the card, and only its answer is lost. The queue asks again, with the same key.
#
# Estimate: a shop server notices the problem after the first timeouts. By then, the payments of 0.5 s are
# under way: 200/s x 0.5 s = 100. Each of three servers tests the provider every two seconds, which costs
# 15 more. The breakers stay open for 11 s on average, so 2,200 payments go to the other provider.
#
# Source: rule of thumb: the router weighs price and failures; a retry goes to the
#   same provider.
napkin: 1
name: Payment routing
about: A provider disappears. Payments go to another one, and no card is charged twice.

params:
  charge:                                           # the steps of each provider
    - {call: keys.begin, value: 20, as: token}
    - branch: [{when: token == 0, steps: [{return: ok}]}, {steps: []}]
    - {call: charges.add, value: 20}
    - {wait: 100ms}
    - {call: keys.complete, value: token}

regions: {city: {}, bank: {}, other_bank: {}}
links:
  - {between: [city, bank], latency: 5ms}
  - {between: [city, other_bank], latency: 5ms}
  - {between: [bank, other_bank], latency: 1ms}

components:
  buyers: {kind: clients, users: 1M, arrivals: {poisson: 200/s}, calls: shop.pay, timeout: 5s}
  shop:
    kind: service
    replicas: 3
    on:
      pay:
        - call: cheap.charge
          key: value                                # the number of the payment
          timeout: 500ms
          breaker: {failures: 5, open_for: 2s}
          on:
            rejected: [{call: dear.charge, key: value}]         # the breaker has not sent it
            time_out: [{call: unclear.publish, key: value}]
      ask_again: [{call: cheap.charge, key: key, timeout: 500ms}]
  unclear:
    kind: queue
    consumers: [{call: shop.ask_again, workers: 100, in_order: false, attempts: 100, retry_delay: 1s}]

  cheap: {kind: service, region: bank, holds: {keys: {kind: idempotency_keys}}, on: {charge: "{charge}"}}
  dear: {kind: service, region: other_bank, holds: {keys: {kind: idempotency_keys}}, on: {charge: "{charge}"}}

  charges: {kind: journal, region: bank, belongs_to: test}      # of both providers
  auditor:
    {kind: clients, belongs_to: test, region: bank, arrivals: {constant: 100/s}, requests: [{call: charges.read, as: look_up}]}
  charged: {kind: checker, promise: latest, writes: [buyers.pay], write_key: value, write_value: none,
            reads: [auditor.look_up], pick: written, stale_for: 15s}

run: {seed: 1, duration: 30s}

timeline:
  - {at: 10s, partition: [city, bank], for: 10s}

expect:
  - error_rate(pay) == 0%
  - booked_twice(charges) == 0
  - wrong_answers(charged) == 0                     # each confirmed payment is charged within 15 s
  - "p50(pay, 12s..20s) < 200ms"                    # few buyers wait for the failed provider
  - length(unclear) == 0
  - dead(unclear) == 0

claims:
  - {says: payments are rerouted around a failed provider, from: "rule of thumb; 2,200 by the estimate",
     measure: "completed(dear.charge)", value: 2.2k}
  - {says: unclear payments stay with their provider, from: "rule of thumb; 115 by the estimate",
     measure: published(unclear), is: at_least, value: 50}

fails_without:
  the breaker: ['components.shop.on.pay[0].breaker.failures=1M']
  the retry at the same provider: ['components.shop.on.ask_again[0].call=dear.charge']
  the queue of unclear payments: ['components.shop.on.pay[0].on.time_out=[{return: ok}]']
  enough attempts: ['components.unclear.consumers[0].attempts=2']

questions:
  - ask: Why not send the unclear payments to the other provider, too?
    answer: >-
      Some cards were charged, and only the answers are lost. The network usually loses few messages, here 5%
      from the start.
    runs:
      - set:
          - claims=[]
          - 'timeline=[{at: 0s, degrade: [city, bank], loss: 5%}]'
          - 'components.shop.on.pay[0].on.time_out=[{call: dear.charge, key: value}]'
        shows: {booked_twice(charges): 233}
  - ask: What does the outage cost?
    answer: >-
      The shop pays 2% more for 2,200 payments. A breaker that tests the provider every 200 ms returns
      earlier, but leaves more payments unclear.
    runs:
      - set:
          - components.shop.on.pay[0].breaker.open_for=200ms
          - claims=[]
          - expect=[completed(dear.charge) == 0, published(unclear) == 0]
        shows: {completed(dear.charge): 1968, published(unclear): 155}
  - ask: What if there is no other provider?
    answer: The shop can only ask again later, and the buyers wait.
    runs:
      - set:
          - claims=[]
          - 'components.shop.on.pay[0].on.rejected=[{call: unclear.publish, key: value}]'
          - expect=[lag(unclear) < 5s]
        shows: {lag(unclear): 11.2s}
