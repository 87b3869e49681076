# yaml-language-server: $schema=../napkin.schema.json
# A site changes its style. Users who get the old file from the CDN see a broken page. How do they get the new one?
#
#   expires     the CDN keeps a file for 30 seconds
#   purged      after a change, the site deletes the file from all locations of the CDN
#   versioned   the page names the version, as in style.css?v=7, so a new version is another file for the CDN
#
# The CDN has locations in Asia and Europe. A location fetches missing files from the site. There are 100
# files, and two change each second. In this run, an old file counts as a failure.
#
# Source: rule of thumb.
napkin: 1
name: New version of a file
about: A CDN serves old files until they expire. Deleting them helps, and a version in the URL is always right.

params: {ttl: 30s}

regions: {home: {}, asia: {}, europe: {}}
links:
  - {between: [home, asia], latency: 80ms}
  - {between: [home, europe], latency: 50ms}
  - {between: [asia, europe], latency: 100ms}

components:
  readers:
    kind: clients
    regions: [asia, europe]
    arrivals: {poisson: 300/s}                      # in each region
    key: {zipf: {n: 100}}
    requests:                                       # a third of them for each design
      - {call: page.expires, share: 33.3%}
      - {call: page.purged, share: 33.3%}
      - {call: page.versioned, share: 33.4%}
  editors: {kind: clients, region: home, arrivals: {poisson: 2/s}, key: {zipf: {n: 100}}, calls: site.change}

  page:                                             # the browser opens a page, then the file that it names
    kind: service
    belongs_to: users
    regions: [asia, europe]
    on:
      expires:
        - {call: site.page, as: version}
        - {call: expires.get, as: file}
        - branch: [{when: file < version, steps: [{return: unavailable}]}, {steps: []}]
      purged:
        - {call: site.page, as: version}
        - {call: purged.get, as: file}
        - branch: [{when: file < version, steps: [{return: unavailable}]}, {steps: []}]
      versioned:
        - {call: site.page, as: version}
        - {call: versioned.get, key: key + 100 * version, value: key, as: file}
        - branch: [{when: file < version, steps: [{return: unavailable}]}, {steps: []}]

  expires: {kind: cache, warm: empty, regions: [asia, europe], ttl: "{ttl}", behind: {call: site.file}}
  purged: {kind: cache, warm: empty, regions: [asia, europe], ttl: "{ttl}", lease: 1s, behind: {call: site.file}}
  versioned: {kind: cache, warm: empty, regions: [asia, europe], behind: {call: site.file_of_version}}

  site:
    kind: service
    region: home
    on:
      page: [{call: files.read, as: newest}, {return: ok, value: newest}]
      file: [{call: files.read, as: newest}, {return: ok, value: newest, bytes: 50kB}]
      file_of_version: [{call: files.read, key: value, as: newest}, {return: ok, value: newest, bytes: 50kB}]
      change: [{call: files.add}, {parallel: [{call: purged.asia.delete}, {call: purged.europe.delete}]}]
  files: {kind: counters, region: home}             # the version of each file

run: {seed: 1, duration: 60s}

expect:
  - error_rate(versioned) == 0%
  - error_rate(purged) < 0.1%
  - hit_ratio(versioned) > 90%

claims:
  - {says: a CDN must not keep a file for too long, from: "rule of thumb; our limit",
     measure: error_rate(expires), is: at_least, value: 10%}

fails_without:
  the deletion: ['components.site.on.change=[{call: files.add}]']
  the version in the URL: ['components.page.on.versioned[1].key=key']

questions:
  - ask: Is a time to live of one second enough?
    answer: There are still old files, and the CDN has to fetch almost half of the files from the site.
    runs:
      - set: [params.ttl=1s, 'expect=[hit_ratio(expires) > 90%]']
        shows: {error_rate(expires): 4.42%, hit_ratio(expires): 59.5%}
  - ask: What if the site cannot reach a location when it deletes a file?
    answer: The location serves the old one until it expires.
    runs:
      - set:
          - 'timeline=[{at: 20s, isolate: purged.asia, for: 10s}]'
          - expect=["error_rate(purged, 31s..40s) < 1%"]
        shows: {"error_rate(purged, 31s..40s)": 8.52%}
  - ask: Does this affect files with a version in the URL?
    answer: No. Nothing has to be deleted.
    runs:
      - set:
          - 'timeline=[{at: 20s, isolate: versioned.asia, for: 10s}]'
          - expect=["error_rate(versioned, 31s..40s) < 1%"]
        shows: {"error_rate(versioned, 31s..40s)": 0%}
