# yaml-language-server: $schema=../napkin.schema.json
# How does a server answer 100,000 calls a second, each within a millisecond?
#
# A compact format. The server has 16 cores. Most of its time goes into reading and writing messages:
#
#              work    format    cores for 100,000 calls a second
#   protobuf   50 us    20 us     7
#   JSON       50 us   150 us    20      more than there are
#
# No delay. Many programs write a request in two parts, such as header and body. TCP sends the first
# part, and holds the small second one until the first is acknowledged (Nagle's algorithm). The
# server delays its acknowledgement by 40 ms, because a reply could carry it. But the server cannot
# reply: it waits for the second part.
#
#   caller -- header -->                     server
#          <-- acknowledgement, 40 ms later --
#          -- body -->
#          <-- reply --
#
# The 100,000 calls are written at once. Two other callers write in two parts, one of them with the
# option TCP_NODELAY, which switches Nagle's algorithm off.
#
# Sources: rule of thumb: event-driven I/O, tcp_nodelay, a compact format; RFC 896; RFC 1122,
#   section 4.2.3.2. The times of the formats are assumptions.
napkin: 1
name: Remote calls
about: 100,000 calls a second within a millisecond, and the 40 ms of a forgotten option.

params: {format: 20us, reply: 600B}

regions: {here: {same_zone: {latency: 100us}}}

components:
  callers: {kind: clients, arrivals: {poisson: 100k/s}, calls: server.ask, timeout: 100ms}
  server:
    kind: service
    cores: 16
    on:
      ask: [{work: {exponential: 50us}}, {work: "{format}"}, {return: ok, bytes: "{reply}"}]

  two_writes:
    kind: clients
    arrivals: {poisson: 500/s}
    requests: [{call: server.ask, as: in_two_parts}]
    tcp: {writes: 2}
  no_delay:
    kind: clients
    arrivals: {poisson: 500/s}
    requests: [{call: server.ask, as: without_delay}]
    tcp: {writes: 2, no_delay: true}

run: {seed: 1, duration: 2s, warm_up: 200ms}

expect:
  - error_rate(server.ask) == 0%
  - p99(without_delay) < 1ms
  - p50(in_two_parts) > 40ms                        # the delay of the acknowledgement, as in Linux

claims:
  - {says: 100k calls a second take milliseconds, from: "rule of thumb; our limit",
     measure: p99(ask), is: at_most, value: 1ms}

fails_without:
  the compact format: [params.format=150us, params.reply=2kB]
  TCP_NODELAY: [components.no_delay.tcp.no_delay=false]

questions:
  - ask: And with JSON?
    answer: 20 cores are needed, and the server has 16. Its queue fills, and calls fail.
    runs:
      - set: [params.format=150us, params.reply=2kB]
        shows: {error_rate(server.ask): 89.5%}
  - ask: What does it cost to open a connection for each call?
    answer: Another 200 us, there and back.
    runs:
      - set: ['components.callers.connections={max: 10k, open: 200us}']
        shows: {p99(ask): 651us}
  - ask: How many cores could the server do without?
    answer: 'Half of them: 8 cores are 88% busy.'
    runs:
      - set: [components.server.cores=8]
        shows: {p99(ask): 636us}
  - ask: And if the caller writes each request at once?
    answer: Nagle's algorithm has nothing to hold.
    runs:
      - set: [components.two_writes.tcp.writes=1]
        shows: {p50(in_two_parts): 255us}
  - ask: And with requests of 4 kB?
    answer: More than one full segment is acknowledged at once.
    runs:
      - set: ['components.two_writes.requests[0].bytes=4kB']
        shows: {p50(in_two_parts): 458us}
