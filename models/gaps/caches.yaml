# Warnings for the limitations in docs/models/caches.md. docs/reference/product_files.md has the format.
gaps:
  - what: >-
      All callers know of an added server at once, whereas real ones disagree for a while and may read stale objects.
    kinds: [cache]
    when: [added]
    worsens: [stale_answers, wrong_answers, wrong_share]
    effect: real callers learn of a new cache server at different times, and can read stale objects
    name: disagreeing_callers
