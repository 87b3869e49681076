# yaml-language-server: $schema=../napkin.schema.json
napkin: 1
name: Kubernetes HPA and a short dip
about: >-
  After six steady minutes, the load dips for 30 s. The autoscaler keeps the highest recommendation
  of the last 5 min, so it removes no pod, and no request fails.
components:
  users: {kind: clients, arrivals: {poisson: 60/s}, calls: web.page, timeout: 2s}
  web: {kind: service, replicas: 10, balance: round_robin, cores: 1, queue: 10, on: {page: [{work: 100ms}]}}
  pods:
    kind: controller
    like: kubernetes_hpa
    scrape: 0s            # the metrics are up to date
    watch: utilisation(web)
    keep: 60%
    change: web.replicas
    from: 2
    to: 40
run: {seed: 1, duration: 10min}
timeline:
  - {at: 360s, set: users.rate_factor, to: 0.2}
  - {at: 390s, set: users.rate_factor, to: 1}
expect:
  - failed(page) == 0
  - instances(web, 0s..400s) >= 10
