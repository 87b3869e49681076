--- # two groups with Raft: passes
components:
  values: {kind: sql, shards: 2, replicas: 3, replication: raft, cores: 2}
  api: {on: {put: [{call: values.write}], get: [{call: values.read, as: v, not_found: [{return: not_found}]}, {return: ok, value: v}]}}
--- # stores nothing: loses answers: found nothing
components: {api: {on: {put: []}}}
--- # one server: loses parts: Loss of values
components: {values: {nodes: 1, n: 1, r: 1, w: 1, cores: 8}}
--- # loses acknowledged writes: loses parts: Loss of values.* and then lost
components:
  values: {kind: sql, shards: 2, replicas: 2, cores: 2}
  api: {on: {put: [{call: values.write}], get: [{call: values.read, as: v, not_found: [{return: not_found}]}, {return: ok, value: v}]}}
--- # too expensive: loses budget: largest item is values
components: {values: {nodes: 12}}
--- # small quorums: loses answers: newer write was acknowledged
components: {values: {r: 1, w: 1}}
--- # reads from replicas: loses answers: newer write was acknowledged
components:
  values: {kind: sql, shards: 2, replicas: 2, replication: semi_sync, read_from: replicas, cores: 2}
  api: {on: {put: [{call: values.write}], get: [{call: values.read, as: v, not_found: [{return: not_found}]}, {return: ok, value: v}]}}
--- # a cache that writes delete: loses answers: newer write was acknowledged
components:
  near: {kind: cache, replicas: 2, cores: 1, behind: {call: values.get}}
  api:
    on:
      put: [{call: values.put}, {call: near.delete}]
      get: [{call: near.get, as: v, not_found: [{return: not_found}]}, {return: ok, value: v}]
--- # gives its replicas no time: loses parts: and then lost
components:
  values: {kind: sql, shards: 2, replicas: 2, replication: semi_sync, acknowledge_timeout: 20ms, cores: 2}
  api: {on: {put: [{call: values.write}], get: [{call: values.read, as: v, not_found: [{return: not_found}]}, {return: ok, value: v}]}}
--- # a sloppy quorum: loses answers or split: latest_value
components: {values: {quorum: sloppy}}
--- # a primary without fencing: loses split: latest_value
components:
  values: {kind: sql, shards: 2, replicas: 2, replication: semi_sync, fail_over_after: 1s, acknowledge_timeout: 3s, fencing: false, cores: 2}
  api: {on: {put: [{call: values.write}], get: [{call: values.read, as: v, not_found: [{return: not_found}]}, {return: ok, value: v}]}}
--- # a primary that goes on alone: loses split: and then lost
components:
  values: {kind: sql, shards: 2, replicas: 2, replication: semi_sync, cores: 2}
  api: {on: {put: [{call: values.write}], get: [{call: values.read, as: v, not_found: [{return: not_found}]}, {return: ok, value: v}]}}
