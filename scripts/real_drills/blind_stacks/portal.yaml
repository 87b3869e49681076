# Read 3,904 spans in 1,952 traces, recorded over 22s.
# The simulated p50, p90 and p99 are within 15% of the traced ones.
# By its CPU time at several loads, portal saves 26% (14% to 44%) of the traced time for a request
# near its limit. The scenario has these times at any load.
# Users also wait for a core before a span starts: 140us on average. The comparison leaves that out,
# and the results of a run include it.
# How many requests can wait in postgresql at once? The traces show at least 2, so a capacity above
# 3.77k/s is an upper bound. Answer in the facts, as postgresql: {places: NUMBER or none}, or use
# napkin calibrate.
# Times, shares and the order of calls are those of the spans. "work" is the part of a time that the
# CPU seconds explain, and "wait" is the rest. A timeout without a comment is ten times the longest
# traced call, and at least 1s.
napkin: 1
name: "portal"

cpu_measured_at: {portal: 23.0%, postgresql: 8.3%}  # utilisation

params:
  load: 88.8/s  # 1,952 traces in 22s, sampling 100% (portal.answers.yaml:1)
  cpu_saving: 26% (14% to 44%)  # near the limit, from the loads in cpu.csv
  portal_cpu: "{1 - cpu_saving}"  # factor of its CPU time: 5.048 CPU seconds (portal.answers.yaml:4)
  postgresql_cpu: "{1 - 0.33 * cpu_saving}"  # factor of its CPU time: 1.832 CPU seconds (portal.answers.yaml:5)
  portal_threads: 3  # threads or processes of each replica (portal.answers.yaml:4)
  portal_pool: 3  # connections to postgresql (portal.answers.yaml:4)
  postgresql_places: 10000 (2 to 10000)  # requests in its wait at once; 10000 stands for unknown

regions:  # the times of the spans contain the network
  here: {same_machine: {latency: 1us}, same_zone: {latency: 1us}}

components:
  users:
    kind: clients
    arrivals: {poisson: "{load}"}
    timeout: 1s
    requests:
      - {call: portal.GET_orders_id, share: 89.4%}
      - {call: portal.GET_report_id, share: 10.6%}

  portal:  # from server spans
    kind: service
    replicas: 1  # portal.answers.yaml:4
    cores: 1  # portal.answers.yaml:4
    order: processor_sharing  # its threads take turns on the cores
    on:
      GET_orders_id:  # GET /orders/:id: 1,746 traced
        - connections: {name: threads, max: "{portal_threads}"}
          steps:
            - work: "{156us * portal_cpu}"
            - {call: postgresql.SELECT_orders, connections: {name: postgresql_pool, max: "{portal_pool}"}}
            - work:
                scaled:
                  times: "{portal_cpu}"
                  law: {percentiles: {p1: 258us, p74: 392us, p77: 419us, p80: 529us, p86: 715us, p97: 1.03ms, p98: 1.2ms, p99: 1.84ms, p99.9: 3.52ms, p99.99: 4.09ms}}
            - respond: ok
            - work: "{1.06ms * portal_cpu}"  # CPU time outside of the spans
      GET_report_id:  # GET /report/:id: 206 traced
        - connections: {name: threads}
          steps:
            - work: "{1.82ms * portal_cpu}"
            - {call: postgresql.SELECT_report, connections: {name: postgresql_pool}}
            - work:
                scaled:
                  times: "{portal_cpu}"
                  law: {percentiles: {p1: 3.5ms, p25: 3.8ms, p54: 5.13ms, p67: 6.24ms, p75: 8.56ms, p87: 13.3ms, p92: 15.7ms, p96: 24.7ms, p98: 31.4ms, p99.99: 32.8ms}}
            - respond: ok
            - work: "{1.06ms * portal_cpu}"  # CPU time outside of the spans

  postgresql:  # postgresql, from client spans
    kind: service
    cores: 1  # portal.answers.yaml:5
    order: processor_sharing  # its threads take turns on the cores
    on:
      SELECT_orders:  # SELECT orders: 1,746 traced
        - work:
            scaled:
              times: "{postgresql_cpu}"
              law: {percentiles: {p1: 347us, p14: 444us, p55: 499us, p78: 635us, p90: 1.01ms, p94: 1.6ms, p98: 3ms, p99: 3.56ms, p99.5: 4.68ms, p99.99: 6.33ms}}
        - connections: {name: postgresql_places, max: "{postgresql_places}"}
          steps:
            - wait: {percentiles: {p1: 66.6us, p55: 121us, p78: 182us, p90: 393us, p94: 842us, p97: 1.54ms, p98: 2.39ms, p99: 3.18ms, p99.5: 5.01ms, p99.99: 8.28ms}}
      SELECT_report:  # SELECT report: 206 traced
        - work:
            scaled:
              times: "{postgresql_cpu}"
              law: {percentiles: {p1: 2.27ms, p39: 2.41ms, p60: 2.65ms, p77: 3.17ms, p83: 3.69ms, p86: 4.31ms, p93: 5.04ms, p98: 7.86ms, p99.99: 9.54ms}}
        - connections: {name: postgresql_places}
          steps:
            - wait: {percentiles: {p1: 591us, p39: 665us, p60: 796us, p77: 1.13ms, p83: 1.52ms, p86: 2.04ms, p93: 2.76ms, p95: 3.82ms, p98: 6.53ms, p99.99: 9.5ms}}

run: {seed: 1, warm_up: 5s, duration: 230s}
expect:
  - p99(portal) < 300ms  # portal.answers.yaml:2
  - error_rate(portal) < 1%  # assumed; traced: 0%
evidence:  # of the real system
  traced: {load: 88.8/s, p50: 1.49ms, p90: 10.5ms, p99: 26.4ms, errors: 0%, unseen: 4%}
  routes:
    GET_orders_id: {load: 88.8/s, p50: 1.44ms, p90: 2.7ms, p99: 6.64ms, unseen: 9%}
    GET_report_id: {load: 88.8/s, p50: 13.3ms, p90: 26.1ms, unseen: 4%}
  waits:  # unknown places, and the load for which they are certainly enough
    postgresql_places: 3770/s
