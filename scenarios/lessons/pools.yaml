# yaml-language-server: $schema=../napkin.schema.json
# Lesson: napkin learn pools
napkin: 1
lesson: pools
name: A pool of connections
about: A web server shares 20 connections to its database among all requests.

params: {connections: 20, query: 100ms}

components:
  users: {kind: clients, arrivals: {poisson: 400/s}, calls: web.page, timeout: 10s}
  web:
    kind: service
    on:
      page:
        - call: rows.read
          connections: {max: "{connections}", timeout: 1s}    # then the request fails
  rows: {kind: sql, cores: 100, read: "{query}"}

run: {seed: 1, duration: 60s, warm_up: 10s}

expect:
  - p99(page) < 150ms
  - error_rate(page) < 0.1%
