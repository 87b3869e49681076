# yaml-language-server: $schema=../napkin.schema.json
# A customer may send 1,000 requests in ten seconds. They arrive in two data centres, 50 ms apart. How
# many do both admit together?
#
#   apart:    each data centre has its own counter, and knows nothing of the other one
#   central:  both ask one counter in the east; requests in the west wait for two messages, 100 ms
#   synced:   each has its own counter, and tells both counters about a request after it has passed
#
# Estimate: 200 requests a second arrive in each data centre. Apart, they admit 2 x 1,000. Synced, each
# knows the other's requests 50 ms later, and 200/s x 50 ms = 10 requests too many pass.
#
# After 20 s the data centres cannot reach each other.
#
# Source: rule of thumb.
napkin: 1
name: Rate limit in two data centres
about: Two data centres share a limit. Without a shared counter they admit too many requests.

params: {limit: 1k, load: 200/s, latency: 50ms}

regions: {east: {}, west: {}}
links: [{between: [east, west], latency: "{latency}"}]

components:
  customer:
    {kind: clients, regions: [east, west], users: 1, arrivals: {poisson: "{load}"}, calls: web.get}
  web:
    kind: service
    regions: [east, west]
    on:
      get: [{publish: web.apart}, {publish: web.central}, {publish: web.synced}]      # to compare them
      apart: [{call: own_limits.take}]
      central: [{call: limits.take}]
      synced:
        - {set: {window: now / 10s}}                  # 0, 1, 2 and so on
        - {call: counts.read, key: window, as: count}
        - branch:
            - when: "count < {limit}"
              steps: [{publish: counts.east.add, key: window}, {publish: counts.west.add, key: window}]
            - steps: [{return: rate_limited}]
  own_limits:
    {kind: limits, regions: [east, west], limit: "{limit}", per: 10s, algorithm: fixed_window}
  limits: {kind: limits, region: east, limit: "{limit}", per: 10s, algorithm: fixed_window}
  counts: {kind: counters, regions: [east, west]}

run: {seed: 1, duration: 40s}

timeline:
  - {at: 20s, partition: [east, west]}

expect:
  - "completed(limits.take, 0s..20s) == {2 * limit}"              # two windows of ten seconds
  - "completed(limits.take, 20s..30s) <= {limit}"                 # the partition swallows some answers
  - "completed(limits.take, 30s..40s) == {limit}"

claims:
  - {says: data centres with their own counters admit twice the limit, from: the estimate,
     measure: "completed(web.apart, 0s..20s)", value: "{4 * limit}", within: 1%}
  - {says: synced counters admit ten requests too many in each window, from: the estimate,
     measure: "completed(web.synced, 0s..20s)", value: "{2 * (limit + load * latency)}", within: 0.5%}
  - {says: several data centres have a shorter delay, from: "rule of thumb; the limit is ours",
     measure: "p99(web.apart, ok)", is: at_most, value: 2ms}
  - {says: a central store delays the other data centre, from: the design,
     measure: "p90(web.central, ok)", value: "{2 * latency}"}
  - {says: synced counters are like separate ones during a partition, from: the design,
     measure: "completed(web.synced, 20s..40s)", value: "{4 * limit}", within: 1%}

fails_without:
  telling the other data centre: ['components.web.on.synced[2].branch[0].steps=[{publish: counts.add, key: window}]']

questions:
  - ask: What if the customer sends ten times as many requests?
    answer: 'The error of the synced counters grows with the rate: 100 requests in each window.'
    runs:
      - set: [params.load=2k/s, 'claims=[]', 'expect=["completed(web.synced, 0s..20s) == 2k"]']
        shows: {"completed(web.synced, 0s..20s)": 2.2k}
  - ask: What if the data centres are in the same city, 5 ms apart?
    answer: The error disappears, and the central store is fast, too.
    runs:
      - set: [params.latency=5ms]
        shows: {"completed(web.synced, 0s..20s)": 2k, "p90(web.central, ok)": 10ms}
  - ask: >-
      During the partition the west cannot ask the central store, and all its requests fail. Should it admit
      them instead?
    answer: Then the customers notice nothing, but the west has no limit.
    runs:
      - set:
          - 'components.web.on.central[0].on={time_out: []}'
          - expect=["completed(web.central, 20s..40s) == 2k"]
        shows: {"completed(web.central, 20s..40s)": 5768}
