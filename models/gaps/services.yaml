# "What is not" in docs/models/services.md. docs/reference/product_files.md has the format.
gaps:
  - what: A server never notices that its caller has left. It finishes its `work`; `client.cancels` ends only its calls.
    harmless: So it does at least the work of a real one.
  - what: CPU times are inputs, and their samples are independent.
    harmless: In measured systems, a request costs less CPU time near the capacity.
  - what: An open request needs no memory unless `memory` says so. A real server may not hold so many.
    kinds: [service]
    when: [in_flight > 100k and without memory]
    hides_limit: true
  - what: A controller never fails, and its measure has no delay of its own.
    harmless: >-
      Its reaction time is an input: add that delay to `start_up`.
  - what: A partition does not apply to instances that start during it.
    kinds: [service]
    when: [added_in_partition]
