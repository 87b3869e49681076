# yaml-language-server: $schema=../napkin.schema.json
# Suggestions while people type. They must come before the next letter: within 100 ms.
#
#   person -> browser     keeps each answer for an hour, in case that a letter is deleted and typed again
#          -> api -> cache -> tries     the five most frequent queries that begin with these letters
#                 -> blocked            without the forbidden ones
#   search -> api -> tries      one search in ten is counted, and changes the suggestions later
#
# Estimate: 10M people search ten times a day, and type 20 letters each time: 23,100 requests a second,
# 46,300 at the peak.
#
# Size: `users` sets the load. The file has a hundredth of the 10M people. All of them:
#
#     napkin run scenarios/applications/autocomplete.yaml --set params.users=10M --set run.duration=15s
#
# A trie keeps the best queries for each beginning, so an answer needs no search. But then a new search
# changes a list for each of its letters. So searches are only counted, and a new trie follows each week;
# here, after 30 s. The cache keeps its answers for a third of this time.
#
#   12 s   the moderators forbid the most popular query
#   20 s   a new film is out, and many people search for it
#   30 s   the new trie suggests it. The cache still has old answers.
#   40 s   all answers are new
#
# All queries with the same first letter are on one shard. Otherwise no shard could answer "t". More words
# begin with t than with x, so shards with as many letters each are not equally busy. The map of letters
# to shards follows the searches instead.
#
# Source: rule of thumb.
napkin: 1
name: Autocomplete
about: Each letter asks for suggestions. A server of each kind dies, and the trie is built again.

params: {users: 100k, film: 5M}                             # the number of a query that was rare

workload:
  daily_users: "{users}"
  search: {per_user_per_day: 10, peak: 2}
  letter: {per_user_per_day: 200, peak: 2}

components:
  people:
    kind: clients
    users: "{users}"
    arrivals: {poisson: search.peak}
    calls: people.search
    key: {zipf: {n: 10M, s: 1}}                             # 1 is the most popular query
    access: {p50: 15ms, p99: 40ms}
    timeout: 1min
    holds:
      queries: {kind: queries}
      browser: {kind: cache, ttl: 1h, behind: {call: api.suggest, timeout: 500ms}}
    on:
      search:
        - for_each: 20
          as: letter
          steps:
            - {wait: {exponential: 200ms}}
            - {call: queries.prefix, value: letter + 1, as: typed}
            - {call: people.type, key: typed, ignore_failure: true}
            - branch:
                - {share: 10%, steps: [{call: people.type, key: typed, ignore_failure: true}]}    # a correction
                - {share: 90%}
        - {call: api.search, retry: {retries: 3}}
      type: [{call: browser.get}]

  fans: {kind: clients, arrivals: {poisson: 100/s, spikes: [{at: 0s, for: 20s, times: 0}, {at: 25s, for: 35s, times: 0}]},
         requests: [{call: api.search, as: film}], key: {constant: "{film}"}}
  testers:
    kind: clients
    belongs_to: test
    arrivals: {poisson: 40/s}
    requests:
      - {call: audit.check, key: {constant: "{film}"}, share: 50%}
      - {call: audit.has_film, key: {constant: "{film}"}, share: 25%}
      - {call: audit.lacks_forbidden, key: 1, share: 25%}
  moderators: {kind: clients, arrivals: {every: 12s}, calls: api.block, key: 1, retry: {retries: 5}}

  api:
    kind: service
    replicas: 16
    holds: {queries: {kind: queries}}
    on:
      suggest:
        - {work: 100us}
        - {call: cache.get, as: found}
        - {call: blocked.contains, keys: found, as: bad}
        - {return: ok, value: bad.missing}
      search:
        - branch:
            - {share: 10%, steps: [{call: queries.whole, as: query}, {publish: tries.add, key: query}]}
            - {share: 90%}
      block: [{call: queries.whole, as: query}, {call: blocked.add, key: query}]
  audit:
    kind: service
    belongs_to: test
    holds: {queries: {kind: queries}}
    on:
      check:                                                # fails if the cached answer is not the present one
        - {call: queries.prefix, value: {uniform: {low: 5, high: 21}}, as: typed}
        - {call: cache.get, key: typed, as: found, retry: {retries: 3}}
        - {call: tries.check, key: typed, value: found, on: {conflict: [{fail: unavailable}]}, retry: {retries: 3}}
      has_film: [{call: audit.is_suggested, not_found: [{fail: unavailable}]}]
      lacks_forbidden: [{call: audit.is_suggested, on: {ok: [{fail: unavailable}]}}]
      is_suggested:                                         # after ten letters of the query
        - {call: queries.prefix, value: 10, as: typed}
        - {call: queries.whole, as: query}
        - {call: api.suggest, key: typed, as: found, retry: {retries: 3}}
        - {for_each_of: found, steps: [{branch: [{when: item == query, steps: [{return: ok}]}, {steps: []}]}]}
        - {return: not_found}

  cache: {kind: cache, warm: empty, replicas: 4, ttl: 10s, stale_for: 1min, behind: {call: tries.suggest}}
  tries: {kind: suggestions, shards: 8, replicas: 2, fail_over_after: 1s, cores: 1, work: 50us, rebuild_every: 30s, logged: 20k}
  blocked: {kind: members, replicas: 2, fail_over_after: 1s, work: 2us}

run: {seed: 1, duration: 60s, warm_up: 5s}

timeline:                                                   # who takes over
  - {at: 10s, kill: "api[3]", for: 10s}                     # another server
  - {at: 20s, kill: "cache[1]", for: 5s}                    # the next server, which asks the tries
  - {at: 25s, kill: "tries.shard[2].primary", for: 10s}     # its replica; until then, the cache has most answers
  - {at: 45s, kill: blocked.primary, for: 10s}              # its replica; until then, no suggestions rather than bad ones

expect:
  - p99(people.type, 5s..10s) < 100ms
  - error_rate(people.type, 5s..20s) < 1%
  - error_rate(people.type, 50s..60s) < 1%
  - error_rate(search) == 0%
  - wrong(tries) == 0                                       # the trie and a count of all searches agree
  - "error_rate(check, 30s..40s) > 0%"                      # old answers about the film are in the cache
  - "error_rate(check, 40s..60s) == 0%"                     # until their time to live ends
  - "error_rate(has_film, 5s..20s) == 100%"                 # no user has searched for the film yet
  - "error_rate(has_film, 41s..44s) == 0%"
  - "error_rate(lacks_forbidden, 5s..10s) == 100%"          # it is not forbidden yet
  - "error_rate(lacks_forbidden, 13s..20s) == 0%"
  - hit_ratio(cache) > 25%
  - hit_ratio(people.browser) > 5%
  - "rate(api.search, 30s..60s) > {search.peak / 2}"        # people send the query that they have typed

claims:
  - {says: "10M people cause 48,000 requests a second at the peak", from: rule of thumb,
     estimate: letter at peak, value: "{48k/s * users / 10M}"}

fails_without:
  the rebuild: [components.tries.rebuild_every=7d]
  the filter: ['components.api.on.suggest=[{work: 100us}, {call: cache.get, as: found}, {return: ok, value: found}]']
  the time to live of the cache: [components.cache.ttl=1h]

questions:
  - ask: Could all people see the film at once?
    answer: Yes, if the cache is emptied when there is a new trie.
    runs:
      - set: ['timeline=[{at: 30s, do: cache.clear}]', 'expect=["error_rate(check, 31s..40s) < 1%"]']
        shows: {"error_rate(check, 31s..40s)": 0%}
  - ask: What does the cache save?
    answer: >-
      Here it answers a third of the requests. With all users it answers 60%, because more of them type the
      same letters within ten seconds. Without it, the tries would get all 46,000 requests a second.
    runs:
      - set:
          - timeline=[]
          - params.users=10M
          - run.duration=10s
          - run.warm_up=7s
          - expect=["hit_ratio(cache) > 50%", "rate(tries.suggest) < 25k/s", "arrival_rate(api.suggest) > 40k/s"]
        shows: {hit_ratio(cache): 60.1%, rate(tries.suggest): 18.3k/s, arrival_rate(api.suggest): 45.8k/s}
  - ask: What if each shard had as many letters as the others?
    answer: >-
      One of the 8 shards, with r, s and t, would answer a quarter of the requests. The map of the searches
      leaves it a tenth, and an eighth would be fair.
    runs:
      - set: ['timeline=[]', components.tries.shard_map=letters, 'expect=["rate(tries.shard[5]) < 50/s"]']
        shows: {"rate(tries.shard[5])": 91.4/s}
      - set: ['timeline=[]', 'expect=["rate(tries.shard[5]) < 50/s"]']
        shows: {"rate(tries.shard[5])": 35/s}
  - ask: What if each search changed the trie at once?
    answer: >-
      That takes 1 ms, because a search changes the lists of all its 20 letters. A server with a million users
      would answer 18 times as slowly.
    runs:
      - set:
          - params.users=1M
          - timeline=[]
          - run.duration=20s
          - components.tries.shards=1
          - expect=["p99(tries.suggest) < 1ms"]
        shows: {p99(tries.suggest): 102us}
      - set:
          - params.users=1M
          - timeline=[]
          - run.duration=20s
          - components.tries.shards=1
          - expect=["p99(tries.suggest) < 1ms"]
          - components.tries.rebuild_every=0s
          - components.tries.add=1ms
          - 'components.api.on.search=[{call: queries.whole, as: query}, {publish: tries.add, key: query}]'
        shows: {p99(tries.suggest): 1.85ms}
  - ask: What if the browser forgot the suggestions?
    answer: It would ask again after each correction.
    runs:
      - set: ['timeline=[]', 'expect=[arrival_rate(api.suggest) < 1k/s]']
        shows: {arrival_rate(api.suggest): 503/s}
      - set: ['timeline=[]', 'expect=[arrival_rate(api.suggest) < 1k/s]', 'components.people.on.type=[{call: api.suggest}]']
        shows: {arrival_rate(api.suggest): 550/s}
