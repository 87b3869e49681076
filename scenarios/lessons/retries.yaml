# yaml-language-server: $schema=../napkin.schema.json
# Lesson: napkin learn retries
napkin: 1
lesson: retries
name: Retries that kill
about: The database stands still for five seconds, and callers try again.

params: {retries: 3}

components:
  users: {kind: clients, arrivals: {poisson: 300/s}, calls: web.page, timeout: 10s}
  web:
    kind: service
    cores: 64
    on:
      page:
        - call: rows.read
          timeout: 500ms
          retry: {retries: "{retries}", base: 50ms}
  rows: {kind: sql, cores: 5, read: {exponential: 10ms}}      # 500 queries a second

run: {seed: 1, duration: 60s}

timeline:
  - {at: 10s, pause: "rows.shard[0].primary", for: 5s}

expect:
  - error_rate(page, 40s..60s) < 1%
  - attempts(web) > 1               # a single lost message must not fail a page
