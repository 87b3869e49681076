# yaml-language-server: $schema=../napkin.schema.json
# At eight o'clock 50,000 customers want the same 10,000 articles, all within two seconds. The database
# can store 400 orders a second. How does the shop sell every article exactly once?
#
#   customer -> shop -> stock      a counter in memory: one article less, or "sold out"
#                    -> orders     a queue; now the customer has his answer
#                         -> office -> rows       writes the orders as fast as the database can
#
# Estimate: 25,000 requests a second need 63 times the speed of the database. The queue levels them:
# 10,000 orders / 400/s = 25 s until the last order is stored.
#
# At 10 s one of two office servers dies. The queue delivers its orders again to the other one.
#
# Source: rule of thumb.
napkin: 1
name: Flash sale
about: 50,000 customers want 10,000 articles within two seconds. A queue protects the database.

params: {stock: 10k, workers: 20}

components:
  customers:
    kind: clients
    users: 1G                                                         # hardly anybody buys twice
    arrivals: {poisson: 1/s, spikes: [{at: 1s, for: 2s, times: 25k}]}
    calls: shop.buy
  shop:
    kind: service
    replicas: 4
    on:
      buy:
        - {call: stock.take, key: 0, on: {conflict: [{return: conflict}]}}      # sold out
        - {call: orders.publish, key: user}
  stock: {kind: counters, start: "{stock}"}

  orders:
    kind: queue
    partitions: 12
    consumers: [{call: office.order, workers: "{workers}", in_order: false}]
  office:
    kind: service
    replicas: 2
    on:
      order:
        - {work: 1ms}
        - {call: rows.write, key: key}
        - {call: customers_served.add, key: key}
  rows: {kind: sql, cores: 4, write: {exponential: 10ms}}             # 400 a second

  customers_served: {kind: members, belongs_to: test}
  sold: {kind: checker, promise: stock, writes: [customers.buy], write_key: none, start: "{stock}"}

run: {seed: 1, duration: 40s}

timeline:
  - {at: 10s, kill: "office[0]", for: 5s}

expect:
  - wrong_answers(sold) == 0                                          # never oversold, and not "sold out" too early
  - "taken(stock) == {stock}"
  - "members(customers_served) == {stock}"
  - error_rate(buy) == 0%                                             # "sold out" is an answer
  - max(buy) < 20ms

claims:
  - {says: a queue levels the orders to the speed of the database, from: "rule of thumb; 400/s by the estimate",
     measure: "rate(rows.write, 4s..24s)", value: 400/s, within: 5%}
  - {says: the last order is stored after 25 s, from: the estimate, measure: lag(orders),
     value: 25s, within: 5%}

fails_without:
  the stock counter: ['components.shop.on.buy[0].on.conflict=[]']
  the queue: ['components.shop.on.buy[1]={call: office.order, key: user}']
  delivering again: ['components.orders.consumers[0].attempts=1']

questions:
  - ask: What if the shop writes each order at once, without the queue?
    answer: >-
      Then it sells all articles, but only 429 orders reach the database. The other customers get errors, and
      their articles are gone.
    runs:
      - set: ['components.shop.on.buy[1]={call: office.order, key: user}']
        shows: {taken(stock): 10k, members(customers_served): 429}
  - ask: How many workers does the queue need?
    answer: >-
      Enough to keep the database busy. With only two, the last order waits for a minute, and the database is
      idle more than half of the time.
    runs:
      - set: [params.workers=2, run.duration=80s]
        shows: {lag(orders): 65.5s}
  - ask: Does the dead office server leave orders that are written twice?
    answer: >-
      Yes, those that it had written but not yet acknowledged. So a write needs a key, and the same key again
      must change nothing.
    runs:
      - set: ['expect=[duplicated(orders) == 0]']
        shows: {duplicated(orders): 9}
