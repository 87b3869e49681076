sampling: 100%
latency_limit: 100ms
components:
  api: {cpu_seconds: 9.393, replicas: 1, pools: {postgresql: 10}}
  redis: {cpu_seconds: 0.23}
  postgresql: {cpu_seconds: 0.446, cores: 1}
