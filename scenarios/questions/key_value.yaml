napkin: 1
extends: common/years.yaml
name: Key-value store
about: Store values, and always return the latest one.

story: |
  Other teams store 1 billion values of 1 kB in your service. They write 400M values a day, and read twice as many. All keys are equally popular. A read returns the last confirmed write of its key, or a newer one. No confirmed write is ever lost.
  99% of the reads take less than 30 ms, and 99% of the writes less than 50 ms.
  In this question, the keys r and w of the kind key_value are 1 unless you write them.

estimates:
  - {ask: "How many writes arrive in a second?", value: "{400M / 1d}", because: "A day has 86,400 s."}
  - {ask: "How much disk space do three copies need?", value: "{1G * 1kB * 3}", because: "One copy needs 1 TB."}

operations:
  put: {about: Stores the value under the key., work: {exponential: 500us}}
  get: {about: "The reply is the value of the key, or not_found.", work: {exponential: 500us}}

regions: {city: {between_zones: {latency: "{line}"}}}

real: {bytes: 1kB, keys: 1G, zipf: 0, data: {of: put, items: 1G, keys: 1G}}

kinds:
  key_value: {defaults: {r: 1, w: 1}}               # as in Cassandra; the quorums are the candidate's decision

params:
  line: 2ms
  keys: {uniform: {low: 0, high: 3k}}
  retry: {retries: 3, base: 50ms}
  fast: [p99(get) < 30ms, p99(put) < 50ms]
  right: [wrong_answers(latest_value) == 0]
  recovered: ["error_rate(put, after {back}) < 2%", "failed(get, after {back}) == 0"]
  times: 31
  stale: 0s

components:
  writers: {kind: clients, arrivals: {poisson: "{150/s * writes}"}, key: "{keys}", calls: design.put, retry: "{retry}"}
  readers: {kind: clients, arrivals: {poisson: "{300/s * reads}"}, key: "{keys}", calls: design.get, retry: "{retry}"}
  editors: {kind: clients, arrivals: {poisson: "{50/s * hot}"}, key: 1, calls: design.put, retry: "{retry}"}
  fans: {kind: clients, arrivals: {poisson: "{1000/s * hot}"}, key: 1, calls: design.get, retry: "{retry}"}
  latest_value:
    kind: checker
    promise: latest
    accepts_all: true
    writes: [writers.put, editors.put]
    reads: [readers.get, fans.get]
    stale_for: "{stale}"

# Each promise of the story, the round that can break it, and a design of tests/cli/teaching that fails there:
#   A billion values of 1 kB                   | years   | All values in Redis
#   400M writes a day, and twice as many reads | peak    | One SQL primary on the largest machine
#   A read returns the last confirmed write    | answers | Without quorums
#   No confirmed write is lost                 | parts   | A primary confirms a write before its replica has it
#   Reads and writes are fast                  | day     | A read asks ten nodes in turn
rounds:
  answers:
    about: All users share five keys, and some messages are slow. So many reads race with a write.
    params: {keys: {uniform: {low: 0, high: 5}}, line: {p50: 2ms, p99: 50ms}, retry: {retries: 0}}   # a late first attempt could overwrite a newer value
    timeline:                                       # so that a lagging copy shows
      - {at: 2s, every: 1500ms, for: 300ms, partition: ["city.zone[1]", "city.zone[0]"]}
      - {at: 2s, every: 1500ms, for: 300ms, partition: ["city.zone[1]", "city.zone[2]"]}
      - {at: 1500ms, every: 1500ms, for: 100ms, slow: "city.zone[1]", speed: 5%}
    hints:
      - A read must reach a server that has the last confirmed write.
      - A cache or a lagging replica returns old values.
      - Choose quorums with r + w above n.
  hot_key:
    about: One key gets 8,000 further reads and 400 writes a second.
    hints:
      - More shards do not help, because the key stays on its servers. A cache would return old values.
      - Those servers need more cores, or each read asks fewer of them.
    params: {hot: 0.258}
  peak:
    hints: &load
      - Multiply the real rate of each operation by its CPU time, and by the number of copies that do the work.
      - More copies do not share the writes, because each copy applies all of them. Shards or more nodes do.
  growth: {hints: *load}
  always_writable:
    title: Always writable
    about: >-
      A team stores shopping carts. One zone is cut off for 8 s. After half of this time, 95% of the writes must succeed
      at the first try. In return, a read may miss the writes of the last 12 s.
    follow_up: true
    params: {retry: {retries: 0}, stale: 12s}
    run: {duration: 20s}
    lose: {of: the network of each zone, at: 500ms, for: 8s}
    expect: ["error_rate(put, 4500ms..8500ms) < 5%", "{right}"]
    hints:
      - The zone that is cut off has one of three copies. It can refuse a write, or accept one that the others do not see.
      - "With quorum: sloppy, other nodes stand in for the missing owners, and hand the writes over later."
      - "Callers must soon avoid the nodes that they cannot reach: client: {{check: {{every: 500ms, timeout: 200ms}}}}."
  away: {}

checks:
  lost_write:
    of: [wrong_answers(latest_value)]
    rounds: [parts, zone]
    says: A read missed a write that was confirmed before.
    hints: "{copy_first}"
  foreign_value:
    of: [false_answers(latest_value)]
    says: A read returned a value that nobody had written to its key.
    hints:
      - A get must reply with the value that it has read for its key.
      - "Name the reply of the store with as: found, and end with {{return: ok, value: found}}."
  old_value: {of: [wrong_answers(latest_value)], says: A read did not return the last confirmed write.}

budget: $8400
par: $5600

wrap_up:
  - A partition splits your servers into two groups. Which group may accept writes?
  - Which keys would you change if old values were acceptable, and what would you gain?

start: key_value/start.yaml
reference: key_value/real.yaml
