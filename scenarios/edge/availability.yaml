# yaml-language-server: $schema=../napkin.schema.json
# How available is a system whose parts fail?
#
# A server runs for 9 hours on average (MTBF). Then it is down for one hour (MTTR). It is up
# MTBF / (MTBF + MTTR) = 9 / 10 = 90% of the time. Three systems are built from such servers:
#
#   alone   users -> server                      90%
#   chain   users -> front -> back               both must be up: 90% x 90% = 81%
#   pair    users -> spare[0] or spare[1]        one is enough: 100% - 10% x 10% = 99%
#
# A chain loses availability with each part. Redundancy adds nines: one nine and one nine are two.
#
# Source: rule of thumb, which asks for four nines for core systems and three for others.
# Notes: the servers of the example are bad, so that a run sees a thousand failures. The rule is the
#   same for 9,000 hours and one hour.
napkin: 1
name: Availability
about: Servers that are up for nine of ten hours, alone, in a chain and as a pair.

params: {mtbf: 9h, mttr: 1h, spares: 2}

components:
  users:                                  # one request in two minutes is enough to see who is up
    kind: clients
    arrivals: {every: 2min}
    retry: {backoff: immediate, jitter: none, retries: 3}
    requests:
      - {call: server.get, as: alone, share: 30%}
      - {call: front.get, as: chain, share: 30%}
      - {call: spare.get, as: pair, share: 40%}

  server: {kind: service, on: {get: [{work: 1ms}]}}
  front: {kind: service, on: {get: [{call: back.get}]}}
  back: {kind: service, on: {get: [{work: 1ms}]}}
  spare: {kind: service, replicas: "{spares}", on: {get: [{work: 1ms}]}}

run: {seed: 1, duration: 10000h}

timeline:                                 # each server fails on its own
  - {kill: server, mtbf: {exponential: "{mtbf}"}, mttr: {exponential: "{mttr}"}}
  - {kill: front, mtbf: {exponential: "{mtbf}"}, mttr: {exponential: "{mttr}"}}
  - {kill: back, mtbf: {exponential: "{mtbf}"}, mttr: {exponential: "{mttr}"}}
  - {kill: "spare[*]", mtbf: {exponential: "{mtbf}"}, mttr: {exponential: "{mttr}"}}

expect:
  - error_rate(pair) < 1.1%

claims:
  - {says: availability is MTBF / (MTBF + MTTR), from: rule of thumb,
     measure: availability(alone), value: 90%}
  - {says: a chain of two is up when both are up, from: "the product of both",
     measure: availability(chain), value: 81%, within: 2%}
  - {says: a pair is down only when both are down, from: "the product of both",
     measure: availability(pair), value: 99%, within: 20%}

fails_without:
  the second server: [params.spares=1]
  the retry on the other server: &stays
    [components.users.retry.retries=0, "components.spare.client={next_server: false, eject_for: 0s}"]

questions:
  - ask: How many servers do four nines need?
    answer: Four, if one nine is all that each of them has.
    runs:
      - set: [params.spares=4]
        shows: {availability(pair): 99.99%}
  - ask: Should a server fail half as often, or be repaired twice as fast?
    answer: 'It does not matter: 9 / 9.5 is 18 / 19.'
    runs:
      - set: [params.mttr=30min]
        shows: {availability(alone): 94.4%}
      - set: [params.mtbf=18h]
        shows: {availability(alone): 94.4%}
  - ask: What if the callers of the pair do not try the other server?
    answer: Then the second one is useless.
    runs:
      - set: *stays
        shows: {availability(pair): 89.9%}
