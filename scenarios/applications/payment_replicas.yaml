# yaml-language-server: $schema=../napkin.schema.json
# A payment provider keeps the keys of known payments in a database, and reads them from a replica. The replica
# falls behind. What if a retry arrives before the replica knows the payment?
#
#   buyer -> shop -> provider -> keys.replica     "charge payment 7": it is new; the answer is lost
#                             -> keys.primary     stores the key
#                 -> provider -> keys.replica     the same payment, 0.7 s later: it is still new
#
# Estimate: the network to the provider loses 5% of all messages. Of 200 payments a second, 10 lose their
# answer. Each retry that arrives while the replica is behind is charged again: about 45 in five seconds.
#
# From 5 s to 10 s a backup slows the replica down. It applies only 50 of the 200 writes of each second.
#
# The three remedies are below: ask the primary only, wait for all copies, or let a majority agree.
#
# Source: rule of thumb.
napkin: 1
name: Retry at another server
about: A retry reaches a replica that does not know the payment yet, and charges the card again.

params: {patience: 500ms}

regions: {city: {}, bank: {}}
links: [{between: [city, bank], latency: 5ms}]

components:
  buyers:
    kind: clients
    arrivals: {poisson: 200/s, spikes: [{at: 12s, for: 1min, times: 0}]}
    calls: shop.pay
    timeout: 1min
  shop:
    kind: service
    on:
      pay:
        - {call: provider.charge, key: value, timeout: "{patience}", retry: {retries: 20, base: 200ms, cap: 1s, jitter: none}}

  provider:
    kind: service
    region: bank
    on:
      charge:
        - {call: keys.read, not_found: [{call: keys.write, timeout: 10s}, {call: charges.add}]}
  keys: {kind: sql, region: bank, rows: 0, replicas: 2, read_from: replicas, cores: 16, read: 100us, write: 1ms, apply: 1ms}
  charges: {kind: journal, region: bank}

  auditor:
    {kind: clients, belongs_to: test, region: bank, arrivals: {constant: 100/s}, requests: [{call: charges.read, as: look_up}]}
  charged: {kind: checker, promise: latest, writes: [buyers.pay], write_key: value, write_value: none,
            reads: [auditor.look_up], pick: written}

run: {seed: 1, duration: 25s}

timeline:
  - {at: 0s, degrade: [city, bank], loss: 5%}
  - {at: 5s, slow: "keys.node[1]", speed: 5%, for: 5s}

expect:
  - error_rate(pay) == 0%
  - wrong_answers(charged) == 0                     # each confirmed payment was charged

claims:
  - {says: a replica that lags behind does not know the key of a retry, from: rule of thumb,
     measure: booked_twice(charges), is: at_least, value: 1}

fails_without:
  the lag of the replica: ['timeline[1].speed=90%']
  the charge: ['components.provider.on.charge[0].not_found=[{call: keys.write}]']

questions:
  - ask: Does it help to read the keys from the primary?
    answer: Yes, no card is charged twice. But now one server has all the load.
    runs:
      - set: [components.keys.read_from=primary]
        shows: {booked_twice(charges): 0}
  - ask: Does it help if each write waits for all copies?
    answer: Yes, if the shop waits as long before it tries again. But the slow copy now delays each payment.
    runs:
      - set:
          - params.patience=6s
          - components.keys.replication=sync
          - components.keys.acknowledge_timeout=10s
          - expect=["p50(pay, 5s..10s) < 100ms"]
        shows: {booked_twice(charges): 0, "p50(pay, 5s..10s)": 3.35s}
  - ask: What if three copies agree on each key?
    answer: A majority is enough, so no write waits for the slow copy. Another copy takes over when the leader dies.
    runs:
      - set:
          - components.keys.replicas=3
          - components.keys.replication=raft
          - components.keys.read_from=primary
          - expect=["p50(pay, 5s..10s) < 100ms"]
        shows: {booked_twice(charges): 0, "p50(pay, 5s..10s)": 14.1ms}
