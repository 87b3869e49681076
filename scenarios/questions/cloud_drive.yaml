napkin: 1
extends: common/rounds.yaml
name: Cloud drive
about: Store each version of a file in blocks, and tell the other devices about it.

story: |
  10M users save two files a day, and open as many. Once a day, each user looks at the history of a file, and brings an offline device back online. A file has five blocks, and a save changes one of them. A provider's storage keeps the blocks. It needs about 50 ms, and fails 2% of the calls. While nothing else fails, a save may send it two blocks on average.
  A user who opens a file gets the newest confirmed version, and the storage has all of its blocks. If two users change the same version, the first one wins, and the other one gets a conflict. The history keeps 200 bytes of each version for five years.
  A million devices are online. While nothing fails, those that share a file get a notice within 3 s of a save. A device that was offline asks for its changes when it returns. These changes and the history have each confirmed version after 3 s, or after 12 s if a server fails.
  95% of the saves take less than a second, and 95% of the other requests less than 100 ms.

estimates:
  - {ask: "How many files are saved in a second at the peak, which is twice the average?", value: "{10M * 2 / 1d * 2}",
     because: "A day has 86,400 s."}
  - {ask: "50M users have an account with 10 GB. How much space have you promised them?", value: "{50M * 10GB}",
     because: "That is a task for an object store, and not for your database."}
  - {ask: "How much space does one copy of the history need?", value: "{10M * 2 * 200B * 1825}",
     because: "4 GB a day, for 1,825 days."}

operations:
  save:
    about: >-
      The key is a file, and the value is its new version. Version 7 with the hash 42 is 7000000042, so value / 1G is its
      number, which counts from 1. The reply is conflict if the file already has a version with this number.
    terms: {key: file, value: version}
    work: 20ms
  open:
    about: The key is a file. The reply is its newest version, or not_found.
    terms: {key: file}
    work: {exponential: 2ms}
  history:
    about: The key is a file. The reply lists its 10 newest versions, newest first.
    terms: {key: file}
    work: {exponential: 2ms}
  changes:
    about: The key is a device that was offline. The reply lists the versions that it has missed, and may repeat older ones.
    terms: {key: device}
    work: {exponential: 2ms}

offers:
  splitter.split: The hashes of the five blocks of the version in the value, as a list. The key is the file.
  storage.put: Stores the block whose hash is the key. It may fail.
  sharing.devices_of: The other devices that share the file of the key, as a list.
  sharing.files_of: The files of the device that the key names, as a list.
  devices.deliver: >-
    Sends a notice of the version in the value to the device that user names. An offline device does not reply. Call it directly, or
    through the operation push of a push_service, which does not wait for the device.

# `keys` of the data are the users, who each have a list of changes.
real: {bytes: 200B, keys: 100M, zipf: 0, online: 1M, data: {of: save, items: 36.5G, keys: 10M}}

kinds:
  push_service:
    sets: {users: 200, connected: 100, push: 50us, connect: 200us}
    defaults:
      reconnect_after: {uniform: {low: 100ms, high: 1s}}
      client: {check: {every: 1s}, timeout: 1s}

params:
  times: 10
  files: 100
  together: 0
  notices: 0
  within: 3s
  back: 13s                                         # saves of one file wait for each other after a failover
  retry: {retries: 3, base: 50ms}
  fast: [p95(save) < 1s, p95(open) < 100ms, p95(history) < 100ms, p95(changes) < 100ms]
  right:
    - failed(download) == 0
    - wrong_answers(newest_version) == 0
    - wrong_answers(first_wins) == 0
    - wrong_answers(history_kept) == 0
    - wrong_answers(caught_up) == 0
  told: [wrong_answers(all_told) == 0]
  recovered:
    - failed(save, after {back}) == 0
    - failed(open, after {back}) == 0
    - failed(history, after {back}) == 0
    - failed(changes, after {back}) == 0

run: {duration: 10s, warm_up: 3s}

regions: {outside: {}}
links: [{between: [city, outside], latency: 1ms}]

# File 7 is shared by device 14, which is online, and device 15, which is not.
components:
  editors:
    {kind: clients, arrivals: {constant: "{23/s * writes}"}, key: &file {uniform: {low: 0, high: "{files}"}},
     calls: laptops.save, timeout: 1min}
  team: {kind: clients, arrivals: {poisson: "{10/s * together}"}, key: 0, calls: laptops.save, timeout: 1min}
  laptops:
    kind: clients
    on:
      save:
        - {call: design.open, value: 0, as: old, retry: "{retry}"}
        - {call: laptops.claim, key: key * 1M + old / 1G + 1, value: old / 1G + 1, timeout: 1min}
      claim:                                        # the key stands for a file and the number of a version
        - {set: {hash: {uniform: {low: 0, high: 999M}}}}
        - {call: laptops.commit, key: key / 1M, value: value * 1G + hash, timeout: 1min, on: &refused {conflict: [{return: conflict}]}}
      commit:
        - {call: sent_versions.add, key: value}
        - {call: design.save, timeout: 3s, not_found: [{fail: unavailable}], on: *refused}
        - {call: laptops.confirmed}
        - {return: ok, value: value}
      confirmed: [{return: ok, value: value}]
  readers: {kind: clients, arrivals: {poisson: "{23/s * reads}"}, key: *file, calls: design.open, retry: "{retry}"}
  historians: {kind: clients, arrivals: {poisson: "{12/s * reads}"}, key: *file, calls: design.history, retry: "{retry}"}
  travellers:                                       # a device keeps what it has learnt before
    kind: clients
    arrivals: {poisson: "{12/s * reads}"}
    key: *file
    calls: travellers.changes
    timeout: 1min
    on:
      changes:
        - {call: design.changes, key: 2 * key + 1, as: missed_versions, retry: "{retry}"}
        - {for_each_of: missed_versions, at_once: 100, steps: [{call: known_offline.add, value: item}]}
        - {call: known_offline.newest, as: learnt}
        - {return: ok, value: learnt}
  downloaders:                                      # a request fails only if the storage lacks a block of an offered version
    kind: clients
    belongs_to: test
    arrivals: {poisson: "{15/s * audit}"}
    key: {mixture: {laws: [0, *file], weights: [1, 2]}}
    calls: downloaders.download
    timeout: 1min
    on:
      download:
        - {call: design.open, as: version, not_found: &nothing [{return: ok}], otherwise: *nothing}
        - {call: sent_versions.contains, key: version, not_found: *nothing}
        - {call: splitter.split, value: version, as: needed, otherwise: *nothing}
        - {call: stored_blocks.contains, keys: needed, as: found}
        - branch: [{when: found.missing > 0, steps: [{fail: unavailable}]}, {steps: []}]
  inspectors:
    {kind: clients, belongs_to: test, arrivals: {poisson: "{30/s * notices}"}, key: *file,
     requests: [{call: known_online.newest, as: heard}]}
  devices:
    kind: clients
    region: outside
    users: 200
    on:
      deliver: [{call: devices.receive, key: user / 2, timeout: 1min}]
      receive:
        - branch: [{when: user == 2 * key, steps: [{call: known_online.add}]}, {steps: [{wait: 30s}, {fail: unavailable}]}]
  splitter:                                         # each save changes the last block
    kind: service
    belongs_to: test
    region: outside
    on:
      split:
        - {set: {first: 4 * key, second: 4 * key + 1, third: 4 * key + 2, fourth: 4 * key + 3, fifth: value}}
        - {return: ok, keys: [first, second, third, fourth, fifth]}
  storage:
    kind: service
    belongs_to: test
    region: outside
    on:
      put:
        - {wait: {p50: 50ms, p99: 150ms}}
        - branch: [{share: 2%, steps: [{fail: unavailable}]}, {share: 98%, steps: [{call: stored_blocks.add}]}]
  sharing:
    kind: service
    belongs_to: test
    region: outside
    on:
      devices_of: [{set: {online: 2 * key, offline: 2 * key + 1}}, {return: ok, keys: [online, offline]}]
      files_of: [{call: sharing.as_list, key: key / 2, as: all}, {return: ok, value: all}]
      as_list: [{set: {file: key}}, {return: ok, keys: [file]}]
  sent_versions: &set {kind: members, belongs_to: test, region: outside, work: 0s}
  stored_blocks: *set
  known_online: &lists {kind: lists, belongs_to: test, region: outside, work: 0s}
  known_offline: *lists
  newest_version: {kind: checker, promise: latest, writes: [laptops.commit], reads: [readers.open]}
  first_wins: {kind: checker, promise: stock, start: 1, writes: [laptops.claim]}
  history_kept:
    {kind: checker, promise: items, newest: 10, in_order: true, stale_for: "{within}", write_value: reply,
     writes: [laptops.commit], reads: [historians.history]}
  # A device may also hear of a version that is never confirmed.
  caught_up:
    {kind: checker, promise: items, existing: true, stale_for: "{within}", write_value: reply,
     writes: [laptops.confirmed], reads: [travellers.changes]}
  all_told:
    {kind: checker, promise: items, existing: true, stale_for: 3s, write_value: reply,
     writes: [laptops.confirmed], reads: [inspectors.heard]}

# Each promise of the story, the round that can break it, and a design of tests/cli/teaching that fails there:
#   Saves end in time        | day     | A save waits for each device
#   So do other requests     | day     | A read waits until the replicas must have the version
#   The newest version       | answers | A cache keeps a version for two seconds
#   With all of its blocks   | answers | The version is stored before its blocks
#   The first save wins      | answers | The version is compared in one call, and written in another
#   The history is right     | answers | The history also gets the versions that lose
#   Offline devices catch up | answers | Only devices that are online are told
#   A notice within 3 s      | notices | No device gets a notice
#   Two blocks for a save    | traffic | Each save sends the whole file
#   A million connections    | peak    | Two small servers for a million connections
#   12 s if a server fails   | parts   | The replica of the changes lags
#   Five years of history    | years   | One disk for all versions
rounds:
  day:
    hints:
      - A request is slow if it waits for a free core, or for too many timers and calls in a row.
      - Multiply the rate of each operation by its CPU time. The product is the number of busy cores.
  answers:
    about: >-
      Each reply is right, also for a file that a team edits at once. A request of download fails if the storage lacks a
      block of the version that it is offered.
    params: {audit: 1, together: 1}
  notices:
    title: Notices
    about: Each device that is online hears of each version within 3 s.
    params: {notices: 1}
    expect: "{told}"
  traffic:
    title: Changed blocks
    about: A save sends the storage at most two blocks on average.
    params: {files: 20}                             # so that the warm-up sends the blocks that never change
    expect: ["arrival_rate(storage.put) < {2 * 23/s}"]
  peak:
    about: Twice the load.
    params: {reads: 2, writes: 2, notices: 1}
    expect: &healthy ["{fast}", "{right}", "{told}"]
  hot_key: null
  parts:
    about: In each of several runs, one server falls behind, and then dies with its disk. Service returns within 10 s.
    params: &patient {audit: 1, together: 1, within: 12s}
    run: &longer {duration: 19s}
  zone: {params: *patient, run: *longer}
  split: {params: *patient, run: *longer}
  power: {params: *patient, run: *longer}
  growth:
    about: Twice the reads, and four times the saves.
    params: {writes: 4, notices: 1}
    expect: *healthy
    hints:
      - Multiply the rate of each operation by its CPU time. The product is the number of busy cores.
      - Each replica of a store applies all writes. Shards share them.
  years:
    title: After five years
    about: All timers have ended, and old files are opened. The disks must hold the history of five years.
    years: true
    params: {audit: 1}
    expect: "{right}"
    hints:
      - One store must keep each version. A list drops what exceeds its length, and a cache forgets.
      - Divide the bytes of all years by the size of a disk. The result is the least number of shards.
  away: {expect: "{right}", params: {within: 3s}} # with the downloaders, which are no checker

checks:
  waiting_saver:
    of: [p95(save)]
    with: [devices.deliver]
    teaches: [push_service]
    says: Saves took too long.
    hints:
      - A device that is offline never replies, so a save must not wait for it. A push_service replies at once.
      - The storage also fails some calls, which a save must repeat.
  slow_save:
    of: [p95(save)]
    rounds: [day]
    says: Saves failed, or took too long.
    hints:
      - A save must end in time also if the storage fails a call. Repeat that call, and send the blocks at once.
      - Multiply the rate of saves by their CPU time. The product is the number of busy cores.
  not_stored:
    of: &blocks [failed(download)]
    teaches: [storage.put]
    says: &incomplete A user was offered a version whose blocks were not all in the storage.
    hints: ["A save must call storage.put with key: item for the items of splitter.split."]
  missing_block:
    of: *blocks
    says: *incomplete
    hints:
      - The storage must have each block before the version becomes the newest one, and before you note the block as stored.
      - A call of the storage can fail. A Bloom filter also takes some new blocks for known ones.
  old_copy:
    of: [stale_answers(newest_version)]
    rounds: [parts, zone, split]
    with: [cache]
    says: &old A user did not get the newest confirmed version.
    hints:
      - A server of a cache can miss a delete during a fault, and then keeps the old version. Each further copy is such a server.
      - The database can serve all reads of this story without a cache.
      - "The version may also have been lost. A store needs replicas: 2 and replication: semi_sync."
  lost_write:
    of: [wrong_answers(newest_version), wrong_answers(first_wins), wrong_answers(history_kept), wrong_answers(caught_up)]
    rounds: [parts, zone]
    says: A confirmed version was lost or late.
    hints: "{copy_first}"
  refused_version:
    of: [false_answers(newest_version)]
    says: A user got a version that was refused, or that nobody had saved.
    hints:
      - A save that gets a conflict must leave the file as it is, and open must return the value that it has read.
      - After a timeout, a transaction may have taken effect. If you repeat it, its conflict does not prove that another user won.
  old_version:
    of: [wrong_answers(newest_version)]
    says: *old
    hints:
      - A cache or a replica can still have the version before. Read from the primary, or delete the copy before you confirm.
      - If two saves of the same number both succeed, the slower one can overwrite a later version.
  both_won:
    of: [wrong_answers(first_wins)]
    says: Of the saves that changed the same version, not exactly one won.
    hints:
      - Another save can come between a read and a write. The store must compare the version and change it in one step.
      - "A transaction of sql does that with changes: [{{key: key, value: value, if_version: value / 1G - 1}}]. Pass its conflict on."
  wrong_history:
    of: [wrong_answers(history_kept)]
    says: A history was not the list of the newest versions of its file.
    hints:
      - Add a version to the history of its file only if its save has won.
      - A table of sql that is sorted keeps many rows for a key, and so do the kinds lists and columns.
  missed_change:
    of: [wrong_answers(caught_up)]
    says: A device that was offline did not learn of a version.
    hints:
      - A notice does not reach a device that is offline, so its changes must wait in a store.
      - Add each version to a list for each of sharing.devices_of. Or let changes read the histories of sharing.files_of.
  no_notice:
    of: [wrong_answers(all_told)]
    says: A device that was online got no notice in time.
    hints:
      - Each of sharing.devices_of needs a notice with the version, and none may wait behind a device that is offline.
      - "A push_service with deliver: devices.deliver keeps the connections. Call its push with user: item for each device."
  whole_files:
    of: [arrival_rate(storage.put)]
    says: The storage got blocks that it already had.
    hints:
      - Four of the five blocks are those of the version before. Remember the hashes that are stored, and send only the others.
      - "The kind members can keep them. After a call of contains with keys, the reply's .missing lists the new ones."

budget: $4700
par: $3200

wrap_up:
  - A user inserts a line at the start of a large file. How many of its blocks change, and how could you cut them better?
  - Two users store the same block. What does it save to keep it once, and when may you delete it?
  - A server with a million connections dies. What happens when all of these devices ask for their changes?

start: cloud_drive/start.yaml
reference: cloud_drive/real.yaml
