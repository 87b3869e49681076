# A scan evicts the popular rows of a cache.
napkin: 1
name: A scan pollutes the cache
components:
  users: {kind: clients, arrivals: {poisson: 1k/s}, key: {zipf: {n: 6k, s: 0.99}}, requests: [{call: rows.get, as: hot}]}
  scanner: {kind: clients, arrivals: {constant: 2k/s}, new_keys: 100%, requests: [{call: rows.get, as: scan}]}
  rows: {kind: cache, capacity: 2500, policy: lru, warm: settled, behind: {call: disk.read}}
  disk: {kind: sql, cores: 16, read: {exponential: 4ms}}
run: {duration: 30s, warm_up: 10s}
expect: [p70(hot) < 1ms]
