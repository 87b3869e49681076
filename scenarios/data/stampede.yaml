# yaml-language-server: $schema=../napkin.schema.json
# The front page of a newspaper is read 2,000 times a second. It is in a cache, and expires there every five
# seconds. The database needs 100 ms to put it together. How often does it do so?
#
#   plain    each reader who finds nothing asks the database: 1 + 2,000/s x 100 ms = 201 times
#   leased   the first one gets a lease, which allows it to ask. The others wait for its answer: once.
#   early    the same, but a reader asks in the background before the page expires. Nobody waits.
#
# From 13 s on, there is big news, and three times as many readers.
#
# Sources: rule of thumb; Nishtala et al., "Scaling Memcache at Facebook", NSDI 2013, section 3.2.1:
#   leases reduced the peak of the database from 17,000 to 1,300 queries a second.
napkin: 1
name: Stampede
about: A popular entry expires, and hundreds of readers ask the database for it. With a lease, one does.

params: {rate: 2k/s, read: 100ms}

components:
  readers:
    kind: clients
    users: 1                                        # all read the same page
    arrivals: {poisson: "{3 * rate}"}               # a third of them for each design
    requests:
      - {call: plain.get, as: plain, share: 33.3%}
      - {call: leased.get, as: leased, share: 33.3%}
      - {call: early.get, as: early, share: 33.4%}
  plain: {kind: cache, warm: empty, ttl: 5s, behind: {call: plain_rows.read}}
  leased: {kind: cache, warm: empty, ttl: 5s, lease: 1s, behind: {call: leased_rows.read}}
  early: {kind: cache, warm: empty, ttl: 5s, lease: 1s, renew_early: true, behind: {call: early_rows.read}}
  plain_rows: {kind: sql, cores: 1k, read: "{read}"}
  leased_rows: {kind: sql, cores: 1k, read: "{read}"}
  early_rows: {kind: sql, cores: 1k, read: "{read}"}

run: {seed: 1, duration: 20s}

timeline:
  - {at: 13s, set: readers.rate_factor, to: 3}

expect:
  - error_rate(leased) == 0%
  - "max(early, after 1s) < 5ms"
  - "completed(leased_rows.read, 3s..8s) == 1"

claims:
  - {says: many readers ask the database when a popular entry expires, from: "rule of thumb; our number: 1 + rate x time",
     measure: "completed(plain_rows.read, 3s..8s)", value: 201, within: 15%}
  - {says: "with three times as many readers, it is three times as bad", from: "1 + rate x time",
     measure: "completed(plain_rows.read, 13s..18s)", value: 601}
  - {says: "with a lock, one reader does", from: rule of thumb,
     measure: "completed(leased_rows.read, 13s..18s)", value: 1}

fails_without:
  the cache with leases:
    - 'components.readers.requests[1].call=plain.get'
    - components.plain.behind.call=leased_rows.read
  the early renewal: [components.early.renew_early=false]

questions:
  - ask: What if the database needs 300 ms?
    answer: Without a lease, it gets three times as many questions.
    runs:
      - set: [params.read=300ms]
        shows: {"completed(plain_rows.read, 3s..8s)": 585, "completed(leased_rows.read, 3s..8s)": 1}
  - ask: Does the early renewal cost more questions?
    answer: One more in 20 seconds, because it replaces pages that are still good.
    runs:
      - set: ['expect=["completed(early_rows.read) < 9", "completed(leased_rows.read) < 9"]']
        shows: {completed(early_rows.read): 5, completed(leased_rows.read): 4}
  - ask: What if the database dies when the page has expired?
    answer: All readers fail until it is back, unless the cache keeps the old page for them.
    runs:
      - set:
          - 'timeline=[{at: 10.2s, kill: leased_rows, for: 100ms}]'
          - expect=["error_rate(leased, 9s..13s) < 1%"]
        shows: {"error_rate(leased, 9s..13s)": 2.31%}
      - set:
          - 'timeline=[{at: 10.2s, kill: leased_rows, for: 100ms}]'
          - expect=["error_rate(leased, 9s..13s) < 1%"]
          - components.leased.stale_for=1min
        shows: {"error_rate(leased, 9s..13s)": 0%}
