napkin: 1
extends: common/rounds.yaml
name: Web crawler
about: Fetch each page of each site once, and never ask a site too often.

story: |
  A search engine needs a billion pages a month. It gives you the first page of 130 new sites a second. Follow the links, and put each page into the archive. A site has three pages, which link to each other. A fetch takes about 100 ms, and 2% of the fetches fail.
  All pages of an accepted site are in the archive within 10 s, or within 20 s after a fault. 99% of the sites are accepted within 50 ms.
  While nothing else fails, two requests to a site are at least 500 ms apart, and a page needs at most 1.2 fetches on average. A URL is a number: page 2 of site 17 is 17000000002, so key / 1G is the site.

estimates:
  - {ask: "How many pages must be fetched in a second?", value: "{1G / 30d}", because: "A month has 2.6 million seconds."}
  - {ask: "A site allows two requests a second. How many sites must be in progress at once?", value: "{1G / 30d * 500ms}",
     because: "Little's law: the rate times the time for which a page occupies its site."}
  - {ask: "A page has 500 kB. How much does the archive grow in a month?", value: "{1G * 500kB}",
     because: "That is a task for an object store, and not for the disks of the crawler."}

operations:
  submit: {about: The key is the URL of a page. Reply when it cannot be lost., terms: {key: URL}, work: {exponential: 1ms}}
  tick:
    about: >-
      A timer calls it twice as often as pages are needed, and ignores the reply. A design may fetch a page here, or do
      nothing.
    work: {exponential: 1ms}

offers:
  internet.fetch: Fetches the page whose URL is the key. The reply is the list of its links. It may fail.
  archive.put: Keeps the page whose URL is the key. The reply is conflict if the page was never fetched.

real: {bytes: 100B, keys: 1G, zipf: 0}

kinds:
  frontier:
    role: store
    sets: {work: {exponential: 50us}, disk: flash}
    defaults: {fail_over_after: 2s, acknowledge_timeout: 4.2s, fencing: true}
  members: &in_memory {sets: {work: {exponential: 50us}}}
  limits: *in_memory
other_work: 1ms

params:
  times: 10
  within: 10s
  fast: [p99(new_site) < 50ms]
  right: [wrong_answers(all_archived) == 0]
  polite: [too_early(sites) == 0, "arrival_rate(internet.fetch) < {1.2 * 39/s * writes + 20/s * hot}"]
  recovered: ["error_rate(new_site, after {back}) < 5%"]

run: {duration: 10s, warm_up: 3s}                   # the first sites are finished after the warm-up

regions: {outside: {}}
links: [{between: [city, outside], latency: 5ms}]

components:
  engine:
    kind: clients
    arrivals: {constant: "{13/s * writes}"}
    key: {uniform: {low: 10, high: 9M}}             # a site
    calls: engine.new_site
    timeout: 10s
    on: {new_site: [{call: design.submit, key: key * 1G, retry: {retries: 3, base: 50ms}}]}
  large_sites:
    kind: clients
    arrivals: {poisson: "{400/s * hot}", spikes: [{at: 1s, for: 1min, times: 0}]}
    key: {uniform: {low: 0, high: 10}}
    calls: large_sites.site_map
    on: {site_map: [{set: {page: {uniform: {low: 3, high: 1M}}}}, {call: design.submit, key: key * 1G + page}]}
  timer: {kind: clients, arrivals: {constant: "{78/s * writes}"}, calls: design.tick, timeout: 1min}
  internet:
    kind: service
    belongs_to: test
    region: outside
    on:
      fetch:
        - {call: sites.fetch, as: page}
        - {wait: {p50: 80ms, p99: 300ms}}
        - branch: [{share: 2%, steps: [{fail: unavailable}]}, {share: 98%, steps: []}]
        - {call: fetched.add}
        - {call: internet.links_of, key: key / 1G, value: key, as: found}
        - {return: ok, value: found}
      links_of:                                     # page 1 links to 0 and 2, and each other page to 0 and 1
        - {set: {home: key * 1G, other: key * 1G + 1}}
        - branch: [{when: value == other, steps: [{set: {other: home + 2}}]}, {steps: []}]
        - {return: ok, keys: [home, other]}
  sites: {kind: web, belongs_to: test, region: outside, links: 0, size: 0B, delay: 500ms, work: 0s}
  fetched: {kind: members, belongs_to: test, region: outside, work: 0s}
  archive:
    kind: service
    belongs_to: test
    region: outside
    holds: {kept: {kind: members}, pages_of_site: {kind: counters}}
    on:
      put:
        - {call: fetched.contains, not_found: [{return: conflict}]}
        - {call: kept.add, as: is_new}
        - branch: [{when: is_new == 0, steps: [{return: ok}]}, {when: key < 10G, steps: [{return: ok}]}, {steps: []}]
        - {call: pages_of_site.add, key: key / 1G, as: pages}
        - branch: [{when: pages == 3, steps: [{call: finished.show, value: key / 1G}]}, {steps: []}]
  finished: {kind: clients, belongs_to: test, region: outside, on: {show: [{return: ok, value: value}]}}
  all_archived:
    {kind: checker, promise: once, stale_for: "{within}", accepts_all: true, writes: [engine.new_site], write_key: none,
     write_value: key, reads: [finished.show], read_key: none}

# Each promise of the story, the round that can break it, and a design of tests/cli/teaching that fails there:
#   A billion pages a month                                | peak    | flawed/small_bloom.yaml
#   Each page gets into the archive, although fetches fail | answers | A page is done before it is fetched, so a failure loses it
#   It does so within 10 s                                 | hot_key | So a large site holds up others
#   Or within 20 s after a fault                           | parts   | Each crawler has its frontier in its memory
#   Sites are accepted within 50 ms                        | day     | The first page is fetched before the reply
#   Requests to a site are 500 ms apart                    | manners | A site gets no rest
#   A page needs at most 1.2 fetches                       | manners | A queue that forgets which pages it has seen
rounds:
  day:
    hints: ["A site takes more than a second, and the search engine does not wait for it. Store the URL, and fetch it later."]
  answers:
    about: All pages of each site reach the archive. The check all_archived calls a finished site a message that is shown.
    hints:
      - Each link of a page is a further page to fetch. A page whose fetch has failed must come again.
      - The kind frontier keeps the pages that wait. Let tick call next, the internet, the archive, add with the links, and done.
      - A frontier gives an unfinished page out again after its timeout, which by default is 30 s.
  manners:
    title: Good manners
    about: No site gets two requests within 500 ms, and pages are not fetched again and again.
    expect: "{polite}"
    hints:
      - The pages of a site link to each other, so a crawler must remember the URLs that it has seen.
      - All crawlers must share these URLs, and the time of the last request to each site.
      - A frontier does both, with its key delay. A queue needs members for the URLs, and limits for the sites.
  peak:
    expect: &healthy ["{fast}", "{right}", "{polite}"]
    hints:
      - A crawler mostly waits. The fetches in progress are their rate times their duration.
      - A queue needs as many workers. Each tick and each message also needs a millisecond of a core.
  hot_key:
    title: Large sites
    about: At twice the load, ten large sites submit 40 pages each. These may wait, but other sites must not wait for them.
    params: {writes: 2}
    times: null                                     # these are the real pages of those sites
    hot: null
    expect: *healthy
    hints:
      - A large site needs 20 s. Other sites that are in the same line wait for all that time.
      - Keep a line for each site, as a frontier does. Or put a page back while its site must rest.
  parts:
    params: &patient {within: 20s}
    hints:
      - Each part needs a second server that can do its job.
      - A crawler that dies has taken pages. They must come again, so a page is done only after its links are stored.
      - "A store needs replicas: 2 and replication: semi_sync. A queue needs brokers and replicas."
  zone: {params: *patient}
  split: null
  power: {params: *patient}
  growth: null
  away: {}

checks:
  no_pause:
    of: [too_early(sites)]
    says: Sites got too short a pause between two requests.
    hints:
      - A site needs a pause after each request, whichever crawler makes the next one.
      - "A frontier lets each site rest, with delay: 500ms. A queue needs the kind limits, with the site as its key."
  repeated_fetches:
    of: [arrival_rate(internet.fetch)]
    says: Pages were fetched too often.
    hints:
      - The pages of a site link to each other, so the crawlers must remember and share the URLs that they have seen.
      - A frontier ignores known URLs. A queue needs the kind members for them.
  no_fetch:
    of: &archived [wrong_answers(all_archived)]
    teaches: [internet.fetch, archive.put]
    says: No page reached the archive.
    hints:
      - The archive takes only pages that were fetched. Each page needs internet.fetch, and then archive.put.
      - &steps The kind frontier keeps the pages that wait. Let tick call next, the internet, the archive, add with the links, and done.
  dropped_pages:
    of: *archived
    rounds: [answers]
    says: &incomplete A page of an accepted site did not reach the archive in time.
    hints:
      - A page is done only when it is fetched and its links are stored. After a failed fetch, it must come again.
      - *steps
      - A frontier gives an unfinished page out again after its timeout, which by default is 30 s.
  lost_pages:
    of: *archived
    rounds: [parts, zone]
    says: *incomplete
    hints:
      - The pages that only one server knows die with it, whether they wait there or are being fetched.
      - Keep them in a component with copies, and call a page done only after its links are stored.
      - "A store needs two replicas and replication: semi_sync. A queue needs brokers and replicas."
  late_pages: {of: *archived, says: *incomplete}

budget: $700
par: $350

wrap_up:
  - A site invents new links without end. How do you notice it, and what does it cost you until then?
  - Where do you keep the rules of each robots.txt, and the address of each site?
  - A Bloom filter for the seen URLs needs a tenth of the memory. What does a false positive mean here?

start: crawler/start.yaml
reference: crawler/real.yaml
