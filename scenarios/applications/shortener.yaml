# yaml-language-server: $schema=../napkin.schema.json
# A service makes short URLs from long ones. How long is "short", and which servers does a click reach?
#
#   author -> web -> known      has somebody shortened this URL before? Then return the same short URL.
#                 -> tickets    otherwise the next number, written in base 62, is the short URL
#                 -> links      number -> long URL
#   reader -> browser -> web -> popular, a cache -> links
#
# Estimate: 100M new URLs a day are 1,160 a second, and 365 billion in ten years. 6 characters are too
# few (62^6 = 57 billion), 7 are enough (3.5 trillion). Of 100 bytes each, they need 36.5 TB. Ten
# clicks for each new URL are 11,600 a second.
#
# A redirect can be permanent (301) or temporary (302). Browsers remember the permanent ones. To compare
# them, half of the clicks are on links of each type. Readers click on the links that authors got.
#
# At 3 s the cache loses its contents, and the database gets more questions.
#
# Source: rule of thumb.
napkin: 1
name: URL shortener
about: Readers click on short URLs, and the service redirects them to the long ones.

params: {readers: 200, cached: 100k}

workload:
  daily_users: 10M
  shorten: {per_user_per_day: 10, stored: 100B, kept_for: 3650d}
  click: {per_user_per_day: 100}

components:
  authors:
    kind: clients
    arrivals: {poisson: shorten.average}
    key: {zipf: {n: 1M, s: 0.9}}                         # the long URL
    calls: web.shorten
  readers:
    kind: clients
    users: "{readers}"
    arrivals: {poisson: click.average}
    key: {zipf: {n: 1M, s: 1}}                           # the rank of a link
    requests: [{call: browser.permanent, share: 50%}, {call: browser.temporary, share: 50%}]
  browser:                                               # of each reader
    kind: service
    belongs_to: users
    holds: {remembered: {kind: cache, capacity: 1M}}
    on:
      permanent:
        - call: remembered.get
          key: user * 1M + key
          as: url
          not_found:
            - {call: web.permanent, as: url, not_found: [{return: not_found}]}
            - {call: remembered.put, key: user * 1M + key, value: url}
        - {return: ok, value: url}
      temporary: [{call: web.temporary, as: url, not_found: [{return: not_found}]}, {return: ok, value: url}]

  web:
    kind: service
    replicas: 4
    on:
      shorten:
        - {work: 200us}
        - {call: known.newest, as: numbers}
        - {for_each_of: numbers, steps: [{return: ok, value: item}]}
        - {call: started.add, as: is_first}              # or another author does it at this moment
        - branch: [{when: is_first == 0, steps: [{return: conflict}]}, {steps: []}]
        - {call: tickets.add, key: 0, as: number}
        - {call: links.put, key: number, value: key}
        - {call: known.add, value: number}
        - {return: ok, value: number}
      permanent: &redirect
        - {work: 100us}
        - {call: popular.get, as: url, not_found: [{return: not_found}]}
        - {publish: clicks.add}
        - {return: ok, value: url}
      temporary: *redirect
  tickets: {kind: counters}
  started: {kind: members}
  known: {kind: lists, shards: 4}                        # long URL -> number
  links: {kind: key_value, rows: 0, values: true}        # number -> long URL
  popular: {kind: cache, capacity: "{cached}", behind: {call: links.get}}
  clicks: {kind: counters}

  right_urls:                                            # a click opens its URL; a known URL keeps its number
    {kind: checker, promise: names, stable: true,
     writes: [authors.shorten], reads: [readers.permanent, readers.temporary]}

run: {seed: 1, duration: 4s}

timeline:
  - {at: 3s, do: popular.clear}

expect:
  - wrong_answers(right_urls) == 0
  - error_rate(temporary) == 0%
  - p99(temporary) < 20ms
  - error_rate(shorten) == 0%
  - hit_ratio(popular, 2s..3s) > 70%
  - rate(known.add) > {shorten.average / 4}              # most URLs are new, and are remembered
  - rate(clicks.add) > {click.average / 10}              # clicks that reach the service and find a link are counted

claims:
  - {says: "100M URLs a day are 1,160 a second", from: rule of thumb, estimate: shorten average, value: 1160/s}
  - {says: "ten clicks for each URL are 11,600 a second", from: rule of thumb, estimate: click average,
     value: 11600/s}
  - {says: the links of ten years need 36.5 TB, from: rule of thumb, estimate: shorten kept, value: 36.5TB}
  - {says: permanent redirects save the service a tenth of their clicks or more, from: our estimate,
     measure: "rate(web.permanent, after 2s)", is: at_most, value: "{click.average * 50% * 90%}"}

fails_without:
  stored links: ['web.on.shorten[6]={wait: 0s}']
  one sequence of numbers: ['web.on.shorten[5].key=user']
  the lookup of known URLs: ['web.on.shorten[2]={wait: 0s}', 'web.on.shorten[4]={wait: 0s}']
  the memory of the browsers: [browser.holds.remembered.capacity=1]

questions:
  - ask: How much do permanent redirects save?
    answer: >-
      This depends on the readers: if only 20 make all clicks, they often return to a link. But the service
      cannot count these clicks.
    runs:
      - set: [params.readers=20]
        shows: {"rate(web.permanent, after 2s)": 2.94k/s}
  - ask: How does the database notice the empty cache?
    answer: It has to answer more clicks, until the cache has the popular links again.
    runs:
      - set: ['claims=[]', 'expect=["rate(links.get, 2.8s..3s) == 0/s", "rate(links.get, 3s..3.2s) == 0/s"]']
        shows: {"rate(links.get, 2.8s..3s)": 695/s, "rate(links.get, 3s..3.2s)": 5.9k/s}
  - ask: What if the ticket server dies?
    answer: For this time there are no new short URLs, but all links work.
    runs:
      - set:
          - 'timeline=[{at: 2s, kill: tickets, for: 1s}]'
          - expect=[error_rate(temporary) == 0%, "error_rate(shorten, 2.1s..2.9s) == 0%"]
        shows: {error_rate(temporary): 0%, "error_rate(shorten, 2.1s..2.9s)": 73.7%}
