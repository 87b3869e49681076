# yaml-language-server: $schema=../napkin.schema.json
napkin: 1
name: Example of snowflake
about: A server whose clock is set back by a second issues no ids for a second.
components:
  users: {kind: clients, arrivals: {poisson: 1k/s}, calls: web.post}
  web:
    kind: service
    replicas: 2
    on:
      post:
        - {call: ids.next, as: post, retry: {retries: 5, base: 1ms}}
        - {call: posts.put, key: post}
  ids: {kind: snowflake, shards: 2}
  posts: {kind: key_value, nodes: 3}
run: {seed: 1, duration: 10s}
timeline:
  - {at: 5s, step_clock: "ids.shard[0]", by: -1s}
expect:
  - error_rate(ids.shard[0]) > 1%   # the retries go to the other shard
  - error_rate(post) < 1%
