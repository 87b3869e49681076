# yaml-language-server: $schema=../napkin.schema.json
# The disk of a database fails, one hour after last night's backup. How much is lost, and for how long can nobody write?
#
#   backed       one server and its backup
#   replicated   a primary and a replica
#
# It takes ten minutes to install another disk. Then the backup is restored: 100M rows of 300 B are 30 GB, in messages of
# 10 MB. Each needs 8 ms on the network (10 Gbps) and 110 ms on the hard disk (10 ms + 10 MB / 100 MB/s): 3,000 x 118 ms
# = 354 s. All writes of the hour are lost: 20/s x 3,600 s = 72k.
#
# The replica has the writes already, and takes over when the primary has been silent for 30 s.
#
# Source: rule of thumb.
napkin: 1
name: Backup or replica
about: After the loss of a disk, a replica takes over in half a minute. A backup brings back the rows of last night.

params: {disk: hard_disk}

components:
  users:
    kind: clients
    arrivals: {constant: 20/s}
    users: 100M
    timeout: 1s
    requests: [{call: backed.write, as: save_with_backup}]
  others:
    kind: clients
    arrivals: {constant: 20/s}
    users: 100M
    timeout: 1s
    requests: [{call: replicated.write, as: save_with_replica}]
  backed: {kind: sql, rows: 100M, row_bytes: 300B, disk: "{disk}", backup: {every: 1d}}
  replicated: {kind: sql, rows: 100M, row_bytes: 300B, disk: "{disk}", replicas: 2, fail_over_after: 30s}

run: {seed: 1, duration: 80min}

timeline:
  - {at: 1h, kill: backed, disk_lost: true, for: 10min}
  - {at: 70.001min, do: backed.restore}
  - {at: 1h, kill: "replicated.shard[0].primary", disk_lost: true, for: 10min}

expect:
  - lost(replicated) < 10
  - fail_over_time(replicated) < 33s                # fail_over_after, and the promotion
  - failed(save_with_replica) < 700

claims:
  - {says: "a backup is not a replica, because it restores an old state", from: "rule of thumb; our number: 20/s x 1 h",
     measure: "lost(backed, 1h..80min)", value: 72k, within: 1%}
  - {says: restoring it takes as long as the disk needs for all rows, from: "3,000 x 118 ms",
     measure: restore_time(backed), value: 354s, within: 5%}

fails_without:
  the fail-over: [components.replicated.fail_over_after=never]

questions:
  - ask: What if there is a backup every 20 minutes?
    answer: >-
      Reading 30 GB takes more than twelve of these minutes, and slows the writes. A backup has the rows as they are
      at its end, so at most the writes of 20 minutes are lost.
    runs:
      - set: [components.backed.backup.every=20min]
        shows: {"lost(backed, 1h..80min)": 9k}
  - ask: What if the disks are flash disks?
    answer: They write 1 GB/s, and then the network needs most of the time.
    runs:
      - set: [params.disk=flash]
        shows: {restore_time(backed): 55.5s}
  - ask: What if a spare server is ready?
    answer: 'The writes fail only while the backup is restored: 20/s x 355 s, instead of 19k.'
    runs:
      - set: ['timeline[0].for=1s', 'timeline[1].at=60.1min', 'expect=["failed(save_with_backup) < 1"]']
        shows: {failed(save_with_backup): 7.13k}
