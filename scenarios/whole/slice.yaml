# yaml-language-server: $schema=../napkin.schema.json
# A hundredth of chat.yaml: the same tiers, timeline and objectives, with a hundredth of the users and of the servers.
# Each tier keeps its three regions, and each server has the load that it has in the whole system.
# Its time is compressed, too. The questions below try realistic values.
napkin: 1
extends: chat.yaml
name: The whole system, as a slice
about: A chat with every tier goes through a peak, a failover, a resharding and the loss of a region.

params: {daily_users: 1M, servers: 1}
run: {budget: {memory: 1GiB}}

fails_without:
  the health checks of DNS: [groups.edge.components.names.check.every=1h]
  the balancers: ['groups.edge.components.names.to=[web.api, push.sockets]']
  the autoscaler: [groups.web.components.scaler.every=1h]
  the CDN: ['groups.users.components.phones.requests[2].call=media.pictures.get']
  the copies of the object store: ['groups.media.components.pictures.regions=[east]']
  the caches: ['groups.cache.components.profiles.memory=1kB']
  the replicas of the database: ['groups.sql.components.inboxes.regions={east: 3, west: 0, south: 0}']
  the wait for a replica: [groups.sql.components.inboxes.replication=async]
  the quorum: ['groups.store.components.texts.w=3']
  the overlap of the quorums: [groups.store.components.texts.w=1, groups.store.components.texts.r=1]
  the copies of the queue: [groups.queue.components.outbox.replicas=1, groups.queue.components.outbox.in_sync_min=1]
  the workers: ['groups.queue.components.workers.on.wake=[]']
  the reconnection of the phones: [groups.push.components.sockets.reconnect_after=1h]
  the memory of the phones: ['groups.users.components.phones.on.wake[5].value=ids']

questions:
  - ask: What if a web server needs a minute to start, as a virtual machine does?
    answer: >-
      The new servers come too late for the loss of the east. The remaining ones are overloaded, and messages miss
      their 20 s.
    runs:
      - set: [groups.web.components.scaler.takes=60s]
        shows: {"p95(send, 62s..90s)": 28.2s}
  - ask: What if DNS answers last a minute, and the name server checks every 10 s?
    answer: DNS no longer helps in an outage of 25 s. The users of the east wait until it returns.
    runs:
      - set: [groups.edge.components.names.ttl=60s, groups.edge.components.names.check.every=10s]
        shows: {"p95(send, 62s..90s)": 24.2s}
  - ask: What if the database waits 30 s before a failover, as Patroni does?
    answer: >-
      The users of all regions wait for the primaries in the east. When these return, the retries overload the system.
    runs:
      - set: [groups.sql.components.inboxes.fail_over_after=30s]
        shows: {"p95(send, 62s..90s)": 44.3s}
  - ask: What if the phones send a heartbeat only every 5 s?
    answer: >-
      The dead east is silent, so only their heartbeats tell its phones. With one each second, all messages arrive in
      time. With one every 5 s, the phones need 15 s to notice and up to 13 s to connect again, so messages miss their 20 s.
    runs:
      - set: [groups.push.components.sockets.client.check.every=5s]
        shows: {wrong_answers(users.screens): 37}
