sampling: 100%
latency_limit: 100ms
machines: {core: 1}
components:
  api: {cpu_seconds: 3.415, replicas: 1, machine: core, pools: {postgresql: 4}}
  postgresql: {cpu_seconds: 1.383, machine: core}
