# "What is not" in docs/models/caches.md. docs/reference/product_files.md has the format.
gaps:
  - what: A cache has no primary, no failover and no persistence.
    harmless: >-
      A dead server loses all its objects. For Redis with replicas, use [`sql`](sql.md) with `like: redis_sentinel` or
      `like: redis_cluster`.
  - what: A full cache always evicts, and the `lru` policy is exact.
    harmless: >-
      Redis differs in both, and `like: redis` warns of it.
  - what: The CPU time of a request depends neither on the policy nor on the size of the object.
    harmless: It is an input.
  - what: >-
      `memory` counts only the bytes of the objects, without overhead and fragmentation.
    harmless: Their size is an input; include the overhead if they are small.
  - what: >-
      All callers know of an added server at once. Real ones disagree for a while, and may read stale
      objects.
    kinds: [cache]
    when: [added]
