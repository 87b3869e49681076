# yaml-language-server: $schema=../napkin.schema.json
napkin: 1
name: Example of clients
about: An open loop, and a closed loop of fifty users who wait for each reply.
components:
  visitors:                         # open loop: independent of replies
    kind: clients
    arrivals: {poisson: 200/s}
    requests: [{call: shop.view, share: 90%}, {call: shop.buy, share: 10%}]
  clerks:                           # closed loop: request, reply, pause
    {kind: clients, population: 50, think_time: {exponential: 2s},
     requests: [{call: shop.view, as: clerk_view}]}
  shop: {kind: service, on: {view: [{work: {exponential: 3ms}}],
                             buy: [{work: {exponential: 8ms}}]}}
run: {seed: 1, duration: 10s}
expect: [p99(view) < 60ms, error_rate(clerk_view) == 0%]
