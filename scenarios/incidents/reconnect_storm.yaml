# yaml-language-server: $schema=../napkin.schema.json
# After a change of Mattermost: https://github.com/mattermost/mattermost-webapp/pull/10960
# Many users lose their connections at once, and loading their state overloads the database. The fix: a random delay.
# Invented: the deployment as the cause, the retries, the other remedies and all sizes.
napkin: 1
name: A deployment of push servers causes a reconnect storm
about: All phones connect again at once, and their retries keep the database overloaded (Mattermost).

components:
  phones:
    kind: clients
    users: 2k
    arrivals: {poisson: 10/s}
    calls: api.send
    timeout: 5s
    on:
      load: [{call: api.state, timeout: 5s, retry: {retries: 1000, backoff: fixed, base: 3s, jitter: none}}]
  api:
    kind: service
    replicas: 2
    on:
      send: [{call: db.write}, {call: sockets.push, ignore_failure: true, not_found: [{return: ok}]}]
      state: [{call: db.read}]
  db: {kind: sql, cores: 2, read: 20ms}   # loads the state of 100 users a second
  sockets:
    kind: push_service
    replicas: 8
    users: 2k
    connected: 2k
    deliver: phones.deliver
    on_connect: phones.load
    reconnect_after: {uniform: {low: 3s, high: 4s}}
    start_up: 10s

run: {seed: 1, duration: 3min}

timeline:
  - {at: 20s, do: sockets.roll, with: {surge: 100%, unavailable: 0}}

expect:
  - error_rate(send, 0s..30s) == 0%      # the new servers start
  - error_rate(send, 30s..2min) > 50%    # the old ones have closed all connections
  - error_rate(send, after 2min) > 50%   # the storm outlasts the deployment
  - rate(deliver, 30s..1min) < 2/s       # of 10/s

questions:
  - ask: What if each phone waits for a random time of up to 30 s?
    answer: The database keeps up, but the phones get no pushes while they wait.
    runs:
      - set: ["sockets.reconnect_after.uniform.high=30s"]
        shows: {"error_rate(send, 30s..2min)": 0%, "rate(deliver, 30s..1min)": 4.61/s}
  - ask: What if the old servers drain for 25 s?
    answer: The database keeps up, and each phone is offline for only 3 to 4 s.
    runs:
      - set: ["sockets.pre_stop=25s"]
        shows: {"error_rate(send, 30s..2min)": 0%, "rate(deliver, 30s..1min)": 8.8/s}
  - ask: What if the deployment replaces one server at a time?
    answer: The database recovers between the waves, so no storm begins. Some messages still time out in a wave.
    runs:
      - set: ["timeline[0].with.surge=1"]
        shows: {"error_rate(send, 30s..2min)": 7.34%, "rate(deliver, 30s..1min)": 8.57/s}
  - ask: What if the phones retry with exponential back-off and jitter?
    answer: The first wave still overloads the database, but the storm ends.
    runs:
      - set: ["phones.on.load[0].retry={backoff: exponential, base: 20s, cap: 2min, jitter: full}"]
        shows: {"error_rate(send, 30s..2min)": 74.9%, "error_rate(send, after 2min)": 0%}
