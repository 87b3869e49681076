napkin: 1
name: SQS, a busy worker dies, and later a zone
about: No publisher fails. The messages of the worker return 30 s after their receipt.
regions: {east: {zones: 3}}
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: jobs.publish}
  jobs: {kind: queue, like: sqs, consumers: [{call: worker.handle, workers: 30}]}
  worker: {kind: service, replicas: 3, on: {handle: [{wait: 1s}]}}
run: {seed: 1, duration: 60s}
timeline: [{at: 10s, kill: "worker[1]"}, {at: 45s, kill: "east.zone[0]", power_fails: false}]
expect: [failed(publish) == 0, lost(jobs) == 0, lag(jobs) > 29s, lag(jobs) < 33s]
