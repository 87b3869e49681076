napkin: 1
name: Catalog
components:
  users:
    kind: clients
    arrivals: {poisson: 300/s}
    key: {zipf: {n: 10k, s: 1}}  # a few of 10,000 items get most requests
    calls: web.view
  web:
    kind: service
    replicas: 2
    cores: 2
    on:
      view:
        - work: {exponential: 3ms}
        - call: cache.get
          not_found: [{call: db.read, as: row}, {call: cache.put, value: row}]
  cache: {kind: cache, capacity: 2k, warm: settled}
  db: {kind: sql, cores: 2, read: {exponential: 4ms}}
timeline:
  - {at: 20s, kill: "web[0]", for: 20s}
run: {seed: 1, duration: 60s, warm_up: 2s}
expect: [p99(view) < 60ms, error_rate(view) < 0.1%]
