# yaml-language-server: $schema=../napkin.schema.json
# Users upload photos, and workers make smaller copies. The number of workers follows the length of
# the queue: one for each 50 photos that wait.
napkin: 1
name: Workers that follow a queue
about: A burst of uploads is worked off by workers that a controller adds and removes.

components:
  users:
    kind: clients
    arrivals: {poisson: 20/s, spikes: [{at: 60s, for: 60s, times: 10}]}
    calls: web.upload
  web:
    kind: service
    replicas: 2
    on: {upload: [{work: {exponential: 5ms}}, {call: photos.publish}]}
  photos:
    kind: queue
    partitions: 64
    consumers: [{call: workers.resize, workers: 64, timeout: 1min}]
  workers: {kind: service, replicas: 2, cores: 2, on: {resize: [{work: {p50: 100ms, p99: 400ms}}]}}
  fleet:
    kind: controller
    every: 10s
    watch: length(photos)
    keep: 50                    # photos for each worker
    change: workers.replicas
    from: 2
    to: 20
    takes: 20s
    cool_down: 60s

run: {seed: 1, duration: 6min, warm_up: 30s}

expect:
  - p99(upload) < 100ms         # users do not wait for the workers
  - lag(photos) < 3min
  - length(photos, end) < 100
  - lost(photos) == 0
  - instances(workers) < 5        # at the end

fails_without:
  more workers: [components.fleet.to=2]
  the queue: ['components.web.on.upload[1].call=workers.resize']

questions:
  - ask: What if there are always two workers?
    answer: The queue is still long five minutes after the burst.
    runs:
      - set: [components.fleet.to=2]
        shows: {lag(photos): 260s, "length(photos, end)": 6.7k}
  - ask: What if a worker needs two minutes to start?
    answer: It comes too late for most photos.
    runs:
      - set: [components.fleet.takes=2min]
        shows: {lag(photos): 118s}
  - ask: What if one worker may have 500 photos?
    answer: Fewer workers, and nobody waits for the copies.
    runs:
      - set: [components.fleet.keep=500]
        shows: {lag(photos): 45.4s}
