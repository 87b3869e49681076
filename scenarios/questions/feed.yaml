napkin: 1
extends: common/years.yaml
name: News feed
about: Show each user the newest posts of the authors that the user follows.

story: |
  50M users write one post a day, and open their feed ten times a day. All are equally active. A user has 20 followers on average, but a few celebrities have millions. A feed lists the 10 newest posts of the authors that its user follows, newest first. A post has 150 bytes, and is kept for five years.
  A confirmed post is in the feeds after 3 s, or after 10 s if a server fails. 99% of the reads take less than 100 ms, and 99% of the posts less than 250 ms. Another team runs the graph of followers. Users can post while it is down.

estimates:
  - {ask: "How many feeds are read in a second?", value: "{50M * 10 / 1d}", because: "A day has 86,400 s."}
  - {ask: "How many writes a second would copy each post to all followers?", value: "{50M * 20 / 1d}",
     because: "580 posts a second go to 20 followers each."}
  - {ask: "How many reads a second would fetch the posts of each followed author instead?", value: "{50M * 10 * 20 / 1d}",
     because: "A user also follows 20 authors on average."}

operations:
  post:
    about: The key is the author. The value is the post; a later post has a larger one.
    terms: {key: author, value: post}
    work: {exponential: 2ms}
  read:
    about: The key is a user. The reply is the list of the feed.
    terms: {key: user}
    work: {exponential: 2ms}

offers:
  graph.followers: The followers of the key, as a list.
  graph.following: The authors that the key follows, as a list.
  graph.celebrities: The celebrities among them. In the small runs, these have 500 followers or more.
  graph.count: The number of followers of the key.

real: {bytes: 150B, keys: 50M, zipf: 0, data: {of: post, items: 91G, keys: 50M}}

params:
  within: 3s
  retry: {retries: 3, base: 50ms}
  fast: [p99(read) < 100ms, p99(post) < 250ms]
  right: [wrong_answers(feeds_complete) == 0]
  recovered: ["error_rate(post, after {back}) < 10%", "failed(read, after {back}) == 0"]
  times: 25
  users: 2k
  followers: {mean: 20, cv: 3}

regions: {outside: {}}
links: [{between: [city, outside], latency: 1ms}]

components:
  authors: {kind: clients, users: "{users}", arrivals: {poisson: "{23/s * writes}"}, calls: design.post, retry: "{retry}"}
  readers: {kind: clients, users: "{users}", arrivals: {poisson: "{230/s * reads}"}, calls: design.read, retry: "{retry}"}
  star: {kind: clients, users: 1, arrivals: {constant: "{1/s * hot}"}, calls: design.post}
  graph: {kind: graph, belongs_to: test, region: outside, users: "{users}", followers: "{followers}", celebrity: 500}
  feeds_complete:
    kind: checker
    promise: items
    newest: 10
    in_order: true
    via: graph.following
    stale_for: "{within}"
    accepts_all: true
    writes: [authors.post, star.post]
    reads: [readers.read]

# Each promise of the story, the round that can break it, and a design of tests/cli/teaching that fails there:
#   50M posts a day, and ten times as many reads | peak       | Pure pull, with all the shards that the budget allows
#   Reads are fast, although celebrities post    | hot_key    | Pure push, with all the shards that the budget allows
#   A feed begins with the newest post           | answers    | A feed begins with its oldest post
#   A post is kept for five years                | years      | Without shards for the posts
#   It is in the feeds after 3 s                 | answers    | Each post is copied four seconds later
#   Or after 10 s if servers fail                | power      | With retries in memory instead of its queue
#   Posts are fast, also while the graph is down | graph_down | Without its queue
rounds:
  day:
    hints:
      - A call with keys costs the CPU time of the store for each key.
      - Reads are ten times as frequent as posts, so do the work for each follower when a post is written.
  answers:
    about: Each feed has the newest posts of its authors, and no others.
    hints:
      - The kind lists keeps ids for each key, newest first. A call with keys reads or changes many lists.
      - "Push: add the post to the lists of graph.followers. Pull: merge the lists of graph.following."
  # With `times`, a post a second to 25k followers needs as many copies as the story's celebrity. A design that makes
  # no copies gets only 4% more posts.
  hot_key:
    about: The largest celebrity, whom most users follow, posts about once a minute.
    hints:
      - A copy for each follower means tens of millions of writes for one post.
      - Keep the posts of celebrities in their own lists, and merge these into a feed when it is read.
      - "This step merges two lists: {{return: ok, keys: [pushed, pulled], first: 10}}."
    params:
      users: 40k
      followers: {mixture: {laws: [{truncated: {law: {mean: 20, cv: 3}, high: 1200}}, 25k], weights: [39999, 1]}}
    teaches: [graph.celebrities]
  parts: {params: &patient {within: 10s}, run: &longer {duration: 18s}}
  zone: {params: *patient, run: *longer}
  split: {params: *patient}
  power:                                            # with a backlog, so that work which waits in memory is lost
    params: *patient
    run: *longer
    about: The graph stops answering. Then all servers stop for a second, and return with their disks and the graph.
    timeline: [{at: 2s, for: 2s, partition: [city, outside]}]
    hints:
      - A post that waits in memory for its copies is lost when its server stops.
      - "A queue must have a message on disk before it confirms it. A flush_every above 0 delays that."
  peak:
    teaches: [graph.followers]
    hints:
      - A call with keys costs the CPU time of the store for each key. Count the lists of one read.
      - Reads are ten times as frequent as posts, so do the work for each follower when a post is written.
      - Shards share the lists. Replicas do not take reads off a store of lists.
  years:
    hints:
      - A feed may drop old entries, but one store must keep each post. A list drops what exceeds its length.
      - Divide the bytes of all years by the size of a disk. The result is the least number of shards.
  graph_down:
    title: The graph is down
    about: For 3 s, the graph does not answer. Reads may fail, but posts are confirmed as fast as ever.
    params: *patient
    run: {duration: 15s}
    timeline: &no_graph [{at: 2s, for: 3s, partition: [city, outside]}]
    expect: ["error_rate(post) < 1%", p99(post) < 250ms, "{recovered}", "{right}"]
    teaches: [queue]
    hints:
      - The author need not wait for the copies.
      - A queue keeps the post, and its consumer tries again until the graph answers.
  always_open:
    title: Feeds without the graph
    about: Feeds must also open in time while the graph is down. They may then lack recent posts.
    follow_up: true
    params: *patient
    run: {duration: 15s}
    timeline: *no_graph
    expect: ["error_rate(read) < 1%", "{fast}", "{right}"]
    hints:
      - A part of a feed is better than an error.
      - Give the call to the graph a short timeout. If it fails, return the posts that were pushed.
  away: {}

checks:
  lost_write:
    of: [missing_answers(feeds_complete)]
    rounds: [parts, zone]
    says: A confirmed post was lost or late.
    hints: "{copy_first}"
  wrong_order:
    of: [unordered_answers(feeds_complete)]
    says: A feed had its posts in the wrong order.
    hints:
      - A later post has a larger value, so a feed must begin with its largest one.
      - "This step merges two lists in that order: {{return: ok, keys: [pushed, pulled], first: 10}}."
  not_spread:
    of: [missing_answers(feeds_complete)]
    rounds: [answers]
    says: &missing A confirmed post did not reach a feed in time.
    hints:
      - Each post must reach the feed of each follower within 3 s, as a copy or because the read fetches it.
      - The kind lists keeps ids for each key, newest first. A call with keys reads or changes many lists.
      - "Push: add the post to the lists of graph.followers. Pull: merge the lists of graph.following."
  missing_post: {of: [missing_answers(feeds_complete)], says: *missing}
  wrong_feed: {of: [wrong_answers(feeds_complete)], says: A feed was not the list of the newest posts of its authors.}

budget: $14000
par: $10600

wrap_up:
  - Most users have not opened their feed for a month. Which writes can you save?
  - A user follows a new author. How do the older posts get into the feed?

start: feed/start.yaml
reference: feed/real.yaml
