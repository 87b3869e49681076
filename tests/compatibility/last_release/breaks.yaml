# The examples of manual.yaml that now end with another status. Each entry has the `page` and the `command` as they
# stand there, today's `status`, and in `upgrade` a quotation of its upgrade step in CHANGELOG.md.
