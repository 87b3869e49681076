# shellcheck shell=bash
# honest_plans.sh NAPKIN SOURCE: no shortcut of plan and graph changes an answer without saying so.
napkin=$1
# shellcheck source=tests/cli/lib.sh
. "${0%/*}/../lib.sh"
cd "$scratch" || fail "there is no folder"

# answers STATUS WORDS ARGUMENT...: the words may be on several lines.
answers() {
  local status=$1 words=$2
  shift 2
  ends "$status" "$@"
  cat out err | tr -s ' \n' ' ' | grep -qE -e "$words" || fail "napkin $* does not say '$words': $(cat out err)"
}

# scenario NAME OBJECTIVE: the components come from the standard input.
scenario() {
  printf 'napkin: 1\nname: %s\nrun: {duration: 20s, warm_up: 2s}\nexpect: ["%s"]\n' "$1" "$2" >"$1.yaml"
  cat >>"$1.yaml"
}

# One core serves 50/s. With two retries, an overload triples the load, so it ends only below 50/3.
scenario storm 'error_rate(get) < 2%' <<'YAML'
components:
  users: {kind: clients, arrivals: {poisson: 30/s}, calls: api.get, timeout: 500ms, retry: {retries: 2, backoff: immediate}}
  api: {kind: service, cores: 1, queue: 100, on: {get: [{work: {exponential: 20ms}}]}}
YAML
answers 1 '^The design carries 1[3-9][.0-9]*/s, .*A steady load of [34][0-9.]*/s holds' \
  plan storm.yaml --max load --effort 0
spike='users.arrivals.spikes=[{at: 3s, for: 2s, times: 4}]'
answers 0 '^Setting users.retry.budget=10% meets the objectives, at no cost.* api.cores=' \
  plan storm.yaml --fix --effort 0 \
  --set "$spike" --set run.duration=40s --set 'expect=["error_rate(get, after 20s) < 2%"]'
answers 0 '^MET Nothing to fix' plan storm.yaml --fix --for load=15/s
# Fewer retries are better here, so a miss with more of them rules nothing out.
answers 0 'a month: api.cores=1, users.retry.retries=0' plan storm.yaml --min cost --effort 0 --vary api.cores=1 \
  --vary users.retry.retries=0..4 --set "$spike" --set 'expect=["error_rate(get, after 14s) < 2%"]'

# The run ends long before the peak of the day, at which one core is full with 50/s.
scenario day 'p90(get) < 200ms' <<'YAML'
params: {load: 20/s}
components:
  users: {kind: clients, arrivals: {daily: {peak: "{load}"}}, calls: api.get}
  api: {kind: service, cores: 1, on: {get: [{work: {exponential: 20ms}}]}}
YAML
answers 0 '^The design carries [23][0-9.]*/s, .*before the peak' plan day.yaml --max load --effort 0 -v

# By mean value analysis, 48 users wait less than 200ms.
scenario closed 'mean(get) < 200ms' <<'YAML'
params: {n: 20}
components:
  users: {kind: clients, population: "{n}", think_time: {exponential: 800ms}, calls: api.get}
  api: {kind: service, cores: 1, on: {get: [{work: {exponential: 20ms}}]}}
YAML
answers 0 '^The design carries n=4[3-8], ' plan closed.yaml --max n --effort 50000

scenario cold 'p90(get) < 50ms' <<'YAML'
components:
  users: {kind: clients, arrivals: {poisson: 5/s}, calls: cache.get, key: {uniform: {low: 1, high: 10}}}
  cache: {kind: cache, cores: 1, get: 5ms, ttl: 5s, behind: {call: origin.get}}
  origin: {kind: service, on: {get: [{wait: 100ms}]}}
YAML
answers 1 '^The design carries 1[0-9][0-9]/s, but not the lower 5/s' plan cold.yaml --max load --effort 0

# 16 cores cost $0.6528 an hour; the price list has no machine with 64.
scenario large 'p90(read) < 2s' <<'YAML'
components:
  users: {kind: clients, arrivals: {poisson: 50/s}, timeout: 5s, calls: db.read}
  db: {kind: sql, read: {exponential: 200ms}}
YAML
answers 0 'costs .477 a month: db.cores=16.*too large to have a price' \
  plan large.yaml --min cost --vary db.cores=8,16,64 -v
answers 3 '^INCONCLUSIVE With db.cores=64, there is no price for db' \
  plan large.yaml --min cost --vary db.cores=8,64

# The web servers are 60% busy, and t4g.small allows 20%. Only the xlarge type holds 20GB.
scenario types 'error_rate(page) < 1%' <<'YAML'
machines: {app: {type: m7g.large}, mem: {type: cache.r7g.xlarge}}
components:
  users: {kind: clients, arrivals: {poisson: 60/s}, calls: web.page}
  web: {kind: service, machine: app, on: {page: [{work: 20ms}]}}
  cache: {kind: cache, machine: mem, memory: 20GB}
YAML
answers 0 'month: machines.app.type=c7g.large, machines.mem.type=cache.r7g.xlarge' plan types.yaml --min cost \
  --vary machines.app.type=t4g.small,c7g.large --vary machines.mem.type=cache.t4g.micro,cache.r7g.xlarge

# Four cores of work at 50% need about eight machines of $29.78, not the first five.
scenario scaled 'error_rate(get) < 5%' <<'YAML'
components:
  users: {kind: clients, arrivals: {constant: 40/s}, calls: web.get}
  web: {kind: service, replicas: 5, cores: 1, on: {get: [{work: 100ms}]}}
  scaler: {kind: controller, every: 1s, watch: utilisation(web), keep: 50%, change: web.replicas, from: 2, to: 40, takes: 0s}
YAML
answers 0 'costs .2[2-7][0-9] a month' plan scaled.yaml --min cost --vary scaler.keep=50%

scenario hot 'mean(read) < 50ms' <<'YAML'
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, calls: db.read, key: {zipf: {n: 1000, s: 2}}}
  db: {kind: sql, shards: 40, read: 1ms}
YAML
answers 2 'one key gets 60.8%' plan hot.yaml --max load --slice 1/4
# The shard of the most popular key gets 61% of the reads.
answers 1 ' x db[^ ]* no end - [56][0-9]% of read unanswered.*A sample of 16' plan hot.yaml --survive db --effort 0 -v
[ "$(grep -c '^  x  db' out)" -eq 16 ] || fail "not all of the 16 sampled cases fail: $(cat out)"

# The line carries 25 replies per second, also if a slice has a quarter of the servers.
scenario line 'error_rate(get) < 1%' <<'YAML'
regions: {a: {}, b: {}}
links: [{between: [a, b], latency: 10ms, bandwidth: 10Mbps}]
components:
  users: {kind: clients, arrivals: {poisson: 10/s}, timeout: 10s, calls: far.get}
  far: {kind: service, region: b, replicas: 4, on: {get: [{respond: ok, bytes: 50kB}]}}
YAML
answers 0 '^The design carries 2[0-4][.0-9]*/s' plan line.yaml --max load --slice 1/4 --effort 20000

# Three servers get 122/s and serve 120/s. The verdict does not depend on the length of the run.
scenario tight 'error_rate(get) < 2%' <<'YAML'
components:
  users: {kind: clients, arrivals: {poisson: 122/s}, timeout: 5s, calls: web.get}
  web: {kind: service, replicas: 4, cores: 1, on: {get: [{work: 25ms}]}}
YAML
answers 1 '^MISSED The design does not survive' plan tight.yaml --survive 'web[0]' --effort 0 -v
mv out short
ends 1 plan tight.yaml --survive 'web[0]' --effort 0 -v --set run.duration=10min
edit out '/^  Next /s/ --duration 10min$//'  # the next command repeats the settings
cmp out short || fail "the answer depends on run.duration"
answers 0 '^1 single point of failure: web.*cannot carry the load' graph tight.yaml --out graph

# A search that a budget stops still writes its report.
answers 4 '^INCONCLUSIVE The search was stopped.* So far, ' plan tight.yaml --max load --set run.duration=1y \
  --set web.replicas=60 --set web.cores=64 --max-wall 300ms --exact --page page.html
grep -q 'The search was stopped' page.html || fail "the page is missing"
grep -q 'So far, ' page.html || fail "the page lacks what was found so far"
answers 4 '^INCONCLUSIVE The search was stopped.* So far, without web.0., [^(]*\(by arithmetic\)' \
  plan tight.yaml --survive web --max-events 1k
answers 4 '^No result: the search was stopped' graph tight.yaml --set web.replicas=60 --set web.cores=64 \
  --set users.arrivals.poisson=100k/s --max-wall 300ms --out cut
[ -s cut/graph.svg ] || fail "the picture is missing"

# One replication needs about 200 MiB, so four of them fit only one after the other.
scenario crowded 'p50(get) < 4s' <<'YAML'
components:
  users: {kind: clients, arrivals: {poisson: 20k/s}, calls: web.get, timeout: 20s}
  web: {kind: service, replicas: 2, on: {get: [{wait: 3s}]}}
YAML
answers 0 '^The cheapest configuration' plan crowded.yaml --min cost --vary web.cores=1,2 -j 4 --max-memory 600MiB \
  --set 'run={duration: 6s, warm_up: 4s, replications: 4}'

survives=' \+ web.0. [56][0-9]0ms'

# The users try the silent server again every 12 s, and each time 300 ms of its requests fail. The last of
# them waits 300 ms more, so the outage has about 600 ms. The share is 0.61%, give or take one of the 16 probes of a trial.
scenario probed 'error_rate(get) < 1%' <<'YAML'
components:
  users: {kind: clients, arrivals: {poisson: 500/s}, calls: web.get, timeout: 300ms}
  web: {kind: service, replicas: 4, client: {timeouts: 3, probe: requests, eject_for: 12s}, on: {get: [{work: 1ms}]}}
YAML
answers 0 "$survives"' [34][0-9] 0.(5[6-9]|6[0-5]?)% still fail' plan probed.yaml --survive 'web[0]' -v

# The first probe comes after a short trial has ended. A quarter of the requests fails for 0.3 s in every 30.3 s: 0.25%.
answers 0 "$survives"' [34][0-9] 0.2[0-9]*% still fail' plan probed.yaml --survive 'web[0]' -v \
  --set web.client.eject_for=30s
answers 1 '^MISSED The design does not survive' plan probed.yaml --survive 'web[0]' --set web.client.eject_for=30s \
  --set 'expect=[error_rate(get) < 0.1%]'
answers 0 'sustains the load' plan probed.yaml --survive 'web[0]' -v --set web.client.eject_for=30s \
  --set 'expect=[error_rate(get) < 0.1%]' --set web.client.probe=background
# With 0.3 s in every 5.3 s it is 1.4%, although some periods of 10 s have only one probe.
answers 1 ' x web.0. [56][0-9]0ms .*1%: 1.[345]' plan probed.yaml --survive 'web[0]' -v --set web.client.eject_for=5s
answers 0 "$survives"' [34][0-9] 0.0[56][0-9]*% still' plan probed.yaml --survive 'web[0]' -v \
  --set web.client.eject_for=2min
answers 0 'Not judged: .* again after 600s' plan probed.yaml --survive 'web[0]' --set web.client.eject_for=10min

# The same 0.25% with a balancer. Ejections that grow leave less than 0.1%, and their rare probes are no outage.
scenario ejected 'error_rate(get) < 0.1%' <<'YAML'
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, calls: door.get}
  door: {kind: balancer, to: [web.get], timeout: 300ms, eject_for: 30s, eject: {after: [time_out], failures: 1}}
  web: {kind: service, replicas: 4, on: {get: [{work: 1ms}]}}
YAML
answers 0 "$survives"' [0-9]+ 0.0[0-9]*% still' plan ejected.yaml --survive 'web[0]' -v --set door.eject.longest=5min
answers 1 ' x door.0. [56][0-9]0ms .*0.1%: 0.2' plan ejected.yaml --survive 'door[0]' -v --set users.timeout=300ms \
  --set 'components.door={replicas: 4, eject_for: 1s, avoided_for: 30s, client: {timeouts: 1, probe: requests}}'

# A breaker lets 20 of the 3,050 requests of each 30.5 s wait for the dead part: 0.66%.
scenario broken 'p99(get) < 100ms' <<'YAML'
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, calls: web.get}
  web:
    kind: service
    on: {get: [{call: ads.get, ignore_failure: true, timeout: 500ms, breaker: {failures: 3, open_for: 30s, probes: 20}}]}
  ads: {kind: service, on: {get: [{work: 1ms}]}}
YAML
answers 0 '0.6[0-9]*% of get requests stay far slower' plan broken.yaml --survive 'ads[0]'
