# A question with a healthy round, a lost server and a budget.
napkin: 1
name: Likes
story: Count the likes.
operations:
  like: {about: Adds one., work: 4ms}
  count: {about: Returns the sum.}
components:
  fans: {kind: clients, users: 3, arrivals: {poisson: 50/s}, calls: design.like}
  readers: {kind: clients, users: 3, arrivals: {constant: 40/s}, calls: design.count, retry: {retries: 2}}
  sums: {kind: checker, promise: count, writes: [fans.like], reads: [readers.count]}
run: {duration: 10s}
rounds:
  day: {title: A day, expect: [p50(like) < 100ms, wrong_answers(sums) == 0]}
  crash:
    title: A crash
    lose: {of: the primary of the busiest store, at: 1s, lag: 300ms}
    expect: ["failed(count, after 4s) == 0", wrong_answers(sums) == 0]
budget: $150
