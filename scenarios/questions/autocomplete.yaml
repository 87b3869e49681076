napkin: 1
extends: common/rounds.yaml
name: Autocomplete
about: Suggest the five most frequent searches for the letters that a user has typed.

story: |
  10M users search ten times a day. A search has 20 letters, and each letter asks for suggestions: the five most frequent searches that begin with the letters so far. 99% of the suggestions take less than 50 ms, and 99% of the searches are accepted within 100 ms.
  Users type 100M different beginnings, and the nth most popular one gets an nth of the requests of the first. A list of suggestions needs 100 bytes.
  The counts need not be exact. But a new query that 100 users search for is suggested after 6 s, and from then on. The kind suggestions is a trie that starts with the searches of the past.

estimates:
  - {ask: "How many requests for suggestions arrive in a second?", value: "{10M * 10 * 20 / 1d}",
     because: "Each of the 20 letters is a request, and a day has 86,400 s."}
  - {ask: "How many searches must be counted in a second?", value: "{10M * 10 / 1d}",
     because: "A twentieth of that. A sample of them would find the frequent ones, too."}
  - {ask: "How much memory do the lists of all beginnings need?", value: "{100M * 100B}",
     because: "A trie keeps the list at each beginning, so that a request needs no search."}

operations:
  suggest:
    about: The key stands for the typed letters. The reply is the list of the suggestions.
    terms: {key: typed letters}
    work: {exponential: 300us}
  search:
    about: The key is a whole query, which a user has searched for.
    terms: {key: query}
    work: {exponential: 1ms}

real: {bytes: 100B, keys: 100M, zipf: 1}

kinds:
  suggestions:
    role: store
    sets:
      {work: {exponential: 500us}, add: {exponential: 1ms}, disk: flash, length: 5, logged: "{logged}",
       popularity: "{popularity}"}
    defaults: {fail_over_after: 2s, acknowledge_timeout: 4.2s, fencing: true}
at_least: {rebuild_every: 1s}

params:                                             # the time in which the crowd goes on asking for its query
  times: 100
  logged: 3k                                        # the searches of the past
  popularity: {zipf: {n: 1M, s: 1}}
  news: 0                                           # 1: users search for new queries, which change the short lists
  patience: 6s                                      # until a new query must be suggested
  retry: {retries: 3, base: 50ms}
  fast: [p99(type) < 50ms, p99(submit) < 100ms]
  right: [failed(right_list) == 0]
  learned: [failed(new_query_shown) == 0]
  recovered: ["error_rate(type, after {back}) < 1%", "error_rate(submit, after {back}) < 5%"]
  watch: 0s

components:
  typists:                                          # few lists, so that a cache is warm; `real` gives its hit ratio
    kind: clients
    users: 1
    arrivals: {poisson: "{220/s * reads}"}
    key: {uniform: {low: 1, high: 60}}
    calls: typists.type
    timeout: 5s
    holds: &queries {queries: {kind: queries}}
    on:
      type:
        - {call: queries.prefix, value: 4, as: letters}
        - {call: design.suggest, key: letters, retry: "{retry}"}
  fans:
    kind: clients
    users: 1
    arrivals: {poisson: "{300/s * hot}"}
    calls: fans.type
    timeout: 5s
    holds: *queries
    on:
      type:
        - {call: queries.prefix, key: 1, value: 3, as: letters}
        - {call: design.suggest, key: letters, retry: "{retry}"}
  searchers:                                        # their queries are rare, so they change no list that is checked
    kind: clients
    users: 1
    arrivals: {poisson: "{11.6/s * writes}"}
    key: {uniform: {low: 1G, high: 2G}}
    calls: searchers.submit
    timeout: 5s
    holds: *queries
    on:
      submit: [{call: queries.whole, as: query}, {call: design.search, key: query, retry: "{retry}"}]
  tester:                                           # its request fails only if a list differs from the true one
    kind: clients
    belongs_to: test
    users: 1
    arrivals: {poisson: "{11/s * reads}"}
    calls: tester.right_list
    timeout: 5s
    holds:
      queries: {kind: queries}
      truth: {kind: suggestions, logged: "{logged}", popularity: "{popularity}"}
    on:
      right_list:
        - branch:
            - share: "{50% * (1 - news)}"
              steps: [{call: queries.prefix, key: {uniform: {low: 1, high: 6}}, value: 1, as: letters}]
            - share: "{50% * (1 + news)}"
              steps: [{call: queries.prefix, key: {uniform: {low: 1, high: 100}}, value: 15, as: letters}]
        - call: design.suggest
          key: letters
          as: found
          not_found: [{fail: unavailable}]
          otherwise: [{return: ok}]
        - {call: truth.check, key: letters, value: found, on: {conflict: [{fail: unavailable}]}}
  crowd:                                            # each request stands for 100 users with one new query
    kind: clients
    belongs_to: test
    users: 1
    population: 3
    think_time: 1s
    key: {uniform: {low: 2G, high: 1000G}}
    calls: crowd.new_query_shown
    timeout: "{patience + watch + 4.5s}"
    holds: *queries
    on:
      new_query_shown:
        - {branch: [{when: "{news} == 0", steps: [{return: ok}]}, {steps: []}]}
        - {call: queries.whole, as: query}
        - {call: queries.prefix, value: 10, as: letters}
        - {call: design.suggest, key: letters, ignore_failure: true}    # a cache now has the old list
        - {for_each: 100, at_once: 4, steps: [{call: design.search, key: query, retry: "{retry}"}]}
        - {wait: "{patience}"}
        - repeat: 5                                 # these reach several servers
          steps: &look
            - {call: design.suggest, key: letters, as: found, retry: "{retry}", not_found: [{fail: unavailable}]}
            - {set: {shown: 0}}
            - {for_each_of: found, steps: [{branch: [{when: item == query, steps: [{set: {shown: 1}}]}, {steps: []}]}]}
            - branch: [{when: shown == 1, steps: []}, {steps: [{fail: unavailable}]}]
        - set: {until: "now + {watch}"}
        - {repeat: 1000, while: now < until, steps: [{wait: 20ms}, {steps: *look}]}

# Each promise of the story, the round that can break it, and a design of tests/cli/teaching that fails there:
#   Each letter of each search asks for suggestions  | peak    | One trie, and no cache
#   They are the five most frequent searches         | answers | Each request gets the same list
#   Suggestions and searches are fast                | day     | Each request waits for further letters
#   Some beginnings are far more popular than others | hot_key | Many shards, and no cache
#   A new query is suggested after 6 s               | news    | The cache keeps a list for an hour
#   And from then on                                 | news    | One request in a hundred gets last week's list
#   It is not forgotten in a power cut               | power   | Each server has a trie in its memory
rounds:
  answers:
    about: A request of right_list compares the suggestions with a count of all searches, and fails if they differ.
    expect: [error_rate(type) < 1%, "{right}"]
    hints:
      - A request of right_list fails if the reply is not the list of the five most frequent queries.
      - The kind suggestions has the operation suggest, which returns the list for the letters of its key.
      - "Pass the list on: {{call: tries.suggest, as: found}}, and then {{return: ok, value: found}}."
  peak:
    hints:
      - Multiply the real rate of each operation by its CPU time. The product is the number of busy cores.
      - Many users type the same letters, so a cache takes reads off the tries. Shards share the rest.
      - A replica counts all searches of its shard on one core. Count only a sample of them, or add shards.
  hot_key:
    about: After an event, 30,000 further requests a second are for the same three letters.
    hints:
      - More shards do not help, because one shard has all queries with the same first letter.
      - A cache can answer these requests, even if it keeps a list for only a second.
    teaches: [cache]
  parts: {params: &patient {news: 1, patience: 10s}, expect: &after_loss ["{recovered}", "{right}", "{learned}"]}
  zone: {params: *patient, expect: *after_loss}
  split: null
  power:
    params: *patient
    expect: *after_loss
    hints:
      - A request of new_query_shown fails if a query is not suggested that users searched for before the power cut.
      - The structures that a service holds forget their searches. A component keeps them on its disk.
  growth: null
  news:
    title: A new query
    about: >-
      A request of new_query_shown searches 100 times for a new query. It fails unless the query is suggested 6 s later,
      and in each reply of the next 4 s.
    params: {news: 1, watch: 4s}
    run: {duration: 15s}
    expect: ["{learned}", "{right}"]
    hints:
      - A request of new_query_shown fails if the suggestions lack a query, 6 s after 100 users have searched for it.
      - A search must reach the operation add of the tries. A sample of one in ten is enough.
      - The searches change the lists only when the trie is rebuilt, which by default happens once a week.
      - A cache then still has the old list. Its ttl and rebuild_every must together stay below 6 s.
  away: {params: {news: 0}, expect: "{right}"}      # a tester takes the place of a checker

checks:
  no_reply:
    of: [error_rate(type)]
    rounds: [answers]
    says: Users got errors instead of suggestions.
    hints:
      - Each request for suggestions must end with ok and a list. Find the step that fails.
      - &pass_on "Pass the list on: {{call: tries.suggest, as: found}}, and then {{return: ok, value: found}}."
  other_list:
    of: [failed(right_list)]
    rounds: [answers]
    says: &wrong_list A reply was not the list of the most frequent queries for its letters.
    hints:
      - Each beginning has its own list, and the reply must contain the list for the key of its request.
      - The kind suggestions has the operation suggest, which returns the list for the letters of its key.
      - *pass_on
  wrong_list: {of: [failed(right_list)], says: *wrong_list}
  old_lists:
    of: [failed(new_query_shown)]
    rounds: [news]
    says: &not_shown A query that many users had searched for was not suggested in time.
    hints:
      - A new query waits until the trie is rebuilt, by default once a week, and then until each cache drops its old list.
      - A search must reach the operation add of the tries. A sample of one in ten is enough.
      - The rebuild_every of the tries and the ttl of the caches must together stay below 6 s.
  forgotten_searches:
    of: [failed(new_query_shown)]
    rounds: [power]
    says: *not_shown
    hints: [The structures that a service holds forget their searches in a power cut. A component keeps them on its disk.]
  new_query: {of: [failed(new_query_shown)], says: *not_shown}

budget: $5400
par: $3900

wrap_up:
  - Moderators forbid a query, and it must vanish at once. Where do you filter it, without a new trie?
  - A real trie takes an hour to build. How do you still suggest the news of the last minute?
  - What could the browser do, so that fewer letters become requests?

start: autocomplete/start.yaml
reference: autocomplete/real.yaml
