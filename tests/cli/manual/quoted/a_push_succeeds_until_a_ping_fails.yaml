# napkin help push_service, ping: "until a ping fails, a push to a device without a network succeeds, and is lost".
# ping.timeout: "the server closes a connection whose ping has no answer for this time".
# docs/models/push.md: "A push to an offline user returns `not_found`."
# The network fails at 5 s. The next ping leaves within 4 s, so each connection is closed between 15 s and 19 s.
napkin: 1
name: Dead connections
components:
  writers: {kind: clients, users: 10, arrivals: {constant: 10/s}, calls: chat.send}
  chat: {kind: service, on: {send: [{call: sockets.push, not_found: [{call: inbox.add}]}]}}
  inbox: {kind: service, on: {add: [{work: 1ms}]}}
  sockets:
    kind: push_service
    users: 10
    connected: 10
    deliver: phones.deliver
    ping: {every: 4s, timeout: 10s}
    client: {check: {every: 1s, timeout: 500ms, failures: 2}}
  phones: {kind: clients, users: 10, on: {deliver: [{return: ok}]}}
run: {duration: 30s}
timeline:
  - {at: 5s, partition: [phones, sockets], for: 22s}
expect:
  - completed(inbox, 0s..14s) == 0
  - failed(send, 0s..14s) == 0
  - completed(inbox, 20s..25s) >= 49
  - completed(inbox, 20s..25s) <= 51
