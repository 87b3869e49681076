napkin: 1
name: No step reads the cache, whose store is not written yet
components:
  users: {kind: clients, arrivals: {poisson: 5/s}, calls: web.get}
  web:
    kind: service
    holds: {near: {kind: cache, behind: {call: rows.read}}}
    on: {get: [{call: near.put}]}
run: {duration: 1s}
