# Changes to scenarios/questions/millions/real.yaml.
- about: No cache, and a key-value store with quorums
  round: all
  verdict: met
  change:
    components:
      popular: null
      pages: {kind: key_value, like: cassandra, nodes: 6, cores: 16, n: 3, r: 2, w: 2}
      web:
        on:
          save: [{call: pages.put}]
          view: [{call: pages.get, as: text, not_found: [{return: not_found}]}, {return: ok, value: text}]
- about: The web servers fill the cache, and delete a saved page from it
  round: all
  verdict: met
  change:
    components:
      popular: {like: memcached, cores: 4, copies: 1, memory: 12GB, ttl: 3s, behind: null}
      web:
        on:
          save: [{call: pages.write}, {call: popular.delete, ignore_failure: true}]
          view:
            - call: popular.get
              as: text
              otherwise: &from_database
                - {call: pages.read, as: text, not_found: [{return: not_found}]}
                - {call: popular.put, value: text, ignore_failure: true}
              not_found: *from_database
            - {return: ok, value: text}
- about: The largest machine carries a million users
  round: million
  verdict: met
  change: &one_machine
    entry: web
    components:
      front: null
      popular: null
      pages: null
      web:
        replicas: 1
        cores: 16
        holds: {own: {kind: cache}}
        on:
          save: [{call: own.put}]
          view: [{call: own.get, as: text, not_found: [{return: not_found}]}, {return: ok, value: text}]
- {about: But not three million, round: three_million, verdict: missed, hint: with a balancer, says: web.cores would be, change: *one_machine}
- about: Each web server keeps its own pages
  round: answers
  verdict: missed
  says: pages_kept found wrong answers
  hint: another server has saved it
  change:
    components:
      popular: null
      pages: null
      web:
        holds: {own: {kind: cache}}
        on:
          save: [{call: own.put}]
          view: [{call: own.get, as: text, not_found: [{return: not_found}]}, {return: ok, value: text}]
- about: A cache that never forgets a text
  round: answers
  verdict: missed
  says: a newer write was acknowledged
  hint: cache keeps the old text
  change: {components: {popular: {ttl: null}}}
- about: One large database
  round: peak
  verdict: missed
  says: pages.log would be
  hint: pages.cores needs.*Only shards
  change: {components: {pages: {shards: 1, cores: 16}}}
- about: The replica gets a page after the reply
  round: parts
  verdict: missed
  says: pages_kept found wrong answers
  hint: before a second server has it
  change: {components: {pages: {replication: async}}}
- about: Each view gets the same text
  round: answers
  verdict: missed
  says: which no user has written
  hint: text that it has read
  change: {components: {web: {on: {view: [{return: ok, value: 1}]}}}}
- about: Without its cache, one shard gets all views of the famous page
  round: hot_key
  verdict: missed
  search: false
  says: pages.cores would be
  hint: few servers of pages
  change:
    components:
      popular: null
      web: {on: {view: [{call: pages.read, as: text, not_found: [{return: not_found}]}, {return: ok, value: text}]}}
- about: A view reads its page in 40 pieces, one after another
  round: day
  verdict: missed
  search: false
  says: p99.view
  hint: calls in a row
  change: {components: {web: {on: {view: [{repeat: 40, steps: [{call: popular.get}]}]}}}}
- about: Only caches have the pages
  round: power
  verdict: missed
  search: false
  says: pages_kept
  hint: Copies in memory
  change: {components: {pages: null, popular: {ttl: null, behind: null}, web: {on: {save: [{call: popular.put}]}}}}
