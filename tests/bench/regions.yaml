# Two busy regions that share no component. One request in a hundred needs the other region.
napkin: 1
name: Two busy regions
regions: {east: {}, west: {}}
links:
  - {between: [east, west], latency: 35ms}
components:
  east_users:
    kind: clients
    region: east
    arrivals: {poisson: 20k/s}
    requests: [{call: east_api.local, share: 99%}, {call: west_api.local, share: 1%, as: remote}]
  west_users:
    kind: clients
    region: west
    arrivals: {poisson: 20k/s}
    requests: [{call: west_api.local, share: 99%}, {call: east_api.local, share: 1%, as: remote}]
  east_api:
    kind: service
    region: east
    replicas: 20
    on: {local: [{work: {exponential: 2ms}}, {call: east_rows.read}]}
  west_api:
    kind: service
    region: west
    replicas: 20
    on: {local: [{work: {exponential: 2ms}}, {call: west_rows.read}]}
  east_rows: {kind: sql, region: east, cores: 60}
  west_rows: {kind: sql, region: west, cores: 60}
run: {seed: 1, duration: 20s, trace: false}
