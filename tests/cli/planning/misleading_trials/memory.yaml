# Open requests need memory, so a pause or a burst kills a server, and the others then die of its load.
napkin: 1
name: Thumbnails
components:
  users: {kind: clients, arrivals: {poisson: 600/s}, calls: img.resize, timeout: 5s}
  img:
    kind: service
    replicas: 3
    cores: 4
    start_up: 20s
    readiness: {every: 2s}
    warm_up: {for: 30s, speed: 30%}
    memory: {limit: 2GB, base: 500MB, per_request: 10MB}
    gc: {per_request: 1MB, every: 150GB, pause: 350ms}
    on: {resize: [{work: {exponential: 6ms}}]}
run: {duration: 60s, warm_up: 5s}
expect: [p99(resize) < 150ms, error_rate(resize) < 0.1%]
