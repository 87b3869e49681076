# yaml-language-server: $schema=../napkin.schema.json
napkin: 1
name: Example of a channel service
about: A message to a group of twenty reaches its online members.
components:
  phones:
    kind: clients
    arrivals: {poisson: 50/s}
    calls: groups.publish
    users: 100k
    key: {zipf: {n: 1000}}  # the channel
  groups:
    kind: channel_service
    channels: 1k
    members: {constant: 20}
    users: 100k
    users_online: 10k
    push: push.push
  push:
    kind: push_service
    replicas: 2
    users: 100k
    connected: 10k
    deliver: phones.deliver
run: {seed: 1, duration: 5s}
expect:
  - p99(deliver) < 100ms
