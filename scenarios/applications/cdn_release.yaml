# yaml-language-server: $schema=../napkin.schema.json
# A web site changes its pictures and styles every 15 seconds. Its visitors get them from a CDN. When do they see the new
# ones? In this run, an old file counts as failed.
#
#   expiry    the CDN keeps a file for ten seconds. Afterwards it asks the site again.
#   purge     the CDN keeps a file for an hour. With each release, the site tells the CDN to delete it.
#   version   the same time, but the address of a file has its version: style.css?v=3. The page, which is not on the CDN,
#             names the newest one.
#
# Estimate: a file that changes is in the middle of its ten seconds, so visitors get the old one for five of 15 seconds.
#
# At 44 s, the CDN loses half of its messages for two seconds. If it does not get the order to delete a file, it keeps the
# old one until the next release.
#
# Source: rule of thumb.
napkin: 1
name: New files on a CDN
about: How long visitors get old files from a CDN, with a time to live, with deletion, and with versioned addresses.

params: {release: 15s, ttl: 10s, files: 20}

regions: {here: {}, home: {}}
links: [{between: [here, home], latency: 40ms}]

components:
  visitors:
    kind: clients
    region: here
    arrivals: {poisson: 600/s}                                   # a third of them for each way
    key: {uniform: {low: 0, high: "{files}"}}
    requests: [{call: browser.expiry, share: 33.3%}, {call: browser.purge, share: 33.3%}, {call: browser.version, share: 33.4%}]
  browser:
    kind: service
    belongs_to: users
    region: here
    replicas: 4
    on:
      expiry:
        - {set: {since: now}}
        - {call: expiry.get, as: file}
        - branch: [{when: "(file + 1) * {release} <= since", steps: [{fail: unavailable}]}, {steps: []}]
      purge:
        - {set: {since: now}}
        - {call: purge.get, as: file}
        - branch: [{when: "(file + 1) * {release} <= since", steps: [{fail: unavailable}]}, {steps: []}]
      version:
        - {set: {since: now}}
        - {call: site.page, as: page}
        - {call: version.get, key: "page * {files} + key", as: file}
        - branch: [{when: "(file + 1) * {release} <= since", steps: [{fail: unavailable}]}, {steps: []}]

  expiry:
    {kind: cache, warm: empty, region: here, replicas: 4, ttl: "{ttl}", ttl_jitter: 20%, behind: {call: site.file}}
  purge: {kind: cache, warm: empty, region: here, replicas: 4, ttl: 1h, lease: 1s, behind: {call: site.file}}
  version: {kind: cache, warm: empty, region: here, replicas: 4, ttl: 1h, behind: {call: site.file}}

  site:
    kind: service
    region: home
    replicas: 2
    on:
      page: [{work: 1ms}, {return: ok, value: "now / {release}", bytes: 20kB}]      # the number of the release
      file: [{work: 1ms}, {return: ok, value: "now / {release}", bytes: 100kB}]
      release: [{for_each: "{files}", at_once: 5, steps: [{call: purge.delete, key: item}]}]
  editor: {kind: clients, region: home, arrivals: {every: "{release}"}, calls: site.release, timeout: 10s}

run: {seed: 1, duration: 60s}

timeline:
  - {at: 44s, degrade: [purge], loss: 50%, for: 2s}

expect:
  - error_rate(version) == 0%
  - hit_ratio(version) > 98%
  - rate(site.file) < 10/s

claims:
  - {says: "with a long time to live, the content is old", from: "rule of thumb; 5 s of 15 s by the estimate",
     measure: "error_rate(expiry, 15s..60s)", value: 33%}
  - {says: "the site can remove a file before it expires", from: "rule of thumb; the limit is ours",
     measure: "error_rate(purge, 0s..44s)", is: at_most, value: 1%}
  - {says: a lost order leaves the old file until the next release, from: the design,
     measure: "error_rate(purge, 47s..60s)", is: at_least, value: 30%}

fails_without:
  the time to live: [params.ttl=1h]
  the order to delete: ['components.site.on.release=[{wait: 0s}]']
  the version in the address: ['components.browser.on.version[2].key=key']

questions:
  - ask: Why not keep files for only one second?
    answer: Visitors seldom get an old one, but the site gets five times as many requests.
    runs:
      - set: [params.ttl=1s]
        shows: {"error_rate(expiry, 15s..60s)": 3.11%, rate(site.file): 33.7/s}
  - ask: How can the site be sure that an old file is gone?
    answer: It repeats the order until the CDN confirms it.
    runs:
      - set:
          - components.site.on.release[0].steps[0].timeout=100ms
          - 'components.site.on.release[0].steps[0].retry={retries: 100}'
        shows: {"error_rate(purge, 47s..60s)": <0.01%}
  - ask: What do addresses with versions cost?
    answer: >-
      Each visitor asks the site for the page. If the site is down for five seconds, all visits fail, while the
      files from the CDN still arrive.
    runs:
      - set:
          - 'timeline=[{at: 20s, kill: site, for: 5s}]'
          - expect=["error_rate(version, 20s..25s) < 1%", "error_rate(purge, 20s..25s) < 1%"]
        shows: {"error_rate(version, 20s..25s)": 99.26%, "error_rate(purge, 20s..25s)": 0%}
