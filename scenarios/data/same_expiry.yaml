# yaml-language-server: $schema=../napkin.schema.json
# A shop keeps the prices of 2,000 articles in a cache, each for five seconds. Every night a job loads all new
# prices into the cache. Five seconds later a fifth of the readers get an error. Why?
#
#   same     all entries expire together, and the 2,000 reads a second reach the database, which answers 1,000
#   jitter   each entry lives up to 40% shorter or longer, so they expire one after the other
#
# At other times, entries expire at different moments, because they were stored at different moments.
#
# The problem is known as a cache avalanche.
napkin: 1
name: Same expiry
about: Entries that were stored together expire together, and then the database is overloaded.

params: {ttl: 5s, jitter: 40%}

components:
  readers:
    kind: clients
    arrivals: {poisson: 4k/s}                       # half of them for each cache
    key: {uniform: {low: 0, high: 2k}}
    requests: [{call: same.get, as: same, share: 50%}, {call: jitter.get, as: jitter, share: 50%}]
  night: {kind: clients, arrivals: {every: 12s}, calls: job.load}
  job:
    kind: service
    on: {load: [{for_each: 2k, at_once: 10, steps: [{call: same.put, key: item}, {call: jitter.put, key: item}]}]}
  same: {kind: cache, ttl: "{ttl}", behind: {call: same_rows.read}}
  jitter: {kind: cache, ttl: "{ttl}", ttl_jitter: "{jitter}", behind: {call: jitter_rows.read}}
  same_rows: {kind: sql, cores: 4, read: {exponential: 4ms}, queue: 100}
  jitter_rows: {kind: sql, cores: 4, read: {exponential: 4ms}, queue: 100}

run: {seed: 1, duration: 23s}

expect:
  - "error_rate(jitter, 17s..23s) < 0.1%"

claims:
  - {says: entries that were stored together expire together, from: "our limit: what the database can answer",
     measure: "arrival_rate(same_rows, 17s..18s)", is: at_least, value: 1k/s}
  - {says: "otherwise, each article is read once in its time to live", from: "2,000 articles / 5 s",
     measure: "arrival_rate(jitter_rows, 15s..20s)", value: 400/s, within: 20%}

fails_without:
  the jitter: [params.jitter=0%]

questions:
  - ask: Does a longer time to live help?
    answer: No. It only happens later.
    runs:
      - set: [params.ttl=10s, 'expect=["error_rate(same, 22s..23s) < 1%"]']
        shows: {"error_rate(same, 22s..23s)": 15.5%}
  - ask: Does a database that is twice as large help?
    answer: Yes. But it has nothing else to do all day.
    runs:
      - set:
          - components.same_rows.cores=8
          - expect=["error_rate(same, 17s..18s) < 1%", "utilisation(same_rows, 8s..12s) < 90%"]
        shows: {"error_rate(same, 17s..18s)": 0%, "utilisation(same_rows, 8s..12s)": 16.5%}
  - ask: How much jitter is needed?
    answer: With 20%, the 2,000 entries expire within two seconds, which the database can stand.
    runs:
      - set: [params.jitter=20%]
        shows: {"error_rate(jitter, 17s..23s)": 0%}
