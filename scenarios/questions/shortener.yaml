napkin: 1
extends: common/years.yaml
name: URL shortener
about: Make short links, and open them.

story: |
  Users create 100M short links a day, and each link gets ten clicks. A link is kept for ten years, and needs 100 bytes. Each confirmed link must open its URL at once, and for ever.
  Nearly all clicks go to the links of the last 30 days. The nth most popular link gets an nth of the clicks of the first.
  99% of the clicks take less than 30 ms, and 99% of the new links less than 100 ms.

estimates:
  - {ask: "How many clicks arrive in a second?", value: "{100M * 10 / 1d}", because: "A day has 86,400 s."}
  - {ask: "How much space do the links of ten years need?", value: "{100M * 3650 * 100B}",
     because: "100M × 3,650 days are 365 billion links."}
  - {ask: "How many letters and digits does a code need?", value: 7, exact: true,
     because: "62^6 are 57 billion codes, and 62^7 are 3.5 trillion."}

operations:
  create:
    about: >-
      The key is a long URL, as a number of 16 digits. The reply is a code of at most 15 digits that no other URL has.
      The ids of tickets and snowflake are short enough. The kind codes has no shards.
    terms: {key: long URL}
    work: {exponential: 2ms}
  open:
    about: The key is a code. The reply is its URL.
    terms: {key: code}
    work: {exponential: 1ms}

real: {bytes: 100B, keys: 3G, zipf: 1, data: {of: create, items: 365G, keys: 365G}}

params:
  retry: {retries: 3, base: 50ms}
  fast: [p99(open) < 30ms, p99(create) < 100ms]
  right: [wrong_answers(links_open) == 0]
  recovered: ["error_rate(open, after {back}) < 1%", "error_rate(create, after {back}) < 5%", "failed(audit, after {back}) == 0"]
  times: 25
  twins: 0
  testing: 0

components:
  authors:
    kind: clients
    arrivals: {poisson: "{46/s * writes}"}
    key: {uniform: {low: 1000T, high: 8000T}}
    calls: design.create
    retry: "{retry}"
  readers:                                          # the key is the rank of a link
    {kind: clients, arrivals: {poisson: "{460/s * reads}"}, key: {zipf: {n: 100k, s: 1}}, calls: design.open, retry: "{retry}"}
  fans: {kind: clients, arrivals: {poisson: "{2000/s * hot}"}, key: 0, calls: design.open, retry: "{retry}"}
  auditors:
    {kind: clients, arrivals: {poisson: "{100/s * audit}"}, requests: [{call: design.open, as: audit}], retry: "{retry}"}
  links_open:
    kind: checker
    promise: names
    names_below: 1000T
    accepts_all: true
    writes: [authors.create, twins.create]
    reads: [readers.open, fans.open, auditors.audit]
  # A run has too few links for a collision by chance. These URLs collide if a design cuts off their last digit.
  twins:
    kind: clients
    arrivals: {poisson: "{10/s * twins}"}
    key: {uniform: {low: 1234567890123450, high: 1234567890123460}}
    calls: design.create
    retry: "{retry}"
  tester:                                           # readers seldom pick the newest link, so it opens its own
    kind: clients
    belongs_to: test
    arrivals: {poisson: "{70/s * testing}"}
    key: {uniform: {low: 8000T, high: 9000T}}
    calls: tester.opens_at_once
    timeout: 5s
    on:
      opens_at_once:
        - {call: design.create, as: code, otherwise: [{return: ok}]}
        - {call: design.open, key: code, not_found: [{fail: unavailable}], otherwise: [{return: ok}]}

# Each promise of the story, the round that can break it, and a design of tests/cli/teaching that fails there:
#   100M links and a billion clicks a day       | peak    | One ticket server
#   A link is kept for ten years                | years   | Without shards
#   A confirmed link opens its own URL          | answers | The URL is cut to seven letters without a check
#   It opens at once                            | answers | Clicks read from replicas that may lag
#   It opens after the loss of a server         | parts   | A replica gets a link after the reply
#   It opens for ever                           | years   | Unchecked random codes from a range that the story exhausts
#   Some links are far more popular than others | hot_key | Without its cache, and with more replicas than the budget allows
#   Clicks and new links are fast               | day     | A click asks each of ten shards in turn
rounds:
  answers:
    timeline:                                       # the third zone reaches both a primary and its lagging copy
      - {at: 2s, every: 1500ms, for: 300ms, partition: ["city.zone[1]", "city.zone[0]"]}
      - {at: 2s, every: 1500ms, for: 300ms, partition: ["city.zone[1]", "city.zone[2]"]}
      - {at: 2550ms, every: 1500ms, for: 700ms, partition: ["city.zone[2]", "city.zone[0]"]}
      - {at: 1500ms, every: 1500ms, for: 100ms, slow: "city.zone[1]", speed: 5%}
    hints:
      - Each server must find each link, also if another server has created it.
      - Two URLs must never get one code. A counter gives such codes. A hash or a random number needs a check.
      - "Store the URL under its code: {{call: links.put, key: code, value: key}}."
    params: {twins: 1, testing: 1}
    expect: ["{right}", failed(opens_at_once) == 0]
  hot_key:
    about: One link is in the news, and gets 50,000 further clicks a second.
    hints:
      - More shards do not help, because one shard has the link.
      - A link never changes, so a cache can keep it.
      - Redis uses one core. With the key copies, several servers of a cache share the clicks of one link.
  peak:
    hints: &load
      - Multiply the real rate of each operation by its CPU time. The product is the number of busy cores.
      - A replica applies all writes of its shard on one core, so one ticket server has a limit that more cores do not lift.
      - Shards share the writes. Snowflake ids need no shared counter.
  growth: {hints: *load}
  viral:
    title: A link on television
    about: One link is shown during a final, and gets 150,000 further clicks a second.
    follow_up: true
    times: "{times}"
    hot: true
    params: {hot: 3}
    run: {duration: 4s}
    expect: ["{fast}", "{right}"]
    hints:
      - Each click needs a web server. Does it need any other server?
      - A service can hold a small cache in each of its servers, in front of the shared one.
  away: {}

checks:
  lost_write:
    of: [wrong_answers(links_open)]
    rounds: [parts, zone]
    says: A confirmed link or its code was forgotten.
    hints: "{copy_first}"
  same_code:
    of: [repeated_answers(links_open)]
    rounds: [answers]
    says: &shared Two URLs got the same code.
    hints:
      - Two URLs must never get one code. A part of the URL, a hash or a random number needs a check.
      - &unique One shared counter gives codes that never repeat, and so does the kind snowflake.
  taken_code:
    of: [repeated_answers(links_open)]
    rounds: [years]
    says: *shared
    hints: ["After all years, many random codes are taken, so a new one needs a check.", *unique]
  no_code:
    of: [false_answers(links_open)]
    rounds: [answers]
    says: A code was too long, or opened another URL.
    hints:
      - A code is shorter than its URL, so a store must remember which URL it stands for.
      - "Store the URL under its code: {{call: links.put, key: code, value: key}}."
  too_early:
    of: [failed(opens_at_once)]
    says: A link did not open right after it was confirmed.
    hints:
      - Each server must find each link at once, but a replica or a queue may get it later.
      - Store the link before the reply. Read it from the primary, at least if a replica lacks it.
  dead_link: {of: [wrong_answers(links_open)], says: A confirmed link did not open its URL.}

budget: $16000
par: $11400

wrap_up:
  - A permanent redirect lets browsers remember a link. Which numbers change, and what can you no longer count?
  - Codes from a counter can be guessed. How would you prevent that?

start: shortener/start.yaml
reference: shortener/real.yaml
