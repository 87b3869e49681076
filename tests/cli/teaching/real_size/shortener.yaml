- about: Without its cache, and with more replicas than the budget allows
  round: hot_key
  verdict: missed
  says: links.cores would be
  hint: few servers of links
  change:
    components:
      popular: null
      links: {cores: 8, replicas: 3, replication: sync, read_from: replicas}
      web: {replicas: 22, on: {open: [{call: links.read, as: url}, {return: ok, value: url}]}}
- {about: Without shards, round: years, verdict: missed, hint: Only shards, says: 36.5TB, change: {components: {links: {shards: 1, cores: 16}}}}
- about: One ticket server
  round: peak
  verdict: missed
  says: ids.log would be
  hint: ids.log needs.*Only shards
  change: {components: {ids: {kind: tickets, shards: 1, replicas: 2, replication: semi_sync, cores: 16}}}
- about: The URL is its own code, so nothing is stored
  round: answers
  verdict: missed
  says: not below
  hint: shorter than its URL
  change:
    components:
      ids: null
      links: null
      popular: null
      web: {on: {create: [{return: ok, value: key}], open: [{return: ok, value: key}]}}
- about: The URL is cut to seven letters without a check
  round: answers
  verdict: missed
  says: Two URLs got the same code
  hint: part of the URL
  change:
    components:
      ids: null
      web:
        on:
          create:
            - {set: {code: key / 2500}}
            - {call: links.write, key: code, value: key}
            - {return: ok, value: code}
- about: The follow-up with more web servers and the most copies in Redis
  round: viral
  verdict: missed
  says: popular.cores would be
  hint: popular.cores needs
  change: {components: {front: {cores: 4}, web: {replicas: 60}, popular: {copies: 8}}}
- about: The follow-up with a cache in each web server
  round: viral
  verdict: met
  says: web.cores would be
  change:
    components:
      front: {cores: 8}
      web:
        replicas: 60
        holds: {near: {kind: cache, behind: {call: popular.get}}}
        on: {open: [{call: near.get, as: url, not_found: [{return: not_found}]}, {return: ok, value: url}]}
- about: With many servers of the cache, but one copy of the link; 52,000 clicks of 50 us need 2.6 cores
  corrected: true
  round: hot_key
  verdict: missed
  says: popular.cores would be 2[56].% busy
  hint: few servers of popular
  change: {components: {popular: {replicas: 12, copies: 1}}}
- {about: Without its balancer, round: all, verdict: met, change: {entry: web, components: {front: null}}}
- about: Unchecked random codes from a range that the story exhausts
  corrected: true
  round: years
  verdict: missed
  says: links_open found wrong answers
  hint: random codes are taken
  change:
    components:
      ids: null
      web:
        on:
          create:
            - {set: {code: {uniform: {low: 0, high: 1G}}}}
            - {call: links.write, key: code, value: key}
            - {return: ok, value: code}
- about: All links in Redis
  corrected: true
  round: years
  verdict: missed
  says: keeps all data in memory
  hint: store with disks
  change: {components: {links: {like: redis_cluster, cores: 1}}}
- about: A click asks each of ten shards in turn
  round: day
  verdict: missed
  search: false
  says: p99.open
  hint: calls in a row
  change: {components: {web: {on: {open: [{for_each: 10, steps: [{call: links.read, key: key + item}]}]}}}}
- about: A replica gets a link after the reply
  round: parts
  verdict: missed
  search: false
  says: links_open
  hint: before a second server has it
  change: {components: {links: {replication: async}}}
- about: Clicks read from replicas that may lag
  round: answers
  verdict: missed
  search: false
  says: right after it was confirmed
  hint: replica or a queue may get it later
  change: {components: {links: {replicas: 3, read_from: replicas}}}
- about: Stores no link
  corrected: true
  round: answers
  verdict: missed
  says: did not open right after
  hint: ""
  search: false
  change: {components: {web: {on: {create: [{call: ids.next, as: code}, {return: ok, value: code}]}}}}
- about: Draws few codes, without a check
  corrected: true
  round: answers
  verdict: missed
  says: Two URLs got the same code
  hint: ""
  search: false
  change:
    components:
      web:
        on:
          create:
            - {set: {code: {uniform: {low: 0, high: 20k}}}}
            - {call: links.write, key: code, value: key}
            - {return: ok, value: code}
- about: Refuses most new links
  round: answers
  verdict: missed
  says: refused with conflict
  hint: ""
  search: false
  change:
    components:
      web:
        on:
          create:
            - {branch: [{share: 90%, steps: [{return: conflict}]}, {share: 10%, steps: []}]}
            - {call: ids.next, as: code}
            - {call: links.write, key: code, value: key}
            - {return: ok, value: code}
- about: Hides lost links behind errors
  round: parts
  verdict: missed
  says: failed.audit
  hint: ""
  search: false
  change:
    components:
      links: {replication: async}
      web: {on: {open: [{call: popular.get, as: url, not_found: [{fail: unavailable}]}, {return: ok, value: url}]}}
