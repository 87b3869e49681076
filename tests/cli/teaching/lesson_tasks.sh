#!/usr/bin/env bash
# lesson_tasks.sh NAPKIN SOURCE: no trick solves a lesson, and each solution that a lesson suggests is allowed.
napkin=$1 source=$2
# shellcheck source=tests/cli/lib.sh
. "${0%/*}/../lib.sh"
cd "$scratch" || fail "there is no folder"
cp "$source"/scenarios/lessons/*.{yaml,lua} .

# checks STATUS LESSON SETTING...
checks() {
  local status=$1 lesson=$2
  shift 2
  ends "$status" check "$lesson.yaml" "${@/#/--set=}"
}

# refused WORDS LESSON SETTING...
refused() {
  checks 2 "${@:2}"
  grep -qF -- "$1" err || fail "$2 is not refused with '$1': $(cat err)"
  grep -q 'the task allows: .*napkin run' err || fail "$2 is refused without a hint: $(cat err)"
}

solves() {
  checks 0 "$@"
  grep -q '^Lesson [0-9]* is solved' out || fail "$* does not solve its lesson: $(cat out)"
}

for file in *.yaml; do
  lesson=${file%.yaml}
  refused 'change expect' "$lesson" 'expect=[]'
  refused 'run.duration' "$lesson" run.duration=2000s
  refused 'add spare' "$lesson" 'components.spare={kind: cache}'
  ! grep -q '^timeline:' "$file" || refused 'change timeline' "$lesson" 'timeline=[]'
done

refused 'sets users.arrivals.poisson to "90/s", found "45/s"' queue load=45/s
refused '(at least 5ms)' queue 'server.on.get[0].work.exponential=4.6ms'
refused 'change server.on.get[0].work' queue 'server.on.get[0].work=6ms'
refused 'add server.queue' queue server.queue=3
refused 'add timeline' queue 'timeline=[{at: 0s, slow: server, speed: 50%}]'
refused '(at least 4)' percentiles servers=2 'web.on.page[0].steps[0].hedge_after=0s'
refused 'weights[1]' percentiles 'part.on.get[0].wait.discrete.weights=[98, 0]'
refused 'rows.read' pools query=10ms
refused 'timeline[0].speed' balancing slow_server=100%
refused 'web.replicas' balancing web.replicas=30
refused 'cache.capacity' caches capacity=20k
refused 'zipf.s' caches users.key.zipf.s=2
refused '(at least 1)' retries retries=0
refused '(at least 1%)' retries 'web.on.page[0].retry.budget=0.01%'
refused '(at most 1s)' retries 'web.on.page[0].retry.base=20s'
refused 'ignore_failure' retries 'web.on.page[0].ignore_failure=true'
refused 'rows.cores' retries rows.cores=50
refused 'api.on.get[0]' deadlines 'api.on.get[0].work.exponential=1ms'
refused 'timeline[0].for' replication broken_for=1ms
refused 'rows.fail_over_after' replication rows.fail_over_after=1h
refused '(together with replication)' replication rows.replicas=3
refused '(not ring)' resharding shard_by=ring
refused 'buyers.users' resharding buyers.users=100
refused 'timeline[0].for' between outage=1ms
refused 'add boss' between 'components.boss={kind: controller, watch: length(orders), keep: 10, change: orders.nodes, to: 2}'
refused 'sockets.hear' sockets sockets.hear=50us
refused 'sockets.ping.timeout' sockets sockets.ping.timeout=1ms
refused '(at most 32)' sockets sockets.replicas=100
refused '(equal)' region 'web.regions={east: 8, west: 3}'
refused 'change web.on.open' interview 'web.on.open=[{work: 1us}]' 'web.on.create=[{work: 1us}]'
refused 'web.on.create[1]' interview 'web.on.create[1]={call: cache.put}'

# An edit of the file is refused at its line, also in a file that extends the lesson. A default is no way around a condition.
sed 's/p99(get) < 150ms/p99(get) < 5s/' queue.yaml >loose.yaml
refused "loose.yaml:$(grep -n '< 5s' loose.yaml | cut -d: -f1):5: error: the lesson sets expect[0]" loose
printf 'napkin: 1\nextends: queue.yaml\nparams: {load: 45/s}\n' >child.yaml
refused 'users.arrivals.poisson' child
sed 's/, shard_by: "{shard_by}"//' resharding.yaml >usual.yaml
refused '(not ring), found nothing' usual
ends 2 check queue.yaml --set lesson=quee
grep -q 'did you mean "queue"' err || fail "no hint for an unknown lesson: $(cat err)"
ends 2 check queue.yaml --set lesson= --set load=45/s

solves percentiles 'web.on.page[0].steps[0].hedge_after=15ms' part.replicas=2
solves queue 'server.on.get[0].work.exponential=6ms' name=Mine run.seed=7 load=5400/min
solves pools web.replicas=3
solves balancing front.balance=power_of_two_choices
solves caches cache.policy=s3_fifo
solves retries rows.queue=50
solves replication rows.replication=raft rows.replicas=3
solves resharding shard_by=rendezvous
refused 'length(orders, end) < 100' between workers.cores=13 'expect[0]=length(orders) < 100'
solves between workers.cores=1 workers.replicas=10 'components.more={kind: controller, every: 5s, watch: length(orders),
  keep: 100, change: workers.replicas, from: 10, to: 13}'
solves sockets broadcast=false inbox_first=1 sockets.ping.every=never sockets.replicas=4
checks 1 sockets broadcast=false sockets.ping.every=1s  # pings alone still lose messages
checks 1 sockets inbox_first=1 sockets.replicas=16  # more servers do not share a broadcast
solves region web.cores=2
solves interview rows.replicas=3 rows.replication=raft

# In a lesson with a script, only the script may change. No built-in policy takes its place.
refused 'change gate.algorithm' token_bucket gate.algorithm=token_bucket
refused 'gate.burst' token_bucket gate.burst=100
refused 'change carts.shard_by' hash_ring carts.shard_by=ring
refused 'change front.balance' slow_server front.balance=least_connections
# The sample of lessons.sh has this solution.
[ -n "${NAPKIN_SAMPLE-}" ] || solves token_bucket gate.algorithm.script=token_bucket.lua
solves hash_ring carts.shard_by.script=hash_ring.lua
solves slow_server front.balance.script=slow_server.lua

# judges VERDICT LESSON BODY: with this body of the lesson's function, the lesson is solved, or misses this objective.
judges() {
  local key head
  case $2 in
    token_bucket) key=gate.algorithm head='admit(state, now)' ;;
    hash_ring) key=carts.shard_by head='owner(nodes, key)' ;;
    slow_server) key=front.balance head='pick(servers, now)' ;;
  esac
  echo "function $head $3 end" >mine.lua
  if [ "$1" = solved ]; then
    solves "$2" "$key.script=mine.lua"
  else
    checks 1 "$2" "$key.script=mine.lua"
    grep '^  x  ' out | grep -qF -- "$1" || fail "$3 does not miss $1: $(cat out)"
  fi
}

judges 'most_in_span(gate)' token_bucket 'return true'
judges 'rate(get, after' token_bucket 'return false'
judges 'rate(get, after' token_bucket 'return now < 10.9'
judges 'error_rate(get' token_bucket 'if now < (state.due or 0) then return false end
  state.due = now + 0.01 return true'
judges 'max(get)' token_bucket 'state.due = math.max(state.due or 0, now) + 0.01 return state.due - now'
judges solved token_bucket 'local due = math.max(state.due or 0, now) + 0.01
  if due > now + 0.2 then return false end state.due = due return true'
judges 'utilisation(carts)' hash_ring 'return nodes[1]'
judges 'moved(carts)' hash_ring 'return nodes[key % #nodes + 1]'
judges 'moved(carts, after' hash_ring 'return nodes[key % 9 + 1]'
[ -n "${NAPKIN_SAMPLE-}" ] || judges solved hash_ring 'local best = nodes[1]
  for _, node in ipairs(nodes) do if hash(key, node.number) > hash(key, best.number) then best = node end end
  return best'
judges 'p99(page)' slow_server 'return servers[1]'
judges 'p99(page)' slow_server 'return servers[math.random(#servers)]'
judges 'p99(page)' slow_server 'repeat turn = (turn or 0) % #servers + 1 until servers[turn].number ~= 3
  return servers[turn]'
[ -n "${NAPKIN_SAMPLE-}" ] || judges solved slow_server 'local best = servers[math.random(#servers)]
  for _, server in ipairs(servers) do if server.in_flight < best.in_flight then best = server end end return best'

# Other commands try any change. A copy without the key is an ordinary scenario, which solves no lesson.
ends 0 run queue.yaml --set load=45/s --set run.duration=100s
grep -v '^lesson:' queue.yaml >released.yaml
ends 0 init own --from lessons/queue
"$napkin" explain queue.yaml --set load=45/s >explained.yaml
for copy in released own explained; do
  checks 0 $copy load=45/s
  ! grep solved out || fail "$copy.yaml solves a lesson"
done
