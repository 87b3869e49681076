# estimate.sh NAPKIN SOURCE: the estimates of well-known systems, from their inputs, each with its formula.
napkin=$1 source=$2
. "${0%/*}/../lib.sh"
cd "$scratch" || exit 1
ln -s "$source/scenarios" examples

# expects SCENARIO PATTERN...: lines of its estimate, with any number of spaces.
expects() {
  local scenario=$1 pattern
  shift
  ends 0 estimate "examples/estimates/$scenario.yaml" -v
  tr -s ' ' <out >squeezed
  for pattern in "$@"; do
    grep -q -- "$pattern" squeezed || fail "no line '$pattern' in the estimate of $scenario: $(cat out)"
  done
}
expects chat 'average 23.1k/s 100M users' 'at peak 116k/s'
expects posts 'average 3.47k/s' 'at peak 6.94k/s' 'stored a day 30TB' 'kept 54.8PB'
expects shortener 'average 1.16k/s' 'average 11.6k/s' 'kept 36.5TB'
expects crawler 'average 386/s' 'at peak 772/s' 'stored a month 500TB' 'kept 30.4PB'
expects autocomplete 'average 23.1k/s' 'at peak 46.3k/s' 'stored a day 400MB'
expects video 'stored a day 150TB' 'watch data sent $4.5M 225PB a month'
expects drive 'average 231/s' 'at peak 463/s' 'all users stored 500PB'
ends 1 check estimates/video --without 'the low price'

# The load of the components, with the first limit, beside a run.
cat >shop.yaml <<'YAML'
napkin: 1
name: Shop
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, calls: web.view}
  web: {kind: service, replicas: 2, cores: 2, on: {view: [{work: 2ms}, {call: rows.read}]}}
  rows: {kind: sql, cores: 2, read: 4ms}
run: {seed: 1, duration: 100s}
YAML
ends 0 estimate shop.yaml --run --quiet -v
tr -s ' ' <out >squeezed
grep -q 'rows busy 20% 100/s x 4ms / 2 cores' squeezed || fail "no load of rows: $(cat out)"
grep -q 'rows is full at 500/s, 5 times this load' squeezed || fail "no first limit: $(cat out)"
grep -Eq 'simulated (19|20)(\.[0-9])?%' squeezed || fail "the run does not confirm the load: $(cat out)"

for client in '{connections: {max: 1}}' '{like: hikaricp}'; do
  ends 0 estimate shop.yaml --set "rows.client=$client"
  grep -q 'web.connections_rows' out || fail "the pool of $client is not named: $(cat out)"
done
ends 0 estimate shop.yaml --set 'web.on.view[1].client={connections: {max: 1}}'
grep -q 'web.connections_rows' out || fail "the pool in the client of a call is not named: $(cat out)"

# Components that share a machine cost as much as this machine.
cat >shared.yaml <<'YAML'
napkin: 1
name: Shop on two machines
machines: {box: {type: m7g.large, count: 2}, own: {vcpus: 4}}
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, calls: web.view}
  web: {kind: service, machine: box, replicas: 2, on: {view: [{work: 2ms}, {call: rows.read}]}}
  rows: {kind: sql, machine: box, read: 4ms}
  other: {kind: sql, machine: own, read: 4ms}
run: {seed: 1, duration: 10s}
YAML
ends 0 estimate shared.yaml -v
tr -s ' ' <out >squeezed
grep -q 'box machines $119 2 m7g.large x $0.0816 an hour x 730h' squeezed || fail "no price of box: $(cat out)"
grep -q 'total $119' squeezed || fail "other parts than box cost money: $(cat out)"
grep -q 'Without a price: own' squeezed || fail "the price of own is not missing: $(cat out)"

ends 0 estimate shop.yaml --json
grep -q '"name": "busy"' out || fail "--json has no load"
ends 0 estimate examples/queueing/closed.yaml
tr '\n' ' ' <out | tr -s ' ' | grep -q 'wait for replies before they send more' || fail "a closed loop has no note"
cat >merged.yaml <<'YAML'
napkin: 1
name: Merged reads
components:
  users: {kind: clients, arrivals: {poisson: 400/s}, key: {uniform: {low: 1, high: 10}}, calls: scores.get}
  scores: {kind: cache, ttl: 1ns, lease: 1s, behind: {call: db.read}}
  db: {kind: sql, cores: 8, read: {exponential: 5ms}}
run: {seed: 1, duration: 20s, warm_up: 2s}
YAML
ends 0 run merged.yaml
# Nine keys, each read for 5ms of 5.5ms, need at most 8.2 cores: 85% of db at 8k/s, and 98% at 40k/s.
tr '\n' ' ' <out | grep -q 'full at about [3-9][0-9]k/s.* smaller share' || fail "the limit ignores the cache: $(cat out)"
cat >loop.yaml <<'YAML'
napkin: 1
name: Loop
components:
  users: {kind: clients, arrivals: {poisson: 10/s}, calls: a.get}
  a: {kind: service, on: {get: [{work: 1ms}, {repeat: 2, steps: [{call: b.get}]}]}}
  b: {kind: service, on: {get: [{branch: [{share: 60%, steps: [{call: a.get}]}, {share: 40%}]}]}}
run: {seed: 1, duration: 10s}
YAML
ends 0 estimate loop.yaml
tr '\n' ' ' <out | tr -s ' ' | grep -q 'A loop of calls multiplies requests' || fail "the loop has no note: $(cat out)"
ends 2 estimate missing.yaml
