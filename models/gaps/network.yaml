# "What is not" in docs/models/network.md. docs/reference/product_files.md has the format.
gaps:
  - what: The receiving network card has no limit, so a host with several senders can get more than its `bandwidth`.
    when: [received > 70%]
    hides_limit: true
  - what: >-
      Links within a region have no limit: `bandwidth` of `same_machine`, `same_zone` and `between_zones` has no effect.
    harmless: A scenario with such a key gets a warning.
  - what: TCP has no slow start, no congestion control and no retransmission. A card never drops a message.
    harmless: >-
      Connections count as warm. A lost message stays lost, so `loss: 1%` fails far more requests than 1% of lost
      packets would.
  - what: Sending and receiving have no CPU time of their own. There are no processor caches and no noisy neighbours.
    harmless: A measured CPU time includes them, and `slow` can stand for them.
  - what: Disk space never runs out during a run, and memory only in a service with [`memory`](instances.md#limits).
    harmless: The answer compares the [need for space](#memory-and-disk-space) with the machines instead.
  - what: A disk has no parallel accesses.
    harmless: So it is full sooner than a real one.
  - what: >-
      No message between two regions is faster than half of the mean latency of their link, whatever its distribution
      says.
    harmless: This only adds latency.
