sampling: 100%
latency_limit: 100ms
components:
  web: {cpu_seconds: 0.2, threads: 8, cores: 2, replicas: 3}
  rows: {unlimited: true}
