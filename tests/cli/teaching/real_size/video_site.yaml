# Changes to scenarios/questions/video_site/real.yaml.
- about: The textbook's design, with a queue between all stages, and a cache in front of the metadata
  round: all
  verdict: met
  change:
    components:
      api:
        holds: null
        on:
          upload: [{call: videos.write, value: 0}, {call: uploads.publish}]
          watch:
            - {call: recent.get, as: state, not_found: [{return: not_found}]}
            - branch: [{when: state == 1, steps: []}, {steps: [{return: not_found}]}]
      uploads: {consumers: [{call: workers.split, workers: 20, in_order: false, attempts: 4000}]}
      parts:
        {kind: queue, brokers: 3, replicas: 3, cores: 1,
         consumers: [{call: workers.transcode, workers: 600, in_order: false, timeout: 3s, retry_delay: 500ms, attempts: 8000}]}
      finished:
        {kind: queue, brokers: 3, replicas: 3, cores: 1, consumers: [{call: workers.complete, workers: 20, in_order: false, attempts: 4000}]}
      workers:
        on:
          process: null
          split: [{for_each: 10, at_once: 10, steps: [{call: parts.publish, value: item}]}]
          transcode:
            - {call: encoder.encode, timeout: 2s, on: {conflict: [{return: ok}]}}
            - {call: progress.add}
            - {call: progress.newest, as: done}
            - branch: [{when: done.count == 10, steps: [{call: finished.publish}]}, {steps: []}]
          complete: [{call: cdn.release}, {call: videos.write, value: 1}, {call: recent.delete}]
      progress: {kind: lists, replicas: 2, replication: semi_sync, cores: 1}
      recent:
        {kind: cache, like: redis, replicas: 3, copies: 3, memory: 3GB, ttl: 2s, behind: {call: videos.read},
         client: {check: {every: 1s, failures: 2}}}
- about: The design of the worked interview, whose workers take the tasks of a graph from a scheduler
  round: all
  verdict: met
  change:
    components:
      uploads: {consumers: [{call: jobs.submit, workers: 20, in_order: false, attempts: 4000}]}
      jobs:
        kind: tasks
        replicas: 2
        replication: semi_sync
        cores: 2
        timeout: 2s
        attempts: 1000
        stages:                                     # the number of a stage is its part
          {p0: &part {takes: 1s}, p1: *part, p2: *part, p3: *part, p4: *part, p5: *part, p6: *part, p7: *part, p8: *part, p9: *part,
           join: {takes: 100ms, after: [p0, p1, p2, p3, p4, p5, p6, p7, p8, p9]}}
      workers:
        on:
          process: null
          tick:
            - {call: jobs.take, as: video, not_found: [{return: ok}]}
            - branch:
                - when: video.version < 10
                  steps:
                    - call: encoder.encode
                      key: video
                      value: video.version
                      timeout: 1500ms
                      retry: {retries: 2}
                      on: {conflict: [{call: jobs.cancel, key: video}, {return: ok}]}
                - steps: [{call: cdn.release, key: video}, {call: videos.write, key: video}]
            - {call: jobs.finish}
- about: The author waits for the encoder
  round: day
  verdict: missed
  says: upload
  hint: longer than an author may wait
  search: false
  change: {components: {uploads: null, api: {on: {upload: [{call: workers.process, timeout: 5s}]}}}}
- about: The parts are encoded one after the other
  round: answers
  verdict: missed
  says: not on the CDN in time
  hint: encoded at once
  search: false
  change:
    components:
      uploads: {consumers: [{call: workers.process, workers: 500, in_order: false, timeout: 20s, attempts: 4000}]}
      workers:
        on:
          process:
            - {for_each: 10, steps: [&encode {call: encoder.encode, value: item, timeout: 3s, retry: {retries: 4}, on: {conflict: [{return: conflict}]}}]}
            - &release {call: cdn.release}
            - &record {call: videos.write}
- about: A video is listed before the CDN has it
  round: answers
  verdict: missed
  says: not whole on the CDN
  hint: order matters
  search: false
  change: {components: {workers: {on: {process: [*record, &all_parts {for_each: 10, at_once: 10, steps: [*encode]}, *release]}}}}
- about: Nothing is encoded
  round: answers
  verdict: missed
  says: did not get to the CDN
  hint: only after encoder.encode
  search: false
  change: {components: {workers: {on: {process: [*release, *record]}}}}
- about: A cache remembers that a video was not ready
  round: answers
  verdict: missed
  says: could not be watched in time
  hint: not_found
  change: {components: {api: {holds: {ready: {missing_ttl: 1min}}}}}
- about: One failed part repeats the whole video
  round: calls
  verdict: missed
  says: called too often
  hint: only the part that has failed
  search: false
  change:
    components:
      workers: {on: {process: [{for_each: 10, at_once: 10, steps: [{call: encoder.encode, value: item, timeout: 3s}]}, *release, *record]}}
- about: A damaged part is left out
  round: damaged
  verdict: missed
  says: A damaged video was offered
  hint: as if the call had succeeded
  search: false
  change:
    components:
      workers:
        on:
          process:
            - {for_each: 10, at_once: 10, steps: [{call: encoder.encode, value: item, timeout: 3s, retry: {retries: 4}, on: {conflict: []}}]}
            - *release
            - *record
- about: A damaged video is tried again and again
  round: damaged
  verdict: missed
  says: called too often
  hint: not after a conflict
  search: false
  change:
    components:
      workers:
        on:
          process:
            - for_each: 10
              at_once: 10
              steps: [{call: encoder.encode, value: item, timeout: 3s, retry: {retries: 4}, on: {conflict: [{fail: unavailable}]}}]
            - *release
            - *record
- about: Each viewer of the viral video asks the database
  round: hot_key
  verdict: missed
  says: videos
  hint: one shard has this video
  search: false
  change: {components: {api: {holds: null, on: {watch: [{call: videos.read, not_found: [{return: not_found}]}]}}}}
- about: Too few videos are encoded at once
  round: growth
  verdict: missed
  says: uploads
  hint: workers
  change: {components: {uploads: {consumers: [{call: workers.process, workers: 30, in_order: false, timeout: 5s, attempts: 4000}]}}}
- about: A video waits in the memory of a worker
  round: parts
  verdict: missed
  says: lost or late
  hint: memory of a server
  search: false
  change: {components: {uploads: null, api: {on: {upload: [{publish: workers.process}]}}}}
- about: The replica of the metadata lags
  round: parts
  verdict: missed
  says: lost or late
  hint: before a second server has it
  change: {components: {videos: {replication: async}}}
- about: The queue gives a video up while the encoder is away
  round: away
  verdict: missed
  hint: attempts
  change: {components: {uploads: {consumers: [{call: workers.process, workers: 100, in_order: false, timeout: 5s}]}}}
- about: Only a cache knows which videos are ready
  round: years
  verdict: missed
  hint: a store that keeps it
  search: false
  change:
    components:
      videos: null
      listed: {kind: cache, replicas: 3, copies: 3}
      api: {holds: {ready: {behind: {call: listed.get}}}}
      workers: {on: {process: [*all_parts, *release, {call: listed.put}]}}
- {about: Twice the servers, round: budget, verdict: missed, hint: api, change: {components: {api: {replicas: 28}}}}
- {about: The reference repeats a stuck part in time, round: stuck_parts, verdict: met}
- about: A worker waits for a stuck part
  round: stuck_parts
  verdict: missed
  says: in time
  hint: slowest part
  search: false
  change:
    components:
      uploads: {consumers: [{call: workers.process, workers: 100, in_order: false, timeout: 1min, attempts: 4000}]}
      workers:
        on:
          process:
            - {for_each: 10, at_once: 10, steps: [{call: encoder.encode, value: item, timeout: 30s, retry: {retries: 4}}]}
            - *release
            - *record
