# yaml-language-server: $schema=../../napkin.schema.json
napkin: 1
answers: rate_limiter
name: Reference design

entry: gate
components:
  gate:                                             # the peak keeps 50 cores busy
    kind: service
    replicas: 21                                    # two zones have 56 cores
    client: {check: {every: 1s, failures: 2}}       # the servers of a dead zone refuse nothing, so callers check them
    on:
      allow: [{call: buckets.take, on: {rate_limited: [{return: rate_limited}]}}]
  # One token bucket for each user. The shards are for the work, not for the memory.
  # A failover may forget a few tokens, so the replica can lag.
  buckets: {kind: limits, like: redis, limit: 10, shards: 9, replicas: 2}
