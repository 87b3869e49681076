--- # stores the orders at once, in a quorum store: passes
components:
  sold: null
  orders: {kind: key_value, nodes: 3, cores: 4}
  shop:
    on:
      buy: [{call: stock.take, key: 0, on: {conflict: [{return: conflict}]}}, {call: orders.put}]
      look_up: [{call: orders.get, as: address, not_found: [{return: not_found}]}, {return: ok, value: address}]
--- # two balancers in front, whose users do not retry: passes
entry: front
components: {front: {kind: balancer, replicas: 2, cores: 1, to: [shop.buy, shop.look_up]}}
--- # one balancer in front: loses parts: Loss of front
entry: front
components: {front: {kind: balancer, cores: 1, to: [shop.buy, shop.look_up]}}
--- # stores nothing: loses answers: orders_kept.* found nothing
components: {shop: {on: {buy: [{call: stock.take, key: 0, on: {conflict: [{return: conflict}]}}]}}}
--- # one server: loses parts: Loss of stock.* of buy requests fail
components: {stock: {replicas: 1, replication: async, acknowledge_timeout: null}}
--- # loses acknowledged writes: loses parts: Loss of stock.* but its stock is 1000
components: {stock: {replication: async, acknowledge_timeout: null}}
--- # too expensive: loses budget: largest item is orders
components: {orders: {cores: 16}}
--- # counts nothing: loses answers: but its stock is 1000
components: {shop: {on: {buy: [{call: sold.publish}]}}}
--- # is sold out at once: loses answers: of its stock is left
components: {stock: {start: 10}}
--- # divides the stock among its servers: loses answers or parts: of its stock is left
components: {stock: null, shop: {replicas: 4, holds: {stock: {kind: counters, start: 250}}}}
--- # writes the burst into a small database: loses peak: p99
components: {sold: null, shop: {on: {buy: [{call: stock.take, key: 0, on: {conflict: [{return: conflict}]}}, {call: orders.write}]}}}
--- # has one broker: loses parts: Loss of sold
components: {sold: {brokers: 1, replicas: 1}}
