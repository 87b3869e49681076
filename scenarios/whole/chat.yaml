# yaml-language-server: $schema=../napkin.schema.json
# A chat with pictures for 100M daily users, with every tier, in three regions. Is each message shown once and in
# order, whatever fails? A run needs 12 GiB, and up to an hour; slice.yaml runs a hundredth of it in seconds.
# Each tier has a file in tiers/.
#
#   users   phones in three cities, and a checker of their screens
#   edge    DNS -> balancers
#   web     stateless servers with an autoscaler
#   store   the text, in a quorum store
#   cache   profiles, in front of
#   sql     the inbox of the reader, sharded and replicated
#   queue   -> workers ->
#   push    wakes the phone of the reader, which then asks for its inbox and the text
#   media   CDN -> object store
#
# Estimate: each user sends 19 texts and one photo a day, and looks at five portraits. That is 29k requests a second,
# and 145k at the peak. A tenth of the users is online, and all messages go to them.
#
#   4 s to 24 s    the peak
#   18 s           the primary of a shard dies, at the top of the peak
#   25 s           the database grows by half, and a third of its rows move
#   45 s           the region east dies, with 40% of the users and nearly all primaries
#   70 s           it returns, with empty caches
#
# Time is compressed, so that all of this fits into 100 s: a server starts in 2 s, a failover takes 2 s, and DNS leaves
# a dead region within 8 s. Real systems often need ten to thirty times as long, and then miss these objectives. The
# questions of slice.yaml have such values.
#
# Source: rule of thumb. The times of the work are ours.
napkin: 1
name: The whole system
about: A chat for 100M daily users goes through a peak, a failover, a resharding and the loss of a region.

params:
  daily_users: 100M
  load: "{daily_users / 100M * 29k/s}"
  servers: 100                                      # multiplies the servers of each tier

regions: {east: {zones: 3}, west: {zones: 3}, south: {zones: 3}}
links:
  - {between: [east, west], latency: 30ms}
  - {between: [east, south], latency: 15ms}
  - {between: [west, south], latency: 20ms}
places:
  boston: {share: 40%, latency: {east: 8ms, south: 22ms, west: 36ms}}
  denver: {share: 30%, latency: {east: 24ms, south: 14ms, west: 12ms}}
  miami: {share: 30%, latency: {east: 16ms, south: 10ms, west: 34ms}}

groups:
  users:
    from: tiers/users.yaml
    with: {online: "{daily_users / 10}", contacts: "{daily_users}", load: "{load}"}
  edge: {from: tiers/edge.yaml, with: &size {servers: "{servers}"}}
  media: {from: tiers/media.yaml, with: {contacts: "{daily_users}"}}
  web: {from: tiers/web.yaml, with: &data {servers: "{servers}", contacts: "{daily_users}"}}
  cache: {from: tiers/cache.yaml, with: *data}
  sql: {from: tiers/sql.yaml, with: *data}
  store: {from: tiers/store.yaml, with: *size}
  queue: {from: tiers/queue.yaml, with: *size}
  push: {from: tiers/push.yaml, with: {servers: "{servers}", online: "{daily_users / 10}"}}

# The checker gives a message 20 s, so the run goes on for 30 s after the return of the east.
run: {seed: 1, duration: 100s, budget: {memory: 20GiB}}

timeline:
  - {at: 18s, kill: "sql.inboxes.shard[1].primary", for: 6s}
  - at: 25s
    do: sql.inboxes.reshard
    with: {shards: "{6 * servers}", copy: "{servers * 20MB/s}", step: 1s, keep: 2s}
  - {at: 45s, kill: east, for: 25s}
  # Just before each failure, one of the dying servers loses the other regions. Its last writes have no second copy.
  - {at: 17.7s, partition: ["sql.inboxes.shard[1].primary", west], for: 300ms}
  - {at: 17.7s, partition: ["sql.inboxes.shard[1].primary", south], for: 300ms}
  - {at: 44.5s, partition: ["store.texts[0]", west], for: 500ms}
  - {at: 44.5s, partition: ["store.texts[0]", south], for: 500ms}

expect:
  - wrong_answers(users.screens) == 0               # each acknowledged message: once, in order, within 20 s
  - error_rate(send) == 0%                          # the phones try again
  - error_rate(picture) == 0%
  - p95(send, 12s..18s) < 600ms                     # the peak
  - max(send, 17s..44s) < 8s                        # the failover of a shard: two timeouts at most
  - p95(send, 26s..44s) < 600ms                     # the resharding
  - max(send, after 44s) < 15s                      # the failover of the east: 8 s of DNS, and the next attempts
  - p95(send, 62s..90s) < 600ms                     # without the east, and after its return
  - p95(send, 70s..80s) < 600ms                     # the return itself, with empty caches
  - p90(photo, 62s..90s) < 1s
  - p50(portrait) < 50ms
  - "rate(sql.inboxes.read_profiles, 12s..18s) < {load}"      # a quarter of the messages
  - "rate(edge.front.east, 80s..90s) > {load / 2}"            # its users are back
  - "rate(sql.inboxes.shard[{6 * servers - 1}], 80s..90s) > 50/s"   # the last new shard has its share
  - moving(sql.inboxes, before 45s) == 0%
  - "rate(cache.profiles.get, 12s..18s) > {load}"             # each message needs a profile
  - "rate(media.pictures.get, 12s..18s) > {5 * load * 3%}"    # 4% of the peak are photos, which their readers fetch
