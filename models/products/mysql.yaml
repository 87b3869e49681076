title: MySQL 8.4 or MariaDB 10.11
kind: sql
about: MySQL with replication of its binary log, and no tool that promotes a replica. The drills ran with MariaDB.
images: [mysql, mariadb, percona-server]
synonyms: [mariadb]
priced_as: {machines: db., storage: db.storage, free_between_zones: replication}
client: the C client library, as in mysqlclient 2
checked_by: scenarios/drills/mariadb_*.yaml
values:
  - key: replication
    value: async
    setting: rpl_semi_sync_source_enabled
    basis: documented
    source: MySQL 8.4 Reference Manual, Configuring Semisynchronous Replication
  - key: acknowledgements
    value: 1
    setting: rpl_semi_sync_source_wait_for_replica_count
    basis: documented
    source: MySQL 8.4 Reference Manual, Configuring Semisynchronous Replication
  - key: acknowledge_timeout
    value: 10s
    setting: rpl_semi_sync_source_timeout
    basis: documented
    source: MySQL 8.4 Reference Manual, Configuring Semisynchronous Replication
  - key: max_connections
    value: 151
    setting: max_connections
    basis: documented
    source: MySQL source, MAX_CONNECTIONS_DEFAULT
  - key: fail_over_after
    value: never
    basis: assumed
    note: Write the time of the tool that promotes a replica.
  - key: fencing
    value: false
    basis: assumed
    note: A source does not stop by itself.
  - key: restart_takes
    value: 2s
    basis: assumed
    note: The time of a small database.
  - key: ship
    value: 60us
    basis: assumed
    note: The value of postgresql.
keeps:
  - keys: [locks]
    why: An update locks its row until the commit. Only the scenario knows which writes are inserts.
  - keys: [read_from]
    why: Reads go to the primary, unless the application sends them elsewhere.
  - keys: [control, promote, heartbeat_every, demote_after, promotion_takes, discovery_takes, step_down_after,
           empty_primary]
    why: These depend on the tool that promotes a replica.
  - keys: [needs_all_shards, requests, heartbeats_wait]
    why: Shards do not know each other, only connections are limited, and a long query delays no heartbeat.
  - keys: [log_length]
    why: The length depends on the disk space for the log.
  - keys: [client.next_server, client.eject_for, client.timeouts, client.probe]
    why: The library knows one server. With replicas, these keys stand for the proxy that finds the source.
  - keys: [client.timeout, client.deadline]
    why: The library has no time limit of its own. The timeout of a call stands for that of the application.
  - keys: [client.connect_timeout, client.keep_alive, client.retry, client.check, client.linger]
    why: By default, the library sends each request at once and only once, with no connect timeout and no health checks.
gaps:
  - what: A replica applies the log on one thread. MySQL 8 has several.
    when: [busy_log]
  - what: >-
      Callers find a new source themselves. Real ones need a proxy or a DNS name; write its delay as discovery_takes.
    when: [promoted]
  - what: Gap locks, table locks and isolation levels are not modelled. A row lock lasts for one call.
    harmless: The time of a call is an input, and the step hold takes other locks.
settings:
  - {name: rpl_semi_sync_source_enabled, key: replication,
     means: {"1": semi_sync, "ON": semi_sync, "true": semi_sync, "0": async, "OFF": async, "false": async}, example: 1}
  - {name: rpl_semi_sync_source_timeout, key: acknowledge_timeout, unit: ms, example: 2000}
  - {name: rpl_semi_sync_master_enabled, key: replication,
     means: {"1": semi_sync, "ON": semi_sync, "true": semi_sync, "0": async, "OFF": async, "false": async}, example: 1}
  - {name: rpl_semi_sync_master_timeout, key: acknowledge_timeout, unit: ms, example: 2000}
  - {name: rpl_semi_sync_source_wait_for_replica_count, key: acknowledgements, example: 2}
  - {name: max_statement_time, key: statement_timeout, unit: s, means: {"0": 1d}, example: 1}
not_modelled: [max_execution_time, innodb_lock_wait_timeout, innodb_buffer_pool_size, innodb_flush_log_at_trx_commit,
               sync_binlog, wait_timeout, replica_parallel_workers]
