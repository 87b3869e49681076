# "What is not" in docs/models/sql.md. docs/reference/product_files.md has the format.
gaps:
  - what: >-
      Writes to one key would keep a row lock over half busy, but took none. Write `locks: all` if they update one row,
      or `locks: none` if they insert rows.
    kinds: [sql]
    when: [unlocked_hot_key]
    hides_limit: true
  - what: Without `rows` or `tables`, a server that has lost its disk copies only the writes of the run.
    kinds: [sql]
    when: [lost_disk and came_back and without rows and without tables]
  - what: >-
      A primary has started without its data. In reality all rows are lost, but the run still finds those of the start.
    kinds: [sql]
    when: [led_empty]
  - what: The most advanced replica is promoted, however far it lags.
    harmless: >-
      `lost` counts the writes that it lacks.
  - what: There are no statements, plans, indexes or isolation levels. A row lock lasts for one call.
    harmless: >-
      The time of a call is an input. For a longer transaction, use [`hold`](services.md#locks-and-other-resources).
  - what: There is no two-phase commit.
    harmless: A transaction over several shards is refused, with a warning.
  - what: An open connection needs no memory and no CPU time.
    harmless: >-
      `max_connections` is the limit that a real server sets for this reason.
  - what: >-
      The storage of backups survives all faults. A restore returns to the last backup and replays no log. It does not
      work with `raft` or after a resharding.
    harmless: It loses more writes than a restore with the log, and a refused restore misses an objective.
