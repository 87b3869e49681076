# One key gets all reads. Without its server they go to a provider, whose quota is enough only at a low load.
napkin: 1
name: Flags
regions: {eu: {zones: 3}}
components:
  users: {kind: clients, arrivals: {poisson: 8000/s}, calls: web.quote}
  web:
    kind: service
    replicas: 8
    cores: 4
    readiness: {every: 1s}
    on:
      quote:
        - work: {exponential: 1.5ms}
        - branch: [{share: 5%, steps: [{call: db.write}]}, {share: 95%}]
        - {call: flags.get, key: 1, timeout: 30ms, otherwise: [{call: quota.lookup}]}
  flags: {kind: cache, replicas: 3, hit_ratio: 100%, client: {eject_for: 0s}}
  quota: {kind: limiter, belongs_to: provider, limit: 3000, per: 1s, burst: 3000, to: [vendor.lookup]}
  vendor: {kind: service, belongs_to: provider, on: {lookup: [{wait: 30ms}]}}
  db: {kind: sql, replicas: 3, replication: semi_sync, fail_over_after: 6s}
run: {duration: 60s, warm_up: 5s}
expect: [p99(quote) < 200ms, error_rate(quote) < 1%]
