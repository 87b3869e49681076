# Warnings for the limitations in docs/models/instances.md. docs/reference/product_files.md has the format.
gaps:
  - what: The new replicas of a deployment also start in a zone that is down. Real ones need room in another zone.
    kinds: [service, push_service]
    when: [rolled_out and lost_power]
  - what: >-
      Functions have no time limit and no limit on the rate of their starts. A provider throttles a large number of
      them.
    kinds: [service]
    when: [in_flight > 1000 and with on_demand]
    hides_limit: true
