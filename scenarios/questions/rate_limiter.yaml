napkin: 1
extends: common/rounds.yaml
name: Rate limiter
about: Let each user make ten requests a second, and no more.

story: |
  An API has 10M active users, who make 100 requests a day each. A user may make 10 requests at once, and 10 more in each further second. The gateways ask your limiter before each request.
  In addition, 125 faulty scripts flood the API with 40 requests a second each.
  A user below the limit never gets rate_limited, not even during an outage. Requests may then fail, or pass beyond the limit. 99% of the decisions take less than 30 ms. Assume that the state of a user needs 32 bytes with any algorithm.

estimates:
  - {ask: "How many decisions are needed in a second?", value: "{10M * 100 / 1d}", because: "A day has 86,400 s."}
  - {ask: "How much memory do all users need?", value: "{10M * 32B}", because: "It fits into one server."}

operations:
  allow:
    about: The key is a user. The reply is ok or rate_limited.
    terms: {key: user}
    work: {exponential: 1ms}

real: {bytes: 32B, keys: 10M, zipf: 0}

kinds:                                              # an assumption: a short script in a memory store
  limits: &in_memory {sets: {work: {exponential: 100us}}}
  counters: *in_memory
  sorted_sets: *in_memory

params:
  fast: [p99(allow) < 30ms, rate(flood) > 43/s]
  right: [wrong_answers(limit_kept) == 0]
  recovered: [error_rate(allow) < 2%, rate(flood) > 35/s]
  times: 25

components:
  gateways:
    {kind: clients, arrivals: {poisson: "{460/s * reads}"}, key: {uniform: {low: 100, high: 400k}}, calls: design.allow}
  floods:                                           # they begin just before a full second
    kind: clients
    arrivals: {poisson: "{200/s * writes}", spikes: [{at: 0s, for: 1750ms, times: 0}]}
    key: {uniform: {low: 50, high: 55}}
    requests: [{call: design.allow, as: flood}]
  attacker: {kind: clients, arrivals: {poisson: "{160/s * hot}"}, key: 7, requests: [{call: design.allow, as: attack}]}
  limit_kept:
    {kind: checker, promise: rate, limit: 10, accepts_all: true, writes: [gateways.allow, floods.flood, attacker.attack]}

# Each promise of the story, the round that can break it, and a design of tests/cli/teaching that fails there:
#   A billion requests a day, and the floods             | peak    | Without shards, on the largest machine
#   A user may make 10 requests at once                  | answers | One request in each tenth of a second, so no burst
#   And 10 more in each further second                   | peak    | Ten requests in two seconds
#   But no more                                          | answers | A fixed window
#   Nobody below the limit is refused, even in an outage | away    | flawed/fail_closed.yaml
#   Decisions are fast                                   | day     | Each decision waits for a batch
rounds:
  day:
    expect: [p99(allow) < 30ms]
  answers:
    about: No user passes the limit, and no user below it is refused.
    hints:
      - If each server counts for itself, a user gets the limit once at each server.
      - A fixed window lets twice the limit pass around its end. A read and a later write of a counter are a race.
      - "Use the kind limits in one place for each user: in a store, or in a service with balance: consistent_hash."
  hot_key:                                          # without the floods, because each would count as 25 on one shard
    about: The scripts pause, and one user sends 4,000 requests a second.
    hints:
      - The requests of this user all reach one server, which also serves other users.
      - With more shards, that server has fewer other users.
    params: {writes: 0}
    expect: &attacked [p99(allow) < 30ms, rate(attack) > 8/s, "{right}"]
  parts:
    about: In each of several runs, one server dies. The limit holds again after 8 s.
    run: &after_failover {warm_up: "{back}"}
    hints:
      - Each part needs a second server that can do its job.
      - A limiter that lets everything pass without its store protects nothing until the store is back.
  zone: {run: *after_failover}
  split: {run: *after_failover}
  power: {run: *after_failover}
  growth:                                           # the floods have begun
    about: Twice the ordinary users, and six times the floods.
    hints: [A refusal costs as much CPU time as a permission., Add cores or shards to the part that is full.]
    run: &flooded {warm_up: 2s}
  peak:
    run: *flooded
    hints:
      - Multiply the real rate of decisions by their CPU time. The product is the number of busy cores.
      - All users fit into the memory of one server. But Redis has one core, and a replica applies all writes on one core.
      - Users are independent of each other, so shards can share them.
  botnet:
    title: A stolen key
    about: A botnet sends 30,000 requests a second as one user.
    follow_up: true
    times: 5                                        # a small factor, because it also multiplies what a filter lets pass
    hot: true
    params: {reads: 5, writes: 0, hot: 37.5}
    run: {duration: 4s}
    expect: *attacked
    hints:
      - More shards do not help, because one shard has the user.
      - A user who is over the limit at one server is also over the limit of all servers together.
      - Let each server of the service hold limits of its own, and ask them before the shared ones.
  away: {}

checks:
  inexact_count:
    of: [false_answers(limit_kept)]
    rounds: [answers]
    says: &too_many A user made more requests than the limit allows.
    hints:
      - A user gets the limit once for each count, whether of a server that counts for itself or of a fixed window.
      - A fixed window lets twice the limit pass around its end. A read and a later write of a counter are a race.
      - "Use the kind limits in one place for each user: in a store, or in a service with balance: consistent_hash."
  no_count:
    of: [false_answers(limit_kept)]
    rounds: [parts, zone]
    says: *too_many
    hints:
      - A limiter that lets everything pass without its store protects nothing until the store is back.
      - The counts need a second server that takes over.
  too_lax: {of: [false_answers(limit_kept)], says: *too_many}
  too_strict:
    of: [missing_answers(limit_kept)]
    says: A user below the limit was refused.
    hints: ["Each user needs a count of its own, with the whole limit. A refused request must not count."]
  too_few:
    of: [rate(flood), rate(attack)]
    says: A busy user got fewer requests through than the limit allows.
    hints: ["A user gets the whole limit again in each second, also after a refusal."]

budget: $4000
par: $3100

wrap_up:
  - Should requests pass or fail while the limiter is down? Does the answer differ for log-ins?
  - The API now runs in two regions, 80 ms apart. Which promise would you give up?

start: rate_limiter/start.yaml
reference: rate_limiter/real.yaml
