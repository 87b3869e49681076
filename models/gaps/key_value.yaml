# Warnings for the limitations in docs/models/key_value.md. docs/reference/product_files.md has the format.
gaps:
  - what: >-
      With `topology: gossip`, an added node has the rows of the start at once. A real one must first receive them.
    kinds: [key_value]
    when: [joined_by_gossip and data > 10GB]
