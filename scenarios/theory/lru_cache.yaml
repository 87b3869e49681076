# yaml-language-server: $schema=../napkin.schema.json
# A cache for a thousand of ten thousand objects. The popularity of the k-th object is proportional
# to 1/k.
#   hit ratio by Che's approximation  67.56%
# Source: H. Che, Y. Tung, Z. Wang, IEEE JSAC 20(7), 2002; C. Fricker, P. Robert, J. Roberts, 2012, on why
# it is so good.
napkin: 1
name: LRU cache
about: Hit ratio of a cache for a tenth of the objects.

regions: {here: {same_zone: {latency: 1ns}}}

components:
  users:
    kind: clients
    population: 1
    think_time: 10us
    key: {zipf: {n: 10k, s: 1}}
    calls: cache.get
  cache:
    kind: cache
    warm: empty
    capacity: 1000
    get: 0ns
    put: 0ns
    behind: {call: store.get}
  store: {kind: station, servers: 1M, service: 0ns, classes: {get: {}}}

run: {seed: 1, duration: 5s, warm_up: 1s}

claims:
  - {says: two of three requests are hits, from: "Che, Tung, Wang 2002",
     measure: hit_ratio(cache), value: 67.56018%, within: 1%}
