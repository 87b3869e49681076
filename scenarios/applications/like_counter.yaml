# yaml-language-server: $schema=../napkin.schema.json
# 4,000 likes arrive each second, but the store accepts only 1,250 writes. How can it count them all?
#
#   in memory   the server counts the like, and answers. After a second, it writes one sum for each post.
#   queued      the like waits in a queue. A worker merges in the same way, but confirms a like to the queue
#               only when the store has its sum.
#
# Estimate: popular posts get many likes, so a server has likes for about 350 posts after a second. Two
# servers then make 700 writes a second instead of 4,000.
#
# At 2.7 s a server and a worker crash. The server loses the likes since its last writes: up to 2,000. The
# queue gives the unconfirmed likes of the worker to the other one. None is lost, but those that the store
# has already are counted twice. The likes end at 4 s.
#
# Size: `scale` multiplies the likes, the posts, the servers and the shards, up to 10. The counters of a large site
# get 500,000 requests a second, 125 times as many as each design in this file.
#
# Source: rule of thumb.
napkin: 1
name: Like counter
about: Servers merge likes into a few writes. A crash loses some of them, unless they wait in a queue.

params: {scale: 1, likes: "{4k/s * scale}", write_every: 1s, crash_at: 2.7s}

components:
  users:
    kind: clients
    arrivals: {poisson: "{2 * likes}", spikes: [{at: 4s, for: 1h, times: 0}]}
    key: {zipf: {n: "{1k * scale}", s: 1.2}}        # the post
    requests: [{call: app.like, share: 50%}, {call: likes.publish, as: like_queued, share: 50%}]
  readers:
    kind: clients
    arrivals: {poisson: 100/s}
    key: {zipf: {n: "{1k * scale}", s: 1.2}}
    requests: [{call: store.read, share: 50%}, {call: queue_store.read, as: read_queued, share: 50%}]

  app:
    kind: service
    replicas: "{2 * scale}"
    holds: {sums: {kind: merger, hold: "{write_every}"}}      # in memory, and lost in a crash
    on:
      like:
        - {call: sums.add, as: held}
        - {publish: truth.add}                      # only to count lost likes
        - {respond: ok}
        - branch: [{when: held > 1, steps: [{return: ok}]}, {steps: []}]
        - {wait: "{write_every}"}                   # the first like of a batch writes it
        - {call: sums.flush, as: posts}
        - for_each_of: posts
          at_once: 20
          steps: [{call: sums.take, key: item, as: sum}, {call: store.add, key: item, value: sum}]
  store: {kind: counters, by: value, shards: "{scale}", shard_by: modulo, cores: 1, work: 800us}    # 1,250 writes a second each

  likes:
    kind: queue
    brokers: "{scale}"
    partitions: "{4 * scale}"
    consumers: [{call: workers.count, workers: "{10k * scale}", in_order: false, timeout: 5s, attempts: 10}]
  workers:
    kind: service
    replicas: "{2 * scale}"
    holds:
      sums: {kind: merger, hold: "{write_every}"}
      batches: {kind: counters}                     # key 0: begun; key 1: written
    on:
      count:
        - {call: sums.add, as: held}
        - branch:
            - when: held == 1
              steps:
                - {call: batches.add, key: 0}
                - {wait: "{write_every}"}
                - {call: sums.flush, as: posts}
                - for_each_of: posts
                  at_once: 20
                  steps: [{call: sums.take, key: item, as: sum}, {call: queue_store.add, key: item, value: sum}]
                - {call: batches.add, key: 1}
            - steps:                                # waits until the store has the batch
                - {call: batches.read, key: 0, as: own}
                - {call: batches.read, key: 1, as: written}
                - {repeat: 100, while: written < own, steps: [{wait: 200ms}, {call: batches.read, key: 1, as: written}]}
  queue_store: {kind: counters, by: value, shards: "{scale}", shard_by: modulo, cores: 1, work: 800us}

  in_memory: {kind: checker, promise: count, stale_for: 3s, writes: [users.like], reads: [readers.read]}
  queued: {kind: checker, promise: count, stale_for: 3s, writes: [users.like_queued], reads: [readers.read_queued]}
  truth: {kind: counters, belongs_to: test}         # what the store should contain
  auditor: {kind: clients, belongs_to: test, arrivals: {every: 7s}, calls: audit.compare, timeout: 10s}
  audit:
    kind: service
    belongs_to: test
    on:
      compare:
        - for_each: "{1k * scale + 1}"
          at_once: "{4 * scale}"
          steps:
            - {call: truth.read, key: item, as: all}
            - {call: store.read, key: item, as: stored}
            - {call: lost_likes.add, value: all - stored}
  lost_likes: {kind: counters, by: value, belongs_to: test}

run: {seed: 1, duration: 9s}

timeline:
  - {at: "{crash_at}", kill: "app[1]", for: 200ms}
  - {at: "{crash_at}", kill: "workers[1]", for: 200ms}

expect:
  - missing_answers(queued) == 0
  - false_answers(queued) < 250                     # a crashed worker's batch counts twice
  - missing_answers(in_memory) > 0                  # the price of merging in memory
  - false_answers(in_memory) == 0
  - p99(like) < 10ms

claims:
  - {says: merged writes relieve the store, from: rule of thumb,
     measure: "completed(store.add, 1s..2s)", is: at_most, value: "{1250 * scale}"}
  - {says: a crash loses one second of a server at most, from: our estimate,
     measure: added(lost_likes), is: at_most, value: "{likes / (2 * scale) * write_every}"}

fails_without:
  the merging: ['app.on.like=[{call: store.add, value: 1}]']
  the confirmation after the write: ['workers.on.count[1].branch[1].steps=[]']

questions:
  - ask: How can a crash cost less in memory?
    answer: Write twice as often. The store then gets more writes.
    runs:
      - set: [params.write_every=500ms]
        shows: {added(lost_likes): 486, "completed(store.add, 1s..2s)": 912}
  - ask: Is the count behind the queue exact?
    answer: >-
      No. Counts are too high if a worker crashes between its writes and their confirmation, as at 2.7 s. A
      crash at 2.95 s does no harm.
    runs:
      - set: ['claims=[]', 'expect=[false_answers(queued) == 0]']
        shows: {false_answers(queued): 184}
      - set: ['claims=[]', 'expect=[false_answers(queued) == 0]', params.crash_at=2.95s]
        shows: {false_answers(queued): 0}
  - ask: What if each like is written at once?
    answer: The store is three times too slow, and nearly all likes time out.
    runs:
      - set: ['app.on.like=[{call: store.add, value: 1}]', 'claims=[]', 'expect=["error_rate(like, 1s..4s) < 1%"]']
        shows: {"error_rate(like, 1s..4s)": 95.6%}
