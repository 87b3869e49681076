# The scenario of the stored plans. One web server carries 100 requests a second, so no answer depends on exact numbers.
napkin: 1
name: A growing shop
params: {load: 40/s}
regions: {eu: {zones: 2}}
components:
  users: {kind: clients, arrivals: {poisson: "{load}"}, calls: web.buy}
  web: {kind: service, replicas: 2, cores: 1, on: {buy: [{work: 10ms}, {call: rows.write}, {respond: ok, bytes: 10kB}]}}
  rows: {kind: sql, cores: 1, write: 1ms}
run: {seed: 1, duration: 10s, warm_up: 1s}
expect: [p90(buy) < 300ms]
planning:
  start: 2027-01
  months: 4
  growth: {per_year: 700% (600% to 800%)}
  reserve: 50%
  vary: [web.replicas=1..2]
  data: {rows: {size: 50GB, adds: 10GB, room: 200GB}}
  expect: [availability(buy) > 90%]
