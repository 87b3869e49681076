# yaml-language-server: $schema=../napkin.schema.json
napkin: 1
name: Example of counters
about: Ten articles with 1,000 pieces each; no piece is sold twice.
components:
  buyers:
    kind: clients
    arrivals: {poisson: 2k/s}
    key: {uniform: {low: 0, high: 10}}       # the article
    calls: shop.buy
  shop:
    kind: service
    replicas: 2
    on:
      buy:
        - {call: stock.take, on: {conflict: [{return: conflict}]}}   # sold out
        - {call: orders.write}
  stock: {kind: counters, start: 1k, shards: 4}
  orders: {kind: sql, cores: 16, locks: none}   # each order is a new row
run: {seed: 1, duration: 10s}
expect:
  - taken(stock) == 10k
  - error_rate(buy) == 0%
