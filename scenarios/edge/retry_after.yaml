# yaml-language-server: $schema=../napkin.schema.json
# After an outage, 1,000 devices return within a second. The server admits 100 a second. When should the others try again?
#
#   blind   each device waits for a random time, which doubles after each refusal (exponential back-off with jitter)
#   told    the refusal has a header Retry-After. The server gives each device another moment, 10 ms after the last one
#
# Estimate: the server needs 10 s for all devices. Told devices need two attempts at most. Blind devices ask too often at
# first. Later they wait too long, while the server has nothing to do.
#
# Source: rule of thumb: a refusal says how long to wait.
napkin: 1
name: Retry-After
about: A server that tells each caller when to return gets fewer attempts, and serves the last caller sooner.

params:
  crowd: {poisson: 1k/s, spikes: [{at: 1s, for: 1h, times: 0}]}
  gap: 10                                           # milliseconds between two moments

components:
  blind_devices:
    kind: clients
    arrivals: "{crowd}"
    requests: [{call: plain.connect, as: blind}]
    retry: {backoff: exponential, jitter: full, base: 100ms, retries: 20}
  plain:
    kind: service
    holds: {bucket: {kind: limits, limit: 100, burst: 10}}
    on: {connect: [{call: bucket.take, key: 0}, {work: 100us}]}

  told_devices:
    kind: clients
    arrivals: "{crowd}"
    timeout: 1min
    requests: [{call: told_devices.connect, as: told}]
    on:
      connect:
        - repeat: 20
          steps:
            - {call: polite.connect, as: answer, ignore_failure: true}
            - branch: [{when: answer is ok, steps: [{return: ok}]}, {steps: [{wait: answer * 1ms}]}]
        - fail: rate_limited
  polite:
    kind: service
    holds:
      bucket: {kind: limits, limit: 100, burst: 10}
      last: {kind: counters, by: value}             # the last moment that was given out, in milliseconds
    on:
      connect:
        - call: bucket.take
          key: 0
          on:
            rate_limited:
              - {call: last.read, key: 0, as: before}
              - branch:
                  - {when: before < now / 1ms, steps: [{call: last.add, key: 0, value: now / 1ms - before}]}
                  - {steps: []}
              - {call: last.add, key: 0, value: "{gap}", as: moment}
              - {return: rate_limited, value: moment - now / 1ms}
        - work: 100us

run: {seed: 1, duration: 60s}

expect:
  - error_rate(blind) == 0%
  - error_rate(told) == 0%
  - failed(polite.connect) < 1200
  - failed(plain[0]) > 4k                           # an instance counts each attempt
  - max_throughput(polite.connect) <= 110/s         # the limit and the burst
  - max_throughput(plain.connect) <= 110/s
  - max(told) < 11s
  - max(blind) > 15s

fails_without:
  the wait that the server asks for: ['components.told_devices.on.connect[0].steps[1].branch[1].steps[0].wait=100ms']
  a moment for each device: [params.gap=1]
  the limit: [components.polite.holds.bucket.limit=1M, components.polite.holds.bucket.burst=1M]

questions:
  - ask: What if all devices wait for one second, as a fixed Retry-After says?
    answer: The crowd returns each second, and most of it is refused again.
    runs:
      - set: ['components.told_devices.on.connect[0].steps[1].branch[1].steps[0].wait=1s']
        shows: {failed(polite.connect): 4.22k}
  - ask: What if the server spreads the moments too far?
    answer: No device needs a third attempt, but the last one waits twice as long.
    runs:
      - set: [params.gap=20]
        shows: {max(told): 18.8s}
  - ask: Does a cap on the back-off help the blind devices?
    answer: The last one is served sooner, and the server refuses more attempts.
    runs:
      - set: [components.blind_devices.retry.cap=2s]
        shows: {max(blind): 10.8s, "failed(plain[0])": 7.5k}
