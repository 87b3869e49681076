# yaml-language-server: $schema=../../napkin.schema.json
napkin: 1
answers: rate_limiter
name: Reference design

entry: gate
components:
  gate:
    kind: service
    replicas: 3
    cores: 2
    on:
      allow: [{call: buckets.take, on: {rate_limited: [{return: rate_limited}]}}]
  # One token bucket for each user. A failover may forget a few tokens, so the replica can lag.
  buckets: {kind: limits, limit: 10, shards: 2, replicas: 2, cores: 1}
