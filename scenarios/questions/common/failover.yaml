# The defaults of the shipped questions, and of each question with the key `edition_2`.
# They also replace the values of a product, and stand for a team that runs it with an automatic failover.
napkin: 1

kinds:
  queue: {defaults: {fail_over_after: 2s, lag_max: 2s, flush_every: 0s, restart_takes: 0s}}    # Kafka's own flush loses messages in a power cut
  sql: {defaults: &operated {fail_over_after: 2s, acknowledge_timeout: 4.2s, fencing: true}}
  codes: {defaults: *operated}
  columns: {defaults: *operated}
  counters: {defaults: *operated}
  idempotency_keys: {defaults: *operated}
  journal: {defaults: *operated}
  ledger: {defaults: *operated}
  limits: {defaults: *operated}
  lists: {defaults: *operated}
  members: {defaults: *operated}
  snowflake: {defaults: *operated}
  sorted_sets: {defaults: *operated}
  tickets: {defaults: *operated}
