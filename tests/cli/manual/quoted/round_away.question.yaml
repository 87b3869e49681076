# The question of round_away.yaml.
napkin: 1
name: Votes
story: Count the votes for 20 songs.
operations:
  vote: {about: Adds one to the song that the key names., work: 2ms}
  count: {about: The reply is the number of votes of the key., work: 1ms}
components:
  fans: {kind: clients, users: 20, arrivals: {poisson: 30/s}, calls: design.vote}
  readers: {kind: clients, users: 20, arrivals: {poisson: 30/s}, calls: design.count}
  sums: {kind: checker, promise: count, stale_for: 2s, writes: [fans.vote], reads: [readers.count]}
run: {duration: 10s}
rounds:
  day: {title: An ordinary day, expect: [p50(vote) < 50ms, wrong_answers(sums) == 0]}
budget: $2000
edition_2:
  rounds:
    away: {hints: [A count must fail while its store is away.]}
