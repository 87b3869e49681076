# Changes to scenarios/questions/ids/real.yaml.
- about: One counter, whose replica has each number before it is used
  round: all
  verdict: met
  change:
    components:
      api: {holds: null}
      numbers: {kind: tickets, replicas: 2, replication: semi_sync, cores: 2}
- about: Snowflakes that refuse while the clock is behind, and a balancer that tries another server
  round: clock
  verdict: met
  change:
    components:
      front: {retry: {after: [refused, unavailable]}}
      api: {holds: {numbers: {clock_back: refuse}}}
- about: The same without the balancer's retry
  round: clock
  verdict: missed
  says: new_id requests fail
  hint: snowflake refuses
  change: {components: {api: {holds: {numbers: {clock_back: refuse}}}}}
- about: Each server counts for itself
  round: answers
  verdict: missed
  says: ids_grow|both got the name
  hint: count for themselves
  change: {components: {api: {holds: {numbers: {kind: tickets}}}}}
- about: Random ids
  round: answers
  verdict: missed
  says: ids_grow
  hint: Random ids
  change: {components: {api: {holds: {numbers: {kind: uuids}}}}}
- about: One counter, whose replica lags
  round: parts
  verdict: missed
  says: both got the name|ids_grow
  hint: before its replica has the number
  change:
    components:
      api: {holds: null}
      numbers: {kind: tickets, replicas: 2, replication: async, cores: 2}
- about: Each request gets the same id
  round: answers
  verdict: missed
  says: ids_grow|both got the name
  hint: must be new
  change: {components: {api: {holds: null, on: {new_id: [{return: ok, value: 1}]}}}}
- about: Requests wait until the clock has caught up
  round: clock
  verdict: missed
  search: false
  says: p99.new_id
  hint: snowflake refuses
  change:
    components:
      front: {timeout: 2s}
      api:
        holds: {numbers: {clock_back: refuse}}
        on: {new_id: [{call: numbers.next, as: id, retry: {retries: 100, base: 10ms, cap: 20ms}}, {return: ok, value: id}]}
- about: Each request sleeps, so that the next id is larger
  round: day
  verdict: missed
  search: false
  says: p99.new_id
  hint: calls in a row
  change: {components: {api: {on: {new_id: [{call: numbers.next, as: id}, {wait: 30ms}, {return: ok, value: id}]}}}}
- about: Two cores for all requests
  round: peak
  verdict: missed
  search: false
  says: api.cores would be
  hint: api.cores needs
  change: {components: {api: {replicas: 2, cores: 1}}}
- about: Microseconds, and 22 bits for a shared count
  round: years
  verdict: missed
  search: false
  says: 64 bits would not last
  hint: finer clock needs more bits
  change:
    components:
      api:
        holds: null
        on: {new_id: [&count {call: numbers.next, as: count}, {return: ok, value: now / 1us * 4194304 + count}]}
      numbers: &counter {kind: tickets, replicas: 2, replication: semi_sync, cores: 2}
- about: Milliseconds, and 25 bits for a shared count, just fit
  round: years
  verdict: met
  change:
    components:
      api: {holds: null, on: {new_id: [*count, {return: ok, value: now / 1ms * 33554432 + count}]}}
      numbers: *counter
- about: Random ids have no order, but they fit
  round: years
  verdict: met
  change: {components: {api: {holds: {numbers: {kind: uuids}}}}}
