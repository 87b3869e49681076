# yaml-language-server: $schema=../../napkin.schema.json
napkin: 1
answers: flash_sale
name: Reference design

entry: front
components:
  front:
    kind: balancer
    replicas: 3
    cores: 2
    client: {check: {every: 1s, failures: 2}}       # the servers of a dead zone refuse nothing, so callers check them
    to: [shop.buy, shop.look_up]
  shop:                                             # 50,000 buyers a second need 50 cores
    kind: service
    replicas: 16
    client: {check: {every: 1s, failures: 2}}
    on:
      buy:
        - {call: stock.take, key: user, on: {conflict: [{return: conflict}]}}
        - {call: sold.publish}
      look_up:
        - {call: orders.read, as: address, not_found: [{return: not_found}]}
        - {return: ok, value: address}
  # A replica has each change before the buyer gets a reply, so a failover sells no piece again.
  stock: {kind: counters, like: redis, start: 1000, shards: 5, replicas: 2, replication: semi_sync}
  # The queue spreads the orders of 0.4 s over 3 s. Few workers leave the database time for the look-ups.
  sold:
    kind: queue
    like: kafka
    client: {timeout: 500ms}                        # Kafka's own producer waits 30 s for a silent broker
    brokers: 6
    partitions: 12
    replicas: 3
    consumers: [{call: orders.write, workers: 100, in_order: false, attempts: 4000}]
  orders: {kind: sql, like: mysql, shards: 6, replicas: 2, replication: semi_sync}
