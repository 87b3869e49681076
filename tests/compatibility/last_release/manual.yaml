# Written by record.py.
files:
  answers.yaml: |
    # answers.yaml
    sampling: 100%        # or load: 250/s
    latency_limit: 100ms  # of p99; optional
    components:
      front: {unlimited: true}
      web: {cpu_seconds: 40, threads: none, cores: 2, replicas: 4}
      rows: {cpu_seconds: 55, threads: none, cores: 4}
  autoscaling.yaml: |
    # autoscaling.yaml
    napkin: 1
    name: Autoscaling
    components:
      users:
        kind: clients
        arrivals: {ramp: {from: 20/s, to: 70/s, at: 10s, over: 3min}}
        calls: web.view
        timeout: 2s
      web: {kind: service, replicas: 2, cores: 1, on: {view: [{work: 50ms}]}}
      hpa:
        kind: controller
        like: kubernetes_hpa
        watch: utilisation(web)
        keep: 50%
        change: web.replicas
        to: 12
    run: {duration: 4min}
    expect: [error_rate(view) < 1%, instances(web) <= 10]
  background_jobs.yaml: |
    # background_jobs.yaml
    napkin: 1
    name: Background jobs
    components:
      uploads: {kind: clients, arrivals: {poisson: 2/s}, calls: jobs.publish}
      jobs:
        kind: queue
        consumers:
          - {call: encoder.run, workers: 16, in_order: false, timeout: 1min}
      encoder:
        kind: service
        replicas: 4
        cores: 4
        on: {run: [{work: {p50: 4s, p99: 15s}}]}
    run: {duration: 10min}
    expect: [lag(jobs) < 1min, duplicated(jobs) == 0]
  bulkhead.yaml: |
    # bulkhead.yaml
    napkin: 1
    name: Bulkhead
    params: {slots: 10}
    components:
      users:
        kind: clients
        arrivals: {poisson: 200/s}
        requests: [{call: web.view, share: 50%}, {call: web.search, share: 50%}]
      web:
        kind: service
        requests: 40
        on:
          view: [{work: 2ms}]
          search: [{call: index.find, timeout: 2s, limit: "{slots}"}]
      index: {kind: service, on: {find: [{work: 5ms}]}}
    run: {duration: 20s}
    timeline: [{at: 5s, pause: index, for: 10s}]
    expect: [error_rate(view) < 1%]
  cache_aside.yaml: |
    # cache_aside.yaml
    napkin: 1
    name: Cache-aside
    components:
      users:
        kind: clients
        arrivals: {poisson: 400/s}
        key: {zipf: {n: 5k, s: 1.1}}
        calls: web.view
      web:
        kind: service
        on:
          view:
            - call: cache.get
              not_found: [{call: db.read, as: row}, {call: cache.put, value: row}]
      cache: {kind: cache, capacity: 1k, ttl: 60s, warm: settled}
      db: {kind: sql, cores: 2, read: 4ms}
    run: {duration: 30s, warm_up: 10s}
    expect: [hit_ratio(cache) > 70%, utilisation(db) < 30%]
  cache_fallback.yaml: |
    # cache_fallback.yaml
    napkin: 1
    name: Fallback when Redis is down
    components:
      users: {kind: clients, arrivals: {poisson: 300/s}, key: {zipf: {n: 1k, s: 1}}, calls: web.view}
      web:
        kind: service
        on:
          view:
            - call: redis.get
              deadline: 50ms
              not_found: [{call: db.read, as: row}, {call: redis.put, value: row}]
              otherwise: [{call: db.read}]  # the fallback
      redis: {kind: cache, like: redis, warm: settled}
      db: {kind: sql, cores: 2, read: 4ms}
    run: {duration: 20s}
    timeline: [{at: 5s, kill: redis, power_fails: true, for: 10s}]
    expect: [error_rate(view) < 1%]
  cache_stampede.yaml: |
    # cache_stampede.yaml
    napkin: 1
    name: Cache stampede
    components:
      users: {kind: clients, arrivals: {poisson: 500/s}, key: 1, calls: cache.get}
      cache: {kind: cache, ttl: 2s, lease: 1s, behind: {call: db.read}}
      db: {kind: sql, cores: 4, read: 80ms}
    run: {duration: 20s}
    expect: [completed(db) < 20, max(get) < 200ms]
  catalog.yaml: |
    # catalog.yaml
    napkin: 1
    name: Catalog
    components:
      users:
        kind: clients
        arrivals: {poisson: 300/s}
        key: {zipf: {n: 10k, s: 1}}  # a few of 10,000 items get most requests
        calls: web.view
      web:
        kind: service
        replicas: 2
        cores: 2
        on:
          view:
            - work: {exponential: 3ms}
            - call: cache.get
              not_found: [{call: db.read, as: row}, {call: cache.put, value: row}]
      cache: {kind: cache, capacity: 2k, warm: settled}
      db: {kind: sql, cores: 2, read: {exponential: 4ms}}
    timeline:
      - {at: 20s, kill: "web[0]", for: 20s}
    run: {seed: 1, duration: 60s, warm_up: 2s}
    expect: [p99(view) < 60ms, error_rate(view) < 0.1%]
  cdn.yaml: |
    # cdn.yaml
    napkin: 1
    name: CDN
    regions: {virginia: {}}
    places:
      london: {latency: {virginia: 40ms}}
    components:
      users:
        kind: clients
        access: 5ms
        arrivals: {poisson: 200/s}
        key: {zipf: {n: 10k, s: 1.2}}
        calls: edge.get
      edge: {kind: cdn, origin: images.get, ttl: 5min, warm: settled}
      images: {kind: object_store, objects: 10k, bytes: 100kB}
    run: {duration: 20s, warm_up: 5s}
    expect: [p50(get) < 30ms, p99(get) < 500ms]
  circuit_breaker.yaml: |
    # circuit_breaker.yaml
    napkin: 1
    name: Circuit breaker
    components:
      users: {kind: clients, arrivals: {poisson: 100/s}, calls: web.view}
      web:
        kind: service
        on:
          view:
            - call: ads.get
              timeout: 300ms
              breaker: {failures: 5, open_for: 2s}
              otherwise: [{work: 1ms}]  # the fallback
      ads: {kind: service, on: {get: [{work: 5ms}]}}
    run: {duration: 20s}
    timeline: [{at: 5s, pause: ads, for: 10s}]
    expect:
      - p90(view, 6s..15s) < 50ms
      - error_rate(view) == 0%
  compose.yaml: |
    # compose.yaml
    services:
      web: {image: shop/web, ports: ["80:8000"], environment: {SENTINELS: "sentinel:26379"}}
      kv: {image: "redis:7"}
      kv2: {image: "redis:7", command: redis-server --replicaof kv 6379}
      sentinel:
        image: bitnami/redis-sentinel
        environment: {REDIS_MASTER_HOST: kv, REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS: 5000}
        deploy: {replicas: 3}
  connection_pool.yaml: |
    # connection_pool.yaml
    napkin: 1
    name: Connection pool
    params: {pool: 10}
    components:
      users: {kind: clients, arrivals: {poisson: 300/s}, calls: web.view}
      web:
        kind: service
        replicas: 2
        on:
          view:
            - call: db.read
              connections: {name: pool, max: "{pool}", timeout: 500ms}
      db: {kind: sql, cores: 16, read: 20ms}
    run: {duration: 20s, warm_up: 2s}
    expect: [p95(view) < 50ms, utilisation(web.pool) < 70%]
  consumer_lag.yaml: |
    # consumer_lag.yaml
    napkin: 1
    name: Kafka consumer lag
    components:
      producers:
        kind: clients
        arrivals: {poisson: 50/s, spikes: [{at: 10s, for: 5s, times: 5}]}
        calls: topic.publish
      topic:
        kind: queue
        like: kafka
        partitions: 8
        consumers: [{call: mailer.send, workers: 8}]
      mailer: {kind: service, on: {send: [{work: 1ms}, {wait: 30ms}]}}
    run: {duration: 40s}
    expect:
      - lag(topic) < 3s
  cpu.csv: |
    # cpu.csv
    load,utilisation(rows),utilisation(web)
    200/s,24%,8.5%
    455/s,49%,18%
  credits.yaml: |
    # credits.yaml
    napkin: 1
    name: A disk with credits
    components:
      users: {kind: clients, users: 5M, arrivals: {poisson: 400/s}, calls: rows.read, timeout: 2s}
      rows:
        kind: sql
        rows: 5M
        engine: {b_tree: {pool: 16MiB}}
        disk_credits: {baseline: 300/s, burst: 3000/s, balance: 40k}
    run: {duration: 30s, warm_up: 5s}
    expect: [p99(read) < 50ms]
  cut_over.yaml: |
    # cut_over.yaml
    napkin: 1
    name: A careful cut-over
    components:
      users: {kind: clients, arrivals: {poisson: 100/s}, key: {uniform: {low: 0, high: 10k}}, calls: db.write, timeout: 1s}
      db: {kind: sql, rows: 10k}
    timeline:
      - at: 2s
        do: db.reshard
        with: {shards: 2, step: 0s, at_least: 10s, keep: 2s, lag_max: 1s, give_up_after: 500ms, retry_after: 5s}
      - {at: 10s, pause: "db.shard[1]", for: 15s}
    run: {duration: 45s}
    expect: [error_rate(write) < 1%, moving(db) == 0%]
  daily_peak.yaml: |
    # daily_peak.yaml
    napkin: 1
    name: Daily peak
    components:
      users:
        kind: clients
        arrivals: {daily: {average: 150/s, day: 48s}}  # an hour takes 2 s
        calls: web.view
      web: {kind: service, replicas: 4, cores: 1, on: {view: [{work: 10ms}]}}
    run: {duration: 48s}
    expect: [p95(view) < 100ms]
  failover.yaml: |
    # failover.yaml
    napkin: 1
    name: Database failover
    components:
      users: {kind: clients, arrivals: {poisson: 20/s}, calls: db.write, timeout: 1s}
      db: {kind: sql, like: patroni, replicas: 2}
    run: {duration: 90s}
    timeline: [{at: 10s, kill: "db.shard[0].primary"}]
    expect:
      - fail_over_time(db) < 45s
      - error_rate(write, after 60s) == 0%
  fan_out.yaml: |
    # fan_out.yaml
    napkin: 1
    name: Fan-out
    components:
      users: {kind: clients, users: 10k, arrivals: {poisson: 50/s}, calls: web.view}
      web:
        kind: service
        on:
          view:
            - for_each: 20
              at_once: 10
              steps: [{call: store.get, key: user * 20 + item}]
      store: {kind: key_value, like: cassandra, nodes: 5, r: 2, w: 2}
    run: {duration: 10s, replications: 5}
    expect: [p90(view) < 10ms]
  fill_first.yaml: |
    # fill_first.yaml
    napkin: 1
    name: Fill the first servers first
    components:
      users: {kind: clients, arrivals: {poisson: 400/s}, calls: front.page}
      front:
        kind: balancer
        to: [web.page]
        balance:
          with: {most: 2}
          script: |
            function pick(servers)
              for _, server in ipairs(servers) do
                if server.in_flight < with.most then return server end
              end
              return servers[math.random(#servers)]
            end
      web: {kind: service, replicas: 4, cores: 2, on: {page: [{work: {exponential: 8ms}}]}}
    run: {seed: 1, duration: 30s, warm_up: 1s}
    expect: [p99(page) < 50ms]
  full_copy.yaml: |
    # full_copy.yaml
    napkin: 1
    name: Full copy after a failover
    components:
      users: {kind: clients, arrivals: {poisson: 100/s}, calls: db.write, timeout: 1s}
      db: {kind: sql, like: redis_sentinel, replicas: 3, min-replicas-to-write: 1}
    planning: {data: {db: {size: 500MB}}}
    timeline:
      - {at: 10s, do: db.switch_over}
    run: {duration: 60s}
    expect: [lost(db) == 0, error_rate(write) < 1%]
  growing.yaml: |
    # growing.yaml
    napkin: 1
    name: A growing shop
    params: {load: 100/s}
    regions: {eu: {zones: 3}}
    components:
      users: {kind: clients, arrivals: {poisson: "{load}"}, calls: web.buy}
      web:
        kind: service
        replicas: 3
        cores: 1
        readiness: {every: 1s}
        on: {buy: [{work: 10ms}, {call: rows.write}, {respond: ok, bytes: 10kB}]}
      rows: {kind: sql, replicas: 2, cores: 2, write: 1ms, apply: 100us, fail_over_after: 3s}
    run: {duration: 20s, warm_up: 2s}
    expect: [p90(buy) < 300ms]
    planning:
      start: 2027-01
      months: 12
      growth: {per_year: 100% (50% to 200%)}
      average: 50%
      reserve: 20%
      survive: zone
      vary: [web.replicas=3..9, "rows.shards=1,2"]
      data: {rows: {size: 300GB, adds: 20GB, room: 600GB}}
      expect: [availability(buy) > 99.95%]
  health_check.yaml: |
    # health_check.yaml
    napkin: 1
    name: Health checks
    components:
      users: {kind: clients, arrivals: {poisson: 100/s}, calls: lb.view, timeout: 1s}
      lb: {kind: balancer, to: [web.view], check: {every: 1s, timeout: 500ms}}
      web: {kind: service, replicas: 3, on: {view: [{work: 5ms}]}}
    run: {duration: 25s}
    timeline: [{at: 5s, kill: "web[0]", power_fails: true}]
    expect:
      - error_rate(view, after 10s) < 1%
  hedging.yaml: |
    # hedging.yaml
    napkin: 1
    name: Hedged requests
    params: {delay: 30ms}
    components:
      users: {kind: clients, arrivals: {poisson: 200/s}, calls: web.search}
      web:
        kind: service
        on: {search: [{call: index.find, hedge_after: "{delay}"}]}
      index:
        kind: service
        replicas: 3
        on: {find: [{work: 1ms}, {wait: {p50: 5ms, p99: 150ms}}]}
    run: {duration: 30s}
    expect: [p99(search) < 100ms, arrival_rate(index) < 250/s]
  help_arrivals.yaml: |
    napkin: 1
    name: Example of arrivals
    about: Visitors arrive at random, three times as many for five seconds.
    components:
      visitors:
        kind: clients
        arrivals: {poisson: 200/s, spikes: [{at: 10s, for: 5s, times: 3}]}
        calls: api.page
      batch:                                    # one request every 100 ms
        kind: clients
        arrivals: {every: 100ms}
        calls: api.report
      api:
        kind: service
        replicas: 2
        on: {page: [{work: {exponential: 2ms}}], report: [{work: 20ms}]}
    run: {seed: 1, duration: 20s}
    expect:
      - arrival_rate(page, 10s..15s) > 500/s
      - p99(page) < 100ms
  help_balancer.yaml: |
    napkin: 1
    name: Example of a balancer
    about: Power of two choices in front of four servers, one of which is slow.
    components:
      users: {kind: clients, arrivals: {poisson: 500/s}, calls: front.page}
      front: {kind: balancer, to: [web.page], balance: power_of_two_choices}
      web:
        kind: service
        replicas: 4
        cores: 2
        on: {page: [{work: {exponential: 5ms}}]}
    run: {seed: 1, duration: 10s}
    timeline:
      - {at: 2s, slow: "web[0]", speed: 25%}
    expect:
      - p99(page) < 300ms
  help_breaker.yaml: |
    napkin: 1
    name: Example of breaker
    about: While the price service is down, the shop sells without prices.
    components:
      users: {kind: clients, arrivals: {poisson: 100/s}, calls: shop.page}
      shop:
        kind: service
        replicas: 2
        on:
          page:
            - call: prices.get
              timeout: 200ms
              breaker: {failures: 5, open_for: 2s}
              ignore_failure: true
      prices: {kind: service, on: {get: [{work: {exponential: 1ms}}]}}
    run: {seed: 1, duration: 20s}
    timeline:
      - {at: 5s, kill: prices, power_fails: true, for: 5s}
    expect:
      - error_rate(page) == 0%
  help_cache.yaml: |
    napkin: 1
    name: Example of a cache
    about: The cache serves the profiles of popular users, the database the others.
    components:
      users:
        kind: clients
        arrivals: {poisson: 1k/s}
        calls: web.profile
        key: {zipf: {n: 10k, s: 1.1}}
      web:
        kind: service
        holds:                          # a cache in the memory of each server
          near: {kind: cache, capacity: 9, ttl: 1s, behind: {call: profiles.get}}
        on: {profile: [{call: near.get}]}
      profiles:                         # a cache with two servers of its own
        kind: cache
        replicas: 2
        capacity: 1k
        policy: lru
        ttl: 60s
        ttl_jitter: 10%                 # so that objects do not expire together
        lease: 1s                       # one reader at a time fetches a profile
        behind: {call: rows.read}       # read on a miss
      rows: {kind: sql, cores: 8, read: 3ms}
    run: {seed: 1, duration: 20s, warm_up: 2s}
    timeline:
      - {at: 10s, do: profiles.clear}   # a cold cache
    expect:
      - hit_ratio(profiles) > 60%
      - hit_ratio(web.near) > 5%       # the caches in the servers
      - p50(profile) < 3ms
  help_cdn.yaml: |
    napkin: 1
    name: Example of a CDN
    about: An edge in each city keeps the popular pictures near the users.
    regions: {east: {}}
    places:
      boston: {latency: {east: 8ms}}
      paris: {latency: {east: 45ms}}
    components:
      users:
        kind: clients
        access: 5ms
        arrivals: {poisson: 500/s}
        key: {zipf: {n: 100k, s: 1.2}}
        calls: edge.get
      edge: {kind: cdn, origin: pictures.get}
      pictures: {kind: object_store, objects: 100k, bytes: 200kB}
    run: {seed: 1, duration: 20s, warm_up: 5s}
    expect:
      - hit_ratio(edge) > 70%
      - p50(get) < 15ms
  help_checker.yaml: |
    napkin: 1
    name: Example of a checker
    about: Readers get the latest value from the store, but not from a cache.
    components:
      writers: {kind: clients, users: 20, arrivals: {poisson: 50/s}, calls: db.put}
      readers:
        kind: clients
        users: 20
        arrivals: {poisson: 400/s}
        requests:
          - {call: db.get, as: direct, share: 50%}
          - {call: copies.get, as: cached, share: 50%}
      copies: {kind: cache, ttl: 1s, behind: {call: db.get}}
      db: {kind: key_value, rows: 0, values: true}
      fresh:
        {kind: checker, promise: latest, writes: [writers.put],
         reads: [readers.direct]}
      stale:
        {kind: checker, promise: latest, writes: [writers.put],
         reads: [readers.cached]}
    run: {seed: 1, duration: 5s}
    expect:
      - wrong_answers(fresh) == 0
      - wrong_share(stale) > 30%            # none with stale_for: 1.1s
  help_claims.yaml: |
    napkin: 1
    name: Example of claims
    about: Two true claims about a single server, and a false one.
    components:
      users: {kind: clients, arrivals: {poisson: 50/s}, calls: server.job}
      server: {kind: service, cores: 1, on: {job: [{work: {exponential: 10ms}}]}}
    run: {seed: 1, duration: 200s, warm_up: 10s}
    claims:
      - says: the server is busy half of the time
        from: "any book on queues: load = rate x service time"
        measure: utilisation(server)
        value: 50%
        within: 5%
      - says: no request fails
        measure: availability(job)
        is: at_least
        value: 100%
        within: 0%
      - says: a request never waits
        from: an assumption
        measure: mean(job)
        value: 10ms
        within: 20%
        known: refuted                  # it waits as long as it is served: 20 ms
  help_client.yaml: |
    napkin: 1
    name: Example of a client
    about: One server dies and one hangs. Each caller finds that out itself.
    components:
      users: {kind: clients, arrivals: {poisson: 100/s}, calls: web.page}
      web: {kind: service, replicas: 2, on: {page: [{call: api.get}]}}
      api:
        kind: service
        replicas: 4
        client: {timeout: 200ms, timeouts: 2}
        on: {get: [{work: 1ms}]}
    run: {seed: 1, duration: 10s}
    timeline:
      - {at: 2s, kill: "api[0]"}
      - {at: 4s, pause: "api[1]"}
    expect:
      - failed(page, after 5s) == 0
  help_clients.yaml: |
    napkin: 1
    name: Example of clients
    about: An open loop, and a closed loop of fifty users who wait for each reply.
    components:
      visitors:                         # open loop: independent of replies
        kind: clients
        arrivals: {poisson: 200/s}
        requests: [{call: shop.view, share: 90%}, {call: shop.buy, share: 10%}]
      clerks:                           # closed loop: request, reply, pause
        {kind: clients, population: 50, think_time: {exponential: 2s},
         requests: [{call: shop.view, as: clerk_view}]}
      shop: {kind: service, on: {view: [{work: {exponential: 3ms}}],
                                 buy: [{work: {exponential: 8ms}}]}}
    run: {seed: 1, duration: 10s}
    expect: [p99(view) < 60ms, error_rate(clerk_view) == 0%]
  help_connections.yaml: |
    napkin: 1
    name: Example of connections
    about: Each of two servers keeps at most eight connections to its database.
    components:
      users: {kind: clients, arrivals: {poisson: 300/s}, calls: api.page}
      api:
        kind: service
        replicas: 2
        on:
          page:
            - call: rows.read
              connections: {min: 2, max: 8, open: 5ms, timeout: 500ms}
      rows: {kind: sql, cores: 8}
    run: {seed: 1, duration: 10s}
    expect:
      - error_rate(page) == 0%
  help_controller.yaml: |
    napkin: 1
    name: Example of a controller
    about: The number of servers follows their utilisation.
    components:
      users: {kind: clients, arrivals: {poisson: 300/s}, calls: web.page}
      web:
        kind: service
        replicas: 2
        cores: 1
        queue: 100
        on: {page: [{work: {exponential: 10ms}}]}
      fleet:
        kind: controller
        every: 10s
        watch: utilisation(web)
        keep: 60%
        change: web.replicas
        to: 10
        takes: 20s                  # to boot a server
    run: {seed: 1, duration: 2min}
    expect:
      - error_rate(page, 10s..20s) > 10%
      - error_rate(page, 90s..120s) < 0.1%
  help_dns.yaml: |
    napkin: 1
    name: Example of DNS
    about: A region dies. Its users reach the other one after the next lookup.
    regions: {east: {}, west: {}}
    links: [{between: [east, west], latency: 40ms}]
    components:
      users:
        kind: clients
        regions: [east, west]
        arrivals: {poisson: 100/s}
        calls: names.get
      names:
        kind: dns
        regions: [east, west]
        to: [site.east.get, site.west.get]
        ttl: 10s
        check: {every: 1s}
      site: {kind: service, regions: {east: 3, west: 3}, on: {get: [{work: 5ms}]}}
    run: {seed: 1, duration: 60s}
    timeline:
      - {at: 20s, kill: site.east, for: 20s}
    expect:
      - error_rate(get, 20s..23s) > 40%         # all users in the east
      - error_rate(get, 35s..40s) == 0%         # they are in the west now
      - error_rate(get, 42s..60s) == 0%
  help_evidence.yaml: |
    napkin: 1
    name: Example of evidence
    about: napkin plan first checks the model against these invented measurements.
    params: {load: 50/s}
    components:
      users: {kind: clients, arrivals: {poisson: "{load}"}, calls: web.buy}
      web: {kind: service, cores: 2, on: {buy: [{work: 10ms}]}}
    run: {seed: 1, duration: 60s, warm_up: 2s}
    expect:
      - p90(buy) < 50ms
    evidence:
      tests:
        - {load: 50/s, p50: 10ms, p99: 18ms, errors: 0%}
        - {load: 150/s, p50: 15ms, p99: 48ms, errors: 0%}
  help_expect.yaml: |
    napkin: 1
    name: Example of objectives
    about: Objectives for an operation, a time window and single components.
    components:
      users: {kind: clients, arrivals: {poisson: 200/s}, calls: web.page}
      web:
        kind: service
        replicas: 3
        cores: 2
        on: {page: [{work: {exponential: 5ms}}]}
    run: {seed: 1, duration: 10s, warm_up: 1s}
    expect:
      - p99(page) < 60ms
      - p99.9(page, 2s..8s) < 200ms
      - rate(page) > 150/s
      - error_rate(page) == 0%
      - utilisation(web) < 50%
      - p99(web.page, 2s..8s) < 100ms   # as its callers see it
      - "queue_max(web[0]) < 50"        # quotes because of the bracket
  help_group.yaml: |
    napkin: 1
    name: Example of a consumer group
    about: Two workers share eight partitions. One of them dies.
    components:
      buyers: {kind: clients, arrivals: {poisson: 50/s}, calls: orders.publish}
      orders:
        kind: queue
        partitions: 8
        consumers:
          - call: workers.process
            group: {session_timeout: 3s, commit_every: 1s, assign: sticky}
      workers: {kind: service, replicas: 2, on: {process: [{work: 5ms}]}}
    run: {seed: 1, duration: 20s}
    timeline:
      - {at: 10s, kill: "workers[0]"}
    expect:
      - lag(orders) < 6s           # the session timeout and two commits
      - lost(orders) == 0
  help_groups.yaml: |
    napkin: 1
    name: Example of groups
    about: Two independent cells; a failure in one does not affect the other.
    groups:
      cell:
        copies: 2
        components:
          users: {kind: clients, arrivals: {poisson: 100/s}, calls: api.get}
          api: {kind: service, on: {get: [{work: {exponential: 2ms}}]}}
    run: {seed: 1, duration: 10s}
    timeline:
      - {at: 4s, kill: "cell[1].api", for: 2s}
    expect:
      - error_rate(get, 4s..6s) < 60%
      - error_rate(get, 7s..10s) == 0%
  help_history.yaml: |
    napkin: 1
    name: Example of a history
    about: Reads return the newest value, although nodes die or are cut off.
    components:
      users:
        kind: clients
        arrivals: {poisson: 400/s}
        requests: [{call: store.get, share: 70%}, {call: store.put, share: 30%}]
        users: 100
        retry: {retries: 2}
      store: {kind: key_value, nodes: 5, n: 3, r: 2, w: 2}
    run: {seed: 1, duration: 10s}
    timeline:
      - {at: 2s, kill: "store[1]", for: 2s}
      - {at: 6s, isolate: "store[2]", for: 2s}
    expect:
      - violations(store) == 0
      - lost(store) == 0
  help_key_value.yaml: |
    napkin: 1
    name: Example of a key-value store
    about: Three copies of each key, a quorum of two, and a node that dies.
    components:
      users:
        kind: clients
        arrivals: {poisson: 400/s}
        requests: [{call: store.get, share: 70%}, {call: store.put, share: 30%}]
        users: 10k
        retry: {retries: 2}
      store: {kind: key_value, nodes: 5, n: 3, r: 2, w: 2}
    run: {seed: 1, duration: 10s}
    timeline:
      - {at: 4s, kill: "store[1]", for: 3s}
    expect:
      - error_rate(put) < 1%
      - lost(store) == 0
  help_laws.yaml: |
    napkin: 1
    name: Example of laws
    about: Four ways to describe how long something takes.
    components:
      users: {kind: clients, arrivals: {poisson: 100/s}, calls: web.page}
      web:
        kind: service
        replicas: 4
        cores: 2
        on:
          page:
            - work: 1ms                           # always the same
            - work: {p50: 2ms, p99: 20ms}         # from its percentiles
            - work: {mean: 3ms, cv: 2}
            - work: {exponential: 2ms}            # by name
    run: {seed: 1, duration: 10s}
    expect:
      - p99(page) < 100ms
  help_limiter.yaml: |
    napkin: 1
    name: Example of a rate limiter
    about: A token bucket passes a thousand requests per second to the service.
    components:
      users: {kind: clients, arrivals: {poisson: 1.2k/s}, calls: gate.page}
      gate:
        kind: limiter
        algorithm: token_bucket
        limit: 1k
        per: 1s
        burst: 50
        to: [web.page]
        cores: 4
      web: {kind: service, replicas: 4, cores: 4, on: {page: [{work: 2ms}]}}
    run: {seed: 1, duration: 10s, warm_up: 1s}
    expect:
      - error_rate(page) > 10%
      - rate(page) < 1.05k/s
      - p99(page, ok) < 100ms
  help_links.yaml: |
    napkin: 1
    name: Example of links
    about: Two regions, 35 ms apart; the link loses one message in ten thousand.
    regions: {east: {zones: 2}, west: {}}
    links:
      - {between: [east, west], latency: 35ms, bandwidth: 1Gbps, loss: 0.01%}
    components:
      users:
        kind: clients
        region: east
        arrivals: {poisson: 100/s}
        calls: web.page
        timeout: 1s
      web: {kind: service, region: west, on: {page: [{work: 1ms}]}}
    run: {seed: 1, duration: 10s}
    expect:
      - p50(page) > 70ms
      - error_rate(page) < 1%
  help_machines.yaml: |
    napkin: 1
    name: Example of machines
    about: A service and its database share a machine, which dies for a second.
    machines:
      box: {type: m7i.xlarge, flush: 1ms}
    components:
      users: {kind: clients, arrivals: {poisson: 300/s}, calls: web.view}
      web:
        kind: service
        machine: box
        on: {view: [{work: 2ms}, {call: rows.read}]}
      rows: {kind: sql, machine: box, cores: 2, read: {exponential: 3ms}}
    run: {seed: 1, duration: 10s}
    timeline:
      - {at: 8s, kill: box, for: 1s}
    expect:
      - utilisation(box, before 8s) < 70%
      - p99(view, before 8s) < 50ms
  help_object_store.yaml: |
    napkin: 1
    name: Example of an object store
    about: Files in two regions; when one dies, the other one has all of them.
    regions: {east: {zones: 3}, west: {zones: 3}}
    components:
      users:
        kind: clients
        users: 1M
        arrivals: {poisson: 100/s}
        requests:
          - {call: files.get, share: 90%}
          - {call: files.put, share: 10%, bytes: 2MB}
        retry: {retries: 1}
      files: {kind: object_store, regions: [east, west], objects: 1M, bytes: 500kB}
    run: {seed: 1, duration: 20s}
    timeline:
      - {at: 10s, kill: east}
    expect:
      - p50(get, 0s..10s) < 40ms
      - error_rate(get, 11s..20s) == 0%
  help_places.yaml: |
    napkin: 1
    name: Example of places
    about: The users of two cities call the nearest region, also after it has died.
    regions: {east: {}, west: {}}
    places:
      boston: {share: 70%, latency: {east: 8ms, west: 36ms}}
      denver: {latency: {east: 24ms, west: 12ms}}
    components:
      users: {kind: clients, arrivals: {poisson: 200/s}, calls: names.page}
      names: {kind: dns, to: [web], ttl: 5s, check: {every: 1s}}
      web: {kind: service, regions: [east, west], on: {page: [{work: 1ms}]}}
    run: {seed: 1, duration: 30s}
    timeline:
      - {at: 10s, kill: east}
    expect:
      - p50(page, 0s..10s) < 20ms
      - p50(page, 20s..30s) > 70ms              # from boston to the west
      - error_rate(page, 20s..30s) == 0%
  help_planning.yaml: |
    napkin: 1
    name: Example of a capacity plan
    about: The load doubles in a year. napkin plan says when to add servers.
    params: {load: 100/s}
    components:
      users: {kind: clients, arrivals: {poisson: "{load}"}, calls: web.buy}
      web: {kind: service, replicas: 2, cores: 1, on: {buy: [{work: 10ms}]}}
    run: {seed: 1, duration: 20s, warm_up: 2s}
    expect:
      - p90(buy) < 100ms
    planning:
      start: 2027-01
      months: 12
      growth: {per_year: 100%}
      reserve: 20%
      vary: [web.replicas=2..6]
  help_push_service.yaml: |
    napkin: 1
    name: Example of a push service
    about: Connected users get messages directly, the others by mobile push.
    components:
      phones:
        kind: clients
        arrivals: {poisson: 100/s}
        calls: api.send
        users: 100k
      api:
        kind: service
        replicas: 2
        on:
          send:
            - call: push.push
              not_found: [{publish: mobile.notify}]
      push:
        kind: push_service
        replicas: 2
        users: 100k
        connected: 30k
        deliver: phones.deliver
      mobile: {kind: mobile_push}
    run: {seed: 1, duration: 5s}
    expect:
      - p99(deliver) < 50ms
  help_questions.yaml: |
    napkin: 1
    name: Example of questions
    about: A scenario that says which changes must break it, and answers a question.
    components:
      users: {kind: clients, arrivals: {poisson: 150/s}, calls: web.page}
      web: {kind: service, cores: 2, on: {page: [{work: 10ms}]}}
    run: {seed: 1, duration: 30s}
    expect:
      - utilisation(web) < 85%
    fails_without:                      # napkin check --without 'the second core'
      the second core: [web.cores=1]
    questions:
      - ask: What does a third core change?
        answer: Each core is busy for half of the time.
        runs:
          - set: [web.cores=3]
            shows: {utilisation(web): 50%}
  help_queue.yaml: |
    napkin: 1
    name: Example of a queue
    about: Orders are accepted at once and processed in the background.
    components:
      buyers: {kind: clients, arrivals: {poisson: 100/s}, calls: orders.publish}
      orders:
        kind: queue
        partitions: 8
        consumers: [{call: workers.process, workers: 8}]
      workers:
        kind: service
        replicas: 2
        cores: 4
        on: {process: [{work: {exponential: 20ms}}]}
    run: {seed: 1, duration: 10s}
    expect:
      - p99(publish) < 20ms
      - lag(orders) < 1s
      - lost(orders) == 0
  help_regions.yaml: |
    napkin: 1
    name: Example of regions
    about: A region with two data centres, and another 35 ms away.
    regions: {east: {zones: 2}, west: {}}
    links:
      - {between: [east, west], latency: 35ms, bandwidth: 1Gbps, loss: 0.01%}
    components:
      users:
        kind: clients
        region: east
        arrivals: {poisson: 100/s}
        calls: web.page
        timeout: 1s
      web: {kind: service, region: west, on: {page: [{work: 1ms}]}}
    run: {seed: 1, duration: 10s}
    expect:
      - p50(page) > 70ms
      - error_rate(page) < 1%
  help_reshard.yaml: |
    napkin: 1
    name: Example of a resharding
    about: Two shards become four. The run sees the start, and plan --move the rest.
    components:
      users: {kind: clients, arrivals: {poisson: 200/s}, calls: db.write}
      db: {kind: sql, shards: 2, rows: 100M, row_bytes: 1kB}
    run: {seed: 1, duration: 20s}
    timeline:
      - {at: 5s, do: db.reshard, with: {shards: 4, copy: 20MB/s}}
    expect:
      - p99(write) < 50ms
  help_retry.yaml: |
    napkin: 1
    name: Example of retry
    about: Two of 100 requests fail, and callers try again.
    components:
      users:
        kind: clients
        arrivals: {poisson: 100/s}
        calls: api.page
        retry: {retries: 2, backoff: exponential, base: 50ms, budget: 10%}
      api:
        kind: service
        replicas: 2
        on:
          page:
            - work: {exponential: 2ms}
            - branch:
                - {share: 2%, steps: [{fail: unavailable}]}
                - {share: 98%}
    run: {seed: 1, duration: 20s}
    expect:
      - error_rate(page) < 0.5%
  help_run.yaml: |
    napkin: 1
    name: Example of a run
    about: Twelve simulated seconds, of which the first two are warm-up.
    components:
      users: {kind: clients, arrivals: {poisson: 100/s}, calls: web.page}
      web: {kind: service, on: {page: [{work: {exponential: 2ms}}]}}
    run: {seed: 42, duration: 12s, warm_up: 2s}
    expect:
      - p99(page) < 50ms
  help_scenario.yaml: |
    napkin: 1
    name: Example of a scenario
    about: Users, a service, and the database behind it.
    params: {load: 100/s}
    components:
      users: {kind: clients, arrivals: {poisson: "{load}"}, calls: web.page}
      web:
        kind: service
        replicas: 2
        on: {page: [{work: {exponential: 2ms}}, {call: rows.read}]}
      rows: {kind: sql, read: {exponential: 3ms}}
    run: {seed: 1, duration: 10s}
    timeline:
      - {at: 5s, kill: "web[0]", for: 1s}
    expect:
      - p99(page, 1s..5s) < 80ms
  help_service.yaml: |
    napkin: 1
    name: Example of a service
    about: Three replicas with two cores each; steps describe each operation.
    components:
      users: {kind: clients, arrivals: {poisson: 200/s}, calls: api.order}
      api:
        kind: service
        replicas: 3
        cores: 2
        balance: least_connections
        on:
          order:
            - work: {p50: 2ms, p99: 20ms}
            - {call: rows.write, timeout: 500ms}
      rows: {kind: sql}
    run: {seed: 1, duration: 10s}
    expect:
      - p99(order) < 100ms
  help_sql.yaml: |
    napkin: 1
    name: Example of a relational store
    about: Two shards of two servers; a primary dies, and its replica takes over.
    components:
      users:
        kind: clients
        arrivals: {poisson: 300/s}
        requests: [{call: rows.read, share: 80%}, {call: rows.write, share: 20%}]
      rows:
        kind: sql
        shards: 2
        replicas: 2
        replication: semi_sync
        cores: 4
        read: {exponential: 2ms}
        write: {exponential: 4ms}
        fail_over_after: 1s
    run: {seed: 1, duration: 10s}
    timeline:
      - {at: 3s, kill: "rows.shard[0].primary", for: 4s}
    expect:
      - error_rate(write, 5s..10s) < 0.1%
      - lost(rows) == 0
  help_steps.yaml: |
    napkin: 1
    name: Example of steps
    about: The steps that an operation can consist of.
    components:
      users: {kind: clients, arrivals: {poisson: 100/s}, calls: api.page}
      api:
        kind: service
        replicas: 2
        on:
          page:
            - work: {exponential: 2ms}            # CPU time
            - parallel:                           # both at once, until both end
                - {call: names.get, timeout: 100ms, retry: {retries: 1}}
                - steps: [{wait: 1ms}, {work: 500us}]
            - branch:                             # one way, at random
                - {share: 95%, steps: [{work: 1ms}]}
                - {share: 5%, steps: [{repeat: 3, steps: [{call: names.get}]}]}
            - respond: ok                         # the rest runs in the background
            - {publish: log.write}                # does not wait for a reply
      names: {kind: cache}
      log: {kind: service, on: {write: [{work: 200us}]}}
    run: {seed: 1, duration: 5s}
    expect:
      - error_rate(page) == 0%
  help_swarm.yaml: |
    napkin: 1
    name: Example of a swarm
    about: The database must survive random faults. Try napkin swarm FILE.
    components:
      users:
        kind: clients
        arrivals: {poisson: 100/s}
        requests: [{call: db.read, share: 60%}, {call: db.write, share: 40%}]
        timeout: 300ms
      db: {kind: sql, replicas: 3, replication: sync, acknowledge_timeout: 100s}
    run: {seed: 1, duration: 10s}
    expect:
      - lost(db) == 0
  help_tcp.yaml: |
    napkin: 1
    name: Example of tcp
    about: A program writes header and body of each request separately.
    components:
      users: {kind: clients, arrivals: {poisson: 100/s}, calls: api.page}
      api:
        kind: service
        on:
          page:
            - call: rows.read
              tcp: {writes: 2, no_delay: true}   # without no_delay, 40 ms more
      rows: {kind: sql}
    run: {seed: 1, duration: 10s}
    expect:
      - p99(page) < 30ms
  help_throttle.yaml: |
    napkin: 1
    name: Example of throttle
    about: A caller holds back requests that an overloaded server would refuse.
    components:
      users:
        kind: clients
        arrivals: {poisson: 600/s}
        calls: api.page
        throttle: {k: 1.5, window: 10s}
      api:
        kind: service
        cores: 1
        requests: 20
        on: {page: [{work: {exponential: 2ms}}]}
    run: {seed: 1, duration: 20s, warm_up: 5s}
    expect:
      - rate(page) > 400/s
  help_timeline.yaml: |
    napkin: 1
    name: Example of a timeline
    about: A crash, a slow host, a pause, and finally a doubled load.
    components:
      users:
        kind: clients
        arrivals: {poisson: 200/s}
        calls: web.page
        retry: {retries: 2}
      web:
        kind: service
        replicas: 3
        cores: 2
        on: {page: [{work: {exponential: 5ms}}]}
    run: {seed: 1, duration: 20s}
    timeline:
      - {at: 4s, kill: "web[0]", for: 3s}         # crashes, and restarts at 7s
      - {at: 8s, slow: "web[1]", speed: 50%, for: 3s}
      - {at: 12s, pause: "web[2]", for: 200ms}    # a garbage collection
      - {at: 15s, set: users.rate_factor, to: 2}
    expect:
      - error_rate(page) < 1%
      - p99(page, 16s..20s) < 200ms
  help_units.yaml: |
    napkin: 1
    name: Example of units
    about: Quantities have units; parameters are in quotes and braces.
    params: {load: 200/s, slowness: 2}
    components:
      users:
        kind: clients
        arrivals: {poisson: "{load}"}
        calls: web.page
        bytes: 2KiB
        timeout: 1s
      web:
        kind: service
        bandwidth: 1Gbps
        on: {page: [{work: "{slowness * 1ms}"}]}
    run: {seed: 1, duration: 5s}
    expect:
      - error_rate(page) < 0.1%
  help_workload.yaml: |
    napkin: 1
    name: Example of a workload
    about: 2M users who send 20 messages a day, with a peak of twice the average.
    workload:
      daily_users: 2M
      send:                             # 463 per second on average
        per_user_per_day: 20
        peak: 2
        bytes: 100B
        stored: 300B
        kept_for: 365d
    components:
      users: {kind: clients, arrivals: {poisson: send.peak}, calls: api.send}
      api:
        kind: service
        replicas: 2
        cores: 4
        on: {send: [{work: {exponential: 2ms}}]}
    run: {seed: 1, duration: 5s}
    expect:
      - rate(send) > 850/s
  keys.yaml: |
    # keys.yaml
    napkin: 1
    name: The keys of a request
    components:
      users:
        kind: clients
        arrivals: {poisson: 200/s}
        key: {zipf: {n: 1000, s: 1}}    # the product; a few are popular
        calls: web.view
      web:
        kind: service
        on:
          view:
            - {call: products.get}              # inherits the key: the product
            - {call: profiles.get, key: user}   # one of a million users
      products: {kind: cache, warm: settled, behind: {call: db.read}}
      profiles: {kind: cache, warm: settled, behind: {call: db.read}}
      db: {kind: sql}
    run: {seed: 1, duration: 20s}
    expect: [hit_ratio(products) > 90%, hit_ratio(profiles) < 15%]
  kubernetes.yaml: |
    # kubernetes.yaml
    napkin: 1
    name: Kubernetes deployment
    components:
      users: {kind: clients, arrivals: {poisson: 100/s}, calls: ingress.view}
      ingress: {kind: balancer, like: aws_alb, to: [pods.view], learns_after: 2s}
      pods:
        kind: service
        replicas: 4
        cpu_limit: 500m          # resources.limits.cpu
        start_up: 3s
        readiness: {every: 1s}   # readinessProbe
        pre_stop: 5s             # a sleep in the preStop hook
        on: {view: [{work: 5ms}]}
    run: {duration: 40s}
    timeline:
      - {at: 5s, do: pods.roll, with: {surge: 1, unavailable: 0}}
    expect: [failed(view) == 0]
  likes.yaml: |
    # likes.yaml
    napkin: 1
    name: Likes
    story: Count the likes of 20 posts. No confirmed like is lost.
    operations:
      like: {about: Adds one to the post that the key names., work: 2ms}
      count: {about: The reply is the number of likes of the key., work: 1ms}
    params: {rate: 100/s}
    components:
      fans: {kind: clients, users: 20, arrivals: {poisson: "{rate}"}, calls: design.like}
      readers: {kind: clients, users: 20, arrivals: {poisson: 200/s}, calls: design.count}
      sums: {kind: checker, promise: count, accepts_all: true, writes: [fans.like], reads: [readers.count]}
    run: {duration: 14s}
    rounds:
      day:
        title: An ordinary day
        expect: [p99(like) < 50ms, p99(count) < 50ms, wrong_answers(sums) == 0]
        hints: [A like must be stored., The kind counters has add and read.]
      crash:
        title: The database dies
        params: {rate: 200/s}
        lose: {of: the primary of the busiest store, at: 2s, lag: 500ms}
        expect: ["error_rate(like, after 11s) < 2%", "error_rate(count, after 11s) < 2%", wrong_answers(sums) == 0]
    checks:
      lost_like:
        of: [wrong_answers(sums)]
        rounds: [crash]
        says: A confirmed like was lost.
        hints: [A second server must have a like before its reply.]
    budget: $200
  load_shedding.yaml: |
    # load_shedding.yaml
    napkin: 1
    name: Load shedding
    components:
      users:
        kind: clients
        arrivals: {poisson: 100/s, spikes: [{at: 5s, for: 5s, times: 4}]}
        calls: web.view
        timeout: 1s
      web: {kind: service, cores: 2, requests: 20, on: {view: [{work: 10ms}]}}
    run: {duration: 25s}
    expect:
      - rate(view, 7s..10s) > 150/s
      - error_rate(view, 11s..15s) < 5%
  maintenance.yaml: |
    # maintenance.yaml
    napkin: 1
    name: Maintenance
    components:
      users: {kind: clients, arrivals: {poisson: 100/s}, calls: db.write, timeout: 1s}
      db: {kind: sql, replicas: 2, replication: semi_sync, copy_rate: 50MB/s}
    planning: {data: {db: {size: 500MB}}}
    timeline:
      - {at: 5s, add: {to: db, replicas: 1}}
      - {at: 20s, do: db.switch_over}
      - {at: 30s, do: db.roll, with: {start_up: 5s, cores: 8}}
    run: {duration: 70s}
    expect: [lost(db) == 0, error_rate(write) < 1%]
  misspelt_field.yaml: |
    # misspelt_field.yaml
    napkin: 1
    name: A misspelt field
    components:
      users: {kind: clients, arrivals: {poisson: 10/s}, calls: web.page}
      web:
        kind: service
        replicas: 2
        on: {page: [{work: 1ms}]}
        balance:
          script: |
            function pick(servers)
              if servers[2].inflight < servers[1].in_flight then return servers[2] end
              return servers[1]
            end
  new_brokers.yaml: |
    # new_brokers.yaml
    napkin: 1
    name: New Kafka brokers
    components:
      producers: {kind: clients, arrivals: {poisson: 200/s}, calls: topic.publish, bytes: 16kB}
      topic: {kind: queue, like: kafka, brokers: 3, partitions: 24, replicas: 3, bandwidth: 1Gbps, copy_rate: 20MB/s}
    planning: {data: {topic: {size: 500GB}}}
    timeline: [{at: 2s, add: {to: topic, nodes: 3}}]
    run: {duration: 22s}
    expect: [p99(publish) < 20ms]
  new_keys.yaml: |
    # new_keys.yaml
    napkin: 1
    name: New keys
    components:
      users: {kind: clients, arrivals: {poisson: 5k/s}, key: {zipf: {n: 10M, s: 1.7}}, calls: cache.get}
      cache: {kind: cache, capacity: 500k, ttl: 1h, warm: settled, behind: {call: db.read}}
      db: {kind: sql, cores: 1, read: {exponential: 15ms}}
    run: {duration: 20s}
    expect: [utilisation(db) < 70%]
  object_store.yaml: |
    # object_store.yaml
    napkin: 1
    name: Object store
    components:
      users: {kind: clients, arrivals: {poisson: 50/s}, calls: api.upload}
      api:
        kind: service
        on:
          upload:
            - {call: bucket.put, bytes: {p50: 1MB, p99: 10MB}, timeout: 5s}
            - call: db.write
      bucket: {kind: object_store}
      db: {kind: sql}
    run: {duration: 40s}
    expect: [p50(upload) < 100ms, p99(upload) < 500ms]
  orders.yaml: |
    # orders.yaml
    napkin: 1
    name: From two shards to four
    components:
      users:
        kind: clients
        arrivals: {poisson: 1k/s}
        key: {uniform: {low: 0, high: 1000M}}
        requests: [{call: orders.read, share: 80%}, {call: orders.write, share: 20%}]
      orders: {kind: sql, shards: 2, replicas: 2, cores: 2, rows: 1000M, row_bytes: 1kB}
    timeline:
      - {at: 1min, do: orders.reshard, with: {shards: 4, copy: 50MB/s}}
    run: {duration: 4h}
    expect: [p99(read) < 40ms, error_rate(write) < 1%, moving(orders) == 0%]
  outage.yaml: |
    # outage.yaml
    napkin: 1
    name: Outage
    components:
      users: {kind: clients, arrivals: {poisson: 100/s}, calls: rows.write, timeout: 500ms}
      rows: {kind: sql, replicas: 2, replication: semi_sync, fail_over_after: 2s}
    run: {seed: 1, duration: 20s}
    timeline:
      - {at: 5s, kill: "rows.shard[0].primary", for: 10s}
    expect:
      - error_rate(write, 8s..20s) == 0%
      - lost(rows) == 0
  pgbouncer.yaml: |
    # pgbouncer.yaml
    napkin: 1
    name: PgBouncer
    params: {pool: 20}
    components:
      users: {kind: clients, arrivals: {poisson: 300/s}, calls: web.view}
      web: {kind: service, replicas: 10, on: {view: [{call: bouncer.query}]}}
      bouncer:
        kind: service
        cores: 1
        on:
          query:
            - call: db.read
              timeout: 1h
              connections:
                max: "{pool}"        # default_pool_size
                timeout: 120s        # query_wait_timeout
                idle_timeout: 600s   # server_idle_timeout
      db: {kind: sql, like: postgresql, cores: 16, read: 20ms}
    run: {duration: 20s, warm_up: 2s}
    expect: [p95(view) < 50ms]
  push_servers.yaml: |
    # push_servers.yaml
    napkin: 1
    name: Push servers
    components:
      phones:
        kind: clients
        users: 30k
        arrivals: {poisson: 100/s}
        calls: sockets.push
      sockets:
        kind: push_service
        replicas: 3
        cores: 1
        users: 30k
        connected: 30k
        connect: 1ms  # the CPU time of a handshake
        reconnect_after: {uniform: {low: 1s, high: 10s}}
        deliver: phones.deliver
    run: {duration: 25s}
    timeline: [{at: 5s, kill: "sockets[0]"}]
    expect: ["p99(deliver, ok) < 100ms"]  # of the pushes that arrive
  rate_limit.yaml: |
    # rate_limit.yaml
    napkin: 1
    name: Rate limit
    components:
      users: {kind: clients, arrivals: {poisson: 80/s}, calls: api.view}
      bots: {kind: clients, arrivals: {poisson: 300/s}, calls: gate.export}
      gate: {kind: limiter, limit: 50, per: 1s, burst: 10, to: [api.export]}
      api:
        kind: service
        cores: 2
        on: {view: [{work: 10ms}], export: [{work: 10ms}]}
    run: {duration: 20s, warm_up: 2s}
    expect: [p95(view) < 100ms, rate(export) < 60/s]
  rates.csv: |
    # rates.csv
    Time,Requests/s
    2026-03-02 12:00:00,100
    2026-03-02 12:00:20,350
    2026-03-02 12:00:40,120
  read_replicas.yaml: |
    # read_replicas.yaml
    napkin: 1
    name: Read replicas
    components:
      users:
        kind: clients
        arrivals: {poisson: 400/s}
        requests: [{call: db.read, share: 90%}, {call: db.write, share: 10%}]
      db:
        kind: sql
        replicas: 3  # includes the primary
        read_from: replicas
        cores: 2
        read: 4ms
        write: 6ms
    run: {duration: 20s, warm_up: 2s}
    expect: [utilisation(db) < 60%, lag(db) < 500ms]
  region_failover.yaml: |
    # region_failover.yaml
    napkin: 1
    name: Region failover
    regions: {east: {}, west: {}}
    links: [{between: [east, west], latency: 35ms}]
    places:
      boston: {latency: {east: 5ms, west: 40ms}}
    components:
      users: {kind: clients, arrivals: {poisson: 100/s}, calls: dns.view}
      dns:
        kind: dns
        to: [web.east.view, web.west.view]
        ttl: 10s
        check: {every: 1s}
      web: {kind: service, regions: {east: 2, west: 2}, on: {view: [{work: 5ms}]}}
    run: {duration: 50s}
    timeline: [{at: 10s, kill: east}]
    expect:
      - error_rate(view, after 30s) < 1%
  resharding.yaml: |
    # resharding.yaml
    napkin: 1
    name: Resharding
    params: {copy: 10MB/s}
    components:
      users: {kind: clients, arrivals: {poisson: 300/s}, key: {uniform: {low: 0, high: 10k}}, calls: db.write}
      db: {kind: sql, rows: 10k, row_bytes: 20kB}
    timeline:
      - {at: 2s, do: db.reshard, with: {shards: 2, copy: "{copy}", step: 1s, keep: 2s}}
    run: {duration: 30s}
    expect: [moving(db) == 0%]
  retry_budget.yaml: |
    # retry_budget.yaml
    napkin: 1
    name: Retry budget
    components:
      users:
        kind: clients
        arrivals: {poisson: 120/s}
        calls: api.get
        timeout: 300ms
        retry: {retries: 3, base: 50ms, budget: 10%, budget_scope: component}
      api: {kind: service, cores: 2, on: {get: [{work: 10ms}]}}
    run: {duration: 40s}
    timeline: [{at: 5s, pause: api, for: 2s}]
    expect:
      - error_rate(get, after 25s) < 1%
  serverless.yaml: |
    # serverless.yaml
    napkin: 1
    name: Serverless cold starts
    components:
      users:
        kind: clients
        arrivals: {poisson: 10/s, spikes: [{at: 10s, for: 5s, times: 10}]}
        calls: function.run
      function:
        kind: service
        replicas: 200  # the concurrency limit
        start_up: 800ms
        on_demand: {warm: 25}
        on: {run: [{work: 5ms}, {wait: 95ms}]}
    run: {duration: 20s}
    expect: [max(run) < 200ms, cold_starts(function) == 0]
  sharding.yaml: |
    # sharding.yaml
    napkin: 1
    name: Sharding and hot keys
    params: {skew: 0.5}
    components:
      users:
        kind: clients
        arrivals: {poisson: 400/s}
        key: {zipf: {n: 100k, s: "{skew}"}}
        calls: db.write
      db: {kind: sql, shards: 4, cores: 1, write: 3ms}
    run: {duration: 20s, warm_up: 2s}
    expect: [utilisation(db) < 50%]
  shop-1.yaml: |
    # shop-1.yaml
    napkin: 1
    name: Shop
    components:
      users: {kind: clients, arrivals: {poisson: 200/s}, calls: web.browse}
      web:
        kind: service
        replicas: 3
        cores: 2
        on:
          browse: [{work: {exponential: 3ms}}, {call: rows.read}]
      rows: {kind: sql, cores: 2, read: {exponential: 4ms}}
    run: {seed: 1, duration: 20s, warm_up: 2s}
  shop-2.yaml: |
    # shop-2.yaml
    napkin: 1
    extends: shop-1.yaml
    params: {load: 600/s}
    components:
      users:
        arrivals: {poisson: "{load}"}
        key: {zipf: {n: 20k, s: 1}}    # 20,000 articles, some of them popular
      web:
        on:
          browse: [{work: {exponential: 3ms}}, {call: cache.get}]
      cache: {kind: cache, capacity: 10k, ttl: 60s, behind: {call: rows.read}}
      rows: {cores: 4}
    run: {warm_up: 5s}
  shop-3.yaml: |
    # shop-3.yaml
    napkin: 1
    extends: shop-2.yaml
    components:
      users:
        calls: null
        requests: [{call: web.browse, share: 90%}, {call: web.order, share: 10%}]
      web:
        on:
          order: [{work: {exponential: 5ms}}, {call: rows.write}]
      rows: {replicas: 2, replication: semi_sync, write: {exponential: 6ms}, fail_over_after: 2s}
  shop-4.yaml: |
    # shop-4.yaml
    napkin: 1
    extends: shop-3.yaml
    name: Shop
    components:
      web:
        on:
          order: [{work: {exponential: 5ms}}, {call: rows.write}, {call: orders.publish}]
      orders: {kind: queue, partitions: 8, consumers: [{call: workers.handle, workers: 8}]}
      workers:
        kind: service
        replicas: 2
        cores: 2
        on: {handle: [{work: {p50: 20ms, p99: 100ms}}]}
    expect:
      - p99(order) < 100ms
      - lag(orders) < 1s
  shop-5.yaml: |
    # shop-5.yaml
    napkin: 1
    name: Shop
    params: {load: 600/s}
    components:
      users:
        kind: clients
        arrivals: {poisson: "{load}"}
        key: {zipf: {n: 20k, s: 1}}
        timeout: 1s
        requests: [{call: front.browse, share: 90%}, {call: front.order, share: 10%}]
      front: {kind: balancer, to: [web.browse, web.order], balance: least_connections}
      web:
        kind: service
        replicas: 4
        cores: 2
        on:
          browse: [{work: {exponential: 3ms}}, {call: cache.get}]
          order: [{work: {exponential: 5ms}}, {call: rows.write}, {call: orders.publish}]
      cache: {kind: cache, capacity: 10k, ttl: 60s, behind: {call: rows.read}}
      rows:
        kind: sql
        replicas: 2
        replication: semi_sync
        cores: 4
        read: {exponential: 4ms}
        write: {exponential: 6ms}
        fail_over_after: 2s
      orders: {kind: queue, partitions: 8, consumers: [{call: workers.handle, workers: 8}]}
      workers: {kind: service, replicas: 2, cores: 2, on: {handle: [{work: {p50: 20ms, p99: 100ms}}]}}
    run: {seed: 1, duration: 30s, warm_up: 5s}
    timeline:
      - {at: 15s, kill: "rows.shard[0].primary", for: 10s}
    expect:
      - p99(browse, 5s..15s) < 60ms
      - error_rate(order, 18s..30s) < 1%
      - lost(rows) == 0
      - lost(orders) == 0
  silent.yaml: |
    # silent.yaml
    napkin: 1
    name: A server loses power
    components:
      users: {kind: clients, arrivals: {poisson: 100/s}, calls: web.get}
      web: {kind: service, cores: 1, on: {get: [{work: 7ms}, {call: api.get, timeout: 500ms}]}}
      api: {kind: service, replicas: 3, on: {get: [{work: 1ms}]}}
    timeline: [{at: 5s, kill: "api[1]", power_fails: true}]
    run: {duration: 40s}
    expect: ["error_rate(get, after 15s) < 1%"]
  small.yaml: |
    # small.yaml
    napkin: 1
    name: Small
    components:
      users: {kind: clients, arrivals: {poisson: 300/s}, calls: web.view}
      web:
        kind: service
        replicas: 2
        cores: 2
        on: {view: [{work: {exponential: 3ms}}, {call: rows.read}]}
      rows: {kind: sql, cores: 2, read: {exponential: 4ms}}
    run: {seed: 1, duration: 60s, warm_up: 2s}
    expect: [p99(view) < 60ms, utilisation(rows) < 75%]
  stale.yaml: |
    # stale.yaml
    napkin: 1
    name: Stale prices
    components:
      sellers: {kind: clients, users: 100, arrivals: {poisson: 10/s}, calls: db.write}
      buyers: {kind: clients, users: 100, arrivals: {poisson: 200/s}, calls: cache.get}
      cache: {kind: cache, ttl: 5s, behind: {call: db.read}}
      db: {kind: sql, tables: {prices: {}}}
      fresh: {kind: checker, promise: latest, writes: [sellers.write], reads: [buyers.get]}
    run: {duration: 20s}
    expect: [wrong_answers(fresh) == 0, error_rate(get) < 1%]
  store.yaml: |
    # store.yaml
    napkin: 1
    name: Store
    params: {load: 100/s}
    components:
      users: {kind: clients, arrivals: {poisson: "{load}"}, calls: web.buy}
      web:
        kind: service
        replicas: 3
        cores: 1
        readiness: {every: 1s}
        on: {buy: [{work: 10ms}, {call: rows.write}]}
      rows: {kind: sql, cores: 2, write: 2ms}
    run: {duration: 20s, warm_up: 2s}
    expect: [p90(buy) < 50ms]
  third_party.yaml: |
    # third_party.yaml
    napkin: 1
    name: Third-party API
    components:
      users: {kind: clients, arrivals: {poisson: 50/s}, calls: shop.pay, timeout: 5s}
      shop:
        kind: service
        on: {pay: [{work: 2ms}, {call: bank.charge, timeout: 3s}]}
      bank:
        kind: service
        belongs_to: provider
        on: {charge: [{wait: {p50: 200ms, p99: 900ms}}]}
    run: {duration: 40s}
    timeline: [{at: 10s, slow_link: bank, by: 400ms, for: 20s}]
    expect:
      - error_rate(pay, 10s..30s) < 1%
  thread_pool.yaml: |
    # thread_pool.yaml
    napkin: 1
    name: Thread pool
    params: {threads: 30}
    components:
      users: {kind: clients, arrivals: {poisson: 150/s}, calls: web.view}
      web:
        kind: service
        on:
          view:
            - connections: {name: threads, max: "{threads}", timeout: 1s}
              steps: [{work: 2ms}, {wait: 100ms}]
    run: {duration: 20s, warm_up: 2s}
    expect: [p95(view) < 150ms, utilisation(web.threads) < 70%]
  upgrade.yaml: |
    # upgrade.yaml
    napkin: 1
    name: Database upgrade
    components:
      users: {kind: clients, arrivals: {poisson: 20/s}, calls: db.write, timeout: 1s}
      db: {kind: sql, like: patroni, replicas: 2}
    timeline: [{at: 10s, do: db.roll, with: {start_up: 30s}}]
    run: {duration: 100s}
    expect: [failed(write) < 100, lost(db) == 0]
  zone_failure.yaml: |
    # zone_failure.yaml
    napkin: 1
    name: Zone failure
    regions: {eu: {zones: 3}}
    components:
      users: {kind: clients, arrivals: {poisson: 50/s}, calls: web.buy, timeout: 1s}
      web:
        kind: service
        replicas: 3
        readiness: {every: 1s}
        on: {buy: [{work: 10ms}, {call: db.write}]}
      db: {kind: sql, replicas: 3, replication: semi_sync, fail_over_after: 3s}
    run: {duration: 20s}
    expect: [p90(buy) < 200ms]
pages:
  README.md:
  - [scenarios/first/three_tier.yaml, [0]]
  - [catalog.yaml, [0, 1, 3]]
  - [plan catalog.yaml --max load, [0, 1, 3]]
  docs/README.md:
  - [check catalog.yaml, [0, 1, 3]]
  - [run catalog.yaml --load 400/s --duration 2min --kill web@80s, [0, 1, 3]]
  - [why catalog.yaml --load 3x, [0, 1, 3]]
  - [plan catalog.yaml --fix --load 3x, [0, 1, 3]]
  - [plan catalog.yaml --max load, [0, 1, 3]]
  - [plan catalog.yaml --margins, [0, 1, 3]]
  - [estimate catalog.yaml, [0, 1, 3]]
  - ['plan catalog.yaml --survive "any 1 of web, db"', [0, 1, 3]]
  - [plan help/reshard --move, [0, 1, 3]]
  - [run resilience/switchover, [0, 1, 3]]
  - [init own --from scripts/balancer, [0, 1, 3]]
  - [learn --help, [0]]
  - [init mine --question shortener, [0, 1, 3]]
  - [judge mine.yaml, [0, 1, 3]]
  - [help --brief, [0, 1, 3]]
  docs/accuracy.md:
  - [trust --help, [0]]
  - [help PRODUCT, [0, 1, 3]]
  - [explain --help, [0]]
  docs/guides/answers.md:
  - [help checker, [0, 1, 3]]
  docs/guides/answers.md, console:
  - [check stale.yaml, [1]]
  - [check stale.yaml --set fresh.stale_for=6s, [0]]
  docs/guides/calibration.md:
  - [run --help, [0]]
  docs/guides/calibration.md, console:
  - [run first/three_tier --traces all --out recorded > run.txt, [0]]
  - [init traced --from-traces recorded/traces.otlp.json, [0]]
  - [init traced --force --from-traces recorded/traces.otlp.json --facts answers.yaml > init.txt, [0]]
  - [plan traced.yaml --max load, [0]]
  - [init traced --force --from-traces recorded/traces.otlp.json --facts answers.yaml --facts cpu.csv > init.txt, [0]]
  docs/guides/capacity_plan.md:
  - ['estimate catalog.yaml --set ''machines={vm: {count: 2, vcpus: 2, memory: 8GiB, price: $0.07}}'' --set web.machine=vm', [0]]
  - [plan growing.yaml --availability, [0]]
  - [plan growing.yaml --json > plan.json, [0]]
  - [sweep growing.yaml --vary web.replicas=2..4 --set run.duration=5s --out sweep, [0]]
  docs/guides/capacity_plan.md, console:
  - [plan growing.yaml --page plan.html --markdown plan.md, [0]]
  docs/guides/causes.md:
  - [why --help, [0]]
  docs/guides/causes.md, console:
  - [why silent.yaml, [1]]
  docs/guides/ci.md:
  - [check shop-5.yaml --junit junit.xml, [0, 1, 3]]
  docs/guides/ci.md, console:
  - [compare small.yaml --set rows.cores=4, [0]]
  docs/guides/configuration.md:
  - [init --help, [0]]
  - [plan --help, [0]]
  docs/guides/configuration.md, console:
  - [init shop --facts compose.yaml, [0]]
  - [run shop.yaml --kill kv@20s, [0]]
  docs/guides/faults.md:
  - ['run outage.yaml --set "timeline[0].power_fails=true"', [0]]
  - [swarm scenarios/swarm/sql.yaml --seeds 20, [0]]
  - [swarm outage.yaml --recovery --seeds 5, [0]]
  - [run outage.yaml --history calls.jsonl, [0]]
  docs/guides/faults.md, console:
  - [check outage.yaml, [0]]
  docs/guides/load.md, console:
  - ['check small.yaml --set "users.arrivals={poisson: null, curve: rates.csv}" --set run.duration=40s', [0]]
  docs/guides/moves.md, console:
  - [plan orders.yaml --move, [0]]
  docs/guides/objectives.md:
  - [check help/questions --without 'the second core', [1]]
  docs/guides/objectives.md, console:
  - [check small.yaml --mutate, [1]]
  docs/guides/planning.md:
  - [estimate store.yaml, [0, 1, 3]]
  - [graph shop-5.yaml, [0, 1, 3]]
  - [plan store.yaml --fix --set load=350/s, [0]]
  - [sweep small.yaml --vary web.replicas=2..3 --shard 1/2 --out part1, [0]]
  - [sweep small.yaml --vary web.replicas=2..3 --shard 2/2 --out part2, [0]]
  - [merge part1 part2 --out joined, [0]]
  docs/guides/planning.md, console:
  - [plan store.yaml --max load, [0]]
  - [plan store.yaml --min cost --vary web.replicas=1..4, [0]]
  - ['plan store.yaml --survive "any 1 of web, rows"', [1]]
  - [plan store.yaml --margins, [0]]
  - ['sweep small.yaml --vary web.replicas=1..2 --vary rows.cores=1,4 --out all', [0]]
  docs/guides/products.md:
  - [list products, [0, 1, 3]]
  - [help patroni, [0, 1, 3]]
  - [explain --help, [0]]
  docs/guides/questions.md:
  - [init mine --question shortener, [0]]
  - [judge --help, [0]]
  - [judge mine.yaml --hint, [1]]
  - [judge mine.yaml --reference, [0]]
  - [list questions, [0, 1, 3]]
  - [estimate mine.yaml, [0, 1, 3]]
  docs/guides/questions.md, console:
  - [init mine --question shortener, [0]]
  - [judge mine.yaml, [1]]
  docs/guides/reading.md:
  - [run small.yaml --set users.arrivals.poisson=600/s, [1]]
  - [why --help, [0]]
  docs/guides/reading.md, console:
  - [run small.yaml, [0]]
  - [check small.yaml --set run.duration=3s --effort 0, [3]]
  - [check credits.yaml, [3]]
  docs/guides/regressions.md:
  - [init --help, [0]]
  docs/guides/requests.md, console:
  - [check keys.yaml, [0]]
  docs/guides/scripts.md:
  - [init steer --from scripts/balancer, [0]]
  - [run steer.yaml, [0]]
  - [run fill_first.yaml --set front.balance.with.most=3, [0]]
  - [compare fill_first.yaml --set front.balance=round_robin, [0]]
  - ['compare steer.yaml --set "front.balance={script: steer_files/scripts_round_robin.lua}"', [1]]
  docs/guides/scripts.md, console:
  - ['sweep fill_first.yaml --vary front.balance.with.most=1,2,4,8', [0]]
  - [run misspelt_field.yaml, [2]]
  docs/guides/teaching.md:
  - [learn queue, [0]]
  - [check lessons/queue --set server.cores=2, [0]]
  - [learn token_bucket --solution, [0, 1, 3]]
  - [learn shortener, [0, 1, 3]]
  - [learn --help, [0]]
  - [learn applications/shortener, [0, 1, 3]]
  - [init first --question likes.yaml, [0]]
  - [judge first.yaml, [1]]
  - [judge . --question likes.yaml --csv marks.csv, [2]]
  docs/guides/whole_system.md:
  - [run scenarios/whole/slice.yaml, [0]]
  - [check scenarios/whole/slice.yaml --without 'the health checks of DNS', [1]]
  - [run scenarios/whole/hour.yaml, [0]]
  - [check scenarios/whole/chat.yaml, [0]]
  - [estimate scenarios/whole/chat.yaml, [0]]
  - [plan scenarios/whole/slice.yaml --survive "any region", [0]]
  - [swarm scenarios/whole/slice.yaml --seeds 2, [0]]
  docs/install.md:
  - [scenarios/first/three_tier.yaml, [0]]
  - [learn --help, [0]]
  - [list scenarios, [0, 1, 3]]
  - [init drill --from first/failover, [0]]
  - [completion --help, [0, 1, 3]]
  - [schema --help, [0, 1, 3]]
  docs/method.md:
  - [help expect, [0, 1, 3]]
  - [check --help, [0]]
  - [help claims, [0, 1, 3]]
  - [compare shop-1.yaml shop-2.yaml, [0, 1, 3]]
  - [run --help, [0]]
  - [why --help, [0]]
  - [judge --help, [0]]
  docs/models/caches.md:
  - [run new_keys.yaml, [0]]
  - [run new_keys.yaml --set users.new_keys=2%, [1]]
  docs/models/maintenance.md:
  - [run maintenance.yaml, [0]]
  docs/models/moves.md:
  - [run cut_over.yaml, [0]]
  - [help postgresql, [0, 1, 3]]
  docs/models/sql.md:
  - [run full_copy.yaml, [1]]
  docs/performance.md:
  - [run scenarios/first/three_tier.yaml -j 1, [0]]
  - [run scenarios/first/three_tier.yaml -j 1 --set run.duration=10min, [0]]
  - [run scenarios/chat/peak.yaml -j 1 --set run.duration=5s, [3]]
  docs/recipes/autoscaling.md:
  - [check autoscaling.yaml, [0]]
  - ['run autoscaling.yaml --set "users.arrivals={ramp: null, daily: {peak: 70/s}}" --set "expect=[error_rate(view) < 1%]" --duration 24h --skip-quiet', [0]]
  docs/recipes/autoscaling.md, console:
  - [run autoscaling.yaml --set users.arrivals.ramp.over=5s, [1]]
  docs/recipes/background_jobs.md:
  - [check background_jobs.yaml, [0]]
  docs/recipes/background_jobs.md, console:
  - ['why background_jobs.yaml --set "jobs.consumers[0].timeout=1s"', [1]]
  docs/recipes/bulkhead.md, console:
  - [run bulkhead.yaml --set slots=1000, [1]]
  - [check bulkhead.yaml, [0]]
  docs/recipes/cache_aside.md:
  - [check cache_aside.yaml, [0]]
  docs/recipes/cache_aside.md, console:
  - [why cache_aside.yaml --set cache.capacity=20, [1]]
  docs/recipes/cache_fallback.md:
  - [check cache_fallback.yaml, [0]]
  - [check cache_fallback.yaml --set db.cores=1, [1]]
  docs/recipes/cache_fallback.md, console:
  - ['check cache_fallback.yaml --set "web.on.view[0].deadline=2s"', [1]]
  docs/recipes/cache_stampede.md:
  - [check cache_stampede.yaml, [0]]
  docs/recipes/cache_stampede.md, console:
  - ['why cache_stampede.yaml --set "cache={lease: null}"', [1]]
  docs/recipes/cdn.md, console:
  - [run cdn.yaml --set users.calls=images.get, [1]]
  - [check cdn.yaml, [0]]
  docs/recipes/circuit_breaker.md:
  - [check circuit_breaker.yaml, [0]]
  docs/recipes/circuit_breaker.md, console:
  - ['run circuit_breaker.yaml --set "web.on.view[0].breaker.failures=1M"', [1]]
  docs/recipes/connection_pool.md:
  - [check connection_pool.yaml, [0]]
  docs/recipes/connection_pool.md, console:
  - [why connection_pool.yaml --set pool=2, [1]]
  docs/recipes/consumer_lag.md:
  - [check consumer_lag.yaml, [0]]
  docs/recipes/consumer_lag.md, console:
  - [why consumer_lag.yaml --set topic.partitions=3, [1]]
  docs/recipes/daily_peak.md:
  - [check daily_peak.yaml, [0]]
  docs/recipes/daily_peak.md, console:
  - [why daily_peak.yaml --set web.replicas=2, [1]]
  - [run daily_peak.yaml --set users.arrivals.daily.day=24h --duration 24h --skip-quiet, [0]]
  docs/recipes/failover.md, console:
  - [run failover.yaml, [0]]
  - ['check failover.yaml --set "db={fail_over_after: 20s, heartbeat_every: 5s, demote_after: 5s}"', [0]]
  docs/recipes/fan_out.md:
  - [check fan_out.yaml, [0]]
  docs/recipes/fan_out.md, console:
  - ['why fan_out.yaml --set "web.on.view[0].at_once=1"', [1]]
  docs/recipes/health_check.md:
  - [check health_check.yaml, [0]]
  docs/recipes/health_check.md, console:
  - [why health_check.yaml --set lb.check.every=30s, [1]]
  docs/recipes/hedging.md, console:
  - [why hedging.yaml --set delay=900ms, [1]]
  - [check hedging.yaml, [0]]
  docs/recipes/kubernetes.md:
  - [check kubernetes.yaml, [0]]
  docs/recipes/kubernetes.md, console:
  - [why kubernetes.yaml --set pods.pre_stop=0s, [1]]
  docs/recipes/load_shedding.md:
  - [check load_shedding.yaml, [0]]
  docs/recipes/load_shedding.md, console:
  - [run load_shedding.yaml --set web.requests=10k, [1]]
  docs/recipes/new_brokers.md, console:
  - [run new_brokers.yaml --set topic.copy_rate=null, [1]]
  - [run new_brokers.yaml, [0]]
  docs/recipes/object_store.md:
  - [check object_store.yaml, [0]]
  docs/recipes/object_store.md, console:
  - [run object_store.yaml --set bucket.bandwidth=10MB/s, [1]]
  docs/recipes/pgbouncer.md:
  - [check pgbouncer.yaml, [0]]
  docs/recipes/pgbouncer.md, console:
  - [why pgbouncer.yaml --set pool=4, [1]]
  docs/recipes/push_servers.md, console:
  - [run push_servers.yaml --set sockets.reconnect_after=1s, [1]]
  - [check push_servers.yaml, [0]]
  docs/recipes/rate_limit.md, console:
  - [run rate_limit.yaml --set gate.limit=500, [1]]
  - [check rate_limit.yaml, [0]]
  docs/recipes/read_replicas.md:
  - [check read_replicas.yaml, [0]]
  docs/recipes/read_replicas.md, console:
  - [run read_replicas.yaml --set db.read_from=primary, [1]]
  docs/recipes/region_failover.md:
  - [check region_failover.yaml, [0]]
  docs/recipes/region_failover.md, console:
  - [why region_failover.yaml --set dns.ttl=5min, [1]]
  docs/recipes/resharding.md:
  - [check resharding.yaml, [0]]
  docs/recipes/resharding.md, console:
  - [run resharding.yaml --set copy=2MB/s, [1]]
  docs/recipes/retry_budget.md:
  - [check retry_budget.yaml, [0]]
  docs/recipes/retry_budget.md, console:
  - [run retry_budget.yaml --set users.retry.budget=1000%, [1]]
  docs/recipes/serverless.md:
  - [check serverless.yaml, [0]]
  docs/recipes/serverless.md, console:
  - [why serverless.yaml --set function.on_demand.warm=2, [1]]
  docs/recipes/sharding.md:
  - [check sharding.yaml, [0]]
  docs/recipes/sharding.md, console:
  - [run sharding.yaml --set skew=2, [1]]
  docs/recipes/third_party.md:
  - [check third_party.yaml, [0]]
  docs/recipes/third_party.md, console:
  - [why third_party.yaml --set users.timeout=1s, [1]]
  docs/recipes/thread_pool.md:
  - [check thread_pool.yaml, [0]]
  docs/recipes/thread_pool.md, console:
  - [why thread_pool.yaml --set threads=12, [1]]
  docs/recipes/upgrade.md, console:
  - [why upgrade.yaml --set db.replicas=1, [1]]
  - [plan upgrade.yaml --move, [0]]
  docs/recipes/zone_failure.md, console:
  - ['run zone_failure.yaml --set web.replicas=1 --set ''timeline=[{at: 5s, kill: "eu.zone[0]"}]''', [1]]
  - [plan zone_failure.yaml --survive zone, [0]]
  docs/reference/topics/arrivals.md, help:
  - [validate help_arrivals.yaml, [0]]
  docs/reference/topics/balancer.md, help:
  - [validate help_balancer.yaml, [0]]
  docs/reference/topics/breaker.md, help:
  - [validate help_breaker.yaml, [0]]
  docs/reference/topics/cache.md, help:
  - [validate help_cache.yaml, [0]]
  docs/reference/topics/cdn.md, help:
  - [validate help_cdn.yaml, [0]]
  docs/reference/topics/checker.md, help:
  - [validate help_checker.yaml, [0]]
  docs/reference/topics/claims.md, help:
  - [validate help_claims.yaml, [0]]
  docs/reference/topics/client.md, help:
  - [validate help_client.yaml, [0]]
  docs/reference/topics/clients.md, help:
  - [validate help_clients.yaml, [0]]
  docs/reference/topics/connections.md, help:
  - [validate help_connections.yaml, [0]]
  docs/reference/topics/controller.md, help:
  - [validate help_controller.yaml, [0]]
  docs/reference/topics/dns.md, help:
  - [validate help_dns.yaml, [0]]
  docs/reference/topics/evidence.md, help:
  - [validate help_evidence.yaml, [0]]
  docs/reference/topics/expect.md, help:
  - [validate help_expect.yaml, [0]]
  docs/reference/topics/group.md, help:
  - [validate help_group.yaml, [0]]
  docs/reference/topics/groups.md, help:
  - [validate help_groups.yaml, [0]]
  docs/reference/topics/history.md, help:
  - [validate help_history.yaml, [0]]
  docs/reference/topics/key_value.md, help:
  - [validate help_key_value.yaml, [0]]
  docs/reference/topics/laws.md, help:
  - [validate help_laws.yaml, [0]]
  docs/reference/topics/limiter.md, help:
  - [validate help_limiter.yaml, [0]]
  docs/reference/topics/links.md, help:
  - [validate help_links.yaml, [0]]
  docs/reference/topics/machines.md, help:
  - [validate help_machines.yaml, [0]]
  docs/reference/topics/object_store.md, help:
  - [validate help_object_store.yaml, [0]]
  docs/reference/topics/places.md, help:
  - [validate help_places.yaml, [0]]
  docs/reference/topics/planning.md, help:
  - [validate help_planning.yaml, [0]]
  docs/reference/topics/push_service.md, help:
  - [validate help_push_service.yaml, [0]]
  docs/reference/topics/questions.md, help:
  - [validate help_questions.yaml, [0]]
  docs/reference/topics/queue.md, help:
  - [validate help_queue.yaml, [0]]
  docs/reference/topics/regions.md, help:
  - [validate help_regions.yaml, [0]]
  docs/reference/topics/reshard.md, help:
  - [validate help_reshard.yaml, [0]]
  docs/reference/topics/retry.md, help:
  - [validate help_retry.yaml, [0]]
  docs/reference/topics/run.md, help:
  - [validate help_run.yaml, [0]]
  docs/reference/topics/scenario.md, help:
  - [validate help_scenario.yaml, [0]]
  docs/reference/topics/service.md, help:
  - [validate help_service.yaml, [0]]
  docs/reference/topics/sql.md, help:
  - [validate help_sql.yaml, [0]]
  docs/reference/topics/steps.md, help:
  - [validate help_steps.yaml, [0]]
  docs/reference/topics/swarm.md, help:
  - [validate help_swarm.yaml, [0]]
  docs/reference/topics/tcp.md, help:
  - [validate help_tcp.yaml, [0]]
  docs/reference/topics/throttle.md, help:
  - [validate help_throttle.yaml, [0]]
  docs/reference/topics/timeline.md, help:
  - [validate help_timeline.yaml, [0]]
  docs/reference/topics/units.md, help:
  - [validate help_units.yaml, [0]]
  docs/reference/topics/workload.md, help:
  - [validate help_workload.yaml, [0]]
  docs/sources.md:
  - [help nginx, [0, 1, 3]]
  docs/stability.md:
  - [init mine --from first/shop, [0, 1, 3]]
  docs/systems.md:
  - [init mine --from applications/shortener, [0, 1, 3]]
  - [learn applications/shortener, [0, 1, 3]]
  - [init design --question shortener, [0, 1, 3]]
  - [help whatsapp, [0, 1, 3]]
  docs/terms.md:
  - [why --help, [0]]
  - [help PRODUCT, [0, 1, 3]]
  - [explain shop-5.yaml, [0, 1, 3]]
  docs/tutorial.md:
  - [help service, [0, 1, 3]]
  - [explain shop-5.yaml, [0, 1, 3]]
  - [run shop-1.yaml --load 600/s, [0, 1, 3]]
  - [run shop-2.yaml --set load=900/s, [0, 1, 3]]
  - [check --help, [0]]
  - ['check shop-5.yaml --set "rows={like: patroni, fail_over_after: null}"', [1]]
  - [help patroni, [0, 1, 3]]
  - [compare shop-1.yaml --set rows.cores=1, [1]]
  docs/tutorial.md, console:
  - [run shop-1.yaml, [0]]
  - [check shop-4.yaml, [0]]
  - [run shop-5.yaml, [0]]
  - [plan shop-4.yaml --max load, [0]]
  scenarios/TRUST.md:
  - [trust --help, [0]]
  - [check scenarios/theory/tables/queue.yaml, [0, 1, 3]]
  scenarios/edge/ladder/README.md:
  - [estimate --help, [0]]
  - [plan scenarios/edge/ladder/05_cache.yaml --max load, [0]]
  - [estimate scenarios/edge/ladder/05_cache.yaml, [0]]
  - [graph scenarios/edge/ladder/05_cache.yaml, [0]]
  - [check scenarios/edge/ladder/05_cache.yaml --set components.web.replicas=8, [0]]
  scenarios/field/README.md:
  - [trust --help, [0]]
  - [check scenarios/field/chain.yaml, [1]]
  - [trust, [1]]
  - [run scenarios/field/postgres.yaml --set load=5535/s, [0]]
  scenarios/incidents/README.md:
  - [list scenarios, [0, 1, 3]]
  - [run incidents/too_many_connections, [0]]
  - [run incidents/too_many_connections --set params.pool=20, [1]]
  scenarios/planning/README.md:
  - [plan scenarios/planning/afternoon.yaml --page plan.html, [0]]
