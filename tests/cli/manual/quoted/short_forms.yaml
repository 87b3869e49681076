# docs/reference/glossary.md, Short forms: "retry or retries or max_retries: N" means "retry: {retries: N}", and "timeout_ms: N" means "timeout: Nms".
# For consumers, "retries or max_retries: N" means "attempts: (N + 1)". "call: QUEUE" means "call: QUEUE.publish".
# "like: postgres or pg or Postgres or PostgreSQL" means "like: postgresql", and "kind: worker or microservice" means "kind: service".
# Each of about 20 requests reads a row and makes four attempts that time out, and its message is delivered twice.
napkin: 1
name: Short forms
components:
  users: {kind: clients, arrivals: {constant: 2/s}, calls: api.get, timeout: 10s}
  api:
    kind: microservice
    on:
      get:
        - {call: rows.read}
        - {call: jobs}
        - {call: slow.get, timeout_ms: 100, retries: 3, ignore_failure: true}
  rows: {like: postgres}
  slow: {kind: service, on: {get: [{call: attempts.note}, {wait: 300ms}]}}
  attempts: {kind: service, on: {note: [{work: 1ms}]}}
  jobs: {kind: queue, consumers: [{call: broken.handle, retries: 1, retry_delay: 10ms}]}
  broken: {kind: worker, on: {handle: [{call: deliveries.note}, {fail: unavailable}]}}
  deliveries: {kind: service, on: {note: [{work: 1ms}]}}
run: {duration: 20s}
timeline:
  - {at: 10s, set: users.rate, to: 0/s}
expect:
  - completed(rows) >= 19
  - completed(attempts) >= 76
  - completed(attempts) <= 84
  - completed(deliveries) >= 38
  - completed(deliveries) <= 42
