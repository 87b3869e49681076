napkin: 1
extends: common/rounds.yaml
name: Unique ids
about: Give out numbers that never repeat, and that grow with time.

story: |
  Other services ask you for 10,000 ids a second, to number their posts and orders. An id is a number of 64 bits, which must last for ten years. No id is ever given out twice. Ids sort by time: an id is larger than each one that was given out 20 ms earlier. Gaps do not matter.
  99% of the requests take less than 30 ms. The clocks of the servers agree, but now and then one is set back. The order may suffer while that clock is behind, but nothing else.

estimates:
  - {ask: "How many ids are needed in ten years?", value: "{10k * 86400 * 3650}",
     because: "A day has 86,400 s. This number needs 42 bits."}
  - {ask: "An id begins with the time in milliseconds, in 41 bits. For how many years is that enough?", value: 70,
     because: "2^41 are 2.2 trillion, and a year has 31.5 billion milliseconds."}
  - {ask: "Twelve bits count the ids of a server within a millisecond. How many can it make in a second?",
     value: "{4096 * 1000/s}", because: "2^12 are 4,096. So the requests set the limit, and not the bits."}

operations:
  new_id: {about: The reply is a new id., work: "{work}"}

real: {bytes: 8B, keys: 1M, zipf: 0}

kinds:                                              # an assumption: a counter in memory, with a log
  tickets: &in_memory {role: store, sets: {work: 20us, disk: flash}}
  counters: *in_memory
  snowflake: *in_memory
  uuids: *in_memory

# Among the ids of ten years, many are made in the same nanosecond. A run has such ids only if requests start together,
# and need equal CPU times.
params:
  times: 50
  work: 500us
  retry: {retries: 3, base: 50ms}
  fast: [p99(new_id) < 30ms]
  right: [wrong_answers(never_twice) == 0, failed(ids_grow) == 0]
  recovered: ["error_rate(new_id, after {back}) < 1%"]
  together: 0

components:
  services: {kind: clients, arrivals: {poisson: "{160/s * writes}"}, calls: design.new_id, retry: "{retry}"}
  tester:                                           # its request fails only if the later of two ids is not the larger one
    kind: clients
    belongs_to: test
    arrivals: {poisson: "{20/s * writes}"}
    calls: tester.ids_grow
    timeout: 5s
    on:
      ids_grow:
        - {call: design.new_id, as: earlier, otherwise: [{return: ok}]}
        - {wait: 20ms}
        - {call: design.new_id, as: later, otherwise: [{return: ok}]}
        - branch: [{when: later > earlier, steps: []}, {steps: [{fail: unavailable}]}]
  never_twice: {kind: checker, promise: names, accepts_all: true, writes: [services.new_id, twins.new_id], write_key: value}
  twins:
    kind: clients
    arrivals: {every: {mixture: {laws: [0s, 100ms], weights: [4, 1]}}, times: "{together}"}
    calls: design.new_id
  surveyor:                                         # its request fails only if the ids grow too fast, ten times in a row
    kind: clients
    belongs_to: test
    arrivals: {constant: "{1/s * together}"}
    calls: surveyor.ids_fit
    timeout: 1min
    on:
      ids_fit:
        - set: {began: now}
        - {call: design.new_id, as: id, otherwise: [{return: ok}]}
        - repeat: 10
          steps:
            - set: {earlier: id, since: began}
            - {wait: 100ms}
            - set: {began: now}
            - {call: design.new_id, as: id, otherwise: [{return: ok}]}
            # 2^64 in ten years are 58.5M in a millisecond.
            - branch: [{when: id - earlier <= (now - since) / 1ms * 58.5M, steps: [{return: ok}]}, {steps: []}]
        - {fail: unavailable}

# Each promise of the story, the round that can break it, and a design of tests/cli/teaching that fails there:
#   10,000 ids a second                  | peak    | Two cores for all requests
#   No id is given out twice             | answers | Each server counts for itself
#   Not after the loss of a server       | parts   | One counter, whose replica lags
#   Not in ten years                     | years   | flawed/time_and_random.yaml
#   64 bits last for ten years           | years   | Microseconds, and 22 bits for a shared count
#   Ids sort by time                     | answers | Random ids
#   Requests are fast                    | day     | Each request sleeps, so that the next id is larger
#   They succeed while a clock is behind | clock   | The same without the balancer's retry
#   They stay fast meanwhile             | clock   | Requests wait until the clock has caught up
rounds:
  answers:
    about: No id comes twice. A request of ids_grow asks for two ids, 20 ms apart, and fails unless the second is larger.
    hints:
      - A request of ids_grow fails if an id is not larger than one that was given out 20 ms earlier.
      - Servers that count for themselves give out the same numbers. Random numbers differ, but do not grow.
      - One shared counter gives ids that grow. So does an id that begins with the time, and ends with the number of its server.
      - See the kinds tickets and snowflake. A service can hold either in each of its servers, or call it as a component.
  peak:
    hints:
      - Multiply the real rate of requests by their CPU time. The product is the number of busy cores.
      - A replica applies all writes on one core, so one counter has a limit that more cores do not lift.
  hot_key: null
  parts:
    hints:
      - Each part needs a second server that can do its job.
      - A counter that replies before its replica has the number gives it out again after a failover.
      - "A counter needs replicas: 2 and replication: semi_sync. Snowflake ids need no copy."
  power:
    hints: ["A counter in memory begins again with its first number. It needs a disk, or the id needs the time."]
  growth: null
  clock:
    title: A clock is set back
    about: >-
      The clocks of each zone in turn are set back by a second. Callers do not retry, and 99% still get a new id in time.
      Once the clocks have caught up, the ids grow again.
    params: {retry: {retries: 0}}
    run: {duration: 9s}
    timeline:
      - {at: 2s, step_clock: "city.zone[0]", by: -1s}
      - {at: 4s, step_clock: "city.zone[1]", by: -1s}
      - {at: 6s, step_clock: "city.zone[2]", by: -1s}
    expect: [error_rate(new_id) < 1%, "{fast}", wrong_answers(never_twice) == 0, "failed(ids_grow, after 7500ms) == 0"]
    hints:
      - A server whose clock is behind would repeat its ids, so a snowflake refuses requests until the clock has caught up.
      - "Send a refused request to another server. Or let the snowflake go on from its latest id, with clock_back: borrow."
  years:
    title: After ten years
    about: >-
      Requests arrive at the same moment, and random numbers repeat as often as in ten years. No id comes twice, and the
      ids grow slowly enough for 64 bits.
    years: true
    params: {together: 1}
    ids: "{10k * 86400 * 3650}"
    expect: [wrong_answers(never_twice) == 0, failed(ids_fit) == 0]
    hints:
      - Random bits or a fine clock make a repeat rare, but among trillions of ids, rare things happen often.
      - Put the number of the server and a count behind the time, as the kind snowflake does.
  away: {expect: "{right}"}                         # with the tester, which is no checker

checks:
  lagging_counter:
    of: [wrong_answers(never_twice), failed(ids_grow)]
    rounds: [parts, zone]
    says: The ids went back after the fault.
    hints:
      - A counter that replies before its replica has the number gives it out again after a failover.
      - "A counter needs replicas: 2 and replication: semi_sync. Snowflake ids need no copy."
  random_ids:
    of: [failed(ids_grow)]
    rounds: [answers]
    with: [uuids]
    says: A later id was smaller than an earlier one.
    hints:
      - Random ids differ, but they do not grow.
      - &growing One shared counter gives ids that grow. So does an id that begins with the time, and ends with the number of its server.
      - &kinds See the kinds tickets and snowflake. A service can hold either in each of its servers, or call it as a component.
  own_counters:
    of: [failed(ids_grow), wrong_answers(never_twice)]
    rounds: [answers]
    with: [tickets]
    says: &not_larger A later id was not larger than an earlier one.
    hints: ["Servers that count for themselves give out the same numbers, each at its own pace.", *growing, *kinds]
  no_order:
    of: [failed(ids_grow)]
    rounds: [answers]
    says: *not_larger
    hints: ["Each id must be new, and begin with something that grows on all servers alike.", *growing, *kinds]
  order: {of: [failed(ids_grow)], says: *not_larger}
  same_id:
    of: [repeated_answers(never_twice)]
    rounds: [answers]
    says: &twice An id was given out twice.
    hints: ["Two requests can arrive at the same time, at one server or at two. Their ids must still differ.", *growing, *kinds]
  repeat: {of: [repeated_answers(never_twice)], says: *twice}
  too_wide:
    of: [failed(ids_fit)]
    says: The ids grew so fast that 64 bits would not last for ten years.
    hints:
      - A finer clock needs more bits. Ten years need 39 bits in milliseconds, and 49 in microseconds.
      - The time, the number of the server and the count must together fit into 64 bits.

budget: $1300
par: $850

wrap_up:
  - A server restarts while its clock is behind, and has forgotten its latest id. How do you keep it from repeating ids?
  - Each server needs a number that no other one has. Who gives out these numbers when servers come and go?
  - A competitor places an order each day, and compares the ids. What does each kind of id reveal?

start: ids/start.yaml
reference: ids/real.yaml
