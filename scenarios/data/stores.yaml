# yaml-language-server: $schema=../napkin.schema.json
# How many requests a second can a store answer? Count its disk accesses.
#
# A hard disk moves its head for each access. That takes 10 ms, so it can do 100 accesses a second.
#
#   archive   100/s        100M rows, and hardly any of them is in memory: each request is an access
#   shop      1,000/s      nine of ten pages are in memory: one access for ten queries
#   log       10,000/s     a disk-based NoSQL store appends its changes: one access writes 100 of them
#   memory    400,000/s    no access; the processor is the limit: 4 cores / 10 us
#
# All callers wait for their replies and then ask again, so each store shows its limit.
#
# At 20 s the database of the shop restarts. Its memory is empty, so it is as slow as its disk until it has read the
# pages again: 900 pages / 100/s = 9 s.
#
# Source: rule of thumb: about 1k queries a second for SQL, 10k for NoSQL on disks, 100k to 1M in memory. We chose the
# memory of the shop and the number of writers to give these rates. So the run explains the rule, and does not test it.
napkin: 1
name: Stores
about: Four stores differ by a factor of 1,000, because some need the disk less often.

params: {disk: hard_disk, pool: 14400KiB}            # 900 pages of 16 KiB

components:
  seekers: {kind: clients, population: 10, users: 100M, requests: [{call: archive.read, as: access}]}
  archive: {kind: sql, rows: 100M, read: 10us, disk: "{disk}", engine: {b_tree: {pool: 1MiB}}}

  readers:
    kind: clients
    population: 100
    timeout: 5s
    users: 75k
    requests: [{call: shop.read, as: query}]
  shop:                                              # 1,000 pages with 75 rows each
    kind: sql
    rows: 75k
    row_bytes: 200B
    cores: 4
    read: 1ms
    disk: "{disk}"
    engine: {b_tree: {pool: "{pool}"}}

  writers: {kind: clients, population: 200, think_time: 1us, requests: [{call: log.add, as: append}]}
  log: {kind: lists, length: 1, disk: hard_disk}

  callers: {kind: clients, population: 1, requests: [{call: memory.read, as: lookup}]}
  memory: {kind: counters, cores: 4, work: 10us}

run: {seed: 1, duration: 40s}

timeline:
  - {at: 0s, set: callers.population, to: 0}
  - {at: 20s, kill: shop, for: 100ms}
  - {at: 39.5s, set: callers.population, to: 500}    # only for half a second, because they are so fast

expect:
  - rate(access) > 90/s
  - rate(access) < 110/s
  - "rate(query, 10s..20s) > 800/s"
  - rate(append) > 8k/s
  - "rate(lookup, 39.5s..40s) > 390k/s"
  - "rate(lookup, 39.5s..40s) < 410k/s"

claims:
  - {says: "after a restart, the SQL database is nearly as slow as its disk",
     from: "our limit: twice its 100 accesses a second", measure: "rate(query, 21s..23s)", is: at_most, value: 200/s}

fails_without:
  the cores of the memory store: [components.memory.cores=1]
  the pages in memory: [params.pool=1MiB]
  shared accesses to the log: [components.writers.population=1]

questions:
  - ask: What if the disk is a flash disk?
    answer: 'An access takes 10 us, and the processor becomes the limit: 4 cores / 1 ms.'
    runs:
      - set: [params.disk=flash]
        shows: {"rate(query, 10s..20s)": 4k/s}
  - ask: What if the server of the shop has 5% more memory?
    answer: Half as many queries need the disk.
    runs:
      - set: [params.pool=15200KiB]
        shows: {"rate(query, 10s..20s)": 2.52k/s}
  - ask: Is the log always fast?
    answer: No. A single writer waits for the disk each time. Only writers that wait together share an access.
    runs:
      - set: [components.writers.population=1]
        shows: {rate(append): 95.1/s}
