# yaml-language-server: $schema=../napkin.schema.json
# Exponential back-off and jitter: no back-off, as a baseline for the other variants.
#
# Source: M. Brooker, "Exponential Backoff And Jitter", AWS Architecture Blog, 2015, and the simulator
#   published with it (aws-samples/aws-arch-backoff-simulator).
# Model: N clients start together. Each reads one row and writes it back. The write fails if another
#   client wrote in between (optimistic concurrency). A client stops after its first success. Each
#   message takes |normal(10 ms, 2 ms)|. The post speaks of "a mean of 10ms and variance of 4ms".
# Numbers: the post contains only graphs. The numbers below come from its simulator: N = 100, mean
#   of 200 runs (99% interval below 3%).
# Notes: "time" is the time until the last client is done, so it is the mean of a maximum. "work"
#   counts writes, not reads. The simulator's first wait after a failure is 2 * base, not base.
napkin: 1
name: Contention without back-off
about: A hundred clients update one row under optimistic concurrency.

params:
  clients: 100
  retry: {backoff: immediate, jitter: none, retries: 1000, conflicts: true}
  stop_at: "{(clients + 1) * 1ns}"  # one client starts each nanosecond

regions:
  client_side: {same_zone: {latency: 1ns}}
  server_side: {same_zone: {latency: 1ns}}

links:
  - {between: [client_side, server_side], latency: {normal: {mean: 10ms, deviation: 2ms}}}

components:
  clients:
    kind: clients
    region: client_side
    arrivals: {constant: 1000000000/s}
    timeout: 1000s
    requests: [{call: client.try, as: update}]
    retry: "{retry}"
  client:
    kind: service
    region: client_side
    cores: 1000
    on:
      try:
        - {call: row.read, timeout: 10s}
        - {call: row.write, timeout: 10s}
  row: {kind: record, region: server_side, cores: 1000, work: 0s}

run: {seed: 1, duration: 120s}

timeline:
  - {at: "{stop_at}", set: clients.rate_factor, to: 0}

expect:
  - "completed(update) == {clients}"

claims:
  - {says: the last client is done after 2.03 s, from: "AWS 2015, simulator, None, N = 100",
     measure: max(update), value: 2025ms, within: 5%, qualified_within: 20%}
  - {says: a hundred clients cost 2420 writes, from: "AWS 2015, simulator, None, N = 100",
     measure: value(row.writes), value: 2420, within: 5%, qualified_within: 20%}
