# Four tiers are too small at once, and there is no objective.
napkin: 1
name: My design
components:
  clients: {kind: clients, arrivals: {poisson: 5000/s}, users: 2k, key: {zipf: {n: 200k, s: 0.8}}, calls: service.handle}
  service:
    kind: service
    on:
      handle:
        - {work: 1ms}
        - {call: sql.read}
        - {call: queue.publish}
        - {call: sql.write}
  push_service: {kind: push_service, users: 2k, connected: 2k, deliver: clients.deliver}
  queue: {kind: queue, partitions: 16, consumers: [{call: service_2.handle, group: {}}]}
  sql: {kind: sql, shards: 2}
  service_2:
    kind: service
    on:
      handle:
        - {work: 1ms}
        - {call: push_service.push}
run: {seed: 1, duration: 20s, warm_up: 2s}
