# yaml-language-server: $schema=./napkin.schema.json
# Read 15 spans in 5 traces, recorded over 1.22s.
# The simulated p50, p90 and p99 are within 15% of the traced ones.
# A request often costs less near the limit, so the capacity will be a wide range. To narrow it, add
# the CPU time of web at a second load to --facts: metrics with a counter of requests, or a CSV file
# with load,utilisation(web).
# Times, shares and the order of calls are those of the spans. "work" is the part of a time that the
# CPU seconds explain, and "wait" is the rest. A timeout without a comment is ten times the longest
# traced call, and at least 1s.
napkin: 1
name: "traced"

cpu_measured_at: {web: 2.7%}  # utilisation

params:
  load: 4.1/s  # 5 traces in 1.22s, sampling 100% (facts.yaml:1)
  cpu_saving: 0% (0% to 50%)  # assumed: near its limit, a service needs less CPU time
  web_cpu: "{1 - cpu_saving}"  # factor of its CPU time: 0.2 CPU seconds (facts.yaml:4)
  web_threads: 8  # threads or processes of each replica (facts.yaml:4)

regions:  # the times of the spans contain the network
  here: {same_machine: {latency: 1us}, same_zone: {latency: 1us}}

components:
  users:
    kind: clients
    arrivals: {poisson: "{load}"}
    timeout: 1s
    requests:
      - {call: web.buy, share: 100%}

  web:  # from server spans
    kind: service
    replicas: 3  # facts.yaml:4
    cores: 2  # facts.yaml:4
    order: processor_sharing  # its threads take turns on the cores
    on:
      buy:  # buy: 5 traced
        - connections: {name: threads, max: "{web_threads}"}
          steps:
            - work: "{3.49ms * web_cpu}"
            - {call: rows.write}
            - work:
                scaled:
                  times: "{web_cpu}"
                  law: {discrete: {values: [6.98ms, 10.5ms], weights: [2, 3]}}
            - respond: ok
            - work: "{27.4ms * web_cpu}"  # CPU time outside of the spans

  rows:  # from server spans
    kind: service
    replicas: 1  # instances in the traces
    on:
      write:  # write: 5 traced
        - wait: 1ms

run: {seed: 1, warm_up: 100s, duration: 5000s}
expect:
  - p99(web) < 100ms  # facts.yaml:2
  - error_rate(web) < 1%  # assumed; traced: 0%
