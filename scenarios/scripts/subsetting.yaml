# yaml-language-server: $schema=../napkin.schema.json
# A Lua script lets each of 20 balancers use only 4 of 40 servers. Each server gets exactly two balancers, so all are
# about 30% busy. With random subsets, some servers would get five balancers and others none.
napkin: 1
name: A subset of the servers for each caller
about: Deterministic subsetting in Lua spreads the load evenly over few connections.

components:
  users: {kind: clients, arrivals: {poisson: 1200/s}, calls: front.page}
  front:
    kind: balancer
    replicas: 20
    to: [web.page]
    balance: {script: subsetting.lua, with: {size: 4}}
  web: {kind: service, replicas: 40, cores: 1, on: {page: [{work: {constant: 10ms}}]}}

run: {seed: 1, duration: 10s, warm_up: 1s}

expect:
  - utilisation(web) < 40%     # of the busiest server
  - p99(page) < 30ms

fails_without:
  subsets that cover all servers: [components.front.balance.with.size=1]
