# yaml-language-server: $schema=../../napkin.schema.json
napkin: 1
answers: flash_sale
name: Reference design

entry: shop
components:
  shop:
    kind: service
    replicas: 3
    cores: 2
    on:
      buy:
        - {call: stock.take, key: 0, on: {conflict: [{return: conflict}]}}
        - {call: sold.publish}
      look_up:
        - {call: orders.read, as: address, not_found: [{return: not_found}]}
        - {return: ok, value: address}
  # A replica has each change before the buyer gets a reply, so a failover sells no piece again.
  stock:
    {kind: counters, start: 1000, replicas: 2, replication: semi_sync, fail_over_after: 2s, acknowledge_timeout: 5s, cores: 2}
  # The queue levels the burst. Few workers leave the database time for the look-ups.
  sold:
    kind: queue
    brokers: 3
    partitions: 6
    replicas: 3
    cores: 1
    fail_over_after: 2s
    consumers: [{call: orders.write, workers: 6, in_order: false, attempts: 50, retry_delay: 200ms}]
  orders:
    {kind: sql, replicas: 2, replication: semi_sync, fail_over_after: 2s, acknowledge_timeout: 5s, cores: 2}
