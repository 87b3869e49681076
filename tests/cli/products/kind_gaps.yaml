# Small systems around the component `it`. Later sections override earlier ones.
all:
  run: {seed: 1, duration: 10s, warm_up: 0s}
  users: {kind: clients, users: 100, arrivals: {constant: 20/s}}
  web: {kind: service, replicas: 3, on: {page: [{work: 10us}]}}
systems:
  cache: {users: {calls: it.put}, it: {kind: cache, replicas: 2}}
  key_value: {users: {calls: it.put}, it: {kind: key_value}}
  limiter: {users: {calls: it.page}, it: {kind: limiter, limit: 10, per: 1s, to: [web.page]}}
  mobile_push: {users: {calls: it.notify}, it: {kind: mobile_push}}
  object_store: {users: {calls: it.put}, it: {kind: object_store}}
  push: {users: {calls: it.push}, it: {kind: push_service, replicas: 2, users: 100, connected: 100, deliver: users.deliver}}
  queue: {users: {calls: it.publish}, it: {kind: queue, consumers: [{call: web.page, workers: 4}]}}
  service: {users: {calls: it.get}, it: {kind: service, replicas: 2, on: {get: [{call: web.page}]}}}
  sql: {users: {calls: it.write}, it: {kind: sql}}
# For each file of models/gaps: a run for each condition.
cases:
  balancers:
    rate > 100k/s: {of: limiter, users: {arrivals: {constant: 110k/s}}, run: {duration: 200ms}}
    came_back: {of: limiter, timeline: [{at: 2s, kill: it, for: 1s}]}
  caches:
    added: {of: cache, timeline: [{at: 2s, add: {to: it, replicas: 1}}]}
  client:
    came_back and callee_hung: {of: service, timeline: [{at: 1s, pause: "web[0]"}, {at: 5s, crash: "it[0]"}]}
    came_back and callee_unreachable: {of: service, timeline: [{at: 1s, isolate: "web[0]"}, {at: 5s, crash: "it[0]"}]}
  clients:
    shared_guard: {of: service, users: {users: null, breaker: {}}, timeline: [{at: 2s, kill: it}]}
  instances:
    in_flight > 1000 and with on_demand:
      of: service
      users: {arrivals: {constant: 400/s}, timeout: 10s}
      it: {replicas: 3000, on_demand: {}, on: {get: [{wait: 5s}]}}
  push:
    rate > 100k/s: {of: push, users: {arrivals: {constant: 110k/s}}, run: {duration: 200ms}}
    connections > 1M: {of: push, it: {replicas: 1, users: 1.1M, connected: 1.1M}}
    slow_device and without send_buffer:
      {of: push, users: {users: 1, bytes: 10kB, bandwidth: 1Mbps, calls: web.tell},
       web: {on: {tell: [{for_each: 5, steps: [{call: it.push, bytes: 10kB}]}]}}}
    callee_hung: {of: push, phones: {kind: service, on: {show: [{work: 1ms}]}}, it: {deliver: phones.show},
                  timeline: [{at: 2s, pause: phones}]}
    hung and without through: {of: push, timeline: [{at: 2s, pause: "it[0]"}]}
    rate > 10k/s: {of: mobile_push, users: {arrivals: {constant: 11k/s}}, run: {duration: 1s}}
  queue:
    scaled and unsized and without like: {of: queue, timeline: [{at: 2s, add: {to: it, nodes: 1}}]}
    slow_link and rate > 1k/s: {of: queue, users: {arrivals: {constant: 1100/s}}, timeline: [{at: 2s, slow_link: it, by: 10ms}]}
    slowed and rate > 1k/s: {of: queue, users: {arrivals: {constant: 1100/s}}, timeline: [{at: 2s, slow: it, speed: 50%}]}
    in_flight > 1000: {of: queue, users: {arrivals: {constant: 900/s}}, it: {publish: 10ms}}
    queued > 8GB: {of: queue, users: {bytes: 20MB}, run: {duration: 50s}, timeline: [{at: 0s, kill: web}]}
  services:
    in_flight > 100k and without memory:
      {of: service, users: {arrivals: {constant: 22k/s}, timeout: 1min}, it: {on: {get: [{wait: 20s}]}}}
  sql:
    lost_disk and came_back and unsized and without rows and without tables:
      {of: sql, it: {replicas: 2}, timeline: [{at: 2s, kill: "it.shard[0].node[1]", disk_lost: true, for: 1s}]}
    led_empty and unrestored > 0s:
      {of: sql, it: {rows: 1M}, timeline: [{at: 2s, kill: it, disk_lost: true, for: 1s}]}
    overbooked:
      of: sql
      users: {calls: web.page}
      web: {replicas: 1, on: {page: [{call: it.read}]}}
      it: {max_connections: 16, client: {like: hikaricp}}
      timeline: [{at: 2s, add: {to: web, replicas: 2}}]
  storage:
    rate > 3500/s and without like: {of: object_store, users: {arrivals: {constant: 4k/s}}, run: {duration: 1s}}
