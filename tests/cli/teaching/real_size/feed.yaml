# Changes to scenarios/questions/feed/real.yaml.
- about: Pure pull, with all the shards that the budget allows
  round: peak
  verdict: missed
  says: posts.cores would be
  hint: lists of one read
  change:
    components:
      web:
        on:
          post: [{call: posts.add}]
          read:
            - {call: graph.following, as: followed}
            - {call: posts.newest, keys: followed, first: 10, as: page}
            - {return: ok, value: page}
      posts: {shards: 21}
      new_posts: null
      fan_out: null
      feeds: null
- about: Pure push, with all the shards that the budget allows
  round: hot_key
  verdict: missed
  says: p99.read. is .* waited for feeds            # the copies of one post arrive at once
  hint: copy for each follower
  change:
    components:
      web: {on: {read: [{call: feeds.newest, first: 10, as: page}, {return: ok, value: page}]}}
      fan_out: {on: {spread: [{call: graph.followers, as: followers}, {call: feeds.add, keys: followers}]}}
      posts: {shards: 4, cores: 1}
      feeds: {shards: 160}
- about: Without its queue
  round: graph_down
  verdict: missed
  says: 'p99\(post\) is'
  hint: need not wait
  change: {components: {web: {on: {post: [{call: posts.add}, {call: fan_out.spread}]}}, new_posts: null}}
- about: With retries in memory instead of its queue
  round: power
  verdict: missed
  says: feeds_complete
  hint: replies with respond .* before fan_out.spread
  change:
    components:
      web: {on: {post: [{call: posts.add}, {respond: ok}, {call: fan_out.spread, retry: {retries: 30, cap: 500ms}}]}}
      new_posts: null
- about: Without shards for the feeds
  round: growth
  verdict: missed
  says: feeds.(cores|log) would be
  hint: feeds.cores needs.*Only shards
  change: {components: {feeds: {like: null, shards: 1, cores: 16}}}
- about: Without shards for the posts
  round: years
  verdict: missed
  says: 13.[67]TB
  hint: Only shards
  change: {components: {posts: {shards: 1, cores: 16}}}
- {about: The follow-up, round: always_open, verdict: missed, hint: part of a feed, says: 'p99\(read\) is', change: {}}
- about: The follow-up, with the pushed posts as a fallback
  round: always_open
  verdict: met
  says: read
  change:
    components:
      web:
        on:
          read:
            - {call: feeds.newest, first: 10, as: pushed}
            - {call: graph.celebrities, as: stars, timeout: 30ms, otherwise: [{return: ok, value: pushed}]}
            - {call: posts.newest, keys: stars, first: 10, as: pulled}
            - {return: ok, keys: [pushed, pulled], first: 10}
- {about: Without its balancer, round: all, verdict: met, change: {entry: web, components: {front: null}}}
- about: An ordered queue, since no post of a celebrity is copied
  corrected: true
  round: hot_key
  verdict: met
  change:
    components:
      new_posts: {partitions: 300, consumers: [{call: fan_out.spread, workers: 300, attempts: 50}]}
- about: A feed begins with its oldest post
  round: answers
  verdict: missed
  search: false
  says: wrong order
  hint: begin with its largest
  change:
    components:
      web: {on: {read: [{call: by_time.below, value: 1T, first: 10, as: page}, {return: ok, value: page}]}}
      fan_out: {on: {spread: [{call: graph.followers, as: followers}, {call: by_time.add, keys: followers}]}}
      feeds: null
      by_time: {kind: sorted_sets, shards: 60}
- about: Each post is copied four seconds later
  round: answers
  verdict: missed
  search: false
  says: lacks the item
  hint: or because the read fetches it
  change:
    components:
      new_posts: {consumers: [{call: fan_out.later, workers: 2000, in_order: false, timeout: 6s}]}
      fan_out: {on: {later: [{wait: 4s}, {call: fan_out.spread}]}}
- about: An empty feed is rebuilt from the posts, which only the start of a short run needs often
  round: peak
  verdict: met
  says: would be
  corrected: true
  change:
    components:
      web:
        on:
          read:
            - {call: feeds.newest, first: 10, as: pushed}
            - branch:
                - when: pushed.count == 0
                  steps:
                    - {call: graph.following, as: followed}
                    - {call: posts.newest, keys: followed, first: 10, as: page}
                    - {return: ok, value: page}
                - steps: []
            - {call: graph.celebrities, as: stars}
            - {call: posts.newest, keys: stars, first: 10, as: pulled}
            - {return: ok, keys: [pushed, pulled], first: 10}
      posts: {shards: 6, cores: 4}
- about: Stores no post
  corrected: true
  round: answers
  verdict: missed
  says: lacks the item
  hint: ""
  search: false
  change: {components: {web: {on: {post: []}}}}
- about: Shows each user the same posts
  round: answers
  verdict: missed
  says: is not its own
  hint: ""
  search: false
  change:
    components:
      web:
        on:
          post: [{call: posts.add, key: 0}]
          read: [{call: posts.newest, key: 0, first: 10, as: page}, {return: ok, value: page}]
