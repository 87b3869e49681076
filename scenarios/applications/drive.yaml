# yaml-language-server: $schema=../napkin.schema.json
# People save files on a laptop. Their phones and their colleagues get the changes, also if they were offline.
#
#   A file is a list of blocks of 4 MiB. To save it, a device
#     1. sends the blocks that have changed, unless the storage already has them;
#     2. commits the new list, with the version that it has changed.
#   If another device was first, the commit is refused. Then the device fetches the newest version, puts its own
#   changes on top, and tries again.
#
#   A folder has ten files, and belongs to one or more people. A person joins it with the first change of a file in it.
#   Then the laptop and the phone of this person get all further changes in the folder:
#     1. the API adds the file to the list `offline` of each device, and then sends a notice;
#     2. the device removes the file from its list, and fetches the blocks that it lacks.
#   A device that is offline gets no notice. It reads its list when it is online again.
#
# Estimate: 10M people save 2 files a day, 231 a second, twice as many at the peak, and open as many. The usual file has
# 500 kB, which is less than a block; drive_sync.yaml is about such files. Here a file has 20 MiB, and a change concerns
# one block: 4 MiB x 231/s = 0.97 GB/s instead of 4.8 GB/s.
#
# Size: `scale` multiplies the people, their files and the servers for their blocks. The file has a hundredth of the peak
# of 10M people, so 100 is the full load.
#
# Source: rule of thumb.
napkin: 1
name: Cloud drive
about: People save files, and their colleagues get the changes. One part after the other dies.

params: {scale: 1, people: "{10k * scale}"}

regions: {city: {zones: 3}}                             # three data centres, each with every third server

workload:
  daily_users: 10M
  registered_users: 50M
  stored_per_user: 10GB
  upload: {per_user_per_day: 2, peak: 2}

components:
  people:
    kind: clients
    users: "{people}"
    arrivals: {poisson: "{9.6/s * scale}"}
    timeout: 1min
    requests: [{call: devices.save, share: 50%}, {call: devices.open, share: 50%}]
  team:                                                 # five people work in folder 7
    kind: clients
    users: 5
    key: 7
    arrivals: {poisson: 1/s}
    timeout: 1min
    requests: [{call: devices.save, as: save_together}]
  travellers: {kind: clients, users: 5, arrivals: {poisson: 0.1/s}, calls: devices.travel, timeout: 1min}

  devices:                                              # user 3 has laptop 3 and phone 10,003
    kind: clients
    users: "{2 * people}"
    access: {p50: 15ms, p99: 60ms}
    bandwidth: 100Mbps
    holds:
      folder: {kind: folder}
      kept:                                             # a second change waits for the blocks of the first
        {kind: cache, memory: 1GB, lease: 2min, behind: {call: blocks.download, timeout: 20s, retry: {retries: 5}}}
    on:
      save: [{set: {file: {zipf: {n: 10, s: 1}}}}, {call: devices.change, key: key * 10 + file}]
      open: [{set: {file: {zipf: {n: 10, s: 1}}}}, {call: devices.fetch, key: key * 10 + file}]
      change:
        - call: folder.edit
          not_found: [{call: front.join, retry: {retries: 20, cap: 1s}}, {call: devices.fetch}, {call: folder.edit}]
        - retry: {retries: 20, cap: 1s}                 # again from here, also if another device was first
          steps:
            - {call: folder.read, as: mine}
            - {call: stored.contains, keys: mine.missing, as: known}
            - for_each_of: known.missing
              at_once: 4
              steps: [{call: blocks.upload, key: item, bytes: 4MiB, timeout: 20s, retry: {retries: 5}}]
            - call: front.commit
              value: mine
              as: saved
              on: {conflict: [{call: devices.fetch}, {fail: conflict}]}
            - {call: folder.keep, value: saved}
      fetch:
        - {call: front.read, as: newest, timeout: 10s, retry: {retries: 100, cap: 1s}}
        - {call: folder.missing, value: newest, as: missing}
        - for_each_of: missing
          at_once: 4
          steps: [{call: kept.get, key: item}]
        - {call: folder.keep, value: newest}
      told: [{call: front.seen, timeout: 10s, retry: {retries: 100, cap: 1s}}, {call: devices.fetch}]
      catch_up:
        - {call: front.news, as: changed, timeout: 10s, retry: {retries: 100, cap: 1s}}
        - {for_each_of: changed, steps: [{call: devices.told, key: item}]}
      travel:                                           # the phone is offline for a while
        - {call: notices.disconnect, user: "user + {people}", ignore_failure: true}
        - {wait: 20s}
        - {call: notices.connect, user: "user + {people}", retry: {retries: 20, cap: 1s}}
      compare:                                          # counts old copies
        - {call: folder.read, as: mine, not_found: [{return: ok}]}
        - {call: front.read, as: cached, retry: {retries: 5}}
        - {call: files.read, as: newest, retry: {retries: 5}}
        - branch:
            - {when: mine.version != newest.version or cached.version != newest.version, steps: [{call: old.add}]}
            - {steps: []}

  front: {kind: balancer, replicas: 2, to: [api.read, api.commit, api.join, api.news, api.seen]}
  api:
    kind: service
    replicas: 4
    on:
      read: [{call: recent.get, as: file}, {return: ok, value: file}]
      commit:                                           # the reply comes last: without one, the device tries again
        - call: files.commit
          as: saved
          on: {conflict: [{call: recent.delete, retry: {retries: 5}}, {return: conflict}]}    # it may have an old version
        - {call: recent.delete, retry: {retries: 5}}
        - {call: folders.newest, key: key / 10, as: members}
        - {call: offline.add, keys: members, value: key}
        - {call: notices.push, keys: members, ignore_failure: true}
        - {return: ok, value: saved}
      join: [{call: folders.add, key: key / 10, value: user}, {call: folders.add, key: key / 10, value: "user + {people}"}]
      news: [{call: offline.newest, key: user, as: changed}, {return: ok, value: changed}]
      seen: [{call: offline.remove, key: user, value: key}]
  files: {kind: files, rows: "{10 * people}", blocks: 5, shards: 4, replicas: 2, replication: semi_sync, fail_over_after: 2s}
  recent: {kind: cache, warm: empty, replicas: 3, copies: 2, lease: 1s, behind: {call: files.read}}
  folders: {kind: lists, replicas: 2, replication: semi_sync, fail_over_after: 2s}
  offline: {kind: lists, shards: 2, replicas: 2, replication: semi_sync, fail_over_after: 2s}
  notices:
    kind: push_service
    replicas: 3
    users: "{2 * people}"
    connected: "{2 * people}"
    deliver: devices.told
    on_connect: devices.catch_up

  blocks:
    kind: service
    replicas: "{8 * scale}"
    on:
      upload: [{work: bytes / 800Mbps}, {call: storage.put, bytes: bytes}, {call: stored.add}]
      download: [{call: storage.get, not_found: [{fail: unavailable}]}, {return: ok, bytes: 4MiB}]
  stored: {kind: members, replicas: 2, fail_over_after: 2s}
  storage: {kind: key_value, nodes: "{6 * scale}", rows: "{100 * people}", cores: 32, read: 50ms, write: 50ms, move_bytes: 4MiB}

  auditor: {kind: clients, belongs_to: test, arrivals: {every: 118s}, calls: audit.compare, timeout: 2s}
  audit:                                                # are all copies of the files in folder 7 the newest ones?
    kind: service
    belongs_to: test
    on:
      compare:
        - {call: folders.newest, key: 7, as: members}
        - for_each_of: members
          as: device
          at_once: 10
          steps:
            - {for_each: 10, as: file, at_once: 10, steps: [{call: devices.compare, user: device, key: 70 + file}]}
  old: {kind: counters, belongs_to: test}

run: {seed: 1, duration: 2min}

timeline:                                               # who takes over
  - {at: 5s, kill: "front[1]", for: 8s}                 # the other balancer
  - {at: 15s, kill: "blocks[3]", for: 8s}               # another server repeats its uploads
  - {at: 25s, kill: "storage[1]", for: 8s}              # the copies in the other two data centres
  - {at: 25s, kill: "storage[4]", for: 8s}
  - {at: 35s, kill: "api[1]", for: 8s}                  # another server
  - {at: 45s, kill: "recent[1]", for: 8s}             # the copy of its objects
  - {at: 55s, kill: "files.shard[3].primary", for: 8s}  # its replica
  - {at: 65s, kill: "notices[1]", for: 8s}              # its devices connect to the others
  - {at: 80s, kill: "offline.shard[0].primary", for: 8s}    # its replica
  - {at: 90s, set: travellers.rate_factor, to: 0}       # all devices are online at the end
  - {at: 100s, set: people.rate_factor, to: 0}
  - {at: 100s, set: team.rate_factor, to: 0}

expect:
  - p99(save) < 10s
  - error_rate(save) == 0%
  - error_rate(open) == 0%
  - error_rate(save_together) == 0%
  - conflicts(files) > 0
  - lost(files) == 0
  - lost(storage) == 0
  - lost(offline) == 0
  - items(offline) == 0                                 # each device has fetched all changes
  - error_rate(compare) == 0%
  - added(old) == 0
  - rate(offline.add) > {2/s * scale}                   # people save 4 changes a second; each is listed,
  - rate(devices.told) > {5/s * (scale + 1)}            # told to 2 devices (in the team, to 10),
  - rate(storage.get) > {2/s * scale}                   # and downloaded
  - mean(open) > 10ms                                   # a device at least asks for the newest version

claims:
  - {says: 10M people save 480 files a second at the peak, from: rule of thumb, estimate: upload at peak, value: 480/s}
  - {says: 50M people need 500 PB, from: rule of thumb, estimate: all users stored, value: 500PB}
  - {says: a changed block is stored once for all devices of all people, from: "rule of thumb; the saves of people and team in 100 s",
     measure: completed(blocks.upload), value: "{480 * scale + 100}"}

fails_without:
  sending only changed blocks: ['components.devices.on.change[1].steps[2].for_each_of=mine']
  merging after a conflict: ['components.devices.on.change[1].retry.retries=0']
  the list of an offline device: ['components.devices.on.catch_up=[{respond: ok}]']
  removing old versions from the cache:
    - 'components.api.on.commit[1]={wait: 0s}'
    - 'components.api.on.commit[0].on.conflict=[{return: conflict}]'

questions:
  - ask: How many bytes does it save to send only changed blocks?
    answer: Six of seven.
    runs:
      - set: ['expect=["bandwidth(devices) < 1Gbps"]']
        shows: {bandwidth(devices): 161M bit/s}
      - set:
          - expect=["bandwidth(devices) < 1Gbps"]
          - components.devices.on.change[1].steps[2].for_each_of=mine
        shows: {bandwidth(devices): 1.07G bit/s}
  - ask: What if a device did not ask which blocks the storage has?
    answer: After a conflict, it would send its changes again.
    runs:
      - set:
          - expect=["bandwidth(devices) < 1Gbps"]
          - components.devices.on.change[1].steps[2].for_each_of=mine.missing
        shows: {bandwidth(devices): 197M bit/s, completed(blocks.upload): 700}
  - ask: What if a device gave up when another one was first?
    answer: Then some changes would stay on the device.
    runs:
      - set: ['components.devices.on.change[1].retry.retries=0']
        shows: {error_rate(save_together): 10.2%}
  - ask: What if a device did not read its list when it is online again?
    answer: Some phones would keep old files.
    runs:
      - set: ['components.devices.on.catch_up=[{respond: ok}]']
        shows: {items(offline): 21.4, added(old): 4.6}
  - ask: What if the API did not remove old versions from the cache?
    answer: Devices would get them, and try in vain to save.
    runs:
      - set:
          - 'components.api.on.commit[1]={wait: 0s}'
          - 'components.api.on.commit[0].on.conflict=[{return: conflict}]'
        shows: {added(old): 88.2}
