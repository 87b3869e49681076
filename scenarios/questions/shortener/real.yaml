# yaml-language-server: $schema=../../napkin.schema.json
napkin: 1
answers: shortener
name: Reference design

entry: front
components:
  front:
    kind: balancer
    replicas: 3
    cores: 2
    client: {check: {every: 1s, failures: 2}}       # the servers of a dead zone refuse nothing, so callers check them
    to: [web.create, web.open]
  web:                                              # the link in the news keeps 64 cores busy
    kind: service
    replicas: 24
    client: {check: {every: 1s, failures: 2}}
    on:
      create:
        - {call: ids.next, as: code}
        - {call: links.write, key: code, value: key}
        - {return: ok, value: code}
      open:
        - {call: popular.get, as: url, not_found: [{return: not_found}]}
        - {return: ok, value: url}
  # Each server makes ids without asking another one.
  ids: {kind: snowflake, shards: 3, cores: 2}
  # 36.5 TB need ten disks. A replica has each link before it is confirmed.
  links: {kind: sql, like: mysql, shards: 10, replicas: 2, replication: semi_sync}
  # A link never changes, so the cache needs no invalidation. The copies share the clicks of a hot link.
  popular:
    kind: cache
    like: redis
    replicas: 9
    copies: 6
    memory: 3GB
    client: {check: {every: 1s, failures: 2}}
    behind: {call: links.read}
