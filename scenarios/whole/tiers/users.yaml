# yaml-language-server: $schema=../../napkin.schema.json
# The phones. They live in the places of the scenario, and know only a name.
#
# A push does not carry the message. It only wakes the phone, which then asks for its inbox. So a
# push may be lost, late or repeated: the inbox has the order, and the phone knows what it has shown.
napkin: 1
name: Users

params: {online: 100k, load: 300/s, contacts: 1M}

components:
  phones:
    kind: clients
    users: "{online}"
    key: {uniform: {low: 0, high: "{online}"}}      # the reader
    access: {p50: 15ms, p99: 60ms}
    arrivals:
      poisson: "{load}"
      spikes: [{at: 4s, for: 4s, times: 2}, {at: 8s, for: 4s, times: 3.5}, {at: 12s, for: 12s, times: 5}]   # the peak
    requests:
      - {call: edge.names.send, share: 76%}
      - {call: phones.photo, share: 4%}
      - {call: media.cdn.get, as: portrait, share: 20%, key: {zipf: {n: "{contacts}", s: 1.2}}}
    timeout: 3s
    retry: &again {retries: 30, base: 200ms, cap: 2s}   # a message keeps its id
    holds: {shown: {kind: members}}
    on:
      photo:
        - {call: media.pictures.put, key: value + 10G, bytes: 200kB, timeout: 3s, retry: *again}
        - {call: edge.names.send_photo, timeout: 3s, retry: *again}
      wake:
        - {call: edge.names.inbox, as: ids, timeout: 3s, retry: *again}
        - {call: shown.contains, keys: ids, as: known}
        - for_each_of: known.missing
          at_once: 10
          steps:
            - {call: edge.names.text, key: item, as: has_photo, timeout: 3s, retry: *again}
            - branch:
                - when: has_photo == 1
                  steps: [{publish: phones.picture, key: item + 10G}]
                - steps: []
        - {call: shown.contains, keys: ids, as: known}  # another wake may have been faster
        - {call: shown.add, keys: known.missing}
        - {return: ok, value: known.missing}            # the screen
      picture: [{call: media.cdn.get, timeout: 3s, retry: *again, not_found: [{fail: unavailable}]}]

  talkers:                                          # lively chats, whose messages can overtake each other
    kind: clients
    users: 10
    access: {p50: 15ms, p99: 60ms}
    arrivals: {each_user: 1s}
    requests: [{call: edge.names.send, as: reply}]
    timeout: 3s
    retry: *again

  screens:
    {kind: checker, promise: once, in_order: true, stale_for: 20s, read_key: user,
     writes: [phones.send, phones.photo, talkers.reply], reads: [phones.wake]}
