# Five tiers are too small, among them a pool and a limiter.
napkin: 1
name: Limiter among tiers
components:
  users: {kind: clients, arrivals: {poisson: 150/s}, calls: web.buy}
  web: {kind: service, cores: 1, on: {buy: [{work: 9ms}, {call: api.do, connections: {max: 2}}]}}
  api: {kind: service, cores: 1, on: {do: [{work: 8ms}, {wait: 20ms}, {call: gate.write}]}}
  gate: {kind: limiter, limit: 100, per: 1s, burst: 10, to: [db.write]}
  db: {kind: sql, cores: 1, write: 10ms}
run: {duration: 20s}
expect: ["error_rate(buy) < 1%", "p99(buy) < 200ms"]
