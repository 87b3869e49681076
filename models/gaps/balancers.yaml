# "What is not" in docs/models/balancers.md. docs/reference/product_files.md has the format.
gaps:
  - what: A balancer has no pool of connections, no TLS and no slow start for new instances.
    harmless: The CPU time of TLS belongs into `cost`, and slow start would only spare a new instance.
  - what: Without `connect_timeout`, a request to an unreachable host waits for `timeout` and counts as sent.
    harmless: A real balancer gives up sooner.
  - what: >-
      `cancels` does not notice a caller that leaves before its timeout, as after a crash or a faster hedged request.
    harmless: So the servers do more work than real ones.
  - what: A balancer has no budget for its retries.
    harmless: It would protect the instances.
  - what: Where the key decides, `retry`, `eject`, `check` and `weights` have no effect.
    harmless: Only the owner of a key could answer anyway.
  - what: A DNS lookup takes no time and never fails.
    harmless: A resolver asks only once in each `ttl`.
  - what: Resolvers obey `ttl` exactly.
    harmless: The time for which they keep an answer is an input; write a longer one for resolvers that ignore the record.
  - what: A limiter needs no CPU time, so it is never the bottleneck.
    kinds: [limiter]
    when: [rate > 100k/s]
    hides_limit: true
  - what: A limiter keeps its counts during a crash. A real one may then admit a full burst again.
    kinds: [limiter]
    when: [came_back]
