# Changes to scenarios/questions/crawler/real.yaml.
- about: A queue of URLs, a set of the finished ones, and a rate limit for each site
  round: all
  verdict: met
  change:
    components:
      frontier: null
      api: {on: {submit: [{call: urls.publish}]}}
      urls:
        kind: queue
        brokers: 3
        replicas: 3
        cores: 1
        consumers: [{call: crawlers.visit, workers: 400, in_order: false, attempts: 7000, retry_delay: 600ms}]
      crawlers:
        replicas: 5
        cores: 2
        on:
          tick: [{return: ok}]
          visit:
            - {call: done.contains, on: {ok: [{return: ok}], not_found: []}}
            - {call: turns.take, key: key / 1G, on: {rate_limited: [{fail: unavailable}]}}
            - {call: internet.fetch, as: links}
            - {call: archive.put}
            - for_each_of: links
              steps: [{call: done.contains, key: item, not_found: [{call: urls.publish, key: item}]}]
            - {call: done.add}
      done: {kind: members, replicas: 2, cores: 1}
      turns: {kind: limits, limit: 1, per: 550ms, replicas: 2, cores: 1}
- {about: A frontier with shards, round: all, verdict: met, change: {components: {frontier: {shards: 2}}}}
- about: The crawlers return to a shard of the frontier after its failover
  corrected: true
  round: parts
  verdict: met
  change: {components: {frontier: {shards: 2}}}
- about: A site gets no rest
  round: manners
  verdict: missed
  says: too_early
  hint: needs a pause
  change: {components: {frontier: {delay: 0s}}}
- about: A queue that forgets which pages it has seen
  round: manners
  verdict: missed
  says: arrival_rate.internet.fetch
  hint: URLs that they have seen
  change:
    components:
      frontier: null
      api: {on: {submit: [{call: urls.publish}]}}
      urls: {kind: queue, consumers: [{call: crawlers.visit, workers: 400, in_order: false}]}
      turns: {kind: limits, limit: 1, per: 550ms}
      crawlers:
        on:
          tick: [{return: ok}]
          visit:
            - {call: turns.take, key: key / 1G, on: {rate_limited: [{fail: unavailable}]}}
            - {call: internet.fetch, as: links}
            - {call: archive.put}
            - {for_each_of: links, steps: [{call: urls.publish, key: item}]}
- about: Several sites share a partition, whose worker rests after each page
  round: manners
  verdict: met
  change: &shared_lines
    components:
      frontier: null
      api: {on: {submit: [{call: urls.publish, key: key / 1G, value: key}]}}
      urls: {kind: queue, partitions: 256, consumers: [{call: crawlers.visit, workers: 256, timeout: 3s}]}
      seen: {kind: members}
      crawlers:
        on:
          tick: [{return: ok}]
          visit:
            - {call: seen.contains, key: value, on: {ok: [{return: ok}], not_found: []}}
            - {call: internet.fetch, key: value, as: links}
            - {call: archive.put, key: value}
            - {for_each_of: links, steps: [{call: urls.publish, value: item}]}
            - {call: seen.add, key: value}
            - {wait: 500ms}
- {about: So a large site holds up others, round: hot_key, verdict: missed, hint: large site, says: but not shown, change: *shared_lines}
- about: A page is done before it is fetched, so a failure loses it
  round: answers
  verdict: missed
  says: but not shown
  hint: done only when it is fetched
  change:
    components:
      crawlers:
        on:
          tick:
            - {call: frontier.next, as: url, not_found: [{return: ok}]}
            - {call: frontier.done, key: url}
            - {call: internet.fetch, key: url, as: links}
            - {call: archive.put, key: url}
            - {call: frontier.add, keys: links}
- about: Each crawler has its frontier in its memory
  round: parts
  verdict: missed
  says: but not shown
  hint: only one server knows
  change:
    components:
      frontier: null
      api: null
      front: {to: [crawlers.submit]}
      crawlers: {holds: {frontier: {kind: frontier, delay: 500ms, timeout: 2s}}, on: {submit: [{call: frontier.add}]}}
- about: Nothing is fetched
  round: answers
  verdict: missed
  says: but not shown
  hint: needs internet.fetch
  change: {components: {crawlers: {on: {tick: [{return: ok}]}}}}
- about: The URLs are guessed and archived without a fetch
  round: answers
  verdict: missed
  says: but not shown
  hint: only pages that were fetched
  change:
    components:
      crawlers: {on: {tick: [{return: ok}]}}
      api: {on: {submit: [{for_each: 3, steps: [{call: archive.put, key: key + item, on: {conflict: []}}]}]}}
- about: The first page is fetched before the reply
  round: day
  verdict: missed
  search: false
  says: p99.new_site
  hint: fetch it later
  change: {components: {api: {on: {submit: [{call: internet.fetch, retry: {retries: 3}}, {call: frontier.add}]}}}}
