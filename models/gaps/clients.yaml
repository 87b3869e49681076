# "What is not" in docs/models/clients.md. docs/reference/product_files.md has the format.
gaps:
  - what: >-
      There are no sessions: each request draws a new user, also in a closed loop.
    harmless: Caches therefore get fewer repeated keys. Write a sequence of calls as steps in `on`.
  - what: >-
      There are no bursts unless the scenario contains them, and the popularity of keys does not change during a run.
    harmless: >-
      The load is an input. Evenly spaced arrivals, as load generators send them, queue less than those of independent
      users.
  - what: No user reloads a page or leaves a slow site.
    harmless: >-
      The reaction to a failure is an input: `retry`.
  - what: >-
      All users of one place share their breaker and their retry budget. On separate devices, these would stop far fewer
      calls; write the scope `component` if they are shared.
    kinds: [clients]
    when: [shared_guard]
  - what: All users of one place share `connections`, `limit` and `throttle`, and their view of the servers.
    harmless: >-
      They act as the one gateway that such keys describe. [`client.views`](client.md) gives them separate views.
