# yaml-language-server: $schema=../napkin.schema.json
# Three servers share 2,000 rows. The first server is twice as large, so it has weight 2 on the ring. Who finds the
# server of a row?
#
#   client        the web server has the ring in its memory       one message and its reply: 0.5 ms
#   proxy         a proxy has the ring                            two messages: 1 ms
#   coordinator   any server passes the request on to the owner   two messages, or one if it is the owner
#   lookup        the web server asks a directory first           two messages
#
# From 6 s to 8 s, the proxy and the directory are down. A read fails if its server does not have the row.
#
# Source: rule of thumb: route in the client, in a proxy, or in the servers; a larger server gets more virtual nodes.
napkin: 1
name: Routing to shards
about: The client, a proxy or any server can find the shard of a row. Weights give a large server more rows.

params:
  ring: {kind: directory, nodes: 3, weights: [2, 1, 1], place_by: ring, virtual_nodes: 1000}

components:
  loader: {kind: clients, arrivals: {every: 1s}, calls: web.load}
  users:
    kind: clients
    arrivals: {poisson: 1k/s, spikes: [{at: 0s, for: 2s, times: 0}]}
    users: 2k
    requests:
      - {call: web.client, share: 25%}
      - {call: web.proxied, share: 25%}
      - {call: web.coordinator, share: 25%}
      - {call: web.lookup, share: 25%}
  web:
    kind: service
    holds: {ring: "{ring}"}
    on:
      load:
        - for_each: 2k
          at_once: 10
          steps: [{call: ring.place, key: item, as: owner}, {call: servers.write, key: owner, user: item}]
      client: [{call: ring.place, as: owner}, {call: servers.read, key: owner}]
      proxied: [{call: proxy.pass}]
      coordinator: [{call: servers.coordinate, key: {uniform: {low: 0, high: 3}}}]
      lookup: [{call: table.place, as: owner}, {call: servers.read, key: owner}]
  proxy:
    kind: service
    holds: {ring: "{ring}"}
    on: {pass: [{call: ring.place, as: owner}, {call: servers.read, key: owner}]}
  table: "{ring}"
  servers:
    kind: service
    replicas: 3
    balance: by_number                              # the key is the server, and the user is the row
    holds: {ring: "{ring}", rows: {kind: members}}
    on:
      write: [{call: rows.add, key: user}]
      read: [{call: rows.contains, key: user, not_found: [{fail: unavailable}]}]
      coordinate:
        - {call: ring.place, key: user, as: owner}
        - branch:
            - {when: owner == key, steps: [{call: rows.contains, key: user, not_found: [{fail: unavailable}]}]}
            - {steps: [{call: servers.read, key: owner}]}

run: {seed: 1, duration: 10s}

timeline:
  - {at: 1.5s, set: loader.rate_factor, to: 0}
  - {at: 6s, kill: proxy, for: 2s}
  - {at: 6s, kill: table, for: 2s}

expect:                                             # each time includes 0.5 ms to the web server and back
  - error_rate(client) == 0%
  - error_rate(coordinator) == 0%
  - "error_rate(proxied, 2s..6s) == 0%"
  - "error_rate(lookup, 2s..6s) == 0%"
  - "error_rate(proxied, 6.1s..8s) == 100%"
  - "error_rate(lookup, 6.1s..8s) == 100%"
  - mean(client) < 1.1ms
  - mean(coordinator) < 1.4ms
  - mean(proxied) > 1.4ms

claims:
  - {says: a server with twice the virtual nodes has twice the rows, from: "rule of thumb; our number: 2,000 x 2/4",
     measure: "completed(servers[0], 0s..2s)", value: 1k}

fails_without:
  the weights: ['params.ring.weights=[1, 1, 1]']
  the same ring in the proxy: ['components.proxy.holds.ring={kind: directory, nodes: 3, place_by: ring}']

questions:
  - ask: What if the proxy has a ring without the weights?
    answer: It sends some reads to a server that does not have the row. All parties need the same ring.
    runs:
      - set: ['components.proxy.holds.ring={kind: directory, nodes: 3, place_by: ring, virtual_nodes: 1000}']
        shows: {"error_rate(proxied, 2s..6s)": 17.1%}
  - ask: Can each party bound the loads by itself?
    answer: No. The server of a row then depends on the rows before it, so only one directory may decide.
    runs:
      - set: ['params.ring.load_max=100%']
        shows: {error_rate(coordinator): 47.5%}
  - ask: Does a second proxy help?
    answer: Yes. After a refused connection, the web server uses the other one.
    runs:
      - set:
          - components.proxy.replicas=2
          - timeline[1].kill=proxy[0]
        shows: {"error_rate(proxied, 6.1s..8s)": 0%}
