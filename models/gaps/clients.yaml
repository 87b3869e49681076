# Warnings for the limitations in docs/models/clients.md. docs/reference/product_files.md has the format.
gaps:
  - what: >-
      Clients without `users` have one breaker and one retry budget, which would stop far fewer calls on separate devices.
      Write `users` for separate devices, or the scope `component` for one caller.
    kinds: [clients]
    when: [shared_guard]
    worsens: [outage]
    by: 4x
    effect: breakers and retry budgets on separate devices would hold back far fewer calls
    name: shared_budget
    remedy: write users, or the scope component
