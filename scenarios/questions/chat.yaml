napkin: 1
extends: common/rounds.yaml
name: Chat
about: Deliver each message to a group, and keep its history in order.

story: |
  10M users send 20 messages a day, each to one of 10M groups of three. A tenth of them are online at once, and the others may stay away for days. On an ordinary day, all groups are equally active. A message has 100 bytes, and is kept for five years. Each confirmed message reaches the online members of its group within 3 s, or within 12 s after a fault.
  A phone sorts the messages by their numbers. It hides one that it has shown before, but repeats must be rare while nothing fails. Users open the history as often as they write; it has each confirmed message after the same time, in order. Members who were offline catch up there. 99% of the messages are confirmed within 150 ms, also while the receivers have no signal. 99% of the histories load within 50 ms.

estimates:
  - {ask: "How many messages are sent in a second?", value: "{10M * 20 / 1d}", because: "A day has 86,400 s."}
  - {ask: "How much space does one copy of the history need?", value: "{10M * 20 * 100B * 1825}",
     because: "20 GB a day, for 1,825 days."}

operations:
  send:
    about: The key is a group. The value is the message; a later message has a larger one.
    terms: {key: group, value: message}
    work: {exponential: 2ms}
  history:
    about: The key is a group. The reply lists its 10 newest messages, newest first.
    terms: {key: group}
    work: {exponential: 2ms}

offers:
  groups.followers: The members of the group that the key names, as a list.
  phones.deliver: >-
    Shows the value on the phone that user names. The network takes 20 ms each way. Call it directly, or through
    WebSocket servers: the operation push of a push_service, which does not wait for the phone.
  phones.receipt: Waits for the receipt of that phone after a push. It fails if the value has not arrived.
  status.read: >-
    With keys, those of these users who are online, as a list. For one key, not_found if that user is offline. A user
    who has lost the signal or the connection for some seconds is still online.

real: {bytes: 100B, keys: 10M, zipf: 0, online: 1M, data: {of: send, items: 365G, keys: 10M}}

kinds:
  push_service:
    sets: {users: 300, connected: 300, push: 50us, connect: 200us}
    defaults:
      reconnect_after: {uniform: {low: 100ms, high: 1s}}
      client: {check: {every: 1s}, timeout: 1s}
  inboxes: &structure
    role: store
    sets: {work: {exponential: 500us}, disk: flash}
    defaults: {fail_over_after: 2s, acknowledge_timeout: 4.2s, fencing: true}
  presence: *structure
  mobile_push: {}

params:
  within: 3s
  retry: {retries: 3, base: 50ms}
  fast: [p99(send) < 150ms, p99(history) < 50ms]
  right: [wrong_answers(all_shown) == 0, wrong_answers(history_kept) == 0]
  recovered: ["error_rate(send, after {back}) < 3%", "failed(history, after {back}) == 0"]
  times: 30
  members: 3
  users: 300                                        # the first 300 are online
  testing: 0                                        # 1: the tester writes instead of the users

regions: {outside: {}, mobile: {}}
links: [{between: [city, outside], latency: 1ms}, {between: [city, mobile], latency: 20ms}]

components:
  writers: {kind: clients, users: 300, arrivals: {poisson: "{77/s * writes}"}, calls: design.send, retry: "{retry}"}
  chatterbox: {kind: clients, users: 1, arrivals: {poisson: "{8/s * audit}"}, calls: design.send, retry: "{retry}"}
  readers: {kind: clients, users: 300, arrivals: {poisson: "{77/s * reads}"}, calls: design.history, retry: "{retry}"}
  crowd: {kind: clients, key: 0, arrivals: {poisson: "{1000/s * hot}"}, calls: design.history}   # the group of the chatterbox
  groups: {kind: graph, belongs_to: test, region: outside, users: "{users}", followers: "{members}"}
  phones:                                           # a phone shows each value once
    kind: clients
    region: mobile
    holds: {seen: {kind: members}}
    on:
      deliver:
        - branch: [{when: user >= 300, steps: [{fail: unavailable}]}, {steps: []}]
        - {call: seen.add, key: value, as: is_new}
        - branch: [{when: "is_new > {testing}", steps: [{call: phones.show}]}, {steps: []}]    # all_shown knows no tester
      show: [{return: ok, value: value}]
      receipt:
        - call: seen.contains
          key: value
          not_found: [{wait: 10ms}, {call: seen.contains, key: value, not_found: [{return: unavailable}]}]
  all_shown:                                        # the phones sort
    kind: checker
    promise: once
    in_order: false
    via: groups.followers
    stale_for: "{within}"
    accepts_all: true
    writes: [writers.send, chatterbox.send]
    reads: [phones.show]
    read_key: user
  history_kept:
    {kind: checker, promise: items, newest: 10, in_order: true, stale_for: "{within}",
     writes: [writers.send, chatterbox.send], reads: [readers.history, crowd.history]}
  status: {kind: sql, belongs_to: test, region: outside, rows: 300, read: 0s}    # a row for each online user
  tester:                                           # its requests fail if a message is refused or missing
    kind: clients
    belongs_to: test
    users: 300
    arrivals: {poisson: "{77/s * testing}"}
    requests: [{call: tester.reaches_group, share: 80%}, {call: tester.stays_in_history, share: 20%}]
    timeout: 10s
    on:
      reaches_group:
        - &number {set: {message: now / 1us}}
        - &send {call: design.send, value: message, retry: "{retry}"}
        - {wait: "{within}"}
        - {call: groups.followers, as: members}
        - for_each_of: members
          steps: [{branch: [{when: item < 300, steps: [{call: phones.receipt, user: item, value: message}]}, {steps: []}]}]
      stays_in_history:
        - *number
        - *send
        - {wait: "{within}"}
        - {call: design.history, as: page, retry: "{retry}"}
        - for_each_of: page                         # a call has rounded the message down
          steps: [{branch: [{when: item > message - 1 and item <= message, steps: [{return: ok}]}, {steps: []}]}]
        - {fail: unavailable}

# Each promise of the story, the round that can break it, and a design of tests/cli/teaching that fails there:
#   A tenth of the users are online at once | peak        | Two small servers for all connections
#   The others may stay away for days       | offline     | Delivers in order, and waits for each member
#   A message is kept for five years        | years       | Without shards
#   It reaches the online members           | bad_network | WebSockets without receipts
#   Also those who had no signal            | no_signal   | Takes a member without a connection for offline
#   Also after the loss of a server         | parts       | One copy confirms a message
#   Also after a long outage                | away        | Inboxes, which a phone reads only when it connects
#   Repeats are rare                        | day         | Each message is pushed three times
#   Also while members are offline          | offline     | Delivers in any order, until all members have the message
#   The history has a message after 3 s     | answers     | A cache keeps a history for a minute
#   It is in order                          | answers     | The history begins with its oldest message
#   Members who were offline catch up there | offline     | Stores a message only when it delivers it
#   Messages and histories are fast         | day         | The sender waits for each phone in turn
#   Also while the receivers have no signal | no_signal   | Without its queue
rounds:
  day:
    hints:
      - A call to a phone takes 40 ms. Call the phones at once with at_once, or confirm the message first.
      - Send a message again only if the phone has not confirmed it.
    about: An ordinary day, with the objectives for latency and errors. Phones get few repeats.
    expect: ["{fast}", rate(phones.deliver) < 350/s]
  answers:
    about: Each member gets each message, and the history is complete.
    hints:
      - The kinds lists and columns keep the messages of each key in order.
      - "Call phones.deliver or a push_service with user: item for each item of groups.followers."
  hot_key:
    about: The history of one group is published, and is opened 30,000 times a second.
    hints:
      - More shards do not help, because one shard has this group.
      - A history may be 3 s old, so a cache with a shorter ttl can keep it. A service can hold one in each server.
    params: {writes: 0, audit: 1}
    # Messages end within the warm-up. Otherwise the judge would multiply those of one partition, too.
    timeline: [{at: 700ms, set: chatterbox.rate_factor, to: 0}]
    expect: [p99(history) < 50ms, wrong_answers(history_kept) == 0]
    teaches: [cache]
  parts: {params: &patient {within: 12s}, run: &longer {duration: 19s}}
  zone: {params: *patient, run: *longer}
  split: {params: *patient}
  power: {params: *patient, run: *longer}
  bad_network:
    title: A bad network
    about: The mobile network loses 5% of its messages for 3 s.
    params: *patient
    run: *longer
    timeline: [{at: 2s, for: 3s, degrade: [city, mobile], loss: 5%}]
    expect: ["error_rate(send) < 1%", "{right}"]
    hints:
      - A message without a reply may not have arrived, and a push has no reply from the phone.
      - Wait for phones.deliver, or for phones.receipt after a push. Use a short timeout, and try again.
  years:
    title: After all years
    about: >-
      All timers have ended, many random ids are taken, and old data is read. The disks must hold the data of all years.
    years: true
    params: {audit: 1}
    expect: "{right}"
    hints:
      - One store must keep each message. A list drops what exceeds its length.
      - Divide the bytes of all years by the size of a disk. The result is the least number of shards.
  peak:
    hints: &in_progress
      - Multiply the rate of each operation by its CPU time. The product is the number of busy cores.
      - A delivery occupies a worker until the phones reply, and with in_order also its partition. Multiply this time by the rate.
  growth: {about: "Twice the reads, and four times the messages.", params: {writes: 4}, hints: *in_progress}
  no_signal:
    title: No signal
    about: For 3 s, no receiver can be reached. Messages are confirmed as fast as ever, and arrive later.
    params: *patient
    run: *longer
    timeline: [{at: 2s, for: 3s, partition: [city, mobile]}]
    expect: ["error_rate(send) < 1%", "{fast}", "{right}"]
    teaches: [queue]
    hints:
      - The sender need not wait for the receivers.
      - A queue keeps the messages, and its consumer tries again until the phones have them.
  offline:
    title: Members who stay offline
    about: Nine of ten members are offline throughout. The others get each message in time, and few repeats. The history has all.
    params: {users: 3000, testing: 1, reads: 0, writes: 0}
    run: {duration: 10s}
    expect: [failed(reaches_group) == 0, failed(stays_in_history) == 0, rate(phones.deliver) < 50/s]
    hints: &only_online
      - A member can be offline for days. Nothing may wait for that phone, or go on trying to reach it.
      - Ask status.read with the members as keys, and deliver only to its list. The others will read the history.
  large_groups:
    title: Larger groups
    about: Each group has 30 members, at the ordinary rate of messages.
    follow_up: true
    params: {members: 30}
    times: "{times}"
    expect: ["{fast}", "{right}"]
    hints:
      - A worker is occupied until the last member has the message.
      - Send to all members at once. Then count the pushes of a second.
  away: {params: {within: 3s}}                      # so that messages are due during the outage

checks:
  lost_write:
    of: [missing_answers(all_shown), missing_answers(history_kept)]
    rounds: [parts, zone]
    says: A confirmed message was lost or late.
    hints: "{copy_first}"
  held_up: {of: [failed(reaches_group)], says: A message did not reach an online member while others were offline.}
  not_kept:
    of: [failed(stays_in_history)]
    says: A message for offline members was not in the history.
    hints: ["Store each message even if no member is online, and do not wait for its delivery first."]
  endless_delivery:
    {of: [rate(phones.deliver)], rounds: [offline], says: &repeats Phones got the same messages too often., hints: *only_online}
  repeats:
    of: [rate(phones.deliver)]
    says: *repeats
    hints: [Send a message again only if the phone has not confirmed it.]
  waiting_sender:
    {of: [error_rate(send), p99(send)], rounds: [no_signal], says: Senders had no timely confirmation while the receivers were away.}
  not_delivered:
    of: [missing_answers(all_shown)]
    rounds: [answers]
    says: &not_shown A confirmed message did not reach a phone in time.
    hints:
      - Each member of the group needs a delivery of its own.
      - "Call phones.deliver or a push_service with user: item for each item of groups.followers."
  given_up:
    of: [missing_answers(all_shown)]
    rounds: [no_signal]
    with: [queue]
    says: *not_shown
    hints:
      - A phone without a signal looks like one that is offline, but it still expects its messages.
      - While status.read lists a member, a delivery without a receipt must fail, so that the queue repeats it.
  left_in_inbox:
    of: [missing_answers(all_shown)]
    rounds: [away]
    with: [push_service]
    teaches: [queue]
    says: A phone that stayed connected missed a confirmed message, because no queue repeated the push after the outage.
    hints:
      - An inbox helps only when its phone connects again. For a phone that stays connected, the push must be repeated.
      - Put the message into a queue before the reply. Its consumer pushes to the online members until it has their receipts.
  late_message: {of: [missing_answers(all_shown)], says: *not_shown}
  wrong_message: {of: [wrong_answers(all_shown)], says: A phone did not show the messages of its group.}
  history_in_disorder:
    of: [unordered_answers(history_kept)]
    says: A history had its messages in the wrong order.
    hints: ["A history begins with the largest value. The kind columns needs sorted: descending for that."]
  old_history:
    of: [missing_answers(history_kept)]
    rounds: [answers]
    with: [cache]
    says: &wrong_history A history was not the list of the newest messages of its group.
    hints: ["A store must get each message, and a cache may keep a history only for less than 3 s."]
  wrong_history: {of: [wrong_answers(history_kept)], says: *wrong_history}

budget: $18000
par: $10400

wrap_up:
  - A phone was offline for a week. How does it learn which of its groups have new messages?
  - A group has 100,000 members. Which part of your design changes?

start: chat/start.yaml
reference: chat/real.yaml
