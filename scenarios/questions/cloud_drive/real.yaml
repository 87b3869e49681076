# yaml-language-server: $schema=../../napkin.schema.json
napkin: 1
answers: cloud_drive
name: Reference design

entry: front
components:
  front:
    kind: balancer
    replicas: 2
    cores: 1
    client: {check: {every: 1s, failures: 2}}       # the servers of a dead zone refuse nothing, so callers check them
    to: [api.save, api.open, api.history, api.changes]
  api:                                              # after the growth, the requests need 22 cores
    kind: service
    replicas: 8
    client: {check: {every: 1s, failures: 2}}
    on:
      save:                                         # first the new blocks, then the version, then the other devices
        - {call: splitter.split, as: blocks}
        - {call: stored.contains, keys: blocks, as: known}
        - for_each_of: known.missing
          at_once: 5
          steps: [{call: storage.put, key: item, retry: {retries: 3}}, {call: stored.add, key: item}]
        - call: files.transaction
          changes: [{key: key, value: value, if_version: value / 1G - 1}, {table: versions, key: key, value: value}]
          on: {conflict: [{return: conflict}]}
        - {call: sharing.devices_of, as: others}
        - {call: news.add, keys: others}
        - {call: sockets.push, keys: others, ignore_failure: true}
      open: [{call: files.read, as: newest, not_found: [{return: not_found}]}, {return: ok, value: newest}]
      history: [{call: files.scan_versions, first: 10, as: page}, {return: ok, value: page}]
      changes: [{call: news.newest, as: missed}, {return: ok, value: missed}]
  # 7.3 TB need two disks. All reads go to the primaries, so none gets an old version.
  files:
    kind: sql
    tables: {newest: {}, versions: {sorted: true}}
    shards: 2
    replicas: 2
    replication: semi_sync
  # The hashes of the blocks in the storage.
  stored: {kind: members, replicas: 2, replication: semi_sync}
  # The newest changes of each device, for the time when it is offline.
  news: {kind: lists, length: 100, replicas: 2, replication: semi_sync, cores: 2}
  sockets: {kind: push_service, deliver: devices.deliver, replicas: 3, cores: 2}
