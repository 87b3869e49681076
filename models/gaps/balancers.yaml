# Warnings for the limitations in docs/models/balancers.md. docs/reference/product_files.md has the format.
gaps:
  - what: A limiter needs no CPU time.
    kinds: [limiter]
    when: [rate > 100k/s]
    hides_limit: true
    worsens: [capacity]
    effect: "a real limiter needs CPU time for each request, and this run sends it {value}"
    depends_on: the CPU time of a decision
  - what: A limiter keeps its counts during a crash, whereas a real one may then admit a full burst again.
    kinds: [limiter]
    when: [came_back]
    worsens: [most_in_span]
    effect: a real limiter can forget its counts in a crash and admit a full burst again
    name: forgotten_counts
