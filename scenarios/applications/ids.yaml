# yaml-language-server: $schema=../napkin.schema.json
# How do several servers number 10,000 posts a second, and never use a number twice?
#
#   snowflake:  each server makes its own ids, and asks nobody. An id has 64 bits: 1 is unused, 41 are
#               for the time in ms, 10 for the data centre and the machine, 12 for a sequence number.
#   uuid:       each server draws 128 bits. Version 4 is random; version 7 begins with the time.
#   primaries:  two databases count in steps of two, one the odd and one the even numbers
#   tickets:    all servers ask one counter. This is simple, and the ids have no gaps.
#   lock:       one service reads the largest id and adds 1, for one request at a time
#
# Estimate: 12 bits make 4,096 ids in each millisecond on each machine, or 4.1 million a second. One
# machine could number all posts. The 41 bits of the time last for 69 years.
#
# A tester asks for two ids, 2 ms apart. Its request fails if the second id is the smaller one.
#
#   2 s     the clock of one of four web servers is set back by a second; this server makes no
#           snowflake ids until the clock has caught up
#   3 s     a batch asks one machine for 5,000 ids in the same instant
#   3.5 s   the ticket server dies, and restarts after a second
#
# Source: rule of thumb; RFC 9562.
napkin: 1
name: Unique ids
about: Five ways to number things. Which ids are unique, which are in order, and what stops them?

params:
  clock_back: refuse
  in_order: [{branch: [{when: second < first, steps: [{fail: unavailable}]}, {steps: []}]}]

components:
  authors: {kind: clients, arrivals: {constant: 10k/s}, requests: [{call: web.snowflake, as: post}]}
  users:
    kind: clients
    arrivals: {poisson: 1k/s}
    requests:
      - {call: web.uuid, as: upload, share: 30%}
      - {call: web.primary, as: comment, share: 30%}
      - {call: web.ticket, as: order, share: 30%}
      - {call: registrar.sign_up, share: 10%}
  web:
    kind: service
    replicas: 4
    holds:                                          # in the memory of each server
      ids: {kind: snowflake, clock_back: "{clock_back}"}
      random: {kind: uuids, version: v4}
      timed: {kind: uuids, version: v7}
    on:
      snowflake: [{call: ids.next, as: id}, {return: ok, value: id}]
      uuid: [{call: random.next, as: id}, {return: ok, value: id.version}]      # the first 64 bits
      uuid_7: [{call: timed.next, as: id}, {return: ok, value: id.version}]
      primary:
        - branch: [{share: 70%, steps: [{call: odd.next, as: id}]}, {share: 30%, steps: [{call: even.next, as: id}]}]
        - {return: ok, value: id}
      ticket: [{call: tickets.next, as: id}, {return: ok, value: id}]
  odd: {kind: auto_increment, primary: 1, primaries: 2}
  even: {kind: auto_increment, primary: 2, primaries: 2}
  tickets: {kind: tickets}
  registrar:
    kind: service
    on:
      sign_up: [{call: registrar.count_up, as: id, connections: {max: 1}}, {return: ok, value: id}]     # the lock
      count_up: [{call: largest.read, key: 0, as: id}, {call: largest.add, key: 0}, {return: ok, value: id + 1}]
  largest: {kind: counters}

  import: {kind: clients, arrivals: {every: 3s}, calls: batch.number}
  batch:
    kind: service
    holds: {ids: {kind: snowflake}, made: {kind: counters}}
    on:
      number:
        - {for_each: 5000, steps: [{steps: [{call: ids.next}, {call: made.add}], ignore_failure: true}]}
        - {call: made.read, as: count}
        - {call: numbered.add, value: count}
  numbered: {kind: counters, by: value, belongs_to: test}

  post_ids: {kind: checker, promise: names, writes: [authors.post], write_key: value}
  upload_ids: {kind: checker, promise: names, writes: [users.upload], write_key: value}
  comment_ids: {kind: checker, promise: names, writes: [users.comment], write_key: value}
  order_ids: {kind: checker, promise: names, writes: [users.order], write_key: value}
  user_ids: {kind: checker, promise: names, writes: [users.sign_up], write_key: value}
  tester:
    kind: clients
    belongs_to: test
    arrivals: {poisson: 2k/s, spikes: [{at: 1.9s, for: 10s, times: 0}]}
    requests:
      - {call: tester.snowflakes, share: 25%}
      - {call: tester.uuids_4, share: 25%}
      - {call: tester.uuids_7, share: 25%}
      - {call: tester.primaries, share: 25%}
    on:
      snowflakes: [{call: web.snowflake, as: first}, {wait: 2ms}, {call: web.snowflake, as: second}, {steps: "{in_order}"}]
      uuids_4: [{call: web.uuid, as: first}, {wait: 2ms}, {call: web.uuid, as: second}, {steps: "{in_order}"}]
      uuids_7: [{call: web.uuid_7, as: first}, {wait: 2ms}, {call: web.uuid_7, as: second}, {steps: "{in_order}"}]
      primaries: [{call: web.primary, as: first}, {wait: 2ms}, {call: web.primary, as: second}, {steps: "{in_order}"}]

run: {seed: 1, duration: 5s}

timeline:
  - {at: 2s, step_clock: "web[0]", by: -1s}
  - {at: 3.5s, kill: tickets, for: 1s}

expect:
  - wrong_answers(post_ids) == 0
  - wrong_answers(upload_ids) == 0
  - wrong_answers(comment_ids) == 0
  - wrong_answers(order_ids) == 0
  - wrong_answers(user_ids) == 0
  - error_rate(post, 3.1s..5s) == 0%                # all 10,000 posts a second get an id
  - error_rate(uuids_7) == 0%                       # in order

claims:
  - {says: snowflake ids are in the order of time, from: rule of thumb, measure: error_rate(snowflakes), value: 0%, within: 0%}
  - {says: random UUIDs do not grow with time, from: "rule of thumb; by chance, half of the pairs are in order",
     measure: error_rate(uuids_4), value: 50%}
  - {says: ids of several primaries do not grow with time, from: "rule of thumb; 70% x 30% of the pairs go from odd to even",
     measure: error_rate(primaries), is: at_least, value: 15%}
  - {says: "a machine makes at most 4,096 ids in a millisecond", from: rule of thumb,
     measure: added(numbered), value: 4096, within: 0%}
  - {says: the ticket server is a single point of failure, from: rule of thumb,
     measure: "error_rate(order, 3.6s..4.4s)", value: 100%, within: 0%}
  - {says: a lock hardly matters at a low rate, from: "rule of thumb; the limit is ours",
     measure: p90(sign_up), is: at_most, value: 5ms}
  - {says: a clock that is set back stops one of four servers, from: the design,
     measure: "error_rate(post, 2.1s..2.9s)", value: 25%}

fails_without:
  the step of the primaries: [components.even.primary=1]
  the lock: ['components.registrar.on.sign_up[0].connections.max=100']
  the disk of the ticket server: [components.tickets.persist=false]
  the time in a UUID: [components.web.holds.timed.version=v4]
  the memory of the latest id: ['timeline[1]={at: 2.1s, kill: "web[0]", for: 10ms}', components.web.eject_for=0s, 'claims=[]']

questions:
  - ask: Can the server go on while its clock is behind?
    answer: Yes, if it borrows ids from the next milliseconds. The time in these ids is then wrong by a second.
    runs:
      - set: [params.clock_back=borrow]
        shows: {"error_rate(post, 2.1s..2.9s)": 0%, wrong_answers(post_ids): 0}
  - ask: What if the server also restarts while its clock is behind?
    answer: >-
      It has forgotten its latest id, and uses ids again. So a server must compare its clock with others before
      it starts.
    runs:
      - set: ['timeline[1]={at: 2.1s, kill: "web[0]", for: 10ms}', components.web.eject_for=0s, 'claims=[]']
        shows: {wrong_answers(post_ids): "1,565"}
  - ask: Do two ticket servers help, one for even and one for odd numbers?
    answer: Yes, the second one takes over. But the numbers are no longer in the order of time.
    runs:
      - set:
          - components.tickets.step=2
          - 'components.spare={kind: tickets, first: 2, step: 2}'
          - 'components.web.on.ticket[0].otherwise=[{call: spare.next, as: id}]'
        shows: {"error_rate(order, 3.6s..4.4s)": 0%, wrong_answers(order_ids): 0}
  - ask: What if a primary joins, and the others keep their step?
    answer: A primary that counts in steps of three uses numbers of the others. All primaries must change together.
    runs:
      - set: [components.even.primaries=3, 'claims=[]']
        shows: {wrong_answers(comment_ids): 58}
