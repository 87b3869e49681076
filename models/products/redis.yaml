title: Redis 7.0 as a cache
kind: cache
about: >-
  One Redis server as a cache, without replicas and persistence. For Redis as a store, see the products redis_sentinel
  and redis_cluster.
images: [redis, valkey]
structures: [counters, idempotency_keys, limits, lists, members, sorted_sets, tickets]
priced_as: {machines: cache., free_between_zones: replication}
client: redis-py 4.3
checked_by: tests/cli/products/drills/redis_restart.yaml
values:
  - key: cores
    value: 1
    fixed: true
    setting: io-threads
    basis: documented
    source: redis.conf of Redis 7.0
    note: One thread runs all commands.
  - key: requests
    value: 10000
    setting: maxclients
    basis: documented
    source: redis.conf of Redis 7.0
  - key: policy
    value: lru
    setting: maxmemory-policy = allkeys-lru
    basis: assumed
    note: The usual setting of a cache.
keeps:
  - keys: [copies]
    why: One server has each object.
  - keys: [shard_by, client.next_server, eject_for, client.probe, client.timeouts]
    why: >-
      redis-py knows one server, and connects again for the next command. Several servers stand for a ring of the
      application, which skips a dead one.
  - keys: [client.timeout, client.deadline]
    why: redis-py has no time limit of its own. The timeout of a call stands for that of the application.
  - keys: [client.connect_timeout, client.keep_alive, client.retry, client.check, client.linger]
    why: By default, redis-py sends each request at once and only once, with no connect timeout and no health checks.
gaps:
  - what: A full cache always evicts. With the default policy noeviction, Redis rejects writes. Its LRU takes samples.
    when: [evicted]
  - what: Idle connections do not count against the limit of connections.
    when: [busy_requests]
  - what: >-
      A restarted server is empty, or as a structure loses nothing. With its default snapshots, Redis loads the last
      one.
    when: [came_back]
settings:
  - {name: maxclients, key: requests, example: 1000}
  - {name: maxmemory, key: memory, unit: B, example: 1GiB}
  - {name: maxmemory-policy, key: policy, means: {allkeys-lru: lru, allkeys-lfu: lfu}, example: allkeys-lfu}
not_modelled: [io-threads, appendonly, appendfsync, save, tcp-keepalive, client-output-buffer-limit, maxmemory-samples]
