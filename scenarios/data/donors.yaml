# yaml-language-server: $schema=../napkin.schema.json
# Eight shards become nine. Who gives the new shard its rows, and what do their users notice?
#
#   slots   360 slots, and each shard has one arc of them. The new shard takes slots from the two largest neighbours.
#   ring    each shard has 1,000 points on a ring. The new shard takes a little from all eight.
#
# Both databases are 50% busy before, and may copy 10 MB/s. Estimate: that is 10,000 rows a second. At 80 us for each,
# it needs 0.8 cores: 10% more for each of eight donors, or 40% more for each of two. These two are so busy that
# their copy is slower, too.
#
# Source: rule of thumb; DeCandia and others, "Dynamo", 2007, section 4.2.
napkin: 1
name: Donors of a new shard
about: Without virtual nodes, two shards serve the whole move, and their users wait.

params: {copy: 10MB/s}

components:
  slot_users: {kind: clients, users: 3M, arrivals: {poisson: 1k/s}, requests: [{call: slots.read, as: by_slots}]}
  ring_users: {kind: clients, users: 3M, arrivals: {poisson: 1k/s}, requests: [{call: ring.read, as: by_ring}]}
  slots: {kind: sql, shards: 8, shard_by: slot_ring, cores: 1, rows: 3M, row_bytes: 1kB, read: {exponential: 4ms}}
  ring:
    {kind: sql, shards: 8, shard_by: ring, virtual_nodes: 1000, cores: 1, rows: 3M, row_bytes: 1kB,
     read: {exponential: 4ms}}

run: {seed: 1, duration: 30s}

timeline:
  - {at: 10s, do: slots.reshard, with: &move {shards: 9, copy: "{copy}", row_work: 80us}}
  - {at: 10s, do: ring.reshard, with: *move}

expect:
  - error_rate(by_slots) == 0%
  - error_rate(by_ring) == 0%
  - p99(by_slots, 0s..10s) < 50ms
  - p99(by_ring, 0s..10s) < 50ms
  - mean(by_ring, 11s..30s) < 14ms                  # all users of the ring, during the move
  - "mean(slots.shard[3], 11s..30s) > 14ms"         # the users of a donor
  - "mean(ring.shard[3], 11s..30s) < 14ms"
  - "utilisation(slots.shard[3], 11s..30s) > 80%"
  - "utilisation(slots.shard[4], 11s..30s) < 55%"   # no neighbour of the new shard
  - "utilisation(ring.shard[0], 11s..30s) < 68%"
  - "utilisation(ring.shard[4], 11s..30s) > 55%"

fails_without:
  virtual nodes: [components.ring.shard_by=slot_ring]
  the move: ['timeline=[]']
  many points for each shard: [components.ring.virtual_nodes=1]

questions:
  - ask: What does the move cost the users?
    answer: With slots, the users of two shards pay for all. With virtual nodes, each user pays a little.
    runs:
      - set:
          - >-
            expect=["p99(slots.shard[3], 0s..10s) < 1s", "p99(slots.shard[3], 11s..30s) < 1s",
            "p99(ring.shard[3], 11s..30s) < 1s"]
        shows: {"p99(slots.shard[3], 0s..10s)": 41ms, "p99(slots.shard[3], 11s..30s)": 87.9ms, "p99(ring.shard[3], 11s..30s)": 46.9ms}
  - ask: Does a slower copy help the slots?
    answer: Yes. At a quarter of the speed, each donor gets as much more as with virtual nodes, for four times as long.
    runs:
      - set: [params.copy=2.5MB/s]
        shows: {"utilisation(slots.shard[3], 11s..30s)": 68%}
