# planning.sh NAPKIN SOURCE: the answers of plan, against systems whose limits are known.
napkin=$1
. "${0%/*}/planning_lib.sh"

ends 0 plan queue.yaml --max load --json --effort 500000
"$python" - <<'PYTHON' || fail "the answer is far from theory: $(cat out)"
import json
answer = json.load(open("out"))
assert 145 < answer["load"] < 175, answer["load"]
assert answer["lowest"] <= 163 <= answer["highest"] * 1.02, answer
assert answer["parts"][0]["name"] == "web" and 185 < answer["parts"][0]["full_at"] < 215
assert 133 < answer["advised_load"] < 147, answer  # 70% of 200/s
PYTHON
cp out first
ends 0 plan queue.yaml --max load --json --effort 500000 -j 1 && cmp out first || fail "the answer depends on the number of threads"
ends 0 plan queue.yaml --max load --effort 200000 &&
  says '^The design carries 1[4-7][0-9]/s, 1\.[4-8] times its 100/s' &&
  says '^  At [0-9]*/s, mean(page) is .*, against a limit of 25ms' && says 'The bottleneck is web\.' &&
  says '^  Plan for at most 1[34][0-9]/s'
ends 1 plan queue.yaml --max load --for load=300/s --effort 0 &&
  says '^The design carries 1\(2[1-9]\|[34][0-9]\|50\)/s, less than the 300/s that it needs'

# One core takes up to 160/s, so 300/s need two. A core of the price list costs $0.0408 an hour.
ends 0 plan queue.yaml --min cost --vary web.replicas=1..6 --for load=300/s -v && says 'costs \$64 a month:' &&
  says 'storage are \$60 of' && says '^web.replicas=2\.' && says 'ruled out by arithmetic' && says '\$119 '
ends 1 plan queue.yaml --min cost --vary web.replicas=2,3 --for load=900/s && says '^MISSED  No configuration meets'
ends 2 plan queue.yaml --min cost && says 'belong together' err
ends 2 plan queue.yaml --min latency --vary web.replicas=2,3 && says 'cost' err

# A parameter of the scenario comes before the load of all users.
sed -e 's/100\/s/"{load}"/' -e '2a params: {load: 100\/s}' queue.yaml >named.yaml
ends 0 plan named.yaml --max load --effort 0 && says '^The design carries 1[4-7][0-9]/s' &&
  says 'check named.yaml --load 1[4-7][0-9]/s'
# So the load of other users is no part of the answer.
others='components.others={kind: clients, arrivals: {poisson: 10/s}, calls: web.page}'
ends 0 plan named.yaml --max load --effort 0 --set "$others" --json && says '"asked": 100,'
ends 0 plan queue.yaml --max load --effort 0 --set "$others" --json && says '"asked": 110,'

# A replica applies one write after the other, however many cores it has: 1ms each, so it is full at 1,000/s.
cat >replica.yaml <<'YAML'
napkin: 1
name: Replica
components:
  users: {kind: clients, arrivals: {poisson: 500/s}, calls: rows.write}
  rows: {kind: sql, replicas: 2, cores: 16, write: 2ms, apply: 1ms}
run: {seed: 1, duration: 10s, warm_up: 1s, trace: false}
expect: [p99(write) < 25ms]
YAML
ends 0 plan replica.yaml --max load -v && says '^The design carries 9[0-9][0-9]/s' &&
  says '^  the log of rows .* of 1 core$'

# A slice answers for the whole system.
cat >shards.yaml <<'YAML'
napkin: 1
name: Shards
components:
  users: {kind: clients, arrivals: {poisson: 800/s}, key: {uniform: {low: 0, high: 1M}}, calls: rows.read}
  rows: {kind: sql, shards: 8, cores: 1, read: {exponential: 5ms}}
run: {seed: 1, duration: 20s, warm_up: 2s, trace: false}
expect: [mean(read) < 25ms]
YAML
ends 0 plan shards.yaml --max load --slice 1/4 --effort 300000 &&
  says '^The design carries 1[12][0-9]*/s, .* times its 800/s'

# Two servers, of which one can carry the load alone; one database that cannot fail.
cat >pair.yaml <<'YAML'
napkin: 1
name: Pair
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, timeout: 1s, calls: web.page}
  web:
    {kind: service, replicas: 2, cores: 1, readiness: {every: 1s}, on: {page: [{work: {exponential: 2ms}}, {call: rows.read}]}}
  rows: {kind: sql, cores: 1, read: {exponential: 1ms}}
run: {seed: 1, duration: 20s, warm_up: 2s, trace: false}
expect: ["error_rate(page) < 5%"]
YAML
ends 0 plan pair.yaml --survive web -v && says '^MET  The design survives the loss of web' && says '^  +  web\[1\] '
# Without a health check, a silent server keeps its half of the requests, give or take chance.
sed -e 's/readiness: {every: 1s}, //' pair.yaml >unchecked.yaml
ends 1 plan unchecked.yaml --survive web -v && says '^  x  web\[1\] .*if silent: \(49\|50\|51\)% unanswered'
# One server carries the load with 2ms of work, but not with 14ms.
sed -e 's/exponential: 2ms/exponential: 2ms to 14ms/' pair.yaml >range_pair.yaml
ends 3 plan range_pair.yaml --survive web -v && says '^  ?  web\[1\] .*depends on'
tr -s ' \n' ' ' <out | grep -q '? web\[1\] [^?]*depends on [^ ]*=14ms' || fail "the value is not named: $(cat out)"
ends 1 plan pair.yaml --survive 'any 1 of web, rows' -v && says '^  +  web\[0\] ' && says '^  x  rows'
[ "$(sed -n 's/^  \([+x?]\)  .*/\1/p' out | tr -d '\n')" = ++x ] || fail "not 2 of 3 cases recover: $(cat out)"
ends 1 plan pair.yaml --survive 'any 2 of web' -v && says '^  x  web\[0\] and web\[1\] '

# The program refuses what it cannot plan, and names the way out.
ends 2 plan queue.yaml && says 'plan expects one question' err
ends 2 plan queue.yaml --max lod && says 'has no parameter "lod"' err
ends 2 plan queue.yaml --max load --for load=5ms && says '5ms' err
ends 2 plan pair.yaml --survive 'any 1 of wep' && says 'did you mean "web"' err
ends 2 plan pair.yaml --survive 'any 4 of web, rows' && says 'at most 3' err
ends 2 plan pair.yaml --survive zone && says 'several zones' err
