# Warnings for the limitations in docs/models/structures.md. docs/reference/product_files.md has the format.
gaps: []
