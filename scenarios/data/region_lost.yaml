# yaml-language-server: $schema=../napkin.schema.json
# Two data centres, 35 ms apart. Each user has a home region, where all of its writes go. The other region has a copy.
# What happens if the eastern one is lost for good?
#
#   user -> name server -> the site at home -> profiles    one store with two copies in each region; a write waits for
#                                                          those at home, and the store sends it to the others
#                                           -> orders      a database of its own in each region; a queue carries each
#                                                          order to the other one
#
# Estimate: the name server needs 6 s to notice, and the resolvers ask again after 15 s on average: 100/s x (6 s + 15 s)
# = 2,100 requests of eastern users fail. Then all of them are in the west, which has twice the load.
#
# The store sends each change to the other region at once, so only what is on the wire could get lost. The queue keeps an
# order until the other region has it, 70 ms later: 100/s x 70 ms = 7 orders are lost with it.
#
# Two data centres in one city can do without that, see same_city.yaml.
#
# Source: rule of thumb: write only locally, replicate by database or by queue.
napkin: 1
name: A lost region
about: The users of a lost region move to the other one, which lacks only the writes of the last moment.

params: {ttl: 30s, distance: 35ms}

regions: {east: {zones: 2}, west: {zones: 2}}
links: [{between: [east, west], latency: "{distance}"}]

components:
  users:
    kind: clients
    regions: [east, west]
    arrivals: {poisson: 100/s}
    calls: names.buy
    users: 100k
  names:
    kind: dns
    regions: [east, west]
    to: [east_site.buy, west_site.buy]
    ttl: "{ttl}"
    check: {every: 2s}
  east_site:
    kind: service
    region: east
    replicas: 2
    cores: 1
    on: {buy: [{work: {exponential: 5ms}}, {call: profiles.put}, {call: east_orders.write}, {call: to_west.publish}]}
  west_site:
    kind: service
    region: west
    replicas: 2
    cores: 1
    on: {buy: [{work: {exponential: 5ms}}, {call: profiles.put}, {call: west_orders.write}, {call: to_east.publish}]}

  profiles:
    kind: key_value
    regions: {east: 2, west: 2}
    copies: {east: 2, west: 2}
    rows: 100k
    r: local
    w: local
  east_orders: {kind: sql, region: east}
  west_orders: {kind: sql, region: west}
  to_west: {kind: queue, region: east, consumers: [{call: west_orders.write, workers: 100, in_order: false}]}
  to_east: {kind: queue, region: west, consumers: [{call: east_orders.write, workers: 100, in_order: false}]}

run: {seed: 1, duration: 180s}

timeline:
  - {at: 60s, kill: east_site}
  - {at: 60s, kill: "profiles[0]", disk_lost: true}
  - {at: 60s, kill: "profiles[2]", disk_lost: true}
  - {at: 60s, kill: east_orders, disk_lost: true}
  - {at: 60s, kill: to_west, disk_lost: true}

expect:
  - error_rate(buy, 0s..60s) == 0%
  - error_rate(buy, 100s..180s) == 0%
  - lost(to_west) < 20                              # 100/s x 70 ms = 7

claims:
  - {says: a write does not wait for the other region, from: "rule of thumb; our limit: one way",
     measure: "mean(profiles.put, 0s..60s)", is: at_most, value: 35ms}
  - {says: 2100 requests fail until all users have moved, from: 100/s x (6 s + 15 s),
     measure: failed(buy), value: 2100, within: 15%}
  - {says: the other region has twice the load, from: two homes in one,
     measure: "utilisation(west_site, 100s..180s)", value: 50%, within: 10%}
  - {says: the store has sent all changes, from: it does not wait to do so, measure: lost(profiles), value: 0}

fails_without:
  the health checks of the name server: [components.names.check.every=1h]
  local writes: [components.profiles.w=3]

questions:
  - ask: How to move the users sooner?
    answer: Resolvers that ask every 5 s need half of that on average, instead of 15 s.
    runs:
      - set: [params.ttl=5s]
        shows: {failed(buy): 734}
  - ask: Does it help to try again?
    answer: 'No: the resolver still knows only the address of the lost region.'
    runs:
      - set: [components.users.retry.retries=1]
        shows: {failed(buy): 1.93k}
  - ask: What if the regions are 100 ms apart?
    answer: The queue keeps each order longer, so it loses more of them.
    runs:
      - set: [params.distance=100ms]
        shows: {lost(to_west): 20.6}
