napkin: 1
extends: common/rounds.yaml
name: Notifications
about: Accept notifications at once, and deliver each through a slow provider.

story: |
  Shops send 200M notifications a day, spread evenly over 100M users. A provider shows them on phones. It needs about 100 ms, and fails 3% of the calls. A phone hides a notification that it has shown before, but each call costs money: while nothing else fails, a notification may need 1.5 calls on average.
  99% of the shops get their reply within 50 ms. Each accepted notification is shown within 3 s, or within 12 s after a fault. Their order does not matter, and none is kept afterwards.

estimates:
  - {ask: "How many notifications arrive in a second?", value: "{200M / 1d}", because: "A day has 86,400 s."}
  - {ask: "How many calls to the provider are in progress?", value: "{200M / 1d * 100ms}",
     because: "Little's law: the rate times the duration."}
  - {ask: "How many notifications wait after an hour without the provider?", value: "{200M / 24}",
     because: "The queue needs this room."}

operations:
  notify:
    about: The key is the recipient, and the value is the notification.
    terms: {key: recipient, value: notification}
    work: {exponential: 2ms}

offers:
  provider.send: Shows the value to the user that the key names. It may fail.

real: {bytes: 200B, keys: 100M, zipf: 0}

params:
  within: 3s
  fast: [p99(notify) < 50ms]
  right: [wrong_answers(all_shown) == 0]
  recovered: ["error_rate(notify, after {back}) < 2%"]
  times: 25
  runaway: 0
  thrifty: ["arrival_rate(provider.send) < {1.5 * (93/s * writes + 30/s * hot)}"]

regions: {outside: {}}
links: [{between: [city, outside], latency: 5ms}]

components:
  shops:
    {kind: clients, arrivals: {poisson: "{93/s * writes}"}, key: {uniform: {low: 1, high: 1M}}, calls: design.notify,
     retry: {retries: 3, base: 50ms}}
  campaign: {kind: clients, arrivals: {poisson: "{30/s * hot}"}, key: 1, calls: design.notify}
  provider:
    kind: service
    belongs_to: test
    region: outside
    on:
      send:
        - {wait: {p50: 80ms, p99: 300ms}}
        - branch: [{share: 3%, steps: [{fail: unavailable}]}, {share: 97%, steps: []}]
        - {call: phones.deliver, user: key}
  phones:                                           # a phone shows each value once
    kind: clients
    region: outside
    holds: {seen: {kind: members}}
    on:
      deliver:
        - {call: seen.add, key: value, as: is_new}
        - branch: [{when: is_new == 1, steps: [{call: phones.show}]}, {steps: []}]
      show: [{return: ok, value: value}]
  all_shown:
    kind: checker
    promise: once
    stale_for: "{within}"
    accepts_all: true
    writes: [shops.notify, campaign.notify, broken_shop.flood]
    reads: [phones.show]
    read_key: user
  broken_shop:
    {kind: clients, arrivals: {poisson: "{300/s * runaway}"}, key: 0, requests: [{call: design.notify, as: flood}]}
  limit_kept: {kind: checker, promise: rate, limit: 50, writes: [broken_shop.flood]}

# Each promise of the story, the round that can break it, and a design of tests/cli/teaching that fails there:
#   200M notifications a day                         | peak    | With workers for the small run only
#   A notification needs at most 1.5 calls           | calls   | Sends each notification ten times
#   Shops get their reply within 50 ms               | day     | Without its queue, the shop waits for the provider
#   Each one is shown, although 3% of the calls fail | answers | A failed call is not repeated
#   It is shown within 3 s                           | hot_key | In order, the alarms of one user wait for each other
#   Or within 12 s after the loss of a server        | parts   | Without its queue, work in the background dies with its server
#   Or after an outage of the provider               | outage  | The attempts end before the provider returns
rounds:
  day:
    teaches: [queue]
    hints:
      - The provider alone takes longer than a shop may wait.
      - Reply when the notification is safe, and call the provider later.
  answers:
    about: Each accepted notification reaches its phone.
    hints:
      - The provider fails some calls, so a sender must try again.
      - A queue delivers a message again until its consumer succeeds. See attempts, retry_delay and workers.
  peak:
    hints:
      - Each worker of a queue waits for the provider. Their number is the rate times this duration.
      - "A partition has one message in progress, unless in_order is false."
  hot_key:
    about: One user gets 30 alarms a second.
    hints:
      - Messages with one key share a partition, and wait for each other if they must stay in order.
      - Notifications need no order. Publish them under another key, or turn the order off.
    times: null                                     # this is the real rate of that user
    hot: null
  parts: {params: &patient {within: 12s}}
  zone: {params: *patient}
  split:
    params: *patient
    hints:
      - Both sides are alive, and each takes the other for dead. Only one side may accept notifications.
      - A queue needs a copy in each zone, and its consumers must go on trying until the network returns.
  power: {params: *patient}
  growth:
    about: Six times the load.
    hints: [The workers and the cores must grow with the rate.]
  outage:
    title: The provider is down
    about: The provider refuses all calls for 6 s.
    params: *patient
    run: {duration: 18s}
    timeline: [{at: 3s, kill: provider, for: 6s}]
    expect: ["{fast}", "{right}"]
    hints:
      - A queue gives a message up after its last attempt.
      - The attempts times retry_delay must outlast the outage. Further workers then catch up.
  calls:
    title: The provider's bill
    about: A notification needs at most 1.5 calls of the provider on average.
    expect: "{thrifty}"
    hints:
      - Call the provider again only after a failure.
      - A timeout below the provider's time repeats calls that would have succeeded. So does a second consumer.
  flood:
    title: A limit for each user
    about: >-
      A broken shop floods one user. Accept 50 notifications a second for a user, and reply rate_limited to further ones.
    follow_up: true
    params: {runaway: 1}
    expect: ["{fast}", "{right}", wrong_answers(limit_kept) == 0]
    hints:
      - All servers must share the count of a user.
      - The kind limits has the operation take. Call it before you accept the notification.
  away: {}

checks:
  only_in_memory:
    of: &shown [wrong_answers(all_shown)]
    rounds: [parts, zone, power]
    teaches: [queue]
    says: An accepted notification was lost.
    hints:
      - A notification that waits in the memory of a server dies with that server.
      - Put it into a queue with brokers and replicas before the reply.
  lost_write:
    of: [wrong_answers(all_shown)]
    rounds: [parts, zone]
    says: An accepted notification was lost or late.
    hints: "{copy_first}"
  not_shown: {of: *shown, says: An accepted notification did not reach its phone in time.}
  too_many_calls: {of: [arrival_rate(provider.send)], says: The provider was called too often.}
  no_limit:
    of: [false_answers(limit_kept)]
    teaches: [limits]
    says: A user got more notifications than the limit allows.
    hints:
      - The design must count the notifications of each user in one place, and refuse those over the limit.
      - The kind limits has the operation take. Call it before you accept the notification.
  wrong_limit: {of: [wrong_answers(limit_kept)], says: A user got another limit than the required one.}

budget: $2700
par: $1900

wrap_up:
  - A second provider sends e-mails. Should both share a queue?
  - A text message cannot be hidden when it comes twice. Can you send each exactly once?

start: notifications/start.yaml
reference: notifications/real.yaml
