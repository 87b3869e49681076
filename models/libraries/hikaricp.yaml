title: HikariCP 5.1
kind: client
about: >-
  A JDBC pool that keeps ten connections open. A call waits up to 30 s for one, even while the database is down. Only
  the driver limits the time of a query.
synonyms: [hikari, jdbc]
structures: [sql]
values:
  - key: client.timeout
    value: 1d
    setting: socketTimeout
    basis: assumed
    note: This is a setting of the driver. Those for PostgreSQL and MySQL have no limit by default.
  - key: client.connections.max
    value: 10
    setting: maximumPoolSize
    basis: documented
    source: HikariCP 5.1, HikariConfig.java
  - key: client.connections.min
    value: client.connections.max
    setting: minimumIdle
    basis: documented
    source: HikariCP 5.1, HikariConfig.java
  - key: client.connections.timeout
    value: 30s
    setting: connectionTimeout
    basis: documented
    source: HikariCP 5.1, HikariConfig.java
  - key: client.connections.idle_timeout
    value: 10min
    setting: idleTimeout
    basis: documented
    source: HikariCP 5.1, HikariConfig.java
  - key: client.connections.max_age
    value: 30min
    setting: maxLifetime
    basis: documented
    source: HikariCP 5.1, HikariConfig.java
  - key: client.retry.after
    value: [refused, unavailable, overloaded]
    basis: assumed
    note: The pool repeats no query. These retries stand for its attempts to open a connection.
  - key: client.retry.retries
    value: 14
    basis: assumed
    note: The waits add up to 30 s, the default of connectionTimeout.
  - key: client.retry.backoff
    value: exponential
    basis: documented
    source: HikariCP 5.1, HikariPool.java
  - key: client.retry.base
    value: 10ms
    basis: documented
    source: HikariCP 5.1, HikariPool.java
  - key: client.retry.cap
    value: 5s
    basis: documented
    source: HikariCP 5.1, HikariPool.java
  - key: client.retry.jitter
    value: none
    basis: documented
    source: HikariCP 5.1, HikariPool.java
settings:
  - {name: maximumPoolSize, key: client.connections.max, example: 20}
  - {name: minimumIdle, key: client.connections.min, example: 2}
  - {name: connectionTimeout, key: client.connections.timeout, unit: ms, means: {"0": 1d}, example: 2000}
  - {name: idleTimeout, key: client.connections.idle_timeout, unit: ms, means: {"0": 1d}, example: 60000}
  - {name: maxLifetime, key: client.connections.max_age, unit: ms, means: {"0": 1d}, example: 600000}
  - {name: socketTimeout, key: client.timeout, unit: s, for: [postgresql, patroni], means: {"0": 1d}, example: 5}
  - {name: socketTimeout, key: client.timeout, unit: ms, for: [mysql], means: {"0": 1d}, example: 5000}
not_modelled: [keepaliveTime, validationTimeout, connectionTestQuery, connectionInitSql, initializationFailTimeout,
               leakDetectionThreshold, autoCommit, transactionIsolation]
gaps:
  - what: >-
      A call that has a place in the pool tries to connect for 30 s, whatever connectionTimeout is. HikariCP has one
      back-off for the whole pool, so new calls may wait up to 5 s after the server is back.
    when: [refused, refused_connection]
  - what: >-
      Connections are not tested. HikariCP tests one that has been idle for 500 ms, and waits up to 5 s for each test.
    when: [hung, unreachable]
  - what: >-
      Callers find a new primary by trying the servers. A real pool may keep its connections to a demoted one until
      maxLifetime.
    when: [promoted]
  - what: minimumIdle counts all open connections. HikariCP counts only idle ones, so it opens more under load.
    when: [busy_connections]
