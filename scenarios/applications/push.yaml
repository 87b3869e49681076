# yaml-language-server: $schema=../napkin.schema.json
# How does a phone learn that there is a message? Three groups of 10,000 users get the same messages.
#
#   polling         the phone asks every ten seconds. A message waits for five seconds on average, and nine of ten
#                   questions find nothing.
#   long polling    the server answers when there is a message, or after 30 s. Then the phone asks again.
#   WebSocket       the phone keeps a connection, and the server uses it for each message.
#
# The message is in an inbox before the server tells the phone, which then fetches it. So no message is lost while a
# phone connects.
#
# Estimate: 10,000 phones / 10 s = 1,000 polls a second. With long polling, each phone asks again after each of its
# messages, 100 a second, and after 30 s without one: 384 questions a second, and 10,000 open connections.
#
#   all the time    a WebSocket without a message for ten minutes is closed. Then the next message goes to the vendor of
#                   the phone. The user sees a notice, and opens the app some time later.
#   30 s to 50 s    a server of each push service is down. Its users connect to the others, spread over ten seconds.
#
# Source: rule of thumb.
napkin: 1
name: Polling and push
about: Polling, long polling and WebSockets compared, while a push server dies.

params: {users: 10k, period: 10s}

components:
  writers: {kind: clients, users: "{users}", arrivals: {poisson: 100/s}, calls: chat.send}

  chat:
    kind: service
    replicas: 4
    on:
      send:
        - {set: {message: now / 1us}}
        - {call: inboxes.add, keys: [user, user + 1G, user + 2G], value: message}
        - {respond: ok, value: message}
        - {publish: polls.push}
        - call: sockets.push
          not_found: &notify [{call: vendor.notify, timeout: 10s}, {publish: listeners.notice}]
          otherwise: *notify                            # a dead server cannot tell if the user is connected
      fetch: [{call: inboxes.take, as: news}, {return: ok, value: news}]
  inboxes: {kind: lists, shards: 2}
  vendor: {kind: mobile_push}

  pollers:
    kind: clients
    users: "{users}"
    access: {p50: 15ms, p99: 60ms}
    arrivals: {each_user: "{period}"}
    calls: pollers.poll
    on:
      poll:
        - {call: chat.fetch, as: news}
        - branch: [{when: news.count == 0, steps: [{publish: pollers.nothing}]}, {steps: []}]
        - {for_each_of: news, steps: [{publish: pollers.read, value: item}]}
        - {return: ok, value: news}
      nothing: []
      read: [{wait: now - value * 1us}]                 # takes as long as the message was on its way

  askers:
    kind: clients
    users: "{users}"
    access: {p50: 15ms, p99: 60ms}
    on:
      fetch:
        - {call: chat.fetch, key: user + 1G, as: news}
        - {for_each_of: news, steps: [{publish: askers.read, value: item}]}
        - {return: ok, value: news}
      read: [{wait: now - value * 1us}]
  polls:
    kind: push_service
    protocol: long_polling
    idle_after: 30s
    replicas: 4
    users: "{users}"
    connected: "{users}"
    deliver: askers.fetch
    on_connect: askers.fetch

  listeners:
    kind: clients
    users: "{users}"
    access: {p50: 15ms, p99: 60ms}
    on:
      fetch:
        - {call: chat.fetch, key: user + 2G, as: news}
        - {for_each_of: news, steps: [{publish: listeners.read, value: item}]}
        - {return: ok, value: news}
      read: [{wait: now - value * 1us}]
      notice: [{wait: {uniform: {low: 1s, high: 10s}}}, {call: sockets.connect, retry: {retries: 3}}]
  sockets:
    kind: push_service
    idle_after: 10min
    replicas: 4
    cores: 1
    connect: 1ms                                        # mostly for the encryption
    users: "{users}"
    connected: "{users}"
    deliver: listeners.fetch
    on_connect: listeners.fetch

  polled:
    {kind: checker, promise: once, stale_for: "{period + 1s}", writes: [writers.send], write_value: reply,
     reads: [pollers.poll], read_key: user}
  asked:
    {kind: checker, promise: once, stale_for: 11s, writes: [writers.send], write_value: reply,
     reads: [askers.fetch], read_key: user}
  heard:
    {kind: checker, promise: once, stale_for: 21s, writes: [writers.send], write_value: reply,
     reads: [listeners.fetch], read_key: user}

run: {seed: 1, duration: 60s, warm_up: 5s}

timeline:
  - {at: 30s, kill: "polls[1]", for: 20s}
  - {at: 30s, kill: "sockets[1]", for: 20s}

expect:
  - wrong_answers(polled) == 0
  - wrong_answers(asked) == 0
  - wrong_answers(heard) == 0
  - p50(pollers.read) < 6s
  - p50(askers.read) < 100ms
  - p50(listeners.read) < 100ms
  - rate(polls.connect) < 500/s
  - p99(sockets.connect) < 10ms
  - queue_max(sockets) < 10
  - completed(vendor.notify) > 0                        # for users without a connection

claims:
  - {says: a phone that polls every ten seconds gets a message after five, from: rule of thumb,
     measure: "p50(pollers.read, 20s..45s)", value: 5s}                    # all phones have polled, and all waits end
  - {says: nine of ten polls find nothing, from: "our estimate: 1,000 polls for 100 messages a second",
     measure: "rate(pollers.nothing, after 20s)", value: 900/s}

fails_without:
  the fetch after a new connection: [polls.on_connect=askers.deliver]
  the notice from the vendor: ['listeners.on.notice=[]']
  the random delay of new connections: [sockets.reconnect_after=1s]

questions:
  - ask: What if the users of a dead server connected again after exactly one second?
    answer: 2,500 of them would wait in line at the three other servers. So clients must wait for a random time.
    runs:
      - set: [components.sockets.reconnect_after=1s]
        shows: {p99(sockets.connect): 684ms, queue_max(sockets): 689}
  - ask: What if the phones polled every two seconds?
    answer: Messages would come after one second, for 5,000 polls a second.
    runs:
      - set: [params.period=2s, 'timeline=[]', 'claims=[]', run.duration=20s, 'expect=[p50(pollers.read) < 6s]']
        shows: {p50(pollers.read): 1s}
  - ask: How many connections does it save to close the idle ones?
    answer: One in seventeen within a minute, because most users get a message within ten minutes.
    runs:
      - set: ['timeline=[]', 'expect=["connections(sockets, end) < 10k"]']
        shows: {"connections(sockets, end)": 9.41k}
