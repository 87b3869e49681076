# yaml-language-server: $schema=../napkin.schema.json
# A new version gets a small share of the users first. A controller raises the share every ten
# seconds while the new version is sound, and takes it back as soon as it is not. This version fails
# for 5% of its requests. The users of a share stay the same, because it is chosen by their ids.
napkin: 1
name: Canary release with rollback
about: A bad version is taken back before most users see it.

params: {failures: 5%}

components:
  users: {kind: clients, users: 1M, arrivals: {poisson: 1k/s}, calls: web.page}
  web:
    kind: service
    replicas: 4
    settings: {canary: 0%}                        # share of the users with the new version
    on:
      page:
        - branch:
            - {when: user < canary * 1000000, steps: [{call: next.page}]}
            - {steps: [{work: {exponential: 5ms}}]}
  next:
    kind: service
    replicas: 2
    on:
      page:
        - work: {exponential: 5ms}
        - branch:
            - {share: "{failures}", steps: [{fail: unavailable}]}
            - {share: "{1 - failures}", steps: []}
  release:
    kind: controller
    every: 10s
    watch: error_rate(next.page)
    below: 1%
    change: web.canary
    from: 1%
    add: 4%
    to: 100%
    otherwise: 0%

run: {seed: 1, duration: 5min}

expect:
  - error_rate(page) < 0.1%                       # of all users
  - error_rate(page, 30s..5min) == 0%             # after the rollback
  - arrival_rate(next.page, 200s..300s) < 1/s     # nobody has the new version
  - failed(next.page) > 0                           # the version did get users

fails_without:
  the rollback: [components.release.below=100%]
  the small first share: [components.release.from=100%]

questions:
  - ask: What if the version is sound?
    answer: It serves everybody after five minutes.
    runs:
      - set: [params.failures=0.1%]
        shows: {"arrival_rate(next.page, 200s..300s)": 950/s}
  - ask: What if a fifth of the users gets the version at once?
    answer: More of them see failures.
    runs:
      - set: [components.release.from=20%]
        shows: {error_rate(page): 0.0337%}
  - ask: What if the controller looks once a minute?
    answer: The small share is hurt for longer.
    runs:
      - set: [components.release.every=60s]
        shows: {error_rate(page): 0.0107%}
