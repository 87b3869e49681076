napkin: 1
extends: common/rounds.yaml
name: Video site
about: Encode each uploaded video in parts, and offer it as soon as it is complete.

story: |
  5M users watch five videos a day, and one in ten uploads one. The app sends the file straight to a provider's storage, and then tells you. Players ask you whether a video is ready, and stream it from the provider's CDN. You keep 1 kB about each video for five years.
  A video has ten parts. A rented encoder needs about a second for a part, and fails 5% of the calls. While nothing else fails, a video may need 13 calls on average. Some files are damaged, and the encoder refuses some of their parts.
  Each confirmed video that is not damaged is on the CDN and can be watched within 6 s, or within 15 s after a fault. No viewer is offered a video before the CDN has all of its parts. 95% of the uploads are confirmed within 100 ms, and 99% of the viewers get their reply within 50 ms.

estimates:
  - {ask: "A video has 300 MB. How much do the originals grow in a day?", value: "{5M * 10% * 300MB}",
     because: "There are 500,000 uploads a day. That is a task for an object store."}
  - {ask: "How many parts are at the encoder at once?", value: "{5M * 10% / 1d * 10 * 1s}",
     because: "Little's law: 5.8 videos a second have ten parts, and each part stays for a second."}
  - {ask: "The CDN charges $0.02 for a GB. How many dollars a day is that, if users watch each video to its end?",
     value: "{5M * 5 * 0.3 * 0.02}", because: "25M views of 300 MB are 7.5 PB. They cost far more than all of your servers."}

operations:
  upload:
    about: The key is a new video, whose file is in the storage. Reply when it cannot be forgotten.
    terms: {key: video}
    work: {exponential: 2ms}
  watch:
    about: The key is a video. The reply is ok if the CDN can play it, and not_found until then.
    terms: {key: video}
    work: {exponential: 2ms}
  tick:
    about: A timer calls it 25 times for each upload, and ignores the reply. A design may take a task here, or do nothing.
    work: 200us

offers:
  encoder.encode: >-
    Encodes one part of the video that the key names, and stores it. The value is the part, from 0 to 9. It takes up to
    1.3 s, and may fail. The reply is conflict if the part is damaged.
  cdn.release: Puts the video that the key names on the CDN, with the parts that are encoded by then.

real: {bytes: 1kB, keys: 10M, data: {of: upload, items: 912M, keys: 912M}}

kinds:
  tasks:
    role: store
    sets: {work: {exponential: 500us}, disk: flash}
    defaults: {fail_over_after: 2s, acknowledge_timeout: 4.2s, fencing: true}

params:
  times: 5
  writes: 5                                         # the real uploads, so that each fault meets several videos
  damaged: 0
  stuck: 0%
  within: 6s
  retry: {retries: 3, base: 50ms}
  fast: [p95(upload) < 100ms, p99(watch) < 50ms]
  right: [failed(play) == 0, wrong_answers(all_released) == 0, wrong_answers(all_ready) == 0]
  thrifty: ["arrival_rate(encoder.encode) < {13 * (1.16/s * writes + 2/s * damaged)}"]
  recovered: ["failed(upload, after {back}) == 0", "failed(watch, after {back}) == 0"]

run: {duration: 14s, warm_up: 6s}                   # the first videos are ready after the warm-up

regions: {outside: {}}
links: [{between: [city, outside], latency: 2ms}]

components:
  authors:
    {kind: clients, arrivals: {constant: "{1.16/s * writes}"}, key: {uniform: {low: 1, high: 1G}},
     calls: design.upload, retry: "{retry}"}
  viewers: {kind: clients, arrivals: {poisson: "{58/s * reads}"}, calls: design.watch, retry: "{retry}"}
  crowd:
    {kind: clients, key: 0, arrivals: {poisson: "{1000/s * hot}", spikes: [{at: 0s, for: 5500ms, times: 0}]},
     calls: design.watch}
  timer: {kind: clients, arrivals: {constant: "{25 * (1.16/s * writes + 2/s * damaged)}"}, calls: design.tick, timeout: 1min}
  players:                                          # a request fails only if an offered video is not whole on the CDN
    kind: clients
    belongs_to: test
    arrivals: {poisson: "{40/s * audit}"}
    calls: players.play
    timeout: 1min
    on:
      play:
        - {call: design.watch, not_found: [{return: not_found}], otherwise: [{return: ok}]}
        - {call: whole_videos.contains, not_found: [{fail: unavailable}]}
  inspectors:
    {kind: clients, belongs_to: test, arrivals: {poisson: "{40/s * audit}"}, requests: [{call: whole_videos.contains, as: look_up}]}
  beginners:                                        # a request fails only if its damaged video is offered
    kind: clients
    belongs_to: test
    arrivals: {constant: "{2/s * damaged}"}
    key: {uniform: {low: 1G, high: 2G}}
    calls: beginners.damaged_file
    timeout: 1min
    on:
      damaged_file:
        - {call: design.upload, ignore_failure: true}
        - {wait: 6s}
        - {call: design.watch, as: offered, ignore_failure: true}
        - branch: [{when: offered is ok, steps: [{fail: unavailable}]}, {steps: []}]
  encoder:
    kind: service
    belongs_to: test
    region: outside
    on:
      encode:
        - {wait: 100ms}
        - branch:
            - {when: value > 9, steps: [{return: not_found}]}
            - {when: key >= 1G and value >= 5, steps: [{return: conflict}]}
            - steps: []
        - branch:
            - {share: 5%, steps: [{fail: unavailable}]}
            - {share: "{stuck}", steps: [{wait: 20s}]}
            - {share: "{95% - stuck}", steps: [{wait: {uniform: {low: 600ms, high: 1200ms}}}]}
        - {call: encoded_parts.add, key: key * 10 + value, as: is_new}
        - branch: [{when: is_new == 1, steps: [{call: parts_of_video.add}]}, {steps: []}]
  cdn:
    kind: service
    belongs_to: test
    region: outside
    on:
      release:
        - {call: parts_of_video.read, as: parts}
        - {wait: 100ms}
        - branch: [{when: parts == 10, steps: [{call: whole_videos.add}]}, {steps: []}]
  encoded_parts: {kind: members, belongs_to: test, region: outside, work: 0s}
  parts_of_video: {kind: counters, belongs_to: test, region: outside, work: 0s}
  whole_videos: {kind: members, belongs_to: test, region: outside, work: 0s}
  all_released:
    {kind: checker, promise: latest, write_value: none, pick: written, stale_for: "{within}", writes: [authors.upload],
     reads: [inspectors.look_up]}
  all_ready:
    {kind: checker, promise: latest, write_value: none, pick: written, stale_for: "{within}", accepts_all: true,
     writes: [authors.upload], reads: [viewers.watch, crowd.watch, players.play]}

# Each promise of the story, the round that can break it, and a design of tests/cli/teaching that fails there:
#   Uploads are confirmed in time          | day     | The author waits for the encoder
#   A video is on the CDN within 6 s       | answers | The parts are encoded one after the other
#   It can be watched by then              | answers | A cache remembers that a video was not ready
#   No video is offered before it is whole | answers | A video is listed before the CDN has it
#   13 calls for a video                   | calls   | One failed part repeats the whole video
#   No damaged video is offered            | damaged | A damaged part is left out
#   Viewers get their reply in time        | hot_key | Each viewer of the viral video asks the database
#   15 s after a fault                     | parts   | A video waits in the memory of a worker
#   The records of five years              | years   | Only a cache knows which videos are ready
rounds:
  day:
    teaches: [queue]
    hints:
      - The encoder alone takes longer than an author may wait.
      - Reply when a queue has the video, and let the consumer of that queue call the encoder.
  answers:
    about: Each video is ready in time. A request of play fails if it is offered a video that is not whole on the CDN.
  calls:
    title: The encoder's bill
    about: A video needs at most 13 calls of the encoder on average.
    expect: "{thrifty}"
  damaged:
    title: Damaged files
    about: Two damaged files a second arrive. They are never offered, need no more calls than other videos, and delay none.
    params: {damaged: 1}
    expect: [failed(damaged_file) == 0, "{thrifty}", wrong_answers(all_ready) == 0]
  peak:
    expect: &healthy ["{fast}", wrong_answers(all_ready) == 0]
    hints: &in_progress
      - Multiply the rate of each operation by its CPU time. The product is the number of busy cores.
      - A worker of a queue is occupied while it waits for the encoder. Multiply this time by the rate of its messages.
  hot_key:
    title: A viral video
    about: One video is opened 20,000 times a second.
    times: 20
    params: {reads: 0.25}
    # The other load is the real one once the first videos are ready.
    timeline: [{at: 1s, set: authors.rate_factor, to: 0.05}, {at: 5s, set: timer.rate_factor, to: 0.05}]
    run: {duration: 9s}
    expect: [p99(watch) < 50ms, wrong_answers(all_ready) == 0]
    teaches: [cache]
    hints:
      - More shards do not help, because one shard has this video.
      - A video that is ready stays ready, so a cache can keep that answer.
  parts: {params: &patient {within: 15s}, run: &longer {duration: 22s}}
  zone: {params: *patient, run: *longer}
  split: {params: *patient, run: *longer}
  power: {params: *patient, run: *longer}
  growth: {expect: *healthy, hints: *in_progress}
  years:
    title: After five years
    about: All timers have ended, and old videos are watched. The disks must hold the records of five years.
    years: true
    params: {audit: 1}
    expect: "{right}"
    hints:
      - A cache forgets a video. One store must keep a record of each.
  stuck_parts:
    title: Parts that get stuck
    about: The encoder needs 20 s for 1% of the calls. Videos are ready as soon as ever, and the bill does not grow.
    follow_up: true
    params: {stuck: 1%, audit: 1}
    expect: ["{right}", "{thrifty}"]
    hints:
      - A video is as late as its slowest part, and one in ten has a part that is stuck.
      - Give a call up soon after the encoder's usual time, and repeat only that part.
  away: {expect: "{right}"}                         # with the players, which are no checker

checks:
  not_encoded:
    of: [failed(play), wrong_answers(all_released)]
    teaches: [encoder.encode, cdn.release]
    says: A video did not get to the CDN with all of its parts.
    hints:
      - A player finds a video only after encoder.encode for each of its parts, and then cdn.release.
      - "A step with for_each: 10 can call the encoder with value: item."
  too_early:
    of: [failed(play)]
    says: A viewer was offered a video that was not whole on the CDN.
    hints:
      - "The order matters: all ten parts, then cdn.release, and only then the record that lets watch reply ok."
      - A part can fail, or be delivered twice. Count the different parts that have succeeded, and not the calls.
      - A reply of not_found does not end a request. To pass it on, watch needs a step that returns it.
  lost_video:
    of: &ready [wrong_answers(all_released), wrong_answers(all_ready)]
    rounds: [parts, zone, power]
    teaches: [queue]
    says: &lost A confirmed video was lost or late.
    hints:
      - A video that waits in the memory of a server dies with that server.
      - Put it into a queue with brokers and replicas before the reply.
  lost_write: {of: *ready, rounds: [parts, zone], says: *lost, hints: "{copy_first}"}
  slow_video:
    of: [wrong_answers(all_released)]
    rounds: [answers]
    says: A confirmed video was not on the CDN in time.
    hints:
      - Ten parts in a row take 10 s. A video is in time only if its parts are encoded at once, and a failed one is repeated alone.
      - See at_once of a loop, and workers and in_order of a consumer. A call and a consumer each wait for 1 s, unless they have a timeout.
  hidden_video:
    of: [wrong_answers(all_ready)]
    rounds: [answers]
    says: &late A confirmed video could not be watched in time.
    hints:
      - All servers must learn that a video is on the CDN. A cache that remembers an earlier not_found hides it.
      - Write a record to a store after cdn.release, and let watch read it.
  late_video: {of: *ready, says: *late}
  damaged_video:
    of: [failed(damaged_file)]
    says: A damaged video was offered.
    hints:
      - After a conflict of the encoder, no later step may release or record that video.
      - Pass the conflict on. In a loop with at_once, a return of ok ends only that part, and the steps after the loop run.
  hopeless_calls:
    of: &calls [arrival_rate(encoder.encode)]
    rounds: [damaged]
    says: &too_often The encoder was called too often.
    hints: ["A damaged part is refused in each attempt. Repeat a call after a failure, but not after a conflict."]
  repeated_calls:
    of: *calls
    says: *too_often
    hints:
      - Repeat only the part that has failed, and not the whole video.
      - A timeout below the encoder's time repeats calls that would have succeeded. The default timeout is 1 s.

budget: $3300
par: $2200

wrap_up:
  - Most videos have very few viewers. Which ones would you keep off the CDN, and which would you not encode in advance?
  - The app sends its file straight to the storage. How do you keep strangers from doing the same?
  - A video must be taken down within a minute. Which of its copies do you have to find?

start: video_site/start.yaml
reference: video_site/real.yaml
