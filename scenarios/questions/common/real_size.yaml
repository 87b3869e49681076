# The base of a question that is judged at the real size in both editions. Its `edition_2` has its checks.
# It also gives `real`, and the parameter `times`: the story's load divided by that of a round.
napkin: 1
extends: rounds.yaml

scale: >-
  State the real fleet for this story. Small runs judge its data and its faults, and measure the work of each request.
  The judge calculates the real size from them. There, no part may be more than 80% busy.
  In edition 2, the servers that remain after the loss of a server or a zone must carry the peak, and may be 100% busy.

rounds:
  peak: {times: "{times}"}
  hot_key: {times: "{times}", hot: true}
  growth: {times: "{times}"}

# The defaults of edition 2 in rules.yaml.
kinds:
  queue: {defaults: {fail_over_after: 2s, lag_max: 2s, flush_every: 0s, restart_takes: 0s}}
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

edition_2: null
