# yaml-language-server: $schema=../napkin.schema.json
# 200 servers must learn about a changed setting. What does it cost to ask?
#
#   polling       each second: send me the configuration        100 kB each time
#   digest        each second: I have version 7                 100 kB if it is old, else 100 B
#   long polling  tell me when something changes                100 kB after a change; 100 B after 30 s
#
# Somebody changes a setting at 25 s and at 50 s. The servers answer pages with the copy in their
# memory, so the configuration centre may fail: it is down from 35 s to 45 s, and no user notices.
#
# Source: rule of thumb. It warns of the bandwidth of polling, and asks for five nines.
napkin: 1
name: Configuration centre
about: Digests and long polling save bandwidth; pages survive when the centre is down.

components:
  users: {kind: clients, arrivals: {poisson: 1k/s}, calls: app.page}
  admin: {kind: clients, arrivals: {every: 25s}, requests: [{call: versions.add, key: 0, as: change}]}
  versions: {kind: counters}                      # counter 0 is the current version, on disk

  app:
    kind: service
    replicas: 200
    cores: 1
    balance: by_number                            # so that the timer reaches each server in turn
    holds: {settings: {kind: counters}}           # the version of this server, in its memory
    on:
      page: [{call: settings.read, key: 0, as: mine}, {work: {exponential: 2ms}}, {return: ok, value: mine}]
      refresh:
        - {call: settings.read, key: 0, as: mine}
        - {call: digest.ask, value: mine, as: newest}
        - {repeat: newest - mine, steps: [{call: settings.add, key: 0}]}
  timer: {kind: clients, users: 200, arrivals: {each_user: 1s}, calls: app.refresh}
  fresh:                                          # each page shows each change that is older than 1.1 s
    {kind: checker, promise: count, writes: [admin.change], reads: [users.page], write_key: none, read_key: none,
     stale_for: 1.1s}

  polling: {kind: service, on: {ask: [{return: ok, bytes: 100kB}]}}
  pollers: {kind: clients, population: 200, think_time: 1s, ramp_up: 0s, requests: [{call: polling.ask, as: poll}]}

  digest:
    kind: service
    on:
      ask:
        - {call: versions.read, key: 0, as: newest}
        - branch:
            - {when: newest == value, steps: [{return: ok, value: newest, bytes: 100B}]}
            - {steps: [{return: ok, value: newest, bytes: 100kB}]}

  long_polling:
    kind: service
    on:
      ask:
        - {call: versions.read, key: 0, as: before}
        - {set: {newest: before}}
        - repeat: 60
          while: newest == before
          steps: [{wait: 500ms}, {call: versions.read, key: 0, as: now_there}, {set: {newest: now_there}}]
        - branch:
            - {when: newest == before, steps: [{return: ok, bytes: 100B}]}
            - {steps: [{return: ok, bytes: 100kB}]}
  listeners:
    kind: clients
    population: 200
    think_time: 10ms
    timeout: 60s
    requests: [{call: long_polling.ask, as: listen}]

run: {seed: 1, duration: 60s}

timeline:
  - {at: 35s, kill: digest, for: 10s}

expect:
  - error_rate(page) == 0%
  - p99(page) < 20ms
  - error_rate(refresh, 36s..45s) == 100%
  - wrong_answers(fresh) == 0
  - bandwidth(polling) > 150Mbps                  # 200/s x 100 kB

claims:
  - {says: with digests only the changes count, from: "rule of thumb; our number: 40 MB / 60 s + 200/s x 300 B",
     measure: bandwidth(digest), value: 5.8Mbps, within: 15%}
  - {says: the same holds for long polling, from: "our estimate: 2 x 200 x 100 kB / 60 s + 400/s x 200 B",
     measure: bandwidth(long_polling), value: 6Mbps, within: 15%}

fails_without:
  a page that reads its settings: ['components.app.on.page=[{work: {exponential: 2ms}}]']
  the refresh: ['components.app.on.refresh[2]={wait: 0s}']
  the digest: ['components.digest.on.ask[1].branch[0].steps[0].bytes=100kB']
  the copy in memory: ['components.app.on.page[0]={call: digest.ask, as: mine}']

questions:
  - ask: Why not simply poll every 30 s?
    answer: It saves bandwidth, too, but a change then takes up to 30 s.
    runs:
      - set: [components.pollers.think_time=30s]
        shows: {bandwidth(polling): 2.67M bit/s}
  - ask: And with 2,000 servers?
    answer: Even digests send 200 MB after each change. Then the centre needs helpers.
    runs:
      - set: [components.app.replicas=2k, components.timer.users=2k]
        shows: {bandwidth(digest): 58.1M bit/s}
  - ask: What does the copy in memory not survive?
    answer: >-
      A restart of its own server. So real clients keep a second copy in a file. Here all servers restart, and
      fetch the configuration again.
    runs:
      - set: ['timeline[0].kill=app']
        shows: {bandwidth(digest): 8.47M bit/s}
