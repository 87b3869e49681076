--- # hashed codes on two servers in two zones, with a cache in each service: passes
components:
  numbers: null
  popular: null
  links: {kind: codes, length: 2, replicas: 2, replication: semi_sync, fail_over_after: 2s, acknowledge_timeout: 5s, cores: 2}
  web:
    replicas: 2
    cores: 4
    holds: {near: {kind: cache, behind: {call: links.open}}}
    on:
      create: [{call: links.shorten, as: code}, {return: ok, value: code}]
      open: [{call: near.get, as: url, not_found: [{return: not_found}]}, {return: ok, value: url}]
--- # products behind a balancer: passes
entry: front
components:
  front: {kind: balancer, like: haproxy, replicas: 2, cores: 1, to: [web.create, web.open]}
  links: {like: cassandra, r: 2, w: 2}
--- # stores nothing: loses answers: found nothing
components: {web: {on: {create: [{call: numbers.next, as: code}, {return: ok, value: code}]}}}
--- # one server: loses parts: Loss of web.* of (open|create) requests fail
components: {web: {replicas: 1, cores: 8}}
--- # loses acknowledged writes: loses parts: Loss of links.* found nothing.* and then lost
components: {links: {w: 1}}
--- # gives a code out twice after a failover: loses parts: Loss of numbers.* both got the name
components: {numbers: {replication: async, acknowledge_timeout: null}}
--- # too expensive: loses budget: largest item is web
components: {web: {cores: 16}}
--- # returns the URL as its own code: loses answers: is not below 20000
components: {web: {on: {create: [{return: ok, value: key}], open: [{return: ok, value: key}]}}}
--- # refuses most new links: loses answers: refused with conflict
components:
  web:
    on:
      create:
        - branch: [{share: 90%, steps: [{return: conflict}]}, {share: 10%, steps: []}]
        - {call: numbers.next, as: code}
        - {call: links.put, key: code, value: key}
        - {return: ok, value: code}
--- # replies before it stores: loses parts: found nothing
components:
  web:
    on:
      create:
        - {call: numbers.next, as: code}
        - {respond: ok, value: code}
        - {call: links.put, key: code, value: key, retry: {retries: 20, cap: 500ms}}
--- # hides lost links behind errors: loses parts: failed.audit
components:
  links: {kind: sql, shards: 2, replicas: 2, cores: 1}
  popular: {behind: {call: links.read}}
  web:
    on:
      create: [{call: numbers.next, as: code}, {call: links.write, key: code, value: key}, {return: ok, value: code}]
      open: [{call: popular.get, as: url, not_found: [{fail: unavailable}]}, {return: ok, value: url}]
--- # keeps all links in the memory of three caches: loses parts: found nothing
components:
  links: {kind: cache, replicas: 3, copies: 3, cores: 1}
  popular: null
  web: {on: {open: [{call: links.get, as: url, not_found: [{return: not_found}]}, {return: ok, value: url}]}}
--- # has no cache for the hot link: loses hot_key: links.* was full
components:
  popular: null
  web: {on: {open: [{call: links.get, as: url, not_found: [{return: not_found}]}, {return: ok, value: url}]}}
--- # draws codes without a check: loses answers: both got the name|returned
components:
  web:
    on:
      create: [{set: {code: {uniform: {low: 0, high: 20k}}}}, {call: links.put, key: code, value: key}, {return: ok, value: code}]
--- # writes back from its cache: loses parts: found nothing
components:
  popular: {behind: {write: links.put, write_back: 100ms}}
  web: {on: {create: [{call: numbers.next, as: code}, {call: popular.put, key: code, value: key}, {return: ok, value: code}]}}
