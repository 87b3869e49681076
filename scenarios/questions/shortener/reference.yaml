# yaml-language-server: $schema=../../napkin.schema.json
napkin: 1
answers: shortener
name: Reference design

entry: web
components:
  web:
    kind: service
    replicas: 3
    cores: 2
    on:
      create:
        - {call: numbers.next, as: code}
        - {call: links.put, key: code, value: key}
        - {return: ok, value: code}
      open:
        - {call: popular.get, as: url, not_found: [{return: not_found}]}
        - {return: ok, value: url}
  # A replica has each number before the code is used, so no code is given out twice.
  numbers:
    {kind: tickets, replicas: 2, replication: semi_sync, fail_over_after: 2s, acknowledge_timeout: 5s, cores: 1}
  # Two of three copies acknowledge a link.
  links: {kind: key_value, nodes: 3, n: 3, r: 2, w: 2, cores: 1}
  # A link never changes, so the cache needs no invalidation.
  popular: {kind: cache, replicas: 2, cores: 1, behind: {call: links.get}}
