napkin: 1
extends: common/rounds.yaml
name: News feed
about: Show each user the newest posts of the authors that the user follows.

story: |
  50M users write one post a day, and open their feed ten times a day. A user has 20 followers on average, but celebrities have far more. A feed lists the 10 newest posts of the authors that its user follows, newest first.
  A confirmed post is in the feeds after 3 s, or after 10 s if a server fails. 99% of the reads take less than 100 ms, and 99% of the posts less than 250 ms.
scale: >-
  The rounds simulate a 25th of this load: 23 posts and 230 reads a second. They have only 2,000 users, so that feeds
  fill within seconds. The budget is for this share.

estimates:
  - {ask: "How many feeds are read in a second?", value: "{50M * 10 / 1d}", because: "A day has 86,400 s."}
  - {ask: "How many writes a second would copy each post to all followers?", value: "{50M * 20 / 1d}",
     because: "580 posts a second go to 20 followers each."}
  - {ask: "How many reads a second would fetch the posts of each followed author instead?", value: "{50M * 10 * 20 / 1d}",
     because: "A user also follows 20 authors on average."}

operations:
  post: {about: The key is the author. The value is the post; a later post has a larger one., work: {exponential: 2ms}}
  read: {about: The key is a user. The reply is the list of the feed., work: {exponential: 2ms}}

offers:
  graph.followers: The followers of the key, as a list.
  graph.following: The authors that the key follows, as a list.
  graph.celebrities: Those of them that have 200 followers or more.
  graph.count: The number of followers of the key.

params:
  within: 3s
  retry: {retries: 3, base: 50ms}
  fast: [p99(read) < 100ms, p99(post) < 250ms]
  right: [wrong_answers(feeds_complete) == 0]
  recovered: ["error_rate(post, after {back}) < 10%", "failed(read, after {back}) == 0"]

regions: {outside: {}}
links: [{between: [city, outside], latency: 1ms}]

components:
  authors: {kind: clients, users: 2k, arrivals: {poisson: "{23/s * writes}"}, calls: design.post, retry: "{retry}"}
  readers: {kind: clients, users: 2k, arrivals: {poisson: "{230/s * reads}"}, calls: design.read, retry: "{retry}"}
  star: {kind: clients, users: 1, arrivals: {poisson: "{20/s * hot}"}, calls: design.post}
  graph: {kind: graph, belongs_to: test, region: outside, users: 2k, followers: {mean: 20, cv: 3}, celebrity: 200}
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
  hot_key:
    about: The largest celebrity posts 20 times a second.
    hints:
      - One post of a celebrity causes more than a thousand writes.
      - Keep the posts of celebrities in their own lists, and merge these into a feed when it is read.
      - "A call with keys: [one, other] and first: 10 to a store of the posts returns the newest of two lists."
  parts: {params: &patient {within: 10s}, run: &longer {duration: 18s}}
  zone: {params: *patient, run: *longer}
  split: {params: *patient}
  power: {params: *patient, run: *longer}

budget: $1000

wrap_up:
  - Most users have not opened their feed for a month. Which writes can you save?
  - A user follows a new author. How do the older posts get into the feed?

start: feed/start.yaml
reference: feed/reference.yaml
