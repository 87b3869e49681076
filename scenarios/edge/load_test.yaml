# yaml-language-server: $schema=../napkin.schema.json
# How much can the live system take? The only way to know is to test the whole chain, on the live
# servers, without harm to live data.
#
#   users  -> front -> shop -> bank, rows             real orders; the front copies each to the recorder
#   recorder -> front -> shop -> mock, shadow_rows    test orders: the same servers, other data
#
# A test request has a mark in its header (here: value 1), and each service passes it on. The shop
# writes marked orders to the shadow store, a copy of the real one, and pays them at a mock of the
# bank. The front removes the mark from requests of users, who could forge it.
#
#    0 s   only users. The key of an order is the number of its articles, and each takes 1 ms
#   10 s   the recorder replays each order 10 s after it came, with the same articles
#   20 s   it sends each order twice, and once more after every 10 s
#   then   the test stops by itself when the p99 of its requests is above 300 ms
#
# Source: rule of thumb.
napkin: 1
name: Load test of the whole chain
about: Recorded orders are replayed with a mark. They test the live servers, and never touch live data.

components:
  users: {kind: clients, arrivals: {poisson: 200/s}, key: {exponential: 5}, calls: front.order}
  recorder:
    kind: service
    belongs_to: test
    settings: {copies: 1}
    on:
      record: [{wait: 10s}, {publish: recorder.play}]
      play: [{for_each: copies, steps: [{publish: recorder.replay}, {wait: 370ms}]}]      # copies do not come together
      replay: [{call: front.test}]
  ramp:
    kind: controller
    every: 10s
    watch: p99(front.test)
    below: 300ms
    change: recorder.copies
    from: 1
    add: 1
    to: 10
    otherwise: 0

  front:
    kind: service
    on:
      order: [{publish: recorder.record}, {call: shop.order, value: 0}]       # removes a forged mark
      test: [{call: shop.order, value: 1}]          # only the test system can call this
  shop:
    kind: service
    replicas: 2
    on:
      order:
        - {work: key * 1ms}
        - branch:
            - {when: value == 1, steps: [{call: mock.pay}, {call: shadow_rows.write}]}
            - {steps: [{call: bank.pay}, {call: rows.write}]}
  bank: {kind: service, on: {pay: [{wait: 20ms}]}}
  mock: {kind: service, belongs_to: test, on: {pay: [{wait: 20ms}]}}
  rows: {kind: sql, write: 4.4ms}
  shadow_rows: {kind: sql, write: 4.4ms, locks: none}   # each order is a new row

run: {seed: 1, duration: 70s}

expect:
  - p99(order) < 200ms                              # users notice nothing
  - error_rate(order) == 0%
  - "p50(front.order, 0s..10s) > 28ms"              # the replay has the percentiles of the real orders
  - "p50(front.test, 10s..20s) > 28ms"
  - "p50(front.order, 0s..10s) < 31ms"
  - "p50(front.test, 10s..20s) < 31ms"
  - "p99(front.order, 0s..10s) > 44ms"
  - "p99(front.test, 10s..20s) > 44ms"
  - "p99(front.order, 0s..10s) < 55ms"
  - "p99(front.test, 10s..20s) < 55ms"
  - "rate(rows.write, 40s..60s) < 215/s"            # only users write to the real store
  - "rate(bank.pay, 40s..60s) < 215/s"              # and pay at the real bank
  - "arrival_rate(front.test, 65s..70s) < 1/s"      # the test has stopped

claims:
  - {says: the test finds the limit of the chain, from: "our estimate: 4 cores / 4.4 ms",
     measure: "rate(shadow_rows.write, 53s..60s)", value: 909/s}

fails_without:
  the recorded content: ['components.recorder.on.replay[0].key=0']
  the mark: ['components.front.on.test[0].value=0']
  the stop condition: [components.ramp.otherwise=5]
  the mock of the bank: ['components.shop.on.order[1].branch[0].steps[0].call=bank.pay']

questions:
  - ask: What if one service forgets the mark?
    answer: Its test orders are written to the live store.
    runs:
      - set: ['components.shop.on.order[1].branch[0].steps[1].call=rows.write']
        shows: {"rate(rows.write, 40s..60s)": 604/s}
  - ask: What is the next limit, if the store has 8 cores?
    answer: The shop. Now users share the slow part.
    runs:
      - set: [components.shadow_rows.cores=8, run.duration=100s]
        shows: {p99(order): 551ms}
  - ask: What if a server of the shop is missing?
    answer: The test stops earlier, at the limit of the other one.
    runs:
      - set: [components.shop.replicas=1, 'expect=[max_throughput(front.test) > 900/s]']
        shows: {max_throughput(front.test): 813/s}
