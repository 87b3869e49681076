# Warnings for the limitations in docs/models/balancers.md. docs/reference/product_files.md has the format.
gaps:
  - what: A limiter needs no CPU time.
    kinds: [limiter]
    when: [rate > 100k/s]
    hides_limit: true
  - what: A limiter keeps its counts during a crash, whereas a real one may then admit a full burst again.
    kinds: [limiter]
    when: [came_back]
