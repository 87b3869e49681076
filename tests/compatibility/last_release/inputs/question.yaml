# The question of the stored answer. One server passes the first round, and loses the second.
napkin: 1
name: Likes
story: Count the likes of 20 posts.
operations:
  like: {about: Adds one to the post that the key names., work: 2ms}
params: {rate: 50/s}
components:
  fans: {kind: clients, users: 20, arrivals: {constant: "{rate}"}, calls: design.like}
run: {duration: 4s}
rounds:
  day: {title: An ordinary day, expect: [p90(like) < 500ms, error_rate(like) < 20%]}
  crash:
    title: A server dies
    params: {rate: 100/s}
    lose: {of: a server of the busiest part, at: 1s}
    expect: ["error_rate(like, after 2s) < 20%"]
    hints: [One server is not enough.]
budget: $200
