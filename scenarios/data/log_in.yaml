# yaml-language-server: $schema=../napkin.schema.json
# How does a site know that a user has logged in?
#
#   browser -> auth.log_in     checks the password, and stores a session: a random key, with the user as its value
#   browser -> pages.show      sends the key as a cookie; the auth service looks the session up
#
# A session ends when it expires, or when its user logs out. Here it lasts 20 s, which stand for some weeks. A tester
# tries both kinds of old cookies, and fails if the site accepts one.
#
# At 30 s the cache of the sessions loses its contents. Estimate: all 1,000 users log in again within some seconds.
#
# Source: rule of thumb: sessions may be in a cache, because their loss only logs the users out.
napkin: 1
name: Log-in and sessions
about: An auth service issues sessions, which expire. If the cache loses them, all users log in again.

params: {lasts: 20s}

components:
  browsers:
    kind: clients
    users: 1k
    arrivals: {poisson: 500/s}
    calls: browsers.visit
    retry: {retries: 1}                             # a new session may be lost at once
    holds: {cookie: {kind: lists, length: 1}}
    on:
      visit:
        - {call: cookie.take, key: 0, as: cookies}
        - set: {session: 0}
        - {for_each_of: cookies, steps: [{set: {session: item}}]}
        - call: pages.show
          key: session
          not_found:
            - {call: auth.log_in, as: fresh}
            - set: {session: fresh}
            - {call: pages.show, key: session, not_found: [{fail: unavailable}]}
        - {call: cookie.add, key: 0, value: session}
  testers:
    kind: clients
    belongs_to: test
    arrivals: {constant: 2/s}
    timeout: 1min
    requests: [{call: testers.after_log_out, share: 50%}, {call: testers.after_expiry, share: 50%}]
    on:
      after_log_out:
        - {call: auth.log_in, as: session}
        - {call: auth.log_out, key: session}
        - {call: pages.show, key: session, not_found: [{return: ok}]}
        - fail: unavailable
      after_expiry:
        - {call: auth.log_in, as: session}
        - wait: 21s
        - {call: pages.show, key: session, not_found: [{return: ok}]}
        - fail: unavailable

  pages:
    kind: service
    on:
      show:
        - {call: auth.check, as: owner, not_found: [{return: not_found}]}
        - branch: [{when: owner == user, steps: [{work: 1ms}]}, {steps: [{fail: unavailable}]}]
  auth:
    kind: service
    on:
      log_in:
        - {call: accounts.read, key: user}
        - work: 5ms                                 # the hash of the password
        - set: {session: {uniform: {low: 1, high: 1T}}}
        - {call: sessions.put, key: session, value: user}
        - {return: ok, value: session}
      check: [{call: sessions.get, as: owner, not_found: [{return: not_found}]}, {return: ok, value: owner}]
      log_out: [{call: sessions.delete}]
  sessions: {kind: cache, warm: empty, ttl: "{lasts}"}
  accounts: {kind: sql, cores: 4, read: 4ms}        # 1,000 queries a second

run: {seed: 1, duration: 45s}

timeline:
  - {at: 30s, do: sessions.clear}

expect:
  - error_rate(visit) == 0%
  - error_rate(after_log_out) == 0%
  - error_rate(after_expiry) == 0%
  - "rate(accounts.read, 12s..20s) < 15/s"          # of 500 pages a second

claims:
  - {says: "if the cache loses the sessions, the users only have to log in again", from: rule of thumb,
     measure: "error_rate(visit, 30s..45s)", value: 0%, within: 0%}
  - {says: each user does so once, from: "our estimate: 1,000 users and 30 testers",
     measure: "completed(auth.log_in, 30s..45s)", value: 1030}

fails_without:
  the expiry: [params.lasts=1y]
  the deletion at log-out: ['components.auth.on.log_out=[{wait: 0s}]']
  the cookie: ['components.browsers.on.visit[4]={wait: 0s}']

questions:
  - ask: Is the loss of the sessions always harmless?
    answer: No. With a slow password hash, the auth service cannot serve all log-ins at once.
    runs:
      - set: ['components.auth.on.log_in[1].work=50ms']
        shows: {"error_rate(visit, 30s..45s)": 100%}
  - ask: What do short sessions cost?
    answer: Users log in more often, and each log-in reads the database.
    runs:
      - set: [params.lasts=5s]
        shows: {"rate(accounts.read, 12s..20s)": 149/s}
  - ask: What if the auth service is down for 5 s?
    answer: No page works, because each page needs a check of its session.
    runs:
      - set: ['timeline=[{at: 30s, kill: auth, for: 5s}]']
        shows: {"error_rate(visit, 30s..45s)": 33.1%}
