- about: Without shards, on the largest machine
  round: peak
  verdict: missed
  says: buckets.log would be
  hint: buckets.log needs.*Only shards
  change: {components: {buckets: {like: null, shards: 1, cores: 16}}}
- about: Each server counts for itself
  round: answers
  verdict: missed
  says: beyond its limit
  hint: counts for itself
  change: {components: {buckets: null, gate: {holds: {buckets: {kind: limits, limit: 10}}}}}
- {about: A fixed window, round: answers, verdict: missed, hint: fixed window, says: beyond its limit, change: {components: {buckets: {algorithm: fixed_window}}}}
- {about: A leaking bucket, round: answers, verdict: met, says: none of, change: {components: {buckets: {algorithm: leaking_bucket}}}}
- {about: Without replicas, round: parts, verdict: missed, hint: needs a second server, says: buckets, change: {components: {buckets: {replicas: 1}}}}
- about: The follow-up with more shards
  round: botnet
  verdict: missed
  says: buckets.cores would be
  hint: few servers of buckets
  change: {components: {buckets: {shards: 30}}}
- about: The follow-up with a first limit in each server
  round: botnet
  verdict: met
  says: attack
  change:
    components:
      gate:
        holds: {near: {kind: limits, limit: 10}}
        on:
          allow:
            - {call: near.take, on: {rate_limited: [{return: rate_limited}]}}
            - {call: buckets.take, on: {rate_limited: [{return: rate_limited}]}}
- about: One Raft group on the largest machine
  round: peak
  verdict: missed
  says: buckets.log would be
  hint: buckets.log needs.*Only shards
  change: {components: {buckets: {like: null, shards: 1, replicas: 3, replication: raft, cores: 16}}}
- about: One request in each tenth of a second, so no burst
  round: answers
  verdict: missed
  search: false
  says: below its limit
  hint: whole limit
  change: {components: {buckets: {limit: 1, per: 100ms}}}
- about: Ten requests in two seconds
  round: peak
  verdict: missed
  search: false
  says: rate.flood
  hint: whole limit
  change: {components: {buckets: {per: 2s}}}
- about: Each decision waits for a batch
  round: day
  verdict: missed
  search: false
  says: p99.allow
  hint: calls in a row
  change: {components: {gate: {on: {allow: [{wait: 30ms}, {call: buckets.take, on: {rate_limited: [{return: rate_limited}]}}]}}}}
- about: Lets each request pass
  corrected: true
  round: answers
  verdict: missed
  says: succeeded beyond its limit
  hint: ""
  search: false
  change: {components: {gate: {on: {allow: []}}}}
- about: Two balancers in front, whose users do not retry
  corrected: true
  round: parts
  verdict: met
  change: {entry: front, components: {front: {kind: balancer, replicas: 2, cores: 8, to: [gate.allow]}}}
- about: Gives each user less than promised
  corrected: true
  round: peak
  verdict: missed
  says: rate.flood
  hint: ""
  search: false
  change: {components: {buckets: {limit: 8, burst: 10}}}
- about: Divides the limit among its servers
  round: answers
  verdict: missed
  says: refused below its limit
  hint: ""
  search: false
  change: {components: {buckets: null, gate: {holds: {buckets: {kind: limits, limit: 3}}}}}
- about: A fixed window
  round: answers
  verdict: missed
  says: succeeded beyond its limit
  hint: ""
  search: false
  change: {components: {buckets: {algorithm: fixed_window}}}
- about: Refuses with conflict
  round: answers
  verdict: missed
  says: refused with conflict
  hint: ""
  search: false
  change: {components: {gate: {on: {allow: [{return: conflict}]}}}}
