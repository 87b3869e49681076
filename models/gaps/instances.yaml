# "What is not" in docs/models/instances.md. docs/reference/product_files.md has the format.
gaps:
  - what: >-
      The periods of all CPU quotas begin at the same times. A thread that waits for a vCPU of its machine uses quota
      too.
    harmless: Both cause more throttling than in reality.
  - what: A kill by `liveness` has no grace, and there is no start-up probe.
    harmless: Both would save requests. Write the time of that probe into `delay`.
  - what: A start needs no CPU time, and never fails. A deployment changes no steps.
    harmless: The time of a start is an input, and so is each fault.
  - what: The new replicas of a deployment also start in a zone that is down. Real ones need room in another zone.
    kinds: [service, push_service]
    when: [rolled_out and lost_power]
  - what: A garbage collector has one kind of pause, no concurrent work, and no effect on `memory`.
    harmless: A measured CPU time includes that work.
  - what: >-
      Functions have no time limit and no limit on the rate of their starts. A provider throttles a large number of
      them.
    kinds: [service]
    when: [in_flight > 1000 and with on_demand]
    hides_limit: true
  - what: Functions have no price.
    harmless: The bill says so.
  - what: A burstable machine slows down instead of paying for its excess.
    harmless: >-
      `credits: {baseline: 100%}` removes the limit; then give the machine its own `price`.
