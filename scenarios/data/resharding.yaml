# yaml-language-server: $schema=../napkin.schema.json
# A database with 12.5M rows grows from four shards to five, while 480 requests a second keep it 60% busy. With the
# modulo, four of five rows move: 10M.
#
#    30 s   the new owners copy the rows, 10 MB/s over all shards, and follow the changes. Estimate: 10M rows of
#           300 B are 3 GB, which takes 300 s
#   100 s   the new shard is down for 5 s; the copy goes on afterwards
#   330 s   they answer 10% of the reads of these rows, then 50%, then all
#   360 s   writes stop until the new owners have the last changes, which takes milliseconds. Then the new owners
#           accept them; an old one sends its clients on to them
#   390 s   the old shards delete the rows. Until then, `do: rows.roll_back` goes back
#
# A row costs 5 us at its old shard and 5 us at the new one: 100 s in all, a third of a core during the copy. The
# five servers have 7% more to do.
#
# Source: rule of thumb.
napkin: 1
name: Resharding
about: Ten million rows move to other shards under load. No row is lost, and requests stay fast.

components:
  users:
    kind: clients
    arrivals: {poisson: 480/s}
    key: {uniform: {low: 0, high: 12.5M}}
    requests: [{call: rows.read, share: 75%}, {call: rows.write, share: 25%}]
    retry: {retries: 3}
    timeout: 2s
  rows: {kind: sql, shards: 4, cores: 1, rows: 12.5M, read: {exponential: 4ms}, write: {exponential: 8ms}}

run: {seed: 1, duration: 450s}

timeline:
  - {at: 30s, do: rows.reshard, with: {shards: 5, copy: 10MB/s, step: 10s, keep: 30s}}
  - {at: 100s, kill: "rows.shard[4].node[0]", for: 5s}

expect:
  - error_rate(read) == 0%
  - error_rate(write) == 0%
  - "p99(read, 30s..390s) < 120ms"                  # at most twice that of the first 30 s, 61 ms
  - violations(rows) == 0                           # each read returns the last write
  - duplicated(rows) == 0
  - moving(rows) == 0%                              # the move is complete
  - "rate(rows.shard[0], 400s..450s) < 108/s"       # a fifth of the requests

fails_without:
  the move: ['timeline=[]']

questions:
  - ask: Which placement moves fewer rows?
    answer: A ring moves only the share of the new shard, about a fifth.
    runs:
      - set: [components.rows.shard_by=ring, 'expect=[copied(rows) > 0]']
        shows: {copied(rows): 2.26M}
  - ask: What if the copy is four times as fast?
    answer: It ends earlier, and the users notice it more.
    runs:
      - set: ['timeline[0].with.copy=40MB/s', 'expect=["p99(read, 30s..105s) < 0s"]']
        shows: {"p99(read, 30s..105s)": 94.8ms}
  - ask: The new shard disappoints. Can the rows go back after the switch?
    answer: Yes, as long as the old shards keep them.
    runs:
      - set:
          - expect=["duplicated(rows) == 0"]
          - 'timeline=[{at: 30s, do: rows.reshard, with: {shards: 5, keep: 60s}}, {at: 240s, do: rows.roll_back}]'
        shows: {duplicated(rows): 0}
