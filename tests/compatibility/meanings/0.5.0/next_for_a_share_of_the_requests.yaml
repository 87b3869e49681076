# next of tickets: "returns a new id, or the first id of a new range".
# range: "ids that a caller gets at once, and then gives out itself".
# These steps also fit the meaning of one id for each call, so they get the upgrade step.
# warns: ids.next returns one id.* step: 10 and no range
napkin: 1
name: Every tenth request fetches a range
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: api.get}
  api:
    kind: service
    on:
      get:
        - branch: [{share: 10%, steps: [{call: ids.next}]}, {share: 90%, steps: []}]
  ids: {kind: tickets, range: 10}
run: {duration: 10s}
expect: [failed(get) == 0]
