# yaml-language-server: $schema=../napkin.schema.json
# A video is uploaded once and watched on phones and televisions. How long until it can be watched?
#
#   author -> api                   a pre-signed URL, which is valid for this video and for a minute
#          -> door -> raw           the original, 300 MB, in 20 groups of pictures (GOP); not through the API
#          -> api -> uploads        a queue, so that no upload waits for the encoders
#   uploads -> jobs <- workers      inspect, then 20 parts, sound and pictures at the same time, then join
#                              -> finished       a queue, whose consumer updates the metadata
#
# Estimate: 5M users a day, one in ten uploads a video: 5.8 videos a second, 150 TB a day. Each needs 100 s of CPU
# time, so 580 cores are busy.
#
# Size: `scale` multiplies the videos and the workers. The file has a video each 20 s and 8 workers, so 116 is the
# load of 5M users.
#
# The tasks of a video form a graph: inspect 5 s; 20 parts of 4 s, sound 10 s, pictures 2 s; join 3 s.
# No schedule is shorter than the longest path, 5 + 10 + 3 = 18 s, or than all work on all workers,
# 100 s / 8 = 12.5 s. Any schedule that leaves no worker idle needs at most 2 - 1/8 times as long: 33.8 s.
#
# Source: rule of thumb; R. L. Graham, "Bounds on multiprocessing timing anomalies", 1969.
napkin: 1
name: Video encoding
about: Parts of a video are encoded at the same time. One part of the system after the other dies.

params:
  scale: 1
  parts: 20
  part: 4s
  retry: {retries: 20, cap: 1s}

workload:
  daily_users: 5M
  upload: {per_user_per_day: 0.1, stored: 300MB}

components:
  authors:
    kind: clients
    arrivals: {every: "{20s / scale}"}
    users: 1G                                               # the user names the video
    calls: authors.upload
    timeout: 1min
    on:
      upload:
        - {call: api.sign, as: url, retry: "{retry}"}
        - for_each: "{parts}"                               # a failure repeats one part, not the whole video
          at_once: 4
          steps: [{call: door.put, user: item, value: url, bytes: "{300MB / parts}", timeout: 5s, retry: "{retry}"}]
        - {call: api.uploaded, timeout: 5s, retry: "{retry}"}
  beginner:                                                 # reports a video whose parts are missing
    {kind: clients, arrivals: {every: 150s}, requests: [{call: api.uploaded, as: damaged}], retry: "{retry}"}
  strangers: {kind: clients, arrivals: {every: 30s}, requests: [{call: door.put, as: forged}]}
  viewers: {kind: clients, arrivals: {poisson: 10/s}, calls: api.describe, key: {zipf: {n: 100k, s: 1}}, retry: {retries: 3}}

  api:
    kind: service
    replicas: 2
    on:
      sign: [{return: ok, value: key + (now + 1min) / 1s}]  # stands for a signature of the video and the time
      uploaded: [{call: uploads.publish}]
      describe:
        - call: recent.get
          not_found: [{call: metadata.read}, {publish: recent.put}]
          otherwise: [{call: metadata.read}]
      finish: [{call: metadata.write}, {call: recent.delete}, {call: watchable.add}]
  door:
    kind: service
    replicas: 2
    on:
      put:
        - {set: {left: (value - key) * 1s - now}}
        - branch: [{when: left < 0s or left > 1min, steps: [{fail: rate_limited}]}, {steps: []}]
        - {call: raw.put, key: key * 100 + user, bytes: bytes}
  raw: {kind: key_value, nodes: 3, rows: 0}
  metadata: {kind: sql, replicas: 3, replication: semi_sync, read_from: replicas, fail_over_after: 3s}
  recent: {kind: cache, warm: empty, replicas: 2, copies: 2}

  uploads: {kind: queue, brokers: 3, replicas: 3, consumers: [{call: jobs.submit, attempts: 20}]}
  finished: {kind: queue, brokers: 3, replicas: 3, consumers: [{call: api.finish, attempts: 20}]}
  jobs:
    kind: tasks
    replicas: 2
    replication: semi_sync
    fail_over_after: 3s
    timeout: 25s
    stages:
      inspect: {takes: 5s}
      parts: {takes: "{part}", count: "{parts}", after: [inspect]}
      sound: {takes: 10s, after: [inspect]}
      pictures: {takes: 2s, after: [inspect]}
      join: {takes: 3s, after: [parts, sound, pictures]}
  threads: {kind: clients, population: "{8 * scale}", users: 1G, calls: workers.next, timeout: 1min}    # the user names a worker
  workers:
    kind: service
    replicas: "{8 * scale}"
    cores: 1
    balance: least_connections
    on:
      next:
        - {call: jobs.take, as: video, retry: "{retry}", not_found: [{wait: 500ms}, {return: ok}]}
        - branch:
            - when: video.version == 0
              steps:
                - call: raw.get
                  key: "video * 100 + {parts} - 1"
                  retry: "{retry}"
                  not_found: [{call: jobs.cancel, key: video, retry: "{retry}"}, {return: ok}]    # a retry cannot help
                - {work: 5s}
            - {when: video.version == 1, steps: [{work: "{part}"}, {call: encoded.add, key: video}]}
            - {when: video.version == 2, steps: [{work: 10s}]}
            - {when: video.version == 3, steps: [{work: 2s}]}
            - steps:
                - {call: encoded.read, key: video, as: ready}
                - branch: [{when: "ready < {parts}", steps: [{call: with_gaps.add}]}, {steps: []}]
                - {work: 3s}
                - {call: finished.publish, key: video, retry: "{retry}"}
        - {call: jobs.finish, retry: "{retry}"}

  watchable: {kind: members, belongs_to: test}
  encoded: {kind: counters, belongs_to: test}
  with_gaps: {kind: counters, belongs_to: test}

run: {seed: 1, duration: 10min}

timeline:                                                   # who takes over
  - {at: 60.1s, kill: "door[0]", for: 10s}                  # the author sends some parts again, to another server
  - {at: 80s, kill: "api[0]", for: 10s}                     # another server
  - {at: 130s, kill: "workers[3]", for: 60s}                # another worker repeats the task
  - {at: 200.1s, kill: "raw[1]", for: 10s}                  # the other copies
  - {at: 230s, kill: jobs.primary, for: 60s}                # its replica, which knows the running tasks
  - {at: 330s, kill: "uploads[0]", for: 30s}                # a replica of its partitions
  - {at: 380s, kill: "finished[0]", for: 30s}               # a replica, too
  - {at: 420s, kill: metadata.primary, for: 30s}            # a replica
  - {at: 460s, kill: "metadata.node[2]", for: 10s}          # the other replicas answer its readers
  - {at: 480s, kill: "recent[0]", for: 10s}                 # the copy of its objects
  - {at: "{500s + 5s / scale}", set: authors.rate_factor, to: 0}    # after 25 videos

expect:
  - error_rate(upload) == 0%
  - completed(forged) == 0
  - dead(uploads) == 0
  - dead(finished) == 0
  - members(watchable) == {25 * scale}                      # each video, whatever has failed
  - added(with_gaps) == 0                                   # and with all of its parts
  - jobs_failed(jobs) == 3                                  # the damaged ones
  - error_rate(describe) < 1%
  - completed(metadata.write) > 0                           # finished videos are listed
  - rate(metadata.read) > 1/s                               # about half of the 10 viewers a second miss the cache

claims:
  - {says: 5M users upload 150 TB a day, from: rule of thumb, estimate: upload stored a day, value: 150TB}
  - {says: a schedule without idle workers takes at most 2 - 1/m times as long as the shortest, from: "Graham, 1969",
     measure: "makespan(jobs, before 120s)", is: at_most, value: 33.8s}

fails_without:
  the order of the tasks: ['components.jobs.stages.join.after=[inspect]']
  the timeout of a task: [components.jobs.timeout=1h]
  parallel tasks: [components.threads.population=1]
  the check of the signature: ['components.door.on.put[1]={wait: 0s}']

questions:
  - ask: Do more workers shorten the wait?
    answer: Only down to the longest path of the graph, 18 s. The rest is the time until an idle worker asks again.
    runs:
      - set: ['timeline=[]', run.duration=2min, 'expect=[]']
        shows: {"makespan(jobs, before 2min)": 20.4s}
      - set: ['timeline=[]', run.duration=2min, 'expect=[]', components.workers.replicas=32, components.threads.population=32]
        shows: {"makespan(jobs, before 2min)": 18.3s}
  - ask: What if a video is split into 2 parts instead of 20?
    answer: A part takes 40 s, and most workers have nothing to do meanwhile.
    runs:
      - set: ['timeline=[]', run.duration=2min, 'expect=[]', params.parts=2, params.part=40s, components.jobs.timeout=1min]
        shows: {"makespan(jobs, before 2min)": 48.4s}
  - ask: What does a dead worker cost?
    answer: Its task waits for the timeout, and with it the whole video.
    runs:
      - set: ['claims=[]', 'expect=[makespan(jobs) == 18s]']
        shows: {makespan(jobs): 47s}
