# Warnings for the limitations in docs/models/sql.md. docs/reference/product_files.md has the format.
gaps:
  - what: >-
      Without `rows`, `tables` or `planning.data`, a server that has lost its disk copies only the writes of the run.
    kinds: [sql]
    when: [lost_disk and came_back and unsized and without rows and without tables]
    worsens: [outage, restore_time, lag]
    by: 1min
    one_server: true
    effect: a real server that lost its disk must copy all the data, which takes longer
    depends_on: the size of the data
  - what: >-
      Reads still find the rows of the start, although a primary has started without its data. `lost` counts these rows.
    kinds: [sql]
    when: [led_empty and unrestored > 0s]
    worsens: [outage, missing_answers, wrong_answers, wrong_share]
    by: value
    one_server: true
    effect: a real primary that starts empty finds none of its rows until somebody restores them
    name: empty_primary
  - what: >-
      Pools that start together share the free connections evenly.
    kinds: [sql]
    when: [overbooked]
    worsens: [outage]
    by: 1h
    effect: the pools keep more connections than the server accepts, so a real process that starts last can get none
    remedy: make the pools smaller, or raise max_connections
    name: overbooked_pools
