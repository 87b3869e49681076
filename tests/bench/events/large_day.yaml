napkin: 1
name: An autoscaled day at up to 10,000 requests a second
components:
  users: {kind: clients, arrivals: {daily: {peak: 10k/s}}, calls: front.view, timeout: 5s}
  front: {kind: balancer, like: envoy, to: [web.view]}
  web: {kind: service, replicas: 20, cores: 2, on: {view: [{work: {p50: 5ms, p99: 20ms}}]}}
  hpa: {kind: controller, like: kubernetes_hpa, watch: utilisation(web), keep: 60%, change: web.replicas, from: 4, to: 100}
run: {duration: 24h}
expect: [p50(view) < 20ms, p99(view) < 100ms, error_rate(view) < 0.1%, utilisation(web) < 80%]
