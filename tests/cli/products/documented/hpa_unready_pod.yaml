napkin: 1
name: HPA, one pod is not ready while the load falls
about: >-
  On the way down, Kubernetes leaves unready pods out and goes on. After the window of 5 min, 2 to 4 pods remain.
components:
  users: {kind: clients, arrivals: {constant: 20/s}, calls: web.page, retry: {retries: 2}}
  web: {kind: service, replicas: 20, cores: 1, start_up: 20s, readiness: {every: 5s}, on: {page: [{work: 50ms}]}}
  hpa: {kind: controller, like: kubernetes_hpa, scrape: 0s,
        watch: utilisation(web), keep: 50%, change: web.replicas,
        from: 2, to: 40}
run: {seed: 1, duration: 10min, replications: 5}
timeline:
  - {at: 10s, crash: "web[0]", every: 15s}
expect: [instances(web) <= 6]
