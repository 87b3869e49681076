title: Redis 7.0 with three Sentinels
kind: sql
about: >-
  A Redis primary with replicas. The Sentinels are NAME.control. A primary needs no Sentinel to accept writes, so a
  network fault can lose many of them.
priced_as: {machines: cache., free_between_zones: replication}
client: Sentinel of redis-py 4.3
checked_by: scenarios/drills/redis_kill.yaml and three further drills
in_memory: true
values:
  - key: locks
    value: none
    basis: assumed
    note: One thread runs all commands, so it needs no locks.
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
  - key: read
    value: 20us
    basis: assumed
  - key: write
    value: 20us
    basis: assumed
  - key: apply
    value: 20us
    basis: assumed
  - key: ship
    value: 5us
    basis: assumed
  - key: replication
    value: async
    basis: documented
    source: redis.conf of Redis 7.0
  - key: replicas
    value: 2
    basis: assumed
    note: A primary and one replica.
  - key: fail_over_after
    value: 30s
    setting: down-after-milliseconds
    basis: documented
    source: sentinel.conf of Redis 7.0
  - key: promotion_takes
    value: 1200ms
    basis: measured
    source: scenarios/drills/redis_kill.yaml
    note: The Sentinels elect a leader, promote a replica, and wait for its next report.
  - key: fencing
    value: false
    setting: min-replicas-to-write = 0
    basis: documented
    source: redis.conf of Redis 7.0
  - key: step_down_after
    value: 10s
    basis: documented
    source: Redis source, sentinel.c
    note: A Sentinel converts an old primary at its first INFO after 8 s of contact, and sends INFO every 10 s.
  - key: empty_primary
    value: stays
    setting: master-reboot-down-after-period = 0
    basis: documented
    source: sentinel.conf of Redis 7.0
  - key: heartbeats_wait
    value: true
    basis: assumed
    note: The thread that runs the commands also answers the pings.
keeps:
  - keys: [read_from]
    why: Reads go to the primary, unless the application sends them elsewhere.
  - keys: [acknowledgements, acknowledge_timeout]
    why: These are the arguments of WAIT, which the application chooses.
  - keys: [max_connections, log_length]
    why: requests stands for maxclients, and the log for repl-backlog-size.
  - keys: [client.timeout, client.deadline]
    why: redis-py has no time limit of its own. The timeout of a call stands for that of the application.
  - keys: [control, promote, needs_all_shards, demote_after, discovery_takes]
    why: >-
      Three Sentinels watch each primary separately, may promote each replica, and name it at once. No primary stops by
      itself.
  - keys: [heartbeat_every]
    why: A Sentinel pings once per second, which is near a twentieth of 30 s.
  - keys: [restart_takes]
    why: Redis loads a small data set at once.
  - keys: [client.next_server, client.eject_for, client.timeouts, client.probe]
    why: After a failure or a timeout, the client asks a Sentinel for the primary.
  - keys: [client.connect_timeout, client.keep_alive, client.retry, client.check, client.linger]
    why: By default, redis-py sends each request at once and only once, with no connect timeout and no health checks.
gaps:
  - what: >-
      A crash keeps all writes, or none with disk_lost, whereas Redis without appendonly returns to its last snapshot.
    when: [led_after_restart]
  - what: >-
      Callers find a new primary by trying the servers, whereas a real client that subscribes to the Sentinels leaves an
      old primary earlier.
    when: [stepped_down]
  - what: >-
      A failover begins as soon as it can, whereas real Sentinels wait for twice failover-timeout after a split vote or
      a failed attempt.
    when: [promoted]
  - what: >-
      A replica catches up from the log, and a full copy begins at once, whereas Redis may have to copy all data and
      waits before it does. It copies them after a longer absence or lost writes, and waits for
      repl-diskless-sync-delay.
    when: [copied_all, came_back and data > 1GB, rewound and data > 1GB]
  - what: The quorum is always two of three Sentinels.
    harmless: That is the usual setup.
settings:
  - {name: maxclients, key: requests, example: 1000}
  - {name: down-after-milliseconds, key: fail_over_after, unit: ms, example: 5000}
  - {name: io-threads, means: {"1": keep}, example: 4}
  - {name: appendfsync, means: {everysec: keep, "no": keep}, example: always}
  - {name: timeout, means: {"0": keep}, example: 300}
  - {name: maxmemory, means: {"0": keep}, example: 1gb}
  - {name: maxmemory-policy, means: {noeviction: keep}, example: allkeys-lru}
  - {name: min-replicas-to-write, aliases: [min-slaves-to-write], means: {"0": keep}, example: 1}
  - {name: replica-serve-stale-data, aliases: [slave-serve-stale-data], means: {"yes": keep}, example: "no"}
  - {name: repl-disable-tcp-nodelay, means: {"no": keep}, example: "yes"}
  - {name: repl-timeout, means: {"60": keep}, example: 5}
  - {name: replica-priority, aliases: [slave-priority], means: {"100": keep}, example: 0}
  - {name: quorum, means: {"2": keep}, example: 3}
  - {name: master-reboot-down-after-period, means: {"0": keep}, example: 1000}
not_modelled: [client-output-buffer-limit]
harmless: [appendonly, save, stop-writes-on-bgsave-error, no-appendfsync-on-rewrite, auto-aof-rewrite-percentage,
           auto-aof-rewrite-min-size, tcp-keepalive, tcp-backlog, hz, activerehashing, lua-time-limit,
           maxmemory-samples, min-replicas-max-lag, repl-backlog-size, repl-diskless-sync, repl-diskless-sync-delay,
           replica-read-only, slave-read-only, failover-timeout, parallel-syncs]
lacks: [statement_timeout]
