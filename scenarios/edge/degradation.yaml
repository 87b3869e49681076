# yaml-language-server: $schema=../napkin.schema.json
# The database is ten times slower for a while. What can a site do without it?
#
# It can give its users less, so that the most important part goes on:
#
#   read    a page from the cache, even if it is old
#   write   put a comment into a queue, and write it later
#   poll    ask for news less often: a browser every 20 s instead of every second
#
#   users -> web -> rows
#             |---> copies (cache)            if the read fails
#             |---> later (queue) -> rows     if the write fails
#
# The database can answer 2,000 requests a second. Users send 300, and browsers ask 1,000 times for
# news. From 10 s to 40 s it can answer only 400. At 12 s the operators turn the switch for polling.
# Such a switch must have been tested before.
#
# Source: rule of thumb.
napkin: 1
name: Degradation
about: A slow database; users get old pages, and their comments appear later.

params: {polling: 0.05}                           # share of the usual rate while the switch is on

components:
  users:
    kind: clients
    arrivals: {poisson: 300/s}
    key: {zipf: {n: 2k, s: 1}}
    requests: [{call: web.page, share: 90%}, {call: web.comment, share: 10%}]
  browsers: {kind: clients, arrivals: {poisson: 1k/s}, calls: web.poll}

  web:
    kind: service
    replicas: 2
    cores: 8
    on:
      page:
        - call: rows.read
          timeout: 100ms
          otherwise:
            - {call: copies.get, not_found: [{fail: unavailable}]}
            - {return: ok}
        - {publish: copies.put}
      comment:
        - call: rows.write
          timeout: 100ms
          otherwise: [{call: later.publish}]
      poll: [{call: rows.read, timeout: 100ms}]
  rows: {kind: sql, cores: 8, read: {exponential: 4ms}, write: {exponential: 4ms}, queue: 100}
  copies: {kind: cache, warm: empty}
  later: {kind: queue, consumers: [{call: rows.write, workers: 4, attempts: 1000, retry_delay: 200ms}]}

run: {seed: 1, duration: 60s}

timeline:
  - {at: 10s, slow: "rows.shard[0].primary", speed: 20%, for: 30s}
  - {at: 12s, set: browsers.rate_factor, to: "{polling}", for: 28s}

expect:
  - error_rate(page, 15s..40s) < 3%
  - lost(later) == 0
  - length(later, end) < 10                       # all comments are written
  - "rate(rows.read, 20s..40s) > 300/s"           # the pages, and a twentieth of the polls
  - "error_rate(page, 10s..13s) < 50%"              # old pages help until the switch acts

claims:
  - {says: comments are accepted while the database is slow, from: "rule of thumb: write later",
     measure: "availability(comment, 10s..40s)", value: 100%}

fails_without:
  the switch: [params.polling=1]
  the queue for comments: ['components.web.on.comment[0].otherwise=[{fail: unavailable}]']
  the old pages: ['components.web.on.page[0].otherwise=[{fail: unavailable}]']

questions:
  - ask: What if nobody turns the switch?
    answer: Then most pages are copies, and every sixth has none.
    runs:
      - set: [params.polling=1]
        shows: {"error_rate(page, 15s..40s)": 17.4%}
  - ask: And without the copies?
    answer: 'No page is shown at all: the queue of the database is longer than the timeout.'
    runs:
      - set: [params.polling=1, 'components.web.on.page[0].otherwise=[{fail: unavailable}]']
        shows: {"error_rate(page, 15s..40s)": 100%}
  - ask: What does a comment in the queue cost?
    answer: >-
      Its writer sees it late, and sometimes twice: a write that timed out may have happened. Without the
      queue, it is lost.
    runs:
      - set: [params.polling=1, 'components.web.on.comment[0].otherwise=[{fail: unavailable}]']
        shows: {"availability(comment, 10s..40s)": 0.156%}
