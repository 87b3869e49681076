# yaml-language-server: $schema=../napkin.schema.json
# A shop: a balancer, servers, a cache, a database with a replica, a queue and its workers. All
# other settings have defaults; `napkin explain` prints them.
napkin: 1
name: Shop
about: Customers view and order goods; workers ship the orders from a queue.

params: {load: 800/s}

components:
  customers:
    kind: clients
    arrivals: {poisson: "{load}"}
    key: {zipf: {n: 50k, s: 1.1}}                              # some goods are popular
    requests: [{call: front.view, share: 95%}, {call: front.order, share: 5%}]
  front: {kind: balancer, to: [web.view, web.order], balance: least_connections}
  web:
    kind: service
    replicas: 3
    on:
      view:
        - call: cache.get
          not_found: [{call: rows.read, retry: {retries: 1}}, {publish: cache.put, bytes: 2KiB}]
        - {work: {exponential: 2ms}}
      order:
        - {work: {exponential: 4ms}}
        - {call: rows.write, deadline: 800ms, retry: {retries: 2, base: 50ms}}
        - {respond: ok}                                        # the customer gets the reply here
        - {call: orders.publish, ignore_failure: true}
  cache: {kind: cache, replicas: 2, capacity: 50k, ttl: 60s}
  rows: {kind: sql, replicas: 2, replication: semi_sync, fail_over_after: 3s}
  orders: {kind: queue, consumers: [{call: worker.ship, workers: 16}]}
  worker: {kind: service, replicas: 2, on: {ship: [{work: {p50: 20ms, p99: 100ms}}]}}

run: {seed: 1, duration: 30s, warm_up: 5s}
timeline: [{at: 15s, kill: "rows.shard[0].primary", for: 10s}]
expect:
  - p99(view, 5s..15s) < 40ms
  - error_rate(order, 20s..30s) < 1%
  - lost(rows) == 0
  - rate(rows.read) > 0/s                                      # the goods that the cache lacks
  - rate(rows.write) > {load * 1%}                             # 5% are orders, which are stored
  - rate(worker.ship) > {load * 1%}                            # and shipped
