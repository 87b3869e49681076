# yaml-language-server: $schema=../napkin.schema.json
# Likes are counted on 20 servers. What if one of ten likes is for the same post?
#
#   plain:  the key of a post decides which server counts its likes
#   split:  the same, but a popular post has ten more counters on different servers; its number of likes is
#           their sum
#
# How does a web server know that a post is popular? A count-min sketch of 100 kB estimates the likes of each post
# in the present second. From the sixth like on, the server uses the ten counters.
#
# A read of a split post asks eleven counters. So each web server keeps the sum in its own cache for a second.
#
# Estimate: 1,800 likes a second for usual posts, 90 on each server. A like needs 4 ms, so a server can
# count 250 a second and is 36% busy. From 2 s on, a celebrity gets 200 more. Their server would
# need 116%. With ten counters, each one needs 7% more for likes and 2% for reads. Some server has two of them.
#
# Source: rule of thumb.
napkin: 1
name: Hot key
about: A post receives 10% of all likes. Its server is overloaded, unless its counter is split.

params: {counters: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]}

components:
  users:
    kind: clients
    users: 1M                                       # as many posts
    arrivals: {poisson: 3.6k/s}                     # half of them for each design
    requests: [{call: web.plain, share: 50%}, {call: web.split, share: 50%}]
  fans:
    kind: clients
    users: 1                                        # post 0
    arrivals: {poisson: 1/s, spikes: [{at: 2s, for: 20s, times: 400}]}
    requests: [{call: web.plain, share: 50%}, {call: web.split, share: 50%}]
  readers: {kind: clients, users: 1, arrivals: {poisson: 200/s}, calls: web.read}
  web:
    kind: service
    replicas: 4
    holds:
      recent: {kind: frequencies, algorithm: count_min, error: 0.1%, per: 1s}
      sums: {kind: cache, warm: empty, ttl: 1s, lease: 1s, behind: {call: web.sum}}
    on:
      plain: [{call: likes.add}]
      split:
        - {call: recent.add, as: count}
        - branch:
            - when: count > 5
              steps:
                - {call: popular.add}               # tells the readers
                - {set: {part: {empirical: {values: "{counters}"}}}}
                - {call: split_likes.add, key: key + part * 1M}
            - steps: [{call: split_likes.add}]
      read: [{call: sums.get, as: sum}, {return: ok, value: sum}]
      sum:
        - {call: popular.contains, not_found: [{call: split_likes.read, as: sum}, {return: ok, value: sum}]}
        - call: split_likes.read
          keys: [key, key + 1M, key + 2M, key + 3M, key + 4M, key + 5M, key + 6M, key + 7M, key + 8M, key + 9M, key + 10M]
          as: sum
        - {return: ok, value: sum}
  likes: {kind: counters, shards: 20, shard_by: jump, cores: 1, work: 4ms}
  split_likes: {kind: counters, shards: 20, shard_by: jump, cores: 1, work: 4ms}
  popular: {kind: members}

  counted: {kind: checker, promise: count, writes: [users.split, fans.split], reads: [readers.read], stale_for: 1.2s}

run: {seed: 1, duration: 12s}

expect:
  - p99(split) < 50ms
  - error_rate(split) == 0%
  - wrong_answers(counted) == 0                     # readers see all likes, a second late
  - members(popular) == 1                           # the sketch takes no other post for a popular one

claims:
  - {says: consistent hashing eases the problem of hot keys, from: "rule of thumb; the limit is ours",
     measure: "utilisation(likes, 2s..12s)", is: at_most, value: 80%, known: refuted}
  - {says: a popular key must be divided further, from: "rule of thumb; 36% + 2 x 9% by the estimate",
     measure: "utilisation(split_likes, 2s..12s)", value: 54%}

fails_without:
  the detection: ['components.web.on.split[1].branch[0].when=count > 1M']
  enough counters in the sketch: [components.web.holds.recent.error=20%]
  the sum of the counters: ['components.web.on.sum[1].keys=[key]']
  the local cache: ['components.web.on.read[0].call=web.sum']

questions:
  - ask: Do twice as many servers help?
    answer: Hardly. All likes of one post still go to one server.
    runs:
      - set: [components.likes.shards=40]
        shows: {"utilisation(likes, 2s..12s)": 96%}
  - ask: How many counters does the post need?
    answer: >-
      Two are too few: each adds 36% to its server. Many counters make reading slower, because a read asks all
      of them.
    runs:
      - set: ['params.counters=[1, 2]']
        shows: {"utilisation(split_likes, 2s..12s)": 75.2%}
  - ask: Is a server of its own enough for the celebrity?
    answer: Yes, but it is 80% busy, and must be divided when the celebrity becomes more popular.
    runs:
      - set:
          - 'components.own={kind: counters, cores: 1, work: 4ms}'
          - 'components.fans.requests[0]={call: own.add, share: 50%}'
          - expect=["utilisation(own, 2s..12s) < 90%"]
        shows: {"utilisation(own, 2s..12s)": 79.5%}
  - ask: Does space-saving find the post, too?
    answer: Yes, with 201 counters and 10 kB. Unlike count-min, it can also list the popular posts.
    runs:
      - set: [components.web.holds.recent.algorithm=space_saving, components.web.holds.recent.error=0.5%]
        shows: {members(popular): 1}
