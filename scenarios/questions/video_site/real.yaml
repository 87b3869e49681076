# yaml-language-server: $schema=../../napkin.schema.json
napkin: 1
answers: video_site
name: Reference design

entry: {upload: front, watch: front, tick: workers}
components:
  front:
    kind: balancer
    replicas: 3
    cores: 1
    client: {check: {every: 1s, failures: 2}}       # the servers of a dead zone refuse nothing, so callers check them
    to: [api.upload, api.watch]
  api:                                              # the viral video keeps 41 cores busy
    kind: service
    replicas: 14
    client: {check: {every: 1s, failures: 2}}
    holds:                                          # a video that is ready stays ready
      ready: {kind: cache, behind: {call: videos.read}}
    on:
      upload: [{call: uploads.publish}]
      watch: [{call: ready.get, not_found: [{return: not_found}]}]
  # The author does not wait for the encoder. The attempts outlast a long outage.
  uploads:
    kind: queue
    brokers: 3
    replicas: 3
    cores: 1
    consumers: [{call: workers.process, workers: 100, in_order: false, timeout: 5s, attempts: 4000}]
  workers:
    kind: service
    replicas: 2
    cores: 1
    client: {check: {every: 1s, failures: 2}}
    on:
      process:
        - for_each: 10
          at_once: 10
          steps:                                    # a failure repeats one part, and a damaged part ends the video
            - {call: encoder.encode, value: item, timeout: 2s, retry: {retries: 4}, on: {conflict: [{return: conflict}]}}
        - {call: cdn.release, retry: {retries: 2}}
        - {call: videos.write, retry: {retries: 2}}
      tick: [{return: ok}]
  # A video has a row only when it can be played.
  videos: {kind: sql, replicas: 2, replication: semi_sync, cores: 2}
