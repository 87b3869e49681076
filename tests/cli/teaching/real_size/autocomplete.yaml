# Changes to scenarios/questions/autocomplete/real.yaml.
- about: A cache in each server instead of a shared one, and a queue that brings all searches to the tries
  round: all
  verdict: met
  change:
    components:
      popular: null
      api:
        replicas: 6
        cores: 8
        holds: {near: {kind: cache, ttl: 2s, behind: {call: tries.suggest}}}
        on:
          suggest: [{call: near.get, as: found}, {return: ok, value: found}]
          search: [{call: searches.publish}]
      searches:
        {kind: queue, brokers: 3, replicas: 3, cores: 1,
         consumers: [{call: tries.add, workers: 100, in_order: false, attempts: 20}]}
      tries: {shards: 5, cores: 8}
- about: The trie is rebuilt once a week
  round: news
  verdict: missed
  says: new_query_shown
  hint: once a week
  change: {components: {tries: {rebuild_every: null}}}
- about: The cache keeps a list for an hour
  round: news
  verdict: missed
  says: new_query_shown
  hint: cache drops its old list
  change: {components: {popular: {ttl: 1h}}}
- about: Many shards, and no cache
  round: hot_key
  verdict: missed
  says: tries.cores would be
  hint: few servers of tries
  change:
    components:
      popular: null
      api: {on: {suggest: [{call: tries.suggest, as: found}, {return: ok, value: found}]}}
      tries: {shards: 8}
- about: Each server has a trie in its memory
  round: power
  verdict: missed
  says: new_query_shown
  hint: forget their searches
  change:
    components:
      popular: null
      tries: null
      api:
        holds: {own: {kind: suggestions, logged: 3k, popularity: {zipf: {n: 1M, s: 1}}, rebuild_every: 1s}}
        on:
          suggest: [{call: own.suggest, as: found}, {return: ok, value: found}]
          search: [{call: own.add}]
- about: Each request gets the same list
  round: answers
  verdict: missed
  says: right_list
  hint: with a constant key
  change: {components: {api: {on: {suggest: [{call: popular.get, key: 1, as: found}, {return: ok, value: found}]}}}}
- about: No request gets a list
  round: answers
  verdict: missed
  says: right_list
  hint: must contain the list
  change: {components: {api: {on: {suggest: [{return: ok}]}}}}
- about: Each request fails, so no list is wrong
  round: answers
  verdict: missed
  says: requests fail
  hint: step that fails
  change: {components: {api: {on: {suggest: [{fail: unavailable}]}}}}
- about: Each request waits for further letters
  round: day
  verdict: missed
  search: false
  says: p99.type
  hint: calls in a row
  change: {components: {api: {on: {suggest: [{wait: 50ms}, {call: popular.get, as: found}, {return: ok, value: found}]}}}}
- about: One trie, and no cache
  round: peak
  verdict: missed
  search: false
  says: tries.cores would be
  hint: tries.cores needs
  change:
    components:
      popular: null
      api: {on: {suggest: [{call: tries.suggest, as: found}, {return: ok, value: found}]}}
      tries: {shards: 1, cores: 16}
- about: One request in a hundred gets last week's list
  round: news
  verdict: missed
  search: false
  says: new_query_shown
  hint: once a week
  change:
    components:
      weekly: {kind: suggestions, replicas: 2}
      api:
        on:
          suggest:
            - branch:
                - {share: 1%, steps: [{call: weekly.suggest, as: old}, {return: ok, value: old}]}
                - {share: 99%, steps: [{call: popular.get, as: found}, {return: ok, value: found}]}
