# "What is not" in docs/models/key_value.md. docs/reference/product_files.md has the format.
gaps:
  - what: A coordinator does not prefer fast copies.
    harmless: So a slow node delays more reads than in reality.
  - what: >-
      `estimate` knows the copies of a region only from `copies`. With `n` and `r: local`, it counts as if all copies
      were in one region.
    harmless: So it counts too many reads.
  - what: Coordination has no CPU time of its own.
    harmless: >-
      `read` and `write` are inputs, and a measurement includes it.
  - what: >-
      Without `values: true`, a copy has a version and a size, but no value.
    harmless: No time depends on the value.
  - what: >-
      With `topology: gossip`, an added node has the rows of the start at once. A real one must first receive them.
    kinds: [key_value]
    when: [joined_by_gossip and data > 10GB]
  - what: >-
      There are no scans, indexes, conditional writes or times to live, no provisioned throughput as in DynamoDB, and no
      primary as in HBase.
    harmless: >-
      A scenario cannot ask for them. MongoDB is [`sql`](sql.md) with `like: mongodb`.
  - what: Marks of deleted keys are never removed.
    harmless: So the store holds more than a real one.
