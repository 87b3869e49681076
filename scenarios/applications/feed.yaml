# yaml-language-server: $schema=../napkin.schema.json
# A news feed. A post is pushed into the inbox of each follower. The posts of celebrities are not
# pushed: they stay in the author's outbox, and readers fetch them from there.
#
# A read uses five layers in memory: the ids of the feed (inboxes), the social graph (relations), the
# posts (content), the reader's own actions (liked), and the counters (likes).
#
# Estimate: 10M users write 231 posts a second at the peak, and read 2,310 feeds. With 200 followers each,
# the posts are 46,000 writes a second to inboxes.
#
# A celebrity posts every five seconds. From 8 s to 10 s a server with inboxes is down. feed_changes.yaml
# shows how a post leaves the feeds again.
#
# Size: `users` sets the load and the graph. The file has the full 10M users. 100M need more servers for `content`,
# and a truncated distribution of `followers`, because the simulator allows 2M for one user.
#
# Source: rule of thumb.
napkin: 1
name: News feed
about: >-
  Users write and read posts. A celebrity posts every five seconds, and a server with inboxes
  dies.

params:
  users: 10M
  followers: {mean: 200, cv: 10}
  celebrity: "{users / 20}"         # followers that make a celebrity: 500k of 10M users

workload:
  daily_users: "{users}"
  post: {per_user_per_day: 1, peak: 2, stored: 1kB, kept_for: 365d}
  read: {per_user_per_day: 10, peak: 2}

components:
  authors: {kind: clients, users: "{users}", arrivals: {poisson: post.peak}, calls: web.post}
  readers: {kind: clients, users: "{users}", arrivals: {poisson: read.peak}, calls: web.read}
  star:                                             # user 0 has the most followers
    kind: clients
    users: 1
    arrivals: {every: 5s}
    requests: [{call: web.post, as: star_post}]
  fans:                                             # like all 20 posts of their feed, and load it again
    kind: clients
    users: "{users}"
    arrivals: {every: 1s}
    calls: fans.visit
    timeout: 5s
    on:
      visit:
        - {call: web.read, as: page}
        - {for_each_of: page, steps: [{call: web.like, key: item}]}
        - {call: web.read}
        - {call: saw_own.contains, not_found: [{fail: unavailable}]}
        - {call: saw_counts.contains, not_found: [{fail: unavailable}]}

  web:
    kind: service
    replicas: 8
    holds: {ids: {kind: snowflake}}                 # in the memory of each server
    on:
      post:
        - {call: ids.next, as: post}
        - {call: posts.put, key: post, bytes: 1kB}
        - {call: outboxes.add, key: user, value: post}
        - {call: new_posts.publish, key: user, value: post}     # goes on in the background
        - {return: ok, value: post}
      read:
        - call: inboxes.newest
          key: user
          first: 20
          as: pushed
          otherwise:                                # the inbox is down: ask the outboxes
            - {call: graph.following, key: user, as: followed}
            - {call: outboxes.newest, keys: followed, first: 20, as: pushed}
        - {call: relations.get, key: user, as: celebrities}         # those that the user follows
        - {call: outboxes.newest, keys: celebrities, first: 20, as: fetched}
        - {call: content.get, keys: [pushed, fetched], first: 20, as: page}     # the newest of both lists
        - parallel:
            - steps:
                - {call: liked.newest, key: user, as: own}
                - branch: [{when: own.count > 0, steps: [{publish: saw_own.add, key: user}]}]
            - steps:
                - {call: likes.read, keys: page, as: sum}
                - branch: [{when: sum >= page.count, steps: [{publish: saw_counts.add, key: user}]}]
        - {return: ok, value: page, bytes: 20kB}
      like: [{call: liked.add, key: user, value: key}, {call: likes.add}]

  new_posts:
    kind: queue
    partitions: 64
    consumers:                                      # no post waits for another one
      - {call: fan_out.push, workers: 4k, in_order: false, timeout: 60s}

  fan_out:
    kind: service
    replicas: 8
    on:
      push:
        - {set: {author: key, post: value}}         # as published above
        - {call: graph.count, key: author, as: count}
        - branch:
            - when: "count < {celebrity}"
              steps:
                - {call: graph.followers, key: author, as: followers}
                - call: inboxes.add                 # one message to each server with inboxes
                  keys: followers
                  value: post
                  retry: {retries: 20, cap: 1s}

  graph:
    kind: graph
    users: "{users}"
    followers: "{followers}"
    celebrity: "{celebrity}"
    shards: 16
  posts: {kind: key_value, nodes: 12, rows: 100k}             # the posts of the last hours
  outboxes: {kind: lists, of: posts, length: 1k, shards: 16}  # their own posts, for each author
  inboxes: {kind: lists, of: posts, length: 800, shards: 32}  # pushed posts, for each reader
  relations: {kind: cache, warm: empty, behind: {call: graph.celebrities}}
  content: {kind: cache, warm: empty, replicas: 2, behind: {call: posts.get}}
  liked: {kind: lists}                                        # by reader
  likes: {kind: counters}                                     # by post

  timelines:                                                  # the newest posts of the followed authors
    {kind: checker, promise: items, newest: 20, via: graph.following, existing: true, stale_for: 4s,
     writes: [authors.post, star.star_post], write_value: reply, reads: [readers.read]}
  saw_own: {kind: members, belongs_to: test}                  # readers who were shown their own likes
  saw_counts: {kind: members, belongs_to: test}               # and a page with at least as many likes as posts

run: {seed: 1, duration: 20s, warm_up: 3s}

timeline:
  - {at: 8s, kill: "inboxes.shard[3]", for: 2s}

expect:
  - wrong_answers(timelines) == 0
  - p99(read) < 200ms
  - error_rate(read) == 0%
  - hit_ratio(content) > 80%
  - max(star_post) < 200ms
  - max(push) < 4s                                  # from the post to the last inbox
  - lost(new_posts) == 0
  - dead(new_posts) == 0
  - error_rate(visit) == 0%                         # the fans see their likes

claims:
  - {says: a healthy system answers 99% of the requests within 200 ms, from: rule of thumb,
     measure: "p99(read, 3s..8s)", is: at_most, value: 200ms}

fails_without:
  any read of a feed: ['web.on.read=[{return: ok, bytes: 20kB}]']
  the push to the followers: ['fan_out.on.push=[]']
  the pull of celebrities: ['web.on.read[3].keys=pushed']
  the outboxes in place of a dead inbox: ['web.on.read[0]={call: inboxes.newest, key: user, first: 20, as: pushed}']
  the likes on a page: ['web.on.read[4]={wait: 0s}']
  the list of a reader's likes: ['web.on.like[0]={wait: 0s}']
  the counters of likes: ['web.on.like[1]={wait: 0s}']

questions:
  - ask: Why are the posts of celebrities not pushed?
    answer: >-
      One of them fills as many inboxes as thousands of others. If they are pushed, too, the inboxes get nine
      times as many posts.
    runs:
      - set: ['timeline=[]', 'claims=[]', run.duration=9s, 'expect=[completed(inboxes.add) == 0]']
        shows: {completed(inboxes.add): "239,794"}
      - set: ['timeline=[]', 'claims=[]', run.duration=9s, 'expect=[completed(inboxes.add) == 0]', params.celebrity=1G]
        shows: {completed(inboxes.add): "2,096,043"}
  - ask: Why push at all?
    answer: Without inboxes, each reader needs the newest posts of 200 authors, and not of about one celebrity.
    runs:
      - set: ['timeline=[]', 'claims=[]', run.duration=5s, 'expect=[rate(outboxes.newest) == 0/s]']
        shows: {rate(outboxes.newest): 2.23k/s}
      - set: ['timeline=[]', 'claims=[]', run.duration=5s, 'expect=[rate(outboxes.newest) == 0/s]', params.celebrity=0]
        shows: {rate(outboxes.newest): 457k/s}
  - ask: What does the cache of the posts save?
    answer: A reader needs 20 posts. Without the cache, the store gets all of these reads.
    runs:
      - set: ['timeline=[]', 'claims=[]', run.duration=5s, 'expect=[rate(posts.get) == 0/s]']
        shows: {rate(posts.get): 119/s}
      - set: ['timeline=[]', 'claims=[]', run.duration=5s, 'expect=[rate(posts.get) == 0/s]', content.capacity=1]
        shows: {rate(posts.get): 45.4k/s}
