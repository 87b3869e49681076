# yaml-language-server: $schema=../napkin.schema.json
# Videos near the viewers cost money for each gigabyte. Which videos are worth it?
#
#   all       each video comes from the CDN. What the CDN does not have, it fetches from the own servers.
#   popular   only the 100,000 most popular videos do. The others come from the own servers, which are far
#             away, for a tenth of the price. Only the million most popular videos are encoded in advance.
#             The others are encoded when their first viewer comes.
#
# Estimate: 5M people watch 5 videos of 300 MB a day: 289 starts a second, 7.5 PB a day. At $0.02 for
# each GB this costs $150,000 a day, or $104 a minute. With the rule for popular videos, 72% of the
# views cost $75, and the rest $3.
#
# A few videos get most views: the 100,000 most popular ones of 10M get 72%. At 30 s the location of the
# CDN fails, and the players fall back to the own servers.
#
# Source: rule of thumb.
napkin: 1
name: Videos from a CDN
about: Only popular videos are copied to the servers near the viewers. What does it save?

params: {popular: 100k}

regions: {here: {}, home: {}}
links: [{between: [here, home], latency: 40ms}]

components:
  viewers:
    kind: clients
    region: here
    arrivals: {poisson: "{2 * 5M * 5 / 1d}"}                     # half of them for each design
    key: {zipf: {n: 10M, s: 1}}
    requests: [{call: player.all, share: 50%}, {call: player.popular, share: 50%}]
  player:
    kind: service
    belongs_to: users
    region: here
    replicas: 4
    on:
      all: [{call: all.get}]
      popular:
        - branch:
            - when: key < {popular}
              steps: [{call: popular.get, timeout: 200ms, otherwise: [{call: origin.get}]}]
            - steps: [{call: origin.get}]
  all:
    kind: cache
    region: here
    replicas: 4
    memory: 10TB                                                 # of each server
    bandwidth: 1Tbps
    warm: {objects: 100k, bytes: 300MB}
    transfer_price: $0.02                                        # for each GB to the viewers
    behind: {call: own.get}
  popular:
    kind: cache
    region: here
    replicas: 4
    memory: 10TB
    bandwidth: 1Tbps
    warm: {objects: "{popular}", bytes: 300MB}
    transfer_price: $0.02
    behind: {call: origin.get}
  origin:                                                        # the line from the own servers
    kind: cache
    warm: empty
    region: home
    replicas: 4
    bandwidth: 1Tbps
    transfer_price: $0.002
    behind: {call: encoders.get}
  encoders:
    kind: service
    region: home
    replicas: 2
    cores: 16
    bandwidth: 1Tbps
    on:
      get:
        - branch:
            - when: key >= 1M                                    # the viewer waits for the first part only
              steps: [{call: encoded.contains, not_found: [{work: 200ms}, {call: encoded.add}]}]
            - steps: []
        - {return: ok, bytes: 300MB}
  encoded: {kind: members, region: home}
  own:                                                           # behind the CDN for all videos
    kind: service
    region: home
    replicas: 8
    cores: 16
    bandwidth: 1Tbps
    on: {get: [{work: 1ms}, {return: ok, bytes: 300MB}]}

run: {seed: 1, duration: 60s}

timeline:
  - {at: 30s, kill: popular, for: 10s}

expect:
  - error_rate(popular) < 0.1%
  - "p50(popular, 0s..30s) < 20ms"
  - "hit_ratio(popular, 0s..30s) > 99%"
  - hit_ratio(all) > 70%
  - cost(all) > $95                                              # the $104 of the estimate
  - cost(origin) > $2
  - cost(origin) < $8                                            # also while the CDN is down
  - cost(popular) > $10                                          # the CDN sends the popular videos
  - "rate(origin.get, 31s..39s) > 200/s"                         # all 289 starts a second, while it is down

claims:
  - {says: a CDN for popular videos only saves money, from: "rule of thumb; at most $75 by the estimate",
     measure: cost(popular), is: at_most, value: $75}
  - {says: videos that are not popular can be encoded on demand, from: "rule of thumb; they get 14% of 17,400 views",
     measure: members(encoded), value: 2.4k}

fails_without:
  the rule for popular videos: ['components.player.on.popular[0].branch[0].when=key < 1G']
  the second address: ['components.player.on.popular[0].branch[0].steps=[{call: popular.get}]']
  encoding on demand: ['components.encoders.on.get[0]={wait: 0s}']

questions:
  - ask: What if only the 1,000 most popular videos are on the CDN?
    answer: They still get almost half of the views.
    runs:
      - set: [params.popular=1k]
        shows: {cost(popular): $38.7, cost(origin): $6.89}
  - ask: The location comes back without its videos. How many does it have to fetch again?
    answer: Half of them, at first.
    runs:
      - set: ['expect=["hit_ratio(popular, 45s..60s) > 99%"]']
        shows: {"hit_ratio(popular, 45s..60s)": 53.9%}
  - ask: What if the players had no second address?
    runs:
      - set: ['components.player.on.popular[0].branch[0].steps=[{call: popular.get}]']
        shows: {error_rate(popular): 12.3%}
