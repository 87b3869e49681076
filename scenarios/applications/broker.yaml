# yaml-language-server: $schema=../napkin.schema.json
# When may a queue tell a customer that it has the order? Each partition has a leader and two followers.
#
#   none:    at once, before the order is stored
#   leader:  when the leader has it
#   all:     when all followers that keep up have it, too
#
# And when do the brokers write to their disks? Each order at once ("now"), or all of them twice a second
# ("later"). A run shows:
#
#                   lost: one data     lost: power     delivered     p99 of
#                   centre crashes     fails in all    twice         an order
#   none, now              2                 16            19           4 ms
#   none, later            0                246            18           4 ms
#   leader, now            1                  9            18          24 ms
#   leader, later          0                255            16           4 ms
#   all, now               0                  0            22          61 ms
#   all, later             0                242            19          12 ms
#
# Estimate: 500 orders a second and flushes twice a second. A power failure finds up to 250 orders that
# are on no disk. The followers are some milliseconds behind the leader, which are a few orders.
#
# At 5 s the processes crash in a data centre with one of the three brokers. At 20.3 s the power fails in all of them.
#
# Source: rule of thumb.
napkin: 1
name: Acknowledgements of a queue
about: >-
  Six queues with different settings meet the same failures. Only one setting loses nothing.

regions: {city: {zones: 3}}                         # data centres, with one broker of each queue

groups:
  none_now: {from: ../parts/order_queue.yaml, with: {name: none_now, acknowledge: none}}
  none_later:
    from: ../parts/order_queue.yaml
    with: {name: none_later, acknowledge: none, flush_every: 500ms}
  leader_now: {from: ../parts/order_queue.yaml, with: {name: leader_now, acknowledge: leader}}
  leader_later:
    from: ../parts/order_queue.yaml
    with: {name: leader_later, acknowledge: leader, flush_every: 500ms}
  all_now: {from: ../parts/order_queue.yaml, with: {name: all_now, acknowledge: all}}
  all_later:
    from: ../parts/order_queue.yaml
    with: {name: all_later, acknowledge: all, flush_every: 500ms}

run: {seed: 1, duration: 30s}

timeline:
  - {at: 5s, kill: "city.zone[0]", for: 5s, power_fails: false}
  - {at: 20300ms, kill: city, power_fails: true, for: 1s}

expect:
  - "lost(all_now.orders, 0s..20s) == 0"
  - "lost(all_now.orders, 20s..30s) == 0"
  - "lost(none_now.orders, 20s..30s) > 0"           # in flight
  - "p50(none_now, 0s..5s) < 5ms"                   # the others wait for more and more
  - "p50(leader_later, 0s..5s) < 5ms"
  - "p50(all_later, 0s..5s) > 5ms"
  - "p50(leader_now, 0s..5s) > 10ms"
  - "p50(all_now, 0s..5s) > 25ms"

claims:
  - {says: a power failure loses the orders of up to half a second, from: the estimate,
     measure: "lost(leader_later.orders, 20s..30s)", is: at_most, value: 300}
  - {says: "no order is lost when all followers in sync have it, even without a flush", from: rule of thumb,
     measure: "lost(all_later.orders, 20s..30s)", value: 0, within: 0%, known: refuted}
  - {says: an order can be delivered twice, from: rule of thumb,
     measure: "duplicated(all_now.orders, 0s..20s)", is: at_least, value: 1}

fails_without:
  waiting for all followers: [groups.all_now.with.acknowledge=leader]
  the flush of each order: [groups.all_now.with.flush_every=500ms]

questions:
  - ask: What if customers wait for only 500 ms, and then send the order again?
    answer: >-
      During the failure the queue stores many orders twice. Producers that number their orders (idempotent)
      prevent this. Only the deliveries that the crash has interrupted remain.
    runs:
      - set:
          - claims=[]
          - groups.all_now.with.patience=500ms
          - expect=["duplicated(all_now.orders, 0s..20s) == 0"]
        shows: {"duplicated(all_now.orders, 0s..20s)": 214}
      - set:
          - claims=[]
          - groups.all_now.with.patience=500ms
          - groups.all_now.with.idempotent=true
          - expect=["duplicated(all_now.orders, 0s..20s) == 0"]
        shows: {"duplicated(all_now.orders, 0s..20s)": 9}
  - ask: Can the safe setting be faster?
    answer: Yes, with flash disks. The rest is the way to another data centre.
    runs:
      - set: ['claims=[]', groups.all_now.with.disk=flash, 'expect=["p99(all_now, 0s..5s) < 10ms"]']
        shows: {"p99(all_now, 0s..5s)": 11.7ms}
  - ask: What if each order must be on three brokers at any time?
    answer: Then all orders fail while one is down.
    runs:
      - set:
          - claims=[]
          - groups.all_now.components.orders.in_sync_min=3
          - expect=["error_rate(all_now, 6s..10s) < 1%"]
        shows: {"error_rate(all_now, 6s..10s)": 100%}
