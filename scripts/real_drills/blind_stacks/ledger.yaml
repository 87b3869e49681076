# Read 2,508 spans in 1,254 traces, recorded over 22s.
# The simulation of GET_statement_id differs from its 176 traces: p99 by -15%.
# By its CPU time at several loads, ledger saves 1% (-4% to 6%) of the traced time for a request
# near its limit. The scenario has these times at any load.
# Users also wait for a core before a span starts: 162us on average. The comparison leaves that out,
# and the results of a run include it.
# Times, shares and the order of calls are those of the spans. "work" is the part of a time that the
# CPU seconds explain, and "wait" is the rest. A timeout without a comment is ten times the longest
# traced call, and at least 1s.
napkin: 1
name: "ledger"

cpu_measured_at: {ledger: 18.0%, mariadb: 3.1%}  # utilisation

params:
  load: 57.1/s  # 1,254 traces in 22s, sampling 100% (ledger.answers.yaml:1)
  cpu_saving: 1% (-4% to 6%)  # near the limit, from the loads in cpu.csv
  ledger_cpu: "{1 - cpu_saving}"  # factor of its CPU time: 3.961 CPU seconds (ledger.answers.yaml:4)
  mariadb_cpu: "{1 - cpu_saving}"  # factor of its CPU time: 0.673 CPU seconds (ledger.answers.yaml:5)
  ledger_threads: 16  # threads or processes of each replica (ledger.answers.yaml:4)
  ledger_pool: 10  # connections to mariadb (ledger.answers.yaml:4)

regions:  # the times of the spans contain the network
  here: {same_machine: {latency: 1us}, same_zone: {latency: 1us}}

components:
  users:
    kind: clients
    arrivals: {poisson: "{load}"}
    timeout: 1s
    requests:
      - {call: ledger.GET_balance_id, share: 86%}
      - {call: ledger.GET_statement_id, share: 14%}

  ledger:  # from server spans
    kind: service
    replicas: 1  # ledger.answers.yaml:4
    cores: 1  # ledger.answers.yaml:4
    order: processor_sharing  # its threads take turns on the cores
    on:
      GET_balance_id:  # GET /balance/:id: 1,078 traced
        - connections: {name: threads, max: "{ledger_threads}"}
          steps:
            - work: "{245us * ledger_cpu}"
            - {call: mariadb.SELECT_entries, connections: {name: mariadb_pool, max: "{ledger_pool}"}}
            - work:
                scaled:
                  times: "{ledger_cpu}"
                  law: {percentiles: {p1: 468us, p75: 572us, p88: 622us, p91: 710us, p93: 865us, p96: 975us, p97: 1.32ms, p99: 1.56ms, p99.9: 5.78ms, p99.99: 5.83ms}}
            - respond: ok
            - work: "{343us * ledger_cpu}"  # CPU time outside of the spans
      GET_statement_id:  # GET /statement/:id: 176 traced
        - connections: {name: threads}
          steps:
            - work: "{3.49ms * ledger_cpu}"
            - {call: mariadb.SELECT_entries_2, connections: {name: mariadb_pool}}
            - work:
                scaled:
                  times: "{ledger_cpu}"
                  law: {percentiles: {p1: 6.87ms, p26: 7.14ms, p63: 9.26ms, p75: 11.3ms, p77: 12.9ms, p85: 16.2ms, p92: 18.3ms, p95: 27.1ms, p99: 54.1ms, p99.99: 60.8ms}}
            - respond: ok
            - work: "{343us * ledger_cpu}"  # CPU time outside of the spans

  mariadb:  # mariadb, from client spans
    kind: service
    cores: 1  # ledger.answers.yaml:5
    order: processor_sharing  # its threads take turns on the cores
    on:
      SELECT_entries:  # SELECT entries: 1,078 traced
        - work:
            scaled:
              times: "{mariadb_cpu}"
              law: {percentiles: {p1: 220us, p15: 334us, p82: 459us, p92: 571us, p93: 609us, p96: 1.07ms, p98: 1.55ms, p99: 2.83ms, p99.9: 4.81ms, p99.99: 4.98ms}}
        - wait: {percentiles: {p1: 39.5us, p15: 75.6us, p82: 125us, p92: 176us, p93: 195us, p96: 472us, p98: 841us, p99: 2.17ms, p99.9: 4.97ms, p99.99: 5.25ms}}
      SELECT_entries_2:  # SELECT entries, called by GET /statement/:id: 176 traced
        - work:
            scaled:
              times: "{mariadb_cpu}"
              law: {percentiles: {p1: 517us, p40: 668us, p51: 871us, p73: 988us, p94: 1.47ms, p96: 1.76ms, p98: 3.34ms, p99: 4.07ms, p99.5: 5.81ms, p99.99: 5.81ms}}
        - wait: {percentiles: {p1: 93.2us, p40: 144us, p51: 227us, p73: 281us, p94: 555us, p96: 754us, p98: 2.24ms, p99: 3.14ms, p99.5: 5.75ms, p99.99: 5.75ms}}

run: {seed: 1, warm_up: 7s, duration: 6min}
expect:
  - p99(ledger) < 300ms  # ledger.answers.yaml:2
  - error_rate(ledger) < 1%  # assumed; traced: 0%
evidence:  # of the real system
  traced: {load: 57.1/s, p50: 1.55ms, p90: 14.4ms, p99: 31.4ms, errors: 0%, unseen: 5%}
  routes:
    GET_balance_id: {load: 57.1/s, p50: 1.52ms, p90: 2.05ms, p99: 5.18ms, unseen: 8%}
    GET_statement_id: {load: 57.1/s, p50: 15.7ms, p90: 27ms, unseen: 6%}
