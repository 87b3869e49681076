# yaml-language-server: $schema=../napkin.schema.json
napkin: 1
name: Kubernetes HPA and a backlog
about: >-
  A backlog of jobs asks for 100 pods. In 15 s, an autoscaler with the section behavior at most doubles the pods
  or adds four.
components:
  users: {kind: clients, arrivals: {poisson: 80/s}, calls: jobs.publish}
  jobs:
    kind: queue
    consumers: [{call: workers.handle, workers: 100, in_order: false, timeout: 10min}]
  workers: {kind: service, replicas: 2, cores: 1, on: {handle: [{work: 1s}]}}
  pods:
    kind: controller
    like: kubernetes_hpa
    scrape: 0s            # the metrics are up to date
    watch: length(jobs)
    keep: 10
    change: workers.replicas
    from: 2
    to: 100
    takes: 0s
    scale_up: {}          # behavior, with its default policies
run: {seed: 1, duration: 40s}
expect:
  - instances(workers, 0s..20s) == 6
  - instances(workers, 20s..40s) == 12
  - length(jobs) > 1k     # enough to ask for 100 pods
