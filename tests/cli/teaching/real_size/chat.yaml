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
- {about: A partition that waits for the network is not full, corrected: true, round: split, verdict: met}
- about: Two small servers for all connections
  corrected: true
  round: peak
  verdict: missed
  says: sockets.memory would be
  hint: connection takes memory
  change: {components: {sockets: {replicas: 2, cores: 1}}}
