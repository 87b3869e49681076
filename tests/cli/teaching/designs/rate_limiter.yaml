--- # sends each user to one server with a sliding log: passes
components:
  buckets: null
  gate:
    balance: consistent_hash
    holds: {buckets: {kind: limits, limit: 10, algorithm: sliding_window_log}}
--- # a sliding window counter: passes
components: {buckets: {algorithm: sliding_window_counter}}
--- # two balancers in front, whose users do not retry: passes
entry: front
components: {front: {kind: balancer, replicas: 2, cores: 1, to: [gate.allow]}}
--- # one balancer in front: loses parts: Loss of front
entry: front
components: {front: {kind: balancer, cores: 1, to: [gate.allow]}}
--- # stores nothing: loses answers: succeeded beyond its limit
components: {gate: {on: {allow: []}}}
--- # one server: loses parts: Loss of gate
components: {gate: {replicas: 1, cores: 4}}
--- # loses acknowledged writes, and lets all pass: loses parts: Loss of buckets.* succeeded beyond its limit
components:
  buckets: {shards: 1, replicas: 1, cores: 2}
  gate: {on: {allow: [{call: buckets.take, on: {rate_limited: [{return: rate_limited}]}, ignore_failure: true}]}}
--- # too expensive: loses budget: largest item is buckets
components: {buckets: {cores: 8}}
--- # counts in each server: loses answers: succeeded beyond its limit
components: {buckets: null, gate: {holds: {buckets: {kind: limits, limit: 10}}}}
--- # divides the limit among its servers: loses answers: refused below its limit
components: {buckets: null, gate: {holds: {buckets: {kind: limits, limit: 3}}}}
--- # a fixed window: loses answers: succeeded beyond its limit
components: {buckets: {algorithm: fixed_window}}
--- # refuses with conflict: loses answers: refused with conflict
components: {gate: {on: {allow: [{return: conflict}]}}}
--- # passes floods by chance: loses answers: its limit
components:
  buckets: null
  gate:
    on:
      allow:
        - branch:
            - {when: key < 100, steps: [{branch: [{share: 75%, steps: [{return: rate_limited}]}, {share: 25%, steps: []}]}]}
            - {steps: []}
--- # gives each user less than promised: loses peak: rate.flood
components: {buckets: {limit: 8, burst: 10}}
