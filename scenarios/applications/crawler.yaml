# yaml-language-server: $schema=../napkin.schema.json
# A crawler fetches a billion pages a month. It must not annoy the sites, and not run in circles.
#
#   thread -> frontier     which page is next? Hosts with a high PageRank first, and each at most once a second
#          -> robots       may it be fetched? The rules of a host stay in the memory of the crawler
#          -> dns          the address of the host; it stays in the memory of the crawler, too
#          -> web          the page, with ten links
#          -> texts        is it a copy of a known page?
#          -> storage, frontier      keep the page, and add its links; the frontier ignores known ones
#
# The crawler returns to the pages of the best-known hosts: sooner if a page has changed, and later if not.
# Some hosts invent links without end. The limit for the length of a URL is low here, so that it acts within the run.
#
# Estimate: 1G / 30 days = 386 pages a second, 500 kB each: 500 TB a month, and 30 PB in five years. A page takes
# 0.6 s, so 386 x 0.6 = 232 threads are needed; with the pages that robots.txt excludes, 240.
#
# A crawler that dies has taken pages from the frontier. The frontier gives them out again after 30 s. A crawler
# stores the text of a page after it has added the links. Otherwise a crash in between would lose the links:
# the page would look like a copy the next time.
#
# If a server of the frontier dies, its replica takes over after 2 s. The crawlers keep the links to its hosts,
# and try again. If they gave up, they would have to fetch these pages again.
#
# Size: `threads` sets the load. The file has the full billion pages a month.
#
# Source: rule of thumb; Heydon and Najork, "Mercator", 1999.
napkin: 1
name: Web crawler
about: 240 threads follow links for two minutes. A crawler and a part of the frontier die.

params: {threads: 240}                                  # the hosts and the objectives grow with them

workload:
  page: {average: "{1G / 30d}", peak: 2, stored: 500kB, kept_for: 5y}

components:
  threads:
    kind: clients
    population: "{threads}"
    calls: crawlers.crawl
    key: {zipf: {n: "{400 * threads}", s: 0}}           # a host to begin with
    timeout: 20s
  crawlers:
    kind: service
    replicas: 3
    holds:
      robots: {kind: robots}
      addresses: {kind: cache, warm: empty, ttl: 1h, behind: {call: dns.resolve}}
    on:
      crawl:
        - call: frontier.next
          as: url
          retry: {retries: 3}
          not_found: [{call: frontier.add, key: key * 1G}, {wait: 10ms}, {return: ok}]      # the first page of a new host
        - call: robots.check
          key: url
          as: allowed
          not_found: [{wait: 50ms}, {call: robots.learn, key: url}, {call: robots.check, key: url, as: allowed}]
        - branch: [{when: allowed == 1, steps: [{call: crawlers.fetch, key: url, timeout: 20s}]}, {steps: []}]
        - {call: frontier.done, key: url, retry: {retries: 20, cap: 500ms}}
      fetch:
        - {call: addresses.get, key: key / 1G}          # the host
        - {call: web.fetch, as: page}
        - {wait: {p50: 500ms, p99: 2s}}                 # the site and its network
        - {work: 5ms}                                   # find the links
        - branch:
            - when: "key < {threads * 1G}"
              steps: [{call: frontier.revisit, value: page.version, retry: {retries: 20, cap: 500ms}}]
            - steps: []
        - {call: texts.contains, key: page.version, on: {ok: [{return: ok}]}}
        - {call: storage.put, bytes: page.bytes}
        - {call: frontier.add, keys: page, retry: {retries: 20, cap: 500ms}}
        - {call: texts.add, key: page.version}
        - {call: archive.add, key: page.version}
  frontier:
    kind: frontier
    of: web
    hosts: "{3 * threads}"                              # on each shard
    longest_url: 60B
    revisit_after: 10s
    shards: 2
    replicas: 2
    replication: semi_sync
    fail_over_after: 2s
  dns: {kind: service, on: {resolve: [{wait: {p50: 30ms, p99: 200ms}}]}}
  texts: {kind: members, shards: 2}
  storage: {kind: key_value, nodes: 3}
  web:
    {kind: web, hosts: "{400 * threads}", pages: 20, copies: 20%, traps: 5%, changing: 30%, change_every: 5s,
     work: 0s, bandwidth: 1Tbps}
  archive: {kind: journal, belongs_to: test}            # the texts that were stored

run: {seed: 1, duration: 2min}

timeline:
  - {at: 30s, kill: "crawlers[1]", for: 10s}
  - {at: 50s, kill: "frontier.shard[1].primary", for: 10s}

expect:
  - too_early(web) == 0                                 # no host is asked twice within a second
  - excluded(web) == 0
  - lost(frontier) == 0
  - booked_twice(archive) < 10                          # only if two threads find a text at the same time
  - too_long(frontier) > 0                              # links of traps
  - important(frontier) > {6 * threads}                 # pages of the best thousandth of the hosts
  - rate(web.fetch, after 70s) > {threads * 1.375/s}
  - rate(dns.resolve) < {threads * 1/s}                 # fewer than pages
  - repeated(frontier) < {2 * threads}                  # mostly pages that the dead crawler had taken
  - changed(frontier) > {8 * threads}                   # revisits that found a new text
  - rate(storage.put) > {threads * 0.5/s}               # most pages have a new text, and are kept
  - rate(dns.resolve) > {threads * 0.125/s}             # each new host needs an address

claims:
  - {says: a billion pages a month are 400 a second, from: rule of thumb, estimate: page average, value: 400/s}
  - {says: they need 30 PB in five years, from: rule of thumb, estimate: page kept, value: 30PB}

fails_without:
  politeness: [components.frontier.delay=0s]
  robots.txt: ['components.crawlers.on.crawl[2]={call: crawlers.fetch, key: url, timeout: 20s}']
  the content filter: ['components.crawlers.on.fetch[5]={wait: 0s}']
  the limit for URLs: [components.frontier.longest_url=1GB]
  priority: [components.frontier.priority=none]
  the DNS cache: ['components.crawlers.on.fetch[0].call=dns.resolve']
  the history of changes: [components.frontier.revisit=fixed]

questions:
  - ask: The peak is 800 pages a second. How many threads does it need?
    answer: A little more than twice as many as in this file, and as many more hosts in progress.
    runs:
      - set:
          - params.threads=520
          - timeline=[]
          - run.duration=30s
          - expect=["rate(web.fetch, after 10s) > 700/s"]
        shows: {"rate(web.fetch, after 10s)": 819/s}
  - ask: What if the frontier did not wait between two requests to a host?
    answer: Some sites would complain.
    runs:
      - set: [components.frontier.delay=0s, 'expect=[too_early(web) == 0]']
        shows: {too_early(web): 68}
  - ask: What if every second host invented links without end?
    answer: >-
      The frontier takes turns between hosts, so the crawl goes on. But without the limit for URLs, more and more
      of its pages are invented.
    runs:
      - set: [components.web.traps=50%, 'expect=[invented(web) == 0]']
        shows: {invented(web): "1,287"}
      - set: [components.web.traps=50%, 'expect=[invented(web) == 0]', components.frontier.longest_url=1GB]
        shows: {invented(web): "1,483"}
  - ask: What if a page is given out again after 2 s?
    answer: Slow sites are visited twice.
    runs:
      - set: ['expect=[repeated(frontier) == 0]']
        shows: {repeated(frontier): 131}
      - set: ['expect=[repeated(frontier) == 0]', components.frontier.timeout=2s]
        shows: {repeated(frontier): 810}
  - ask: What if the crawler returned to each page at the same interval?
    answer: With as many visits, it would find half as many changes.
    runs:
      - set: ['expect=[changed(frontier) == 0, unchanged(frontier) == 0]']
        shows: {changed(frontier): "2,858", unchanged(frontier): "2,651"}
      - set: ['expect=[changed(frontier) == 0, unchanged(frontier) == 0]', components.frontier.revisit=fixed]
        shows: {changed(frontier): "1,601", unchanged(frontier): "4,104"}
  - ask: What if pages were fetched in the order in which they were found?
    answer: Then less than half as many are from the thousandth of the hosts with the best PageRank.
    runs:
      - set: ['expect=[important(frontier) > 150]']
        shows: {important(frontier): 2.6k}
      - set: ['expect=[important(frontier) > 150]', components.frontier.priority=none]
        shows: {important(frontier): 1.05k}
