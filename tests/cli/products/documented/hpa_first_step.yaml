napkin: 1
name: HPA without behavior, one pod is overloaded
about: A step reaches twice the pods, or four.
components:
  users: {kind: clients, arrivals: {constant: 40/s}, calls: web.page}
  web: {kind: service, cores: 1, on: {page: [{work: 50ms}]}}
  hpa: {kind: controller, like: kubernetes_hpa, scrape: 0s,
        watch: utilisation(web), keep: 10%, change: web.replicas, to: 40,
        takes: 0s}
run: {seed: 1, duration: 40s}
expect: ["instances(web, 0s..20s) == 4", "instances(web, 20s..40s) == 8"]
