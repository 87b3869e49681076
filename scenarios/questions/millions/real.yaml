# yaml-language-server: $schema=../../napkin.schema.json
napkin: 1
answers: millions
name: Reference design

entry: front
components:
  front:
    kind: balancer
    replicas: 3
    cores: 1
    client: {check: {every: 1s, failures: 2}}       # the servers of a dead zone refuse nothing, so callers check them
    to: [web.view, web.save]
  web:                                              # ten million users keep 55 cores busy; no server keeps a page
    kind: service
    replicas: 24                                    # two zones have 64 cores
    client: {check: {every: 1s, failures: 2}}
    on:
      save: [{call: pages.write}]
      view:
        - {call: popular.get, as: text, not_found: [{return: not_found}]}
        - {return: ok, value: text}
  # An old text leaves the cache in time. The copies share the views of a famous page.
  popular:
    kind: cache
    like: redis
    replicas: 6
    copies: 2
    memory: 3GB
    ttl: 3s
    client: {check: {every: 1s, failures: 2}}
    behind: {call: pages.read}
  # The shards share the writes. A replica has each page before it is confirmed.
  pages: {kind: sql, like: mysql, shards: 3, replicas: 2, replication: semi_sync, cores: 8}
