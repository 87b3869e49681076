# An autoscaler ends pods that are busy with long jobs.
napkin: 1
name: Scale-in ends long jobs
components:
  customers: {kind: clients, arrivals: {poisson: 1/min}, calls: requests.publish}
  requests:
    kind: queue
    consumers: [{call: solver.run, workers: 20, in_order: false, timeout: 12h, attempts: 100}]
  solver:
    kind: service
    cores: 1
    grace: 30s
    on:
      run:
        - branch:
            - {share: 95.65%, steps: [{work: 2min}]}
            - {share: 4.35%, steps: [{work: 40min}]}
  hpa: {kind: controller, like: kubernetes_hpa, watch: length(requests), keep: 1, change: solver.replicas, minReplicas: 1, maxReplicas: 20}
run: {duration: 24h}
expect: [duplicated(requests) == 0]
