# Warnings for the limitations in docs/models/services.md. docs/reference/product_files.md has the format.
gaps:
  - what: An open request needs no memory unless `memory` says so. A real server may not hold so many.
    kinds: [service]
    when: [in_flight > 100k and without memory]
    hides_limit: true
    worsens: [capacity]
    effect: "a real server may run out of memory with {value} open requests"
    name: request_memory
    remedy: write the memory of a request
