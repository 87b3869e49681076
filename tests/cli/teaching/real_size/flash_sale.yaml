- about: Without its queue, and with the largest database of the budget
  round: peak
  verdict: missed
  says: orders
  hint: Without a queue
  change:
    components:
      shop:
        replicas: 14
        on:
          buy:
            - &take {call: stock.take, key: user, on: {conflict: [{return: conflict}]}}
            - {call: orders.write}
      sold: null
      orders: {shards: 16}
- about: Without shards for the orders
  round: peak
  verdict: missed
  says: orders
  hint: orders.log needs.*Only shards
  change: {components: {orders: {shards: 1, cores: 16}}}
- about: With the whole stock on one core
  round: peak
  verdict: missed
  says: stock
  hint: Shards share the articles
  change: {components: {stock: {shards: 1}}}
- about: With a stock in each server
  round: answers
  verdict: missed
  says: stock
  hint: must share the stock
  change: {components: {stock: null, shop: {holds: {stock: {kind: counters, start: 1000}}}}}
- about: With an asynchronous copy of the stock
  round: parts
  verdict: missed
  says: stock
  hint: before a second server has it
  change: {components: {stock: {replication: async}}}
- {about: The order waits in the queue, round: at_once, verdict: missed, hint: waits in a queue, says: found nothing}
- about: With a cache of the new orders
  round: at_once
  verdict: met
  says: max
  change:
    components:
      shop:
        on:
          buy: [*take, {call: sold.publish}, {call: recent.put}]
          look_up:
            - {call: recent.get, as: address, not_found: [{call: orders.read, as: address, not_found: [{return: not_found}]}]}
            - {return: ok, value: address}
      recent: {kind: cache, like: redis, replicas: 4, memory: 1GB}
- {about: Without its balancer, round: all, verdict: met, change: {entry: shop, components: {front: null}}}
- about: Too few workers store the orders
  round: peak
  verdict: missed
  search: false
  says: orders_kept
  hint: workers
  change: {components: {sold: {consumers: [{call: orders.write, workers: 24, in_order: false, attempts: 4000}]}}}
- about: Takes a piece to reserve it, and another to sell it
  round: answers
  verdict: missed
  search: false
  says: while pieces were left
  hint: each sale takes one piece
  change: {components: {shop: {on: {buy: [*take, *take, {call: sold.publish}]}}}}
- about: Stores no order
  corrected: true
  round: answers
  verdict: missed
  says: orders_kept.* found nothing
  hint: ""
  search: false
  change: {components: {shop: {on: {buy: [{call: stock.take, key: user, on: {conflict: [{return: conflict}]}}]}}}}
- about: Counts no piece
  round: answers
  verdict: missed
  says: but its stock is
  hint: ""
  search: false
  change: {components: {shop: {on: {buy: [{call: sold.publish}]}}}}
- about: Is sold out at once
  round: answers
  verdict: missed
  says: of its stock is left
  hint: ""
  search: false
  change: {components: {stock: {start: 10}}}
