# "What is not" in docs/models/storage.md. docs/reference/product_files.md has the format.
gaps:
  - what: The store has no limit on the requests for a prefix. A provider throttles some thousands a second.
    kinds: [object_store]
    when: [rate > 3500/s and without like]
    hides_limit: true
  - what: There are no lists, multipart uploads, versions or storage classes.
    harmless: A scenario cannot ask for them.
  - what: The bill counts each `put` as a new object that stays, even if it replaces another or is deleted later.
    harmless: So it is an upper bound.
  - what: A CDN has no second tier of caches. A user never changes the edge.
    harmless: Both would relieve the origin or the users.
  - what: Without a run, the bill has no requests of the edges to the origin, because their misses are unknown.
    harmless: It lists them under "Not in the bill".
