# yaml-language-server: $schema=../napkin.schema.json
# A shop moves its database and its cache to the cloud, and must be able to come back.
#
#   old -> log -> cloud -> log -> standby       a cascade of replicas; each is 300 ms behind the one before
#
#    0 s   each read of the cache at home also fills the cache in the cloud
#   10 s   the cloud answers the reads
#   15 s   payments stop for a second, until the cloud has all changes; then the cloud accepts them
#   25 s   the shop rolls back in the same way, to the standby
#
# Without the stop, a late record of the log overwrites a newer payment. In the end, an audit compares the accounts on the
# standby with the confirmed payments. Estimate: 2 x 1 s x 100/s = 200 payments are refused.
#
# Source: rule of thumb: a cascade is simple, but stops the writes; a second group of cache servers keeps the cache warm.
# double_write.yaml moves data to another kind of store; it also stops the writes for a moment.
napkin: 1
name: Migration by a cascade
about: A cascade of replicas moves a database and brings it back. Writes stop for a second, and the new cache is warm.

params: {stop: 1s, behind: 300ms}

components:
  buyers: {kind: clients, users: 20, arrivals: {poisson: 100/s}, calls: shop.pay}
  readers: {kind: clients, users: 1k, arrivals: {poisson: 1k/s}, calls: shop.article}
  shop:
    kind: service
    settings: {writer: 0, reader: 0, stopped: 0}    # 0: old, 1: cloud, 2: standby
    on:
      pay:
        - branch:
            - {when: stopped == 1, steps: [{return: unavailable}]}
            - when: writer == 0
              steps:
                - {call: old.transaction, changes: [{key: user, add: 1}]}
                - {call: old.read, as: row}
                - {call: old_log.publish, value: row}
            - when: writer == 1
              steps:
                - {call: cloud.transaction, changes: [{key: user, add: 1}]}
                - {call: cloud.read, as: row}
                - {call: cloud_log.publish, value: row}
            - {steps: [{call: standby.transaction, changes: [{key: user, add: 1}]}]}
        - {publish: confirmed.add}
      article:
        - branch:
            - {when: reader == 0, steps: [{call: old_cache.get, as: found}, {publish: cloud_cache.put, value: found}]}
            - {steps: [{call: cloud_cache.get}]}
  relay:
    kind: service
    on:
      to_cloud: [{wait: "{behind}"}, {call: cloud.write}, {call: cloud_log.publish}]
      to_standby: [{wait: "{behind}"}, {call: standby.write}]
  old_log: {kind: queue, consumers: [{call: relay.to_cloud, workers: 1k, in_order: false, timeout: 10s}]}
  cloud_log: {kind: queue, consumers: [{call: relay.to_standby, workers: 1k, in_order: false, timeout: 10s}]}
  old: {kind: sql, tables: {accounts: {rows: 20}}, read: 100us, write: 100us}
  cloud: {kind: sql, tables: {accounts: {rows: 20}}, read: 100us, write: 100us}
  standby: {kind: sql, tables: {accounts: {rows: 20}}, read: 100us, write: 100us}

  old_cache: {kind: cache, warm: {objects: 1k}, behind: {call: catalogue.read}}
  cloud_cache: {kind: cache, behind: {call: catalogue.read}}
  catalogue: {kind: sql, cores: 1, read: 4ms, queue: 50}      # 250 queries a second

  confirmed: {kind: counters, belongs_to: test}
  auditor:
    kind: clients
    belongs_to: test
    arrivals: {every: 31s}
    calls: auditor.audit
    on:
      audit:
        - for_each: 20
          steps:
            - {call: standby.read, key: item, as: found}
            - {call: confirmed.read, key: item, as: wanted}
            - branch: [{when: found != wanted, steps: [{publish: wrong_accounts.add}]}, {steps: []}]
  wrong_accounts: {kind: counters, belongs_to: test}

run: {seed: 1, duration: 32s}

timeline:
  - {at: 10s, set: shop.reader, to: 1}
  - {at: 15s, set: shop.stopped, to: 1, for: "{stop}"}
  - {at: 15s, set: shop.writer, to: 1}
  - {at: 25s, set: shop.stopped, to: 1, for: "{stop}"}
  - {at: 25s, set: shop.writer, to: 2}
  - {at: 30s, set: buyers.rate_factor, to: 0}

expect:
  - completed(audit) == 1
  - added(wrong_accounts) == 0
  - failed(pay) < 260
  - error_rate(article) == 0%
  - hit_ratio(cloud_cache) > 99.9%

fails_without:
  the stop of the writes: [params.stop=1ms]
  the standby in the cascade: ['components.relay.on.to_standby=[{wait: 0s}]']
  the warm-up of the cache: ['components.shop.on.article[0].branch[0].steps[1]={wait: 0s}']

questions:
  - ask: What if the replicas are 2 s behind?
    answer: A stop of one second is then too short, and accounts lose payments.
    runs:
      - set: [params.behind=2s]
        shows: {added(wrong_accounts): 20}
  - ask: What does a longer stop cost?
    answer: More payments are refused. So this method needs a quiet hour.
    runs:
      - set: [params.behind=2s, params.stop=3s]
        shows: {added(wrong_accounts): 0, failed(pay): 583}
  - ask: What if the cache in the cloud is cold?
    answer: The database gets 1,000 reads a second, and answers 250. It rejects the others until the cache is full.
    runs:
      - set:
          - 'components.shop.on.article[0].branch[0].steps[1]={wait: 0s}'
          - expect=["error_rate(article, 10s..12s) == 0%"]
        shows: {"error_rate(article, 10s..12s)": 49.9%}
