# Changes to scenarios/questions/cloud_drive/real.yaml.
- about: The textbook's design, with block servers, a cache of the metadata, long polling, and a queue for offline devices
  round: all
  verdict: met
  change:
    entry: {save: block_servers, open: front, history: front, changes: front}
    components:
      front: {to: [api.open, api.history, api.changes]}
      block_servers:
        kind: service
        replicas: 7
        client: {check: {every: 1s, failures: 2}}
        on:
          save:
            - &split {call: splitter.split, as: blocks}
            - &ask {call: stored.contains, keys: blocks, as: known}
            - &upload
              for_each_of: known.missing
              at_once: 5
              steps: [&put {call: storage.put, key: item, retry: {retries: 3}}, &note {call: stored.add, key: item}]
            - {call: api.uploaded, on: &refused {conflict: [{return: conflict}]}}
      api:
        replicas: 3
        cores: 2
        on:
          save: null
          uploaded:
            - call: files.transaction
              changes: &new_version [{key: key, value: value, if_version: value / 1G - 1}, {table: versions, key: key, value: value}]
              on: {conflict: [{call: recent.delete}, {return: conflict}]}
            - {call: recent.delete}
            - {call: events.publish}
          open: &cached [{call: recent.get, as: newest, not_found: [{return: not_found}]}, {return: ok, value: newest}]
          tell:
            - &others {call: sharing.devices_of, as: others}
            - &list {call: news.add, keys: others}
            - &push {call: sockets.push, keys: others, ignore_failure: true}
      recent: {kind: cache, replicas: 3, cores: 1, lease: 1s, behind: {call: files.read}, client: {check: {every: 1s, failures: 2}}}
      events: {kind: queue, brokers: 3, replicas: 3, cores: 1, consumers: [{call: api.tell, workers: 50, in_order: false, attempts: 4000}]}
      sockets: {protocol: long_polling}
- about: A device that returns reads the histories of its files
  round: all
  verdict: met
  change:
    components:
      news: null
      api:
        on:
          save: [*split, *ask, *upload, &commit {call: files.transaction, changes: *new_version, on: *refused}, *others, *push]
          changes:
            - {call: sharing.files_of, as: mine}
            - {for_each_of: mine, steps: [{call: files.scan_versions, key: item, first: 1000, as: page}, {return: ok, value: page}]}
- about: A save waits for each device
  round: day
  verdict: missed
  says: save
  hint: device that is offline
  search: false
  change:
    components:
      sockets: null
      api:
        on:
          save:
            [*split, *ask, *upload, *commit, *others, *list,
             {for_each_of: others, at_once: 2, steps: [{call: devices.deliver, user: item, ignore_failure: true}]}]
- about: The version is compared in one call, and written in another
  round: answers
  verdict: missed
  says: not exactly one won
  hint: in one step
  search: false
  change:
    components:
      api:
        on:
          save:
            - {call: files.read, as: old}
            - branch: [{when: value / 1G >= old.version + 1, steps: []}, {steps: [{return: conflict}]}]
            - *split
            - *ask
            - *upload
            - {call: files.write}
            - {call: files.write_versions}
            - *others
            - *list
            - *push
- about: The version is stored before its blocks
  round: answers
  verdict: missed
  says: blocks were not all in the storage
  hint: before the version becomes the newest
  search: false
  change: {components: {api: {on: {save: [*commit, *split, *ask, *upload, *others, *list, *push]}}}}
- about: A cache keeps a version for two seconds
  round: answers
  verdict: missed
  says: newest confirmed version
  hint: delete the copy
  search: false
  change: {components: {recent: {kind: cache, ttl: 2s, behind: {call: files.read}}, api: {on: {open: *cached}}}}
- about: The history also gets the versions that lose
  round: answers
  verdict: missed
  says: A history was not
  hint: only if its save has won
  search: false
  change: {components: {api: {on: {save: [*split, *ask, *upload, {call: files.write_versions}, *commit, *others, *list, *push]}}}}
- about: Only devices that are online are told
  round: answers
  verdict: missed
  says: was offline did not learn
  hint: must wait in a store
  search: false
  change: {components: {api: {on: {save: [*split, *ask, *upload, *commit, *others, *push]}}}}
- about: No device gets a notice
  round: notices
  verdict: missed
  says: no notice in time
  hint: needs a notice
  search: false
  change: {components: {sockets: null, api: {on: {save: [*split, *ask, *upload, *commit, *others, *list]}}}}
- about: Each save sends the whole file
  round: traffic
  verdict: missed
  says: already had
  hint: send only the others
  search: false
  change:
    components: {stored: null, api: {on: {save: [*split, {for_each_of: blocks, at_once: 5, steps: [*put]}, *commit, *others, *list, *push]}}}
- about: A block is noted before the storage has it
  round: away
  verdict: missed
  says: blocks were not all in the storage
  hint: before you note the block
  search: false
  change:
    components:
      api: {on: {save: [*split, *ask, {for_each_of: known.missing, at_once: 5, steps: [*note, *put]}, *commit, *others, *list, *push]}}
- about: The replica of the versions lags
  round: parts
  verdict: missed
  says: lost or late
  hint: before a second server has it
  change: {components: {files: {replication: async}}}
- about: The replica of the changes lags
  round: parts
  verdict: missed
  says: lost or late
  hint: before a second server has it
  change: {components: {news: {replication: async}}}
- about: A read waits until the replicas must have the version
  round: day
  verdict: missed
  says: p95.open
  hint: wait
  search: false
  change: {components: {api: {on: {open: [{wait: 100ms}, {call: files.read, as: newest, not_found: [{return: not_found}]}, {return: ok, value: newest}]}}}}
- about: Two small servers for a million connections
  round: peak
  verdict: missed
  says: sockets.memory
  hint: each connection takes memory
  change: {components: {sockets: {replicas: 2, cores: 1}}}
- {about: One disk for all versions, round: years, verdict: missed, says: 7.3TB, hint: Only shards, change: {components: {files: {shards: 1}}}}
- {about: Too few servers for the blocks, round: growth, verdict: missed, says: api, hint: cores, change: {components: {api: {replicas: 5}}}}
- {about: Far too many servers, round: budget, verdict: missed, hint: api, change: {components: {api: {replicas: 28}}}}
