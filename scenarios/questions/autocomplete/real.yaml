# yaml-language-server: $schema=../../napkin.schema.json
napkin: 1
answers: autocomplete
name: Reference design

entry: front
components:
  front:
    kind: balancer
    replicas: 3
    cores: 2
    client: {check: {every: 1s, failures: 2}}       # the servers of a dead zone refuse nothing, so callers check them
    to: [api.suggest, api.search]
  api:                                              # the peak keeps 24 cores busy
    kind: service
    replicas: 12                                    # two zones have 32 cores
    client: {check: {every: 1s, failures: 2}}
    on:
      suggest: [{call: popular.get, as: found}, {return: ok, value: found}]
      search:                                       # a sample finds the frequent queries
        - branch: [{share: 20%, steps: [{call: tries.add}]}, {share: 80%, steps: []}]
  # A new query waits at most 2 s for the next trie, and 3 s for the cache.
  popular:
    kind: cache
    like: memcached
    replicas: 3
    cores: 4
    memory: 1GB
    ttl: 3s
    client: {check: {every: 1s, failures: 2}}
    behind: {call: tries.suggest}
  # A shard has all queries with certain first letters. A failover may forget a few searches, so the replica can lag.
  tries: {kind: suggestions, shards: 4, replicas: 2, cores: 8, rebuild_every: 2s}
