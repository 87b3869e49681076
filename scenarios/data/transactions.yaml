# yaml-language-server: $schema=../napkin.schema.json
# Buyers pay sellers, and the database fails over meanwhile. Is money lost or made?
#
#   buyer -> bank -> rows      one transaction changes both accounts, or neither
#
# Estimate: 400 payments a second change 800 rows a second. The database needs 1 ms for each
# transaction, so one core is busy for 40% of the time. A new primary begins about 1 s after the old one
# died. Until then all payments fail: 400.
#
# After 14 s there are no more payments. The audit then reads all accounts. Their sum must be that of the
# start, 100 accounts with 1000 each.
napkin: 1
name: Transactions and a fail-over
about: Two rows change together, or not at all, while a replica replaces the dead primary.

components:
  buyers: {kind: clients, users: 100, arrivals: {poisson: 400/s}, calls: bank.pay}
  auditor: {kind: clients, users: 1, arrivals: {every: 16s}, calls: bank.audit, timeout: 2s, belongs_to: test}
  bank:
    kind: service
    cores: 4
    on:
      pay:
        - call: rows.transaction
          changes: [{key: user, add: -5}, {key: 99 - user, add: 5}]
          on: {conflict: [{return: conflict}]}      # the buyer has too little
      audit:
        - set: {sum: 0}
        - for_each: 100
          as: account
          steps:
            - {call: rows.read, key: account, as: balance}
            - set: {sum: sum + balance}
        - branch:
            - {when: sum == 100000, steps: [{publish: right.add}]}
            - {steps: [{publish: wrong.add}]}
  rows:
    kind: sql
    tables: {accounts: {rows: 100, start: 1000}}
    replicas: 3
    replication: semi_sync
    acknowledge_timeout: 10s
    fail_over_after: 1s
    read: 100us
    write: 1ms
    apply: 200us
  right: {kind: counters, belongs_to: test}
  wrong: {kind: counters, belongs_to: test}

run: {seed: 1, duration: 20s}

timeline:
  - {at: 5s, kill: "rows.shard[0].primary", for: 5s}
  - {at: 14s, set: buyers.rate_factor, to: 0}

expect:
  - lost(rows) == 0
  - error_rate(pay, 7s..14s) == 0%
  - added(right) == 1
  - added(wrong) == 0

fails_without:
  the transaction:
    - >-
      components.bank.on.pay=[{call: rows.transaction, changes: [{key: user, add: -5}]}, {wait: 20ms},
      {call: rows.transaction, changes: [{key: 99 - user, add: 5}]}]
  the fail-over: [components.rows.fail_over_after=never]

questions:
  - ask: What if the primary does not wait for a replica?
    answer: >-
      It sends each transaction at once, so a crash loses only those of the last fraction of a millisecond:
      here none. Both accounts lose it together, so the sum stays right.
    runs:
      - set: [components.rows.replication=async]
        shows: {lost(rows): 0}
  - ask: Can the accounts be in several shards?
    answer: No. The database refuses each payment between two shards, so it fails. No money is lost.
    runs:
      - set: [components.rows.shards=2]
        shows: {"error_rate(pay, 7s..14s)": 61.9%, added(right): 1}
  - ask: What if the control group waits 6 s before it chooses a new primary?
    answer: The buyers wait with it.
    runs:
      - set: [components.rows.fail_over_after=6s]
        shows: {"error_rate(pay, 7s..14s)": 43.4%}
