# yaml-language-server: $schema=../napkin.schema.json
# An application moves 1,000 balances from an old store to a new one with more shards, without help of the stores:
#
#    5 s   it writes each change to both stores; if the second write fails, it notes the balance for a repair
#   10 s   every 5 s, a worker compares a checksum of each ten balances, and corrects the groups that differ
#   17 s   a new shard is down for 2 s, and the notes are lost in a crash; only the checksums find these balances
#   25 s   the new store answers 10% of the reads, from 30 s on 50%, from 35 s on all
#   43 s   only the new store is written
#
# All the time, a sample of random balances shows whether the stores agree. The network to the new store loses 1% of all
# messages. Of 200 changes a second, 4 have no answer: half of them have changed the new store, half of them not. The
# application cannot know which, so the repair compares.
#
# A repair reads the old balance, then the new one, and adds the difference. Payments in between change both, but
# the worker sees only one of the changes. So it also makes mistakes, and the next comparison corrects them.
#
# The checksum is the sum of the ten balances. Payments pause before the last step, so that an audit can compare all rows.
# resharding.yaml moves rows inside the database, which knows the order of all changes: no row is ever wrong.
#
# Source: rule of thumb.
napkin: 1
name: Double writes
about: An application writes to an old and a new store. Only repeated comparisons make them equal.

params:
  loss: 1%
  group: [key, key + 1, key + 2, key + 3, key + 4, key + 5, key + 6, key + 7, key + 8, key + 9]

regions: {city: {}, there: {}}
links: [{between: [city, there], latency: 500us}]

components:
  users: {kind: clients, arrivals: {poisson: 800/s}, users: 1k, calls: shop.balance, timeout: 5s}
  payers: {kind: clients, arrivals: {poisson: 200/s}, users: 1k, calls: shop.pay, timeout: 5s}
  worker: {kind: clients, arrivals: {every: 5s}, calls: shop.compare, timeout: 5s}
  sampler: {kind: clients, arrivals: {constant: 50/s}, users: 1k, calls: shop.sample}

  shop:
    kind: service
    replicas: 2
    settings: {old: 1, both: 0, new: 0%}            # write to the old store; to the new one; reads of the new one
    on:
      balance:
        - set: {draw: {uniform: {low: 0, high: 1}}}
        - branch:
            - {when: draw < new, steps: [{call: next.read, as: found, timeout: 50ms, retry: {retries: 5}}]}
            - {steps: [{call: present.read, as: found}]}
        - {return: ok, value: found}
      pay:
        - branch: [{when: old == 1, steps: [{call: present.add, value: 1}]}, {steps: []}]
        - branch:
            - when: both == 1
              steps: [{call: next.add, value: 1, timeout: 50ms, otherwise: [{publish: repairs.publish}]}]
            - {steps: []}
      compare:
        - branch: [{when: now < 10s, steps: [{return: ok}]}, {steps: []}]
        - {for_each: 100, at_once: 20, steps: [{call: shop.checksum, key: item * 10, timeout: 3s, ignore_failure: true}]}
      checksum:
        - {call: present.read, keys: "{group}", as: right}
        - {call: next.read, keys: "{group}", as: found, timeout: 50ms, retry: {retries: 5, base: 10ms}}
        - branch:
            - {when: right != found, steps: [{for_each_of: "{group}", steps: [{call: shop.correct, key: item}]}]}
            - {steps: []}
      repair: [{call: shop.correct}]
      correct:
        - branch: [{when: old == 0, steps: [{return: ok}]}, {steps: []}]
        - {call: present.read, as: right}
        - {call: next.read, as: found, timeout: 50ms, retry: {retries: 5, base: 10ms}}
        - branch:
            - when: right > found
              steps:
                - {call: next.add, value: right - found, timeout: 50ms, otherwise: [{publish: repairs.publish}]}
                - {publish: raised.add}
            - when: right < found
              steps: [{call: next.take, value: found - right, timeout: 50ms, otherwise: [{publish: repairs.publish}]}]
            - {steps: []}
      sample:                                       # fails if the stores differ
        - {call: present.read, as: right}
        - {call: next.read, as: found, timeout: 50ms, retry: {retries: 5, base: 10ms}}
        - branch: [{when: right != found, steps: [{fail: unavailable}]}, {steps: []}]

  present: {kind: counters, shards: 4, by: value, start: 100}
  next: {kind: counters, shards: 5, by: value, start: 100, region: there}
  repairs: {kind: queue, consumers: [{call: shop.repair, workers: 4, in_order: false}]}

  balances: {kind: checker, promise: count, start: 100, writes: [payers.pay], reads: [users.balance]}
  raised: {kind: counters, belongs_to: test}
  different: {kind: counters, belongs_to: test}
  auditor:
    kind: clients
    belongs_to: test
    arrivals: {every: 42s}
    calls: auditor.audit
    on:
      audit: [{for_each: 1k, at_once: 50, steps: [{call: shop.sample, key: item, otherwise: [{publish: different.add}]}]}]

run: {seed: 1, duration: 50s}

timeline:
  - {at: 0s, degrade: [city, there], loss: "{loss}"}
  - {at: 5s, set: shop.both, to: 1}
  - {at: 17s, kill: "next.shard[2]", for: 2s}
  - {at: 17s, kill: repairs, for: 2s, disk_lost: true}
  - {at: 25s, set: shop.new, to: 10%}
  - {at: 30s, set: shop.new, to: 50%}
  - {at: 35s, set: shop.new, to: 100%}
  - {at: 39.5s, set: payers.rate_factor, to: 0, for: 3.5s}
  - {at: 43s, set: shop.old, to: 0}

expect:
  - error_rate(balance) < 0.1%
  - error_rate(pay) < 0.1%
  - "error_rate(sample, 5s..10s) > 50%"             # the sample shows the missing payments
  - "error_rate(sample, 21s..39s) < 1%"
  - completed(audit) == 1
  - added(different) == 0
  - wrong_answers(balances, before 25s) == 0        # the old store is always right
  - wrong_share(balances, 43s..50s) < 2%            # 1% of the writes are lost, and the old store no longer repairs them

claims:
  - {says: failed second writes are noted for a repair, from: "rule of thumb; our number: 200/s x 2%",
     measure: "rate(repair, 21s..39s)", value: 4/s, within: 30%}

fails_without:
  back-fill and repair: ['components.shop.on.compare=[{wait: 0s}]', 'components.shop.on.repair=[{wait: 0s}]']
  the checksums: ['components.shop.on.checksum=[{wait: 0s}]']
  the second write: ['timeline[1].to=0']
  the move of the reads: ['timeline[4].to=0%', 'timeline[5].to=0%', 'timeline[6].to=0%']

questions:
  - ask: How many balances does the worker correct?
    answer: >-
      At 10 s those that were paid in the first 5 s, before the application wrote to both stores. Later, those of the
      crash, and a payment that was lost or came between two reads.
    runs:
      - set: ['expect=["added(raised) < 0"]']
        shows: {added(raised): 778}
  - ask: And if the network loses nothing?
    answer: >-
      Then the 1,000 payments of the first 5 s have changed 1,000 x (1 - 1/e) = 632 balances, and the 80 payments of the
      crash about 66.
    runs:
      - set: [params.loss=0%, 'expect=["added(raised) < 0"]']
        shows: {added(raised): 710}
  - ask: What does a reader of the new store notice?
    answer: One of 50 reads waits 50 ms for an answer that was lost. A second request after 5 ms helps.
    runs:
      - set:
          - expect=["p99(balance, 35s..50s) < 0s"]
          - components.shop.on.balance[1].branch[0].steps[0].hedge_after=5ms
        shows: {"p99(balance, 35s..50s)": 6.51ms}
