# Read 22,486 spans in 5,552 traces, recorded over 22s.
# The simulation of all differs from its 5,552 traces: p99 by -18%.
# The simulation of GET_product_id differs from its 4,197 traces: p99 by -17%.
# By its CPU time at several loads, shop saves 34% (18% to 52%) of the traced time for a request
# near its limit. The scenario has these times at any load.
# Users also wait for a core before a span starts: 195us on average. The comparison leaves that out,
# and the results of a run include it.
# redis keeps its traced hit ratio of 79% at any load, because the recording shows no time at which
# its objects expire. How long do its objects live, and how many keys are there? Answer in the
# facts, as redis: {ttl: 60s, keys: 100k}.
# How many requests can wait in redis at once? The traces show at least 1, so a capacity above
# 2.94k/s may be too high. Answer in the facts, as redis: {places: NUMBER or none}, or use napkin
# calibrate.
# How many requests can wait in postgresql at once? The traces show at least 3, so a capacity above
# 8.37k/s may be too high. Answer in the facts, as postgresql: {places: NUMBER or none}, or use
# napkin calibrate.
# Times, shares and the order of calls are those of the spans. "work" is the part of a time that the
# CPU seconds explain, and "wait" is the rest. A timeout without a comment is ten times the longest
# traced call, and at least 1s.
napkin: 1
name: "shop"

cpu_measured_at: {shop: 32.7%, redis: 1.8%, postgresql: 5.5%}  # utilisation

params:
  load: 252/s  # 5,552 traces in 22s, sampling 100% (shop.answers.yaml:1)
  cpu_saving: 34% (18% to 52%)  # near the limit, from the loads in cpu.csv
  shop_cpu: "{1 - cpu_saving}"  # factor of its CPU time: 7.188 CPU seconds (shop.answers.yaml:4)
  redis_cpu: "{1 - cpu_saving}"  # factor of its CPU time: 0.401 CPU seconds (shop.answers.yaml:6)
  postgresql_cpu: "{1 - 0.47 * cpu_saving}"  # factor of its CPU time: 1.212 CPU seconds (shop.answers.yaml:5)
  shop_pool: 10  # connections to postgresql (shop.answers.yaml:4)
  redis_places: 10000 (1 to 10000)  # requests in its wait at once; 10000 stands for unknown
  postgresql_places: 10000 (3 to 10000)  # requests in its wait at once; 10000 stands for unknown

regions:  # the times of the spans contain the network
  here: {same_machine: {latency: 1us}, same_zone: {latency: 1us}}

components:
  users:
    kind: clients
    arrivals: {poisson: "{load}"}
    timeout: 1s
    requests:
      - {call: shop.GET_product_id_fast, share: 37.8%, as: GET_product_id}
      - {call: shop.GET_product_id_slow, share: 37.8%, as: GET_product_id}
      - {call: shop.GET_category_id_slow, share: 12.2%, as: GET_category_id}
      - {call: shop.GET_category_id_fast, share: 12.2%, as: GET_category_id}

  shop:  # from server spans
    kind: service
    replicas: 1  # shop.answers.yaml:4
    cores: 1  # shop.answers.yaml:4
    on:
      GET_product_id_fast:  # GET /product/:id, in fast traces: 2,098 traced
        - work: "{145us * shop_cpu}"
        - {call: redis.get_fast}
        - work:
            scaled:
              times: "{shop_cpu}"
              law: {percentiles: {p1: 242us, p32: 357us, p78: 527us, p99.99: 680us}}
        - respond: ok
        - work: "{542us * shop_cpu}"  # CPU time outside of the spans
      GET_product_id_slow:  # GET /product/:id, in slow traces: 2,099 traced
        - work: "{157us * shop_cpu}"
        - branch:
            - share: 57.4%  # 1,204 traced
              steps:
                - {call: redis.get_slow}
                - work:
                    scaled:
                      times: "{shop_cpu}"
                      law: {percentiles: {p1: 228us, p26: 497us, p86: 907us, p96: 1.53ms, p97: 2.01ms, p98: 4.13ms, p99: 5.39ms, p99.5: 6.24ms, p99.9: 21ms, p99.99: 23.9ms}}
            - share: 42.6%  # 895 traced
              steps:
                - {call: redis.get_slow}
                - {repeat: 2, steps: [{call: postgresql.select_products_slow, connections: {name: postgresql_pool, max: "{shop_pool}"}}]}
                - {call: redis.set_slow}
                - work:
                    scaled:
                      times: "{shop_cpu}"
                      law: {percentiles: {p1: 369us, p28: 517us, p86: 837us, p94: 1.08ms, p97: 1.43ms, p98: 1.78ms, p99: 3.3ms, p99.5: 5.3ms, p99.9: 6.76ms, p99.99: 6.76ms}}
        - respond: ok
        - work: "{542us * shop_cpu}"  # CPU time outside of the spans
      GET_category_id_slow:  # GET /category/:id, in slow traces: 678 traced
        - work: "{189us * shop_cpu}"
        - {call: postgresql.select_products_slow_2, connections: {name: postgresql_pool}}
        - work:
            scaled:
              times: "{shop_cpu}"
              law: {percentiles: {p1: 308us, p11: 382us, p40: 591us, p79: 718us, p97: 1.27ms, p98: 1.53ms, p99: 5.36ms, p99.5: 5.98ms, p99.9: 18.1ms, p99.99: 18.1ms}}
        - respond: ok
        - work: "{542us * shop_cpu}"  # CPU time outside of the spans
      GET_category_id_fast:  # GET /category/:id, in fast traces: 677 traced
        - work: "{187us * shop_cpu}"
        - {call: postgresql.select_products_fast, connections: {name: postgresql_pool}}
        - work:
            scaled:
              times: "{shop_cpu}"
              law: {percentiles: {p1: 324us, p42: 430us, p91: 587us, p99.99: 757us}}
        - respond: ok
        - work: "{542us * shop_cpu}"  # CPU time outside of the spans

  redis:  # redis, from client spans
    kind: service
    cores: 1  # Redis runs commands on one thread
    on:
      get_fast:  # get, in fast traces: 2,098 traced
        - work:
            scaled:
              times: "{redis_cpu}"
              law: {percentiles: {p1: 17.2us, p16: 21.6us, p49: 30.8us, p83: 38.6us, p89: 42.7us, p98: 72.1us, p99.99: 91.6us}}
        - connections: {name: redis_places, max: "{redis_places}"}
          steps:
            - wait: {percentiles: {p1: 88.7us, p16: 108us, p49: 148us, p83: 181us, p89: 198us, p98: 314us, p99.99: 387us}}
      get_slow:  # get, in slow traces: 2,099 traced
        - work:
            scaled:
              times: "{redis_cpu}"
              law: {percentiles: {p1: 18.2us, p39: 45.5us, p55: 74.4us, p76: 108us, p94: 255us, p95: 310us, p97: 915us, p98: 1.19ms, p99.9: 4.01ms, p99.99: 4.2ms}}
        - connections: {name: redis_places}
          steps:
            - wait: {percentiles: {p1: 15.6us, p42: 60.4us, p55: 109us, p76: 183us, p94: 600us, p95: 784us, p97: 3.49ms, p98: 5.03ms, p99.9: 26.8ms, p99.99: 28.6ms}}
      set_slow:  # set, in slow traces: 895 traced
        - work:
            scaled:
              times: "{redis_cpu}"
              law: {percentiles: {p1: 21.7us, p32: 28.9us, p66: 38.9us, p75: 65.1us, p88: 88.4us, p97: 181us, p98: 241us, p99: 539us, p99.9: 2.08ms, p99.99: 2.08ms}}
        - connections: {name: redis_places}
          steps:
            - wait: {percentiles: {p1: 28us, p32: 40.4us, p66: 58.7us, p75: 113us, p88: 167us, p97: 413us, p98: 596us, p99: 1.65ms, p99.9: 9.17ms, p99.99: 9.17ms}}

  postgresql:  # postgresql, from client spans
    kind: service
    cores: 1  # shop.answers.yaml:5
    order: processor_sharing  # its threads take turns on the cores
    on:
      select_products_slow:  # select products, in slow traces: 1,790 traced
        - work:
            scaled:
              times: "{postgresql_cpu}"
              law: {percentiles: {p1: 108us, p17: 131us, p34: 168us, p67: 210us, p82: 261us, p93: 427us, p97: 710us, p99: 2.92ms, p99.9: 18.5ms, p99.99: 29.9ms}}
        - connections: {name: postgresql_places, max: "{postgresql_places}"}
          steps:
            - wait: {percentiles: {p1: 28us, p17: 36.8us, p34: 52.6us, p67: 72.3us, p82: 98.9us, p93: 201us, p97: 415us, p99: 3.16ms, p99.9: 44.7ms, p99.99: 89.4ms}}
      select_products_slow_2:  # select products, called by GET /category/:id, in slow traces: 678 traced
        - work:
            scaled:
              times: "{postgresql_cpu}"
              law: {percentiles: {p1: 273us, p16: 302us, p51: 379us, p86: 659us, p92: 928us, p94: 1.26ms, p98: 5.11ms, p99: 8.34ms, p99.9: 18.9ms, p99.99: 18.9ms}}
        - connections: {name: postgresql_places}
          steps:
            - wait: {percentiles: {p1: 182us, p51: 285us, p73: 394us, p86: 601us, p92: 955us, p94: 1.45ms, p98: 9.62ms, p99: 18.7ms, p99.9: 56.8ms, p99.99: 56.8ms}}
      select_products_fast:  # select products, called by GET /category/:id, in fast traces: 677 traced
        - work:
            scaled:
              times: "{postgresql_cpu}"
              law: {percentiles: {p1: 203us, p98: 371us, p99.99: 392us}}
        - connections: {name: postgresql_places}
          steps:
            - wait: {percentiles: {p1: 342us, p98: 625us, p99.99: 659us}}

run: {seed: 1, warm_up: 2s, duration: 81s}
expect:
  - p99(shop) < 300ms  # shop.answers.yaml:2
  - error_rate(shop) < 1%  # assumed; traced: 0%
evidence:  # of the real system
  traced: {load: 252/s, p50: 1.29ms, p90: 2.71ms, p99: 13ms, errors: 0%, unseen: 20%}
  routes:
    GET_product_id: {load: 252/s, p50: 962us, p90: 2.77ms, p99: 11.6ms, unseen: 21%}
    GET_category_id: {load: 252/s, p50: 1.69ms, p90: 2.54ms, p99: 15.2ms, unseen: 21%}
  one_thread: [shop, redis]
  waits:  # unknown places, and the load for which they are certainly enough
    redis_places: 2940/s
    postgresql_places: 8370/s
  fixed_hit_ratios: [redis]
