# yaml-language-server: $schema=../../napkin.schema.json
napkin: 1
answers: crawler
name: Reference design

entry: {submit: front, tick: crawlers}
components:
  front:
    kind: balancer
    replicas: 2
    cores: 1
    client: {check: {every: 1s, failures: 2}}       # the servers of a dead zone refuse nothing, so callers check them
    to: [api.submit]
  api:
    kind: service
    replicas: 2
    cores: 1
    client: {check: {every: 1s, failures: 2}}
    on: {submit: [{call: frontier.add}]}
  crawlers:
    kind: service
    replicas: 5                                     # the peak keeps 2.3 cores busy, and two zones have at least 3
    cores: 1
    client: {check: {every: 1s, failures: 2}}
    on:
      tick:                                         # a page is done only when its links are safe
        - {call: frontier.next, as: url, not_found: [{return: ok}]}
        - {call: internet.fetch, key: url, as: links}
        - {call: archive.put, key: url}
        - {call: frontier.add, keys: links}
        - {call: frontier.done, key: url}
  # It ignores known URLs, and lets each site rest. A page that is not done after 2 s comes again.
  frontier: {kind: frontier, delay: 500ms, timeout: 2s, replicas: 2, replication: semi_sync, cores: 1}
