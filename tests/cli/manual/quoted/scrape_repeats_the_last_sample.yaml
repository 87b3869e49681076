# napkin help controller, scrape: "the measure is sampled at this interval, and each decision uses the last sample".
# The latency grows all the time, so each sample is new. In 50 s, the 50 decisions see 5 new samples, give or take one.
napkin: 1
name: Ten decisions with one sample
components:
  users: {kind: clients, arrivals: {constant: 2/s}, calls: web.get}
  web: {kind: service, on: {get: [{wait: now / 200}]}}
  fleet:
    kind: controller
    every: 1s
    scrape: 10s
    watch: mean(get)
    change: web.replicas
    script: |
      local last
      function decide(measured)
        report("new", measured ~= last and 1 or 0)
        last = measured
      end
run: {duration: 70s}
expect:
  - reported(new, 20s..70s) >= 0.07
  - reported(new, 20s..70s) <= 0.13
