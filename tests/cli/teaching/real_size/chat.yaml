# Changes to scenarios/questions/chat/real.yaml.
- about: Without its cache, on the largest machines
  round: hot_key
  verdict: missed
  says: messages.cores would be
  hint: few servers of messages
  change:
    components:
      chat: {holds: null, on: {history: [{call: messages.range, value: 0, first: 10, as: page}, {return: ok, value: page}]}}
      messages: {cores: 16}
- about: Without shards
  round: years
  verdict: missed
  says: 36.5TB
  hint: Only shards
  change: {components: {messages: {shards: 1, cores: 16}}}
- about: Without its queue
  round: no_signal
  verdict: missed
  says: of send requests fail
  hint: need not wait
  change: {components: {chat: {on: {send: [{call: messages.put}, {call: fan_out.spread}]}}, outbox: null}}
- about: WebSockets without receipts
  round: bad_network
  verdict: missed
  says: all_shown
  hint: push has no reply
  change:
    components:
      fan_out: {on: {spread: [{call: groups.followers, as: members}, {call: sockets.push, keys: members}]}}
- about: Each message is pushed three times
  round: day
  verdict: missed
  says: deliver
  hint: again only if
  change:
    components:
      fan_out:
        on: {spread: [{call: groups.followers, as: members}, {repeat: 3, steps: [{call: sockets.push, keys: members}]}]}
- {about: The follow-up, round: large_groups, verdict: missed, hint: outbox.workers_2 needs, says: "outbox.\\w+ would be", change: {}}
- about: The follow-up, with all members at once
  round: large_groups
  verdict: met
  says: would be
  change:
    components:
      fan_out:
        on:
          spread:
            - {call: groups.followers, as: members}
            - {call: sockets.push, keys: members}
            - {for_each_of: members, at_once: 30, steps: [{call: phones.receipt, user: item}]}
- {about: Without its balancer, round: all, verdict: met, change: {entry: chat, components: {front: null}}}
- about: A partition that waits for the network is not full
  corrected: true
  round: split
  verdict: met
  change:
    components:
      outbox: &ordered
        partitions: 640
        consumers: [{call: messages.put, workers: 200, attempts: 4000}, {call: fan_out.spread, workers: 640, attempts: 4000}]
- about: Two small servers for all connections
  corrected: true
  round: peak
  verdict: missed
  says: sockets.memory would be
  hint: connection takes memory
  change: {components: {sockets: {replicas: 2, cores: 1}}}
- about: Delivers in order, and waits for each member
  corrected: true
  round: offline
  verdict: missed
  search: false
  says: did not reach an online member
  hint: Nothing may wait for that phone
  change:
    components:
      outbox: *ordered
      fan_out: &to_all
        on:
          spread:
            - &members {call: groups.followers, as: members}
            - {for_each_of: members, at_once: 3, steps: &push [{call: sockets.push, user: item}, {call: phones.receipt, user: item}]}
- about: Delivers in any order, until all members have the message
  round: offline
  verdict: missed
  search: false
  says: too often
  hint: go on trying
  change: {components: {fan_out: *to_all}}
- about: Takes a member without a connection for offline
  round: no_signal
  verdict: missed
  search: false
  says: all_shown
  hint: still expects its messages
  change:
    components:
      fan_out:
        on:
          spread:
            - *members
            - for_each_of: members
              at_once: 3
              steps: [{call: sockets.push, user: item, on: {ok: [{call: phones.receipt, user: item}]}}]
- about: Stores a message only when it delivers it
  round: offline
  verdict: missed
  search: false
  says: not in the history
  hint: even if no member is online
  change:
    components:
      outbox: {consumers: [{call: fan_out.spread, workers: 800, in_order: false, attempts: 4000}]}
      fan_out:
        on:
          spread:
            - *members
            - &online {call: status.read, keys: members, as: online}
            - {for_each_of: online, at_once: 3, steps: [{call: messages.put}, {steps: *push}]}
- about: The history begins with its oldest message
  round: answers
  verdict: missed
  search: false
  says: history_kept
  hint: begins with the largest
  change: {components: {messages: {sorted: ascending}}}
- about: A cache keeps a history for a minute
  round: answers
  verdict: missed
  search: false
  says: history_kept
  hint: less than 3 s
  change: {components: {chat: {holds: {recent: {ttl: 1min}}}}}
- about: One copy confirms a message
  round: parts
  verdict: missed
  search: false
  says: lost or late
  hint: before a second server has it
  change: {components: {outbox: {acknowledge: leader}}}
- about: The sender waits for each phone in turn
  round: day
  verdict: missed
  search: false
  says: p99.send
  hint: phones at once
  change: {components: {chat: {on: {send: [{call: messages.put}, *members, *online, {for_each_of: online, steps: *push}]}}, outbox: null, fan_out: null}}
- about: The textbook's design, with inboxes and notifications for offline members
  round: all
  verdict: met
  change:
    components:
      inbox: {kind: inboxes, shards: 24, replicas: 2, replication: semi_sync, cores: 2}
      vendor: {kind: mobile_push}
      outbox:
        consumers:
          - {call: messages.put, workers: 200, in_order: false, attempts: 4000}
          - {call: fan_out.spread, workers: 800, in_order: false, attempts: 4000}
      fan_out:
        replicas: 6
        on:
          spread:
            - *members
            - {call: inbox.add, keys: members}
            - *online
            - {for_each_of: online.missing, steps: [{publish: vendor.notify, user: item}]}
            - {for_each_of: online, at_once: 3, steps: *push}
- about: Inboxes, which a phone reads only when it connects
  round: away
  verdict: missed
  search: false
  says: no queue repeated the push
  hint: respond .* before sockets.push
  change:
    components:
      outbox: null
      fan_out: null
      inbox: &inbox {kind: lists, shards: 44, replicas: 3, replication: semi_sync, cores: 1}
      sockets: &with_sync {on_connect: chat.sync}
      chat:
        on:
          send:
            - {call: messages.put}
            - *members
            - &fill {for_each_of: members, at_once: 3, steps: [{call: inbox.add, key: item}]}
            - {respond: ok}
            - for_each_of: members
              at_once: 3
              steps:
                - steps: &push_and_remove [{steps: *push}, {call: inbox.remove, key: item}]
                  retry: {retries: 8, base: 200ms, cap: 1s}
                  ignore_failure: true
          sync: &sync
            - {call: inbox.newest, key: user, as: waiting}
            - for_each_of: waiting
              steps:
                - {call: sockets.push, value: item}
                - {call: phones.receipt, value: item}
                - {call: inbox.remove, key: user, value: item}
- about: The same inboxes, and a queue that repeats the push
  round: all
  verdict: met
  change:
    components:
      inbox: *inbox
      sockets: *with_sync
      chat: {on: {send: [{call: messages.put}, *members, *fill, {call: outbox.publish}], sync: *sync}}
      outbox: {consumers: [{call: fan_out.spread, workers: 800, in_order: false, attempts: 4000}]}
      fan_out: {replicas: 6, on: {spread: [*members, *online, {for_each_of: online, at_once: 3, steps: *push_and_remove}]}}
- about: The largest machines for the history
  round: budget
  verdict: missed
  search: false
  says: largest item is messages
  hint: bill has these items
  change: {components: {messages: {cores: 16}}}
- about: Stores no message
  corrected: true
  round: answers
  verdict: missed
  says: history_kept.* lacks the item
  hint: ""
  search: false
  change: {components: {outbox: {consumers: [{call: fan_out.spread, workers: 640, in_order: false, attempts: 4000}]}}}
- about: Delivers no message
  round: answers
  verdict: missed
  says: but not shown
  hint: ""
  search: false
  change: {components: {fan_out: {on: {spread: []}}}}
