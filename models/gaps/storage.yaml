# Warnings for the limitations in docs/models/storage.md. docs/reference/product_files.md has the format.
gaps:
  - what: The store has no limit on the requests for a prefix. A provider throttles some thousands a second.
    kinds: [object_store]
    when: [rate > 3500/s and without like]
    hides_limit: true
    worsens: [capacity]
    effect: "a real provider throttles a prefix at some thousands a second, and this run sends {value}"
    depends_on: the provider, and the number of prefixes
