# yaml-language-server: $schema=../napkin.schema.json
# The chat of chat.yaml over 70 minutes, with the default timers of real products. Quiet time is skipped.
#
# It has the same tiers and the same mix of requests, but no application state, because checkers, tables with values
# and data on devices cannot skip time. So it measures latencies and failures, and slice.yaml checks the messages.
# A woken phone reads its inbox and one text, and fetches no photo.
#
# It has a tenth of the users of slice.yaml. Only the web servers shrink with them; the other tiers are nearly idle.
#
#   10 min to 30 min   the peak
#   40 min             the primary of a shard dies
#   60 min             the region east dies, with 40% of the users and most primaries
#   65 min             it returns
#
# Source: the timers are those of `napkin help PRODUCT`. Those of DNS and of the phones, the hit ratios and the times
# of the work are ours.
napkin: 1
name: The whole system, with real timers
about: A chat with the timers of real products goes through a peak, a failover and the loss of a region in 70 minutes.

params:
  daily_users: 100k
  load: "{daily_users / 100M * 29k/s}"

regions: {east: {zones: 3}, west: {zones: 3}, south: {zones: 3}}
links:
  - {between: [east, west], latency: 30ms}
  - {between: [east, south], latency: 15ms}
  - {between: [west, south], latency: 20ms}
places:
  boston: {share: 40%, latency: {east: 8ms, south: 22ms, west: 36ms}}
  denver: {share: 30%, latency: {east: 24ms, south: 14ms, west: 12ms}}
  miami: {share: 30%, latency: {east: 16ms, south: 10ms, west: 34ms}}

groups:
  users:
    components:
      phones:
        kind: clients
        users: "{daily_users / 10}"
        key: {uniform: {low: 0, high: "{daily_users / 10}"}}   # the reader
        access: {p50: 15ms, p99: 60ms}
        arrivals:
          poisson: "{load}"
          spikes: [{at: 10min, for: 5min, times: 2.5}, {at: 15min, for: 15min, times: 5}]   # the peak
        requests:
          - {call: edge.names.send, share: 76%}
          - {call: phones.photo, share: 4%}
          - {call: media.cdn.get, as: portrait, share: 20%, key: {zipf: {n: "{daily_users}", s: 1.2}}}
        timeout: 3s
        retry: &again {retries: 30, base: 200ms, cap: 2s}
        on:
          photo:
            - {call: media.pictures.put, bytes: 200kB, timeout: 3s, retry: *again}
            - {call: edge.names.send, timeout: 3s, retry: *again}
          wake:
            - {call: edge.names.inbox, timeout: 3s, retry: *again}
            - {call: edge.names.text, timeout: 3s, retry: *again}
  edge:
    from: tiers/edge.yaml
    components:
      names: {ttl: 60s, check: {every: 30s}, resolvers: 2k}   # with few resolvers, the load would wander for minutes
      front: {like: aws_alb, to: [web.api.send, web.api.inbox, web.api.text]}
  media:
    from: tiers/media.yaml
    with: {contacts: "{daily_users}"}
    components:
      cdn: {warm: null, hit_ratio: 90%}             # time is skipped only while a cache is steady
  web:
    components:
      api:
        kind: service
        regions: {east: 2, west: 2, south: 2}
        cores: 1                                    # a quarter of the cores, and 2.5 times the work
        on:
          send:
            - {call: store.texts.put}
            - {work: {exponential: 25ms}}
            - {call: cache.profiles.get, key: {zipf: {n: "{daily_users}", s: 1.2}}}
            - {call: sql.inboxes.write}
            - {call: queue.outbox.publish, user: key}
          inbox: [{work: {exponential: 10ms}}, {call: sql.inboxes.read}]
          text: [{work: {exponential: 10ms}}, {call: store.texts.get}]
      scaler:
        kind: controller
        like: kubernetes_hpa
        regions: [east, west, south]
        watch: utilisation(api)
        keep: 40%
        change: api.replicas
        from: 2
        to: 10
  cache:
    from: tiers/cache.yaml
    components:
      profiles: {behind: {call: sql.inboxes.read}, warm: null, hit_ratio: 90%}
  sql:
    from: tiers/sql.yaml
    components:                                     # null gives the value of the product
      inboxes: {like: patroni, fail_over_after: null, acknowledge_timeout: null, tables: null}
  store:
    from: tiers/store.yaml
    components:
      texts: {like: cassandra, values: null, rows: null}
  queue:
    from: tiers/queue.yaml
    components:
      outbox: {like: kafka, fail_over_after: null, lag_max: null}
  push:
    from: tiers/push.yaml
    with: {online: "{daily_users / 10}"}
    components:
      sockets: {client: {check: {every: 30s}}}

run: {seed: 1, duration: 70min, skip_quiet: true}

timeline:
  - {at: 40min, kill: "sql.inboxes.shard[1].primary", for: 2min}
  - {at: 60min, kill: east, for: 5min}

expect:
  - p95(send, 10min..30min) < 600ms                 # the peak, with its rise
  - error_rate(send, before 59min) < 0.5%           # the phones try again for about half a minute
  - max(send, 40min..42min) < 45s                   # the failover of a shard: 30 s of Patroni, and the next attempts
  - p95(send, 42min..59min) < 600ms
  - error_rate(send, 60min..63min) < 50%            # DNS needs up to 150 s to lead 40% of the users elsewhere
  - error_rate(send, after 63min) == 0%             # without the east, and after its return
  - p95(send, after 63min) < 600ms
  - "rate(edge.front.east, after 68min) > {load / 2}"   # its users are back
  - dead(queue.outbox) < 2000                       # pushes for the east, whose phones ask when they connect again
  - p50(portrait) < 50ms

fails_without:
  the health checks of DNS: [groups.edge.components.names.check.every=1h]
