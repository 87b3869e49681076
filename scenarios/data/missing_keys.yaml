# yaml-language-server: $schema=../napkin.schema.json
# Somebody asks for users who do not exist. No cache has them, so each question reaches the database. What helps?
#
#   plain    nothing
#   nulls    the cache remembers for a minute that there is no such user
#   filter   a Bloom filter knows all users. It lets 1% of the others pass, by mistake.
#
#    2 s   old links lead to 1,000 deleted users, again and again
#   12 s   an attacker tries random numbers. Each is new, so it does not help to remember them.
#
# Source: rule of thumb.
napkin: 1
name: Missing keys
about: Cached nulls stop repeated questions for missing users. Only a filter stops random ones.

params:
  false_positives: 1%
  requests: [{call: web.plain, share: 33.3%}, {call: web.nulls, share: 33.3%}, {call: web.filter, share: 33.4%}]

components:
  links:                                            # a third of the requests is for each design
    kind: clients
    arrivals: {poisson: 3k/s, spikes: [{at: 0s, for: 2s, times: 0}, {at: 12s, for: 10s, times: 0}]}
    key: {uniform: {low: 10k, high: 11k}}
    requests: "{requests}"
  attacker:
    kind: clients
    arrivals: {poisson: 3k/s, spikes: [{at: 0s, for: 12s, times: 0}]}
    key: {uniform: {low: 11k, high: 1G}}
    requests: "{requests}"

  web:
    kind: service
    holds: {users: {kind: members, of: filter_rows, false_positives: "{false_positives}"}}
    on:
      plain: [{call: plain_rows.read}]
      nulls: [{call: nulls.get}]
      filter: [{call: users.contains, not_found: [{return: not_found}]}, {call: filter_rows.read}]
  nulls: {kind: cache, warm: empty, missing_ttl: 60s, behind: {call: nulls_rows.read}}
  plain_rows: {kind: sql, rows: 10k, cores: 8}
  nulls_rows: {kind: sql, rows: 10k, cores: 8}
  filter_rows: {kind: sql, rows: 10k, cores: 8}

run: {seed: 1, duration: 22s}

claims:
  - {says: questions for missing users reach the database, from: rule of thumb,
     measure: "rate(plain_rows.read, 3s..12s)", value: 1k/s}
  - {says: a cached null answers them, from: "rule of thumb; our limit: a tenth",
     measure: "rate(nulls_rows.read, 3s..12s)", is: at_most, value: 100/s}
  - {says: cached nulls do not help against random numbers, from: our claim,
     measure: "rate(nulls_rows.read, 12s..22s)", value: 1k/s}
  - {says: a Bloom filter answers them with a small error, from: "rule of thumb; our limit: twice the 1% of its design",
     measure: "rate(filter_rows.read, 12s..22s)", is: at_most, value: 20/s}

fails_without:
  cached nulls: [components.nulls.missing_ttl=1ms]
  the Bloom filter: ['components.web.on.filter=[{call: filter_rows.read}]']

questions:
  - ask: What does the attack do to the cache of nulls?
    answer: >-
      It fills with 10,000 answers that nobody needs again. So it needs a limit, and should be apart from the
      cache of users.
    runs:
      - set: ['expect=[objects(nulls) < 2k]']
        shows: {objects(nulls): 11k}
  - ask: Does a better filter need much more memory?
    answer: For 0.01% instead of 1%, twice as much.
    runs:
      - set: [params.false_positives=0.01%]
        shows: {"rate(filter_rows.read, 12s..22s)": 0.1/s}
  - ask: Does the filter turn away users who exist?
    answer: Never.
    runs:
      - set: ['components.attacker.key={uniform: {low: 0, high: 10k}}']
        shows: {"rate(filter_rows.read, 12s..22s)": 992/s}
