# yaml-language-server: $schema=../../napkin.schema.json
# Sessions move into a store that all web servers ask. Now any server can answer any user, and servers
# can be added and removed at any time: there are eight. ../sessions.yaml shows who is logged out when
# one dies.
napkin: 1
extends: 06_cdn.yaml
name: Stateless web tier
about: Sessions are in a shared store, so that web servers can come and go.

params: {load: 2k/s}

components:
  front: {balance: least_connections}
  web:
    replicas: 8
    on:
      page: [{call: sessions.get, key: user}, {work: {exponential: 4ms}}, {call: cache.get}]
      post:
        - {call: sessions.get, key: user}
        - {work: {exponential: 4ms}}
        - {work: 40ms}
        - {call: rows.write}
  sessions: {kind: key_value}             # three copies of each session

claims:
  - {says: any server can answer any user, from: "our estimate: an eighth of 40% and of some images",
     measure: "arrival_rate(web[0])", value: 120/s, within: 10%}

fails_without:
  further web servers: [components.web.replicas=4]

questions:
  - ask: Why is this rung needed?
    answer: At 2,000/s, four web servers are too slow.
    runs:
      - of: 06_cdn.yaml
        set: [params.load=2k/s]
        shows: {p99(page): 373ms}
      - set: [params.load=2k/s]
        shows: {p99(page): 104ms}
