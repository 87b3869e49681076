# napkin help push_service, hear: "CPU time of each server for a broadcast, even if none of its users is concerned".
# docs/models/push.md: "To cause only this load, without delivering anything, call the push service's operation `broadcast`."
# Ten broadcasts a second take 20 ms each, so every server is 20% busy, whatever their number.
napkin: 1
name: Servers do not share a broadcast
components:
  writers: {kind: clients, users: 10, arrivals: {constant: 10/s}, calls: chat.say}
  chat: {kind: service, on: {say: [{call: sockets.broadcast}]}}
  sockets: {kind: push_service, replicas: 4, cores: 1, hear: 20ms, users: 10, connected: 10, deliver: phones.deliver}
  phones: {kind: clients, users: 10, on: {deliver: [{return: ok}]}}
run: {duration: 10s}
expect:
  - "utilisation(sockets[0]) >= 19%"
  - "utilisation(sockets[3]) >= 19%"
  - utilisation(sockets) <= 21%
