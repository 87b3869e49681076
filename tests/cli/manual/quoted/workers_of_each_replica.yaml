# napkin help queue, workers_each: "messages in progress at once on each replica of a service, so that their number follows its size".
# A job takes 500 ms, and jobs always wait. So 2 replicas with 3 workers each finish 12 a second, and 4 replicas finish 24.
napkin: 1
name: Workers follow the replicas
components:
  users: {kind: clients, arrivals: {constant: 1/s}, calls: jobs.publish}
  jobs: {kind: queue, consumers: [{call: workers.handle, workers_each: 3, in_order: false, timeout: 5s}]}
  workers: {kind: service, replicas: 2, on: {handle: [{wait: 500ms}]}}
run: {duration: 30s}
timeline:
  - {at: 1s, set: users.rate, to: 30/s}
  - {at: 8s, add: {to: workers, replicas: 2}}
  - {at: 15s, set: users.rate, to: 1/s}
expect:
  - completed(workers, 3s..8s) >= 54
  - completed(workers, 3s..8s) <= 66
  - completed(workers, 10s..15s) >= 108
  - completed(workers, 10s..15s) <= 132
