# Warnings for the limitations in docs/models/instances.md. docs/reference/product_files.md has the format.
gaps:
  - what: >-
      Functions have no time limit and no limit on the rate of their starts. A provider throttles a large number of
      them.
    kinds: [service]
    when: [in_flight > 1000 and with on_demand]
    hides_limit: true
    worsens: [capacity]
    effect: "a real provider throttles functions, and this run has {value} running at once"
    name: function_quota
