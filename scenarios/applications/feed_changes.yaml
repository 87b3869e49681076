# yaml-language-server: $schema=../napkin.schema.json
# In feed.yaml, a post is copied into the inbox of each follower. What if the author deletes it, or a follower leaves?
#
# To remove the copies would cost as much as the post did, and a copy on its way could come later. So the inboxes keep
# their ids, and a read decides what is shown:
#
#   delete     one write removes the post from its store and its cache. A read leaves out the ids without a post.
#   unfollow   one write notes the pair. A read leaves out the posts of such authors, and new posts skip the reader.
#
# A tester acts as one author after the other. It posts, and looks at the feed of a follower. Then it deletes the post,
# or the follower leaves, and it looks again.
#
# Source: rule of thumb.
napkin: 1
name: Unfollow and delete
about: A deleted post and the posts of an unfollowed author leave a feed at once, although inboxes keep their ids.

params: {users: 1k, followers: 20}

components:
  readers: {kind: clients, users: "{users}", arrivals: {poisson: 200/s}, calls: web.read}
  web:
    kind: service
    replicas: 2
    holds: {ids: {kind: snowflake}}
    on:
      post:
        - {call: ids.next, as: post}
        - {call: posts.write, key: post, value: user}           # the row has the author
        - {call: graph.followers, key: user, as: followers}
        - for_each_of: followers
          at_once: 20
          steps:
            - call: left.contains
              key: "item * {users} + user"
              not_found: [{call: inboxes.add, key: item, value: post}]
        - {return: ok, value: post}
      delete: [{call: posts.delete}, {call: content.delete}]
      unfollow: [{call: left.add, key: "user * {users} + key"}]
      read:
        - {call: inboxes.newest, key: user, first: 20, as: ids}
        - for_each_of: ids
          at_once: 20
          steps:
            - call: content.get
              key: item
              as: author
              on:
                ok:                                             # else the post is deleted
                  - call: left.contains
                    key: "user * {users} + author"
                    not_found: [{publish: screens.show, key: item}]
  graph: {kind: graph, users: "{users}", followers: "{followers}"}
  left: {kind: members, shards: 2}                              # pairs of a reader and an author
  inboxes: {kind: lists, length: 800, shards: 4}
  posts: {kind: sql, shards: 2, tables: {rows: {}}}
  content: {kind: cache, lease: 1s, behind: {call: posts.read}}

  screens:                                                      # how often each user has seen each post
    kind: clients
    belongs_to: test
    holds: {seen: {kind: counters}}
    on:
      show: [{call: seen.add}]
      look:                                                     # reads the feed; returns 1 if it has the post
        - {call: seen.read, as: before}
        - {call: web.read}
        - {wait: 5ms}
        - {call: seen.read, as: after}
        - branch: [{when: after > before, steps: [{return: ok, value: 1}]}, {steps: [{return: ok, value: 0}]}]
  tester:
    kind: clients
    belongs_to: test
    users: "{users}"
    arrivals: {each_user: "{users * 20ms}"}
    requests: [{call: tester.deletion, share: 50%}, {call: tester.unfollowing, share: 50%}]
    on:
      deletion:
        - {call: graph.followers, first: 1, as: followers}
        - {call: web.post, as: post}
        - for_each_of: followers
          steps:
            - {call: screens.look, user: item, key: post, as: before}
            - {call: web.delete, key: post}
            - {wait: 5ms}                                       # reads that are on their way
            - {call: screens.look, user: item, key: post, as: after}
            - branch: [{when: before != 1 or after != 0, steps: [{fail: unavailable}]}, {steps: []}]
      unfollowing:
        - {call: graph.followers, first: 1, as: followers}
        - {call: web.post, as: post}
        - for_each_of: followers
          steps:
            - {call: screens.look, user: item, key: post, as: before}
            - {call: web.unfollow, user: item, key: user}
            - {call: web.post, as: later}
            - {call: screens.look, user: item, key: post, as: after}
            - {call: screens.look, user: item, key: later, as: new}
            - branch: [{when: before != 1 or after + new != 0, steps: [{fail: unavailable}]}, {steps: []}]

run: {seed: 1, duration: 10s}

expect:
  - failed(deletion) == 0
  - failed(unfollowing) == 0
  - completed(deletion) > 200
  - completed(unfollowing) > 200

fails_without:
  the deletion in the cache: ['web.on.delete=[{call: posts.delete}]']
  the deletion in the store: ['web.on.delete=[{call: content.delete}]']
  the filter of a read: ['web.on.read[1].steps[0].on.ok[0]={publish: screens.show, key: item}']
  the note of an unfollow: ['web.on.unfollow=[]']

questions:
  - ask: Is it enough that new posts skip a reader who has left?
    answer: No. The older posts stay in the feed of each such reader.
    runs:
      - set:
          - 'web.on.read[1].steps[0].on.ok[0]={publish: screens.show, key: item}'
          - expect=[error_rate(unfollowing) == 0%]
        shows: {error_rate(unfollowing): 100%}
  - ask: What does a deletion cost, and what a post?
    answer: A deletion is one write to the store. Each of the 750 posts is one write for each follower.
    runs:
      - set: ['expect=[completed(posts.delete) == 0, completed(inboxes.add) == 0]']
        shows: {completed(posts.delete): 245, completed(inboxes.add): "14,787"}
