# yaml-language-server: $schema=../napkin.schema.json
# 300,000 reads and 300 writes a second. Is one SQL server enough?
#
#   readers -> cache -> users       the server answers 1,000 queries a second: 4 cores / 4 ms
#   writers -> web   -> users       and deletes the user from the cache
#
# Estimate: the writes take 300 of the 1,000 queries, so 700 remain for users who are not in the cache.
# That is a hit ratio of 1 - 700 / 300,000 = 99.77%. The 99% that is the recommended minimum for important
# systems leaves 3,000 queries a second.
#
#   1.0 s   500 reads a second miss the cache (99.83% hits)
#   1.5 s   3,000 miss it (99% hits)
#   2.0 s   the cache restarts empty: all miss it
#
# After this cold start, the server reads 1,000 users a second into the cache. Here only 200 are popular. With
# a million popular users it would take 17 minutes, and most requests would fail until then.
#
# Source: rule of thumb. log_in.yaml shows the auth service and its sessions.
napkin: 1
name: User system
about: One SQL server is enough behind a cache, if 99.8% of the reads are hits.

params: {unpopular: 500/s, queue: 100}

components:
  readers:
    kind: clients
    arrivals: {poisson: 300k/s, spikes: [{at: 0s, for: 1s, times: 0.01}]}     # the first second fills the cache
    key: {uniform: {low: 0, high: 200}}
    requests: [{call: cache.get, as: popular}]
  strangers:                                        # read users that are not in the cache
    kind: clients
    arrivals: {poisson: "{unpopular}", spikes: [{at: 1.5s, for: 500ms, times: 6}]}
    key: {uniform: {low: 1k, high: 100M}}
    requests: [{call: cache.get, as: unpopular}]
  writers: {kind: clients, users: 100M, arrivals: {poisson: 300/s}, calls: web.save}
  web: {kind: service, on: {save: [{call: users.write}, {call: cache.delete}]}}
  cache: {kind: cache, warm: empty, cores: 8, get: 10us, behind: {call: users.read}}
  users: {kind: sql, cores: 4, read: 4ms, write: 4ms, queue: "{queue}"}

run: {seed: 1, duration: 3.5s}

timeline:
  - {at: 2s, do: cache.clear}

expect:
  - error_rate(popular, 1s..2s) < 0.1%
  - error_rate(popular, 3s..3.5s) < 1%

claims:
  - {says: "behind a cache, one SQL server of 1k queries a second is enough", from: rule of thumb,
     measure: "arrival_rate(users, 1s..1.5s)", is: at_most, value: 1k/s}
  - {says: "at this load, a hit ratio of 99% is too low", from: "our estimate: 3,000 misses and 300 writes a second",
     measure: "arrival_rate(users, 1.5s..2s)", value: 3.3k/s}
  - {says: most reads fail after a cold start, from: our claim,
     measure: "error_rate(popular, 2s..2.1s)", is: at_least, value: 50%}

fails_without:
  the cache: ['components.readers.requests[0].call=users.read']
  the short queue: [params.queue=10k]

questions:
  - ask: What if 700 reads a second miss the cache?
    answer: These are 99.77% hits, and the server has no time left.
    runs:
      - set: [params.unpopular=700/s, 'expect=["utilisation(users, 1s..1.5s) < 90%"]']
        shows: {"utilisation(users, 1s..1.5s)": 100%}
  - ask: What if the hit ratio cannot be more than 99%?
    answer: Then three replicas must help with the reads.
    runs:
      - set:
          - components.users.replicas=4
          - components.users.read_from=replicas
          - expect=["error_rate(unpopular, 1.5s..2s) < 1%"]
        shows: {"error_rate(unpopular, 1.5s..2s)": 0%}
  - ask: Why does the server have a short queue?
    answer: >-
      With a long one, each answer comes after the cache has given up. The cache stays empty, and the site
      does not recover.
    runs:
      - set: [params.queue=10k]
        shows: {"error_rate(popular, 3s..3.5s)": 100%}
