napkin: 1
extends: common/rounds.yaml
name: Chat
about: Deliver each message to a group in order, and keep the history.

story: |
  10M users send 20 messages a day, each to a group of three. A message has 100 bytes, and is kept for five years. Each confirmed message reaches the phones of the group within 3 s, or within 12 s after a fault. The messages of a group appear in their order.
  A phone hides a message that it has shown before. Users open the history as often as they write; it has each confirmed message after the same time. 99% of the messages are confirmed within 150 ms, and 99% of the histories load within 50 ms.
scale: >-
  The rounds simulate a 30th of this load: 77 messages a second. They have only 300 groups, so that these are busy
  within seconds. The budget is for this share.

estimates:
  - {ask: "How many messages are sent in a second?", value: "{10M * 20 / 1d}", because: "A day has 86,400 s."}
  - {ask: "How much space does one copy of the history need?", value: "{10M * 20 * 100B * 1825}",
     because: "20 GB a day, for 1,825 days."}

operations:
  send:
    about: The key is a group. The value is the message; a later message has a larger one.
    work: {exponential: 2ms}
  history: {about: "The key is a group. The reply lists its 10 newest messages, newest first.", work: {exponential: 2ms}}

offers:
  groups.followers: The members of the group that the key names, as a list.
  phones.deliver: Shows the value on the phone that user names. The network takes 20 ms each way.

params:
  within: 3s
  retry: {retries: 3, base: 50ms}
  fast: [p99(send) < 150ms, p99(history) < 50ms]
  right: [wrong_answers(all_shown) == 0, wrong_answers(history_kept) == 0]
  recovered: ["error_rate(send, after {back}) < 3%", "failed(history, after {back}) == 0"]

regions: {outside: {}, mobile: {}}
links: [{between: [city, outside], latency: 1ms}, {between: [city, mobile], latency: 20ms}]

components:
  writers: {kind: clients, users: 300, arrivals: {poisson: "{77/s * writes}"}, calls: design.send, retry: "{retry}"}
  chatterbox: {kind: clients, users: 1, arrivals: {poisson: "{8/s * audit}"}, calls: design.send, retry: "{retry}"}
  readers: {kind: clients, users: 300, arrivals: {poisson: "{77/s * reads}"}, calls: design.history, retry: "{retry}"}
  crowd: {kind: clients, key: 1, arrivals: {poisson: "{1500/s * hot}"}, calls: design.history}
  groups: {kind: graph, belongs_to: test, region: outside, users: 300, followers: 3}
  phones:                                           # a phone shows each value once
    kind: clients
    region: mobile
    holds: {seen: {kind: members}}
    on:
      deliver:
        - {call: seen.add, key: value, as: is_new}
        - branch: [{when: is_new == 1, steps: [{call: phones.show}]}, {steps: []}]
      show: [{return: ok, value: value}]
  all_shown:
    {kind: checker, promise: once, in_order: true, via: groups.followers, stale_for: "{within}", accepts_all: true,
     writes: [writers.send, chatterbox.send], reads: [phones.show], read_key: user}
  history_kept:
    {kind: checker, promise: items, newest: 10, in_order: true, stale_for: "{within}",
     writes: [writers.send, chatterbox.send], reads: [readers.history, crowd.history]}

rounds:
  day:
    hints:
      - A call to a phone takes 40 ms. Three calls in a row take too long.
      - Call the phones at once with at_once, or confirm the message before it is delivered.
  answers:
    about: Each member gets each message, and the history is complete.
    hints:
      - The kind lists keeps ids for each key, newest first.
      - "Call phones.deliver with user: item for each item of groups.followers."
  hot_key:
    about: The history of one group is opened 1,500 times a second.
    hints: [One shard has this group., "That shard and the services need more cores, or a cache with a short ttl."]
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
      - A message without a reply may not have arrived.
      - Wait for the reply of the phone with a short timeout, and try again.

budget: $750

wrap_up:
  - A phone was offline for a week. How does it catch up?
  - A group has 100,000 members. Which part of your design changes?

start: chat/start.yaml
reference: chat/reference.yaml
