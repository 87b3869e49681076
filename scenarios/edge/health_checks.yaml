# yaml-language-server: $schema=../napkin.schema.json
# A web server loses its power. How long does the balancer send requests to it?
#
#   users -> front -> web[0], web[1], web[2], web[3]
#
# A balancer learns of a dead server in two ways:
#
#   passive   the machine refuses a connection. The balancer sends that request to the next server, and
#             avoids the dead one until it answers a probe.
#   active    the balancer asks each server once a second whether it is well. After three failures in a
#             row, no request goes there until it answers again.
#
# A server without power refuses nothing. It is silent, and requests wait until their timeout. So only
# active checks find it. The first check comes within a second, the third one 2 s later, and it waits
# for half a second: 2.5 to 3.5 s in all.
#
# Sources: rule of thumb: the balancer sends the traffic of a dead server to
#   the others.
napkin: 1
name: Health checks
about: One of four servers goes silent; a quarter of the requests fail until the balancer notices.

params: {every: 1s, power_fails: true}

components:
  users: {kind: clients, arrivals: {poisson: 400/s}, calls: front.page, timeout: 1s}
  front:
    kind: balancer
    to: [web.page]
    check: {every: "{every}", timeout: 500ms, failures: 3}
  web: {kind: service, replicas: 4, on: {page: [{work: {exponential: 3ms}}]}}

run: {seed: 1, duration: 40s}

timeline:
  - {at: 10s, kill: "web[1]", for: 20s, power_fails: "{power_fails}"}

expect:
  - error_rate(page, 16s..40s) == 0%              # also when the server is back

claims:
  - {says: until the balancer notices a quarter of the requests fail, from: "one of four servers",
     measure: "error_rate(page, 11s..13s)", value: 25%, within: 10%}
  - {says: then the other servers take over its traffic, from: rule of thumb,
     measure: "availability(page, 16s..30s)", value: 100%}

fails_without:
  the active checks: [params.every=1h]

questions:
  - ask: And if only the process dies, and its machine refuses connections?
    answer: The first refusal is enough, and its request goes to the next server.
    runs:
      - set: [params.power_fails=false]
        shows: {"error_rate(page, 11s..13s)": 0%}
  - ask: Why not check every 10 s?
    answer: Three failures then take half a minute.
    runs:
      - set: [params.every=10s]
        shows: {"availability(page, 16s..30s)": 74.9%}
  - ask: Do retries hide the failure?
    answer: >-
      Most of it: a quarter of the retries meet the silent server again, because the balancer does not know
      that they are retries.
    runs:
      - set: ['components.users.retry={retries: 1}']
        shows: {"error_rate(page, 11s..13s)": 3.24%}
