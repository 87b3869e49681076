# swarm.sh NAPKIN SOURCE: random faults find a broken promise, and leave a small scenario that shows it.
napkin=$1 source=$2
. "${0%/*}/../lib.sh"
cd "$scratch" || fail "there is no folder"
ln -s "$source/scenarios" examples

says() { grep -qF -e "$1" "${2-out}" || fail "it does not say '$1': $(cat out err)"; }

# An asynchronous primary loses writes in a fail-over. The store does not promise more, but this file does.
cat >shop.yaml <<'YAML'
napkin: 1
name: Shop
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, calls: db.write, timeout: 300ms}
  db: {kind: sql, replicas: 3, replication: async, fail_over_after: 100ms, read: 1ms, write: 1ms}
run: {seed: 1, duration: 10s}
timeline: [{at: 9s, kill: db}]
expect: [lost(db) == 0, p99(write) < 1ms]
YAML
ends 1 swarm shop.yaml --seeds 500 --quiet
says 'lost(db) == 0' && says 'napkin check results/swarm/shop-'
found=$(find results/swarm -name 'shop-*.yaml')
ends 1 check "$found" --quiet && says 'MISSED' && says 'lost(db) == 0'
[ "$(grep -c '^  - .*at: ' "$found")" -le 2 ] || fail "the scenario is not small: $(cat "$found")"

# Without that objective, the same faults break nothing. The number of threads changes nothing.
edit shop.yaml '/^expect/d'
ends 0 swarm shop.yaml --seeds 50 --quiet -j 1 && says 'with 50 seeds' && says 'power failure'
cp out one
ends 0 swarm shop.yaml --seeds 50 --quiet -j 4 && cmp one out || fail "the number of threads changes the output"
# An effort ends the swarm after the same seed on every machine. Twice the events allow about twice the seeds.
seeds() { sed -n 's/^KEPT .* with \([0-9]*\) seeds\.$/\1/p' out; }
ends 0 swarm shop.yaml --effort 500k --quiet -j 1 && cp out one && few=$(seeds)
ends 0 swarm shop.yaml --effort 500k --quiet -j 4 && cmp one out || fail "the number of threads changes the effort"
ends 0 swarm shop.yaml --effort 1M --quiet
[ "$few" -gt 2 ] && [ "$(seeds)" -gt "$few" ] && [ "$(seeds)" -le $((3 * few)) ] || fail "$few seeds, then $(seeds)"
ends 2 swarm missing.yaml
ends 4 swarm shop.yaml --seeds 100000 --max-wall 100ms --quiet

# The swarm raises no alarm for an objective that is also missed in the run without random faults.
edit shop.yaml '/^timeline/d; s/replicas: 3, replication: async/rows: 100, backup: {every: 1s}/'
ends 0 swarm shop.yaml --seeds 10 --set 'timeline=[{at: 2500ms, do: db.restore}]' && says 'Missed even without faults'
# Too many calls of these histories overlap, so their only seed proves nothing.
for example in registry counters; do
  ends 3 swarm "examples/help/$example.yaml" --seeds 1 --seed 900000 --quiet && says '    violations('
done
for example in limits record groups; do
  ends 0 swarm "examples/help/$example.yaml" --seeds 1 --seed 900000 --quiet
done
ends 0 swarm examples/help/group.yaml --seeds 20 --seed 900000 --quiet

# A replica needs a copy of 100 GB that outlasts the run. That is neither a broken promise nor an overload.
cat >large.yaml <<'YAML'
napkin: 1
name: Large
components:
  users: {kind: clients, arrivals: {poisson: 50/s}, calls: db.write}
  db: {kind: sql, rows: 100M, row_bytes: 1kB, replicas: 3, replication: async, log_length: 10}
run: {seed: 1, duration: 20s}
timeline: [{at: 2s, for: 2s, kill: "db.shard[0].node[1]"}]
expect: [p99(write) < 500ms]
YAML
ends 0 swarm large.yaml --seeds 10 --quiet && says 'lag(db, end) < 1s, in '
ends 0 check large.yaml --set run.replications=1 --quiet

# --recovery names its reason, and its scenario repeats the failure, also with a product.
cat >storm.yaml <<'YAML'
napkin: 1
name: Storm
components:
  users: {kind: clients, arrivals: {poisson: 20/s}, calls: web.get, timeout: 500ms, retry: {backoff: immediate}}
  web: {kind: service, cores: 1, queue: 200, on: {get: [{work: 25ms}, {call: db.read}]}}
  db: {kind: sql, like: postgresql, rows: 100}
run: {seed: 1, duration: 10s}
YAML
ends 1 swarm storm.yaml --recovery --seeds 100 --out 'my finds' --quiet && says 'Reason: web[0] stays overloaded'
says "napkin check 'my finds/storm-"
ends 1 run 'my finds'/storm-*.yaml --quiet
ends 0 swarm storm.yaml --recovery --seeds 20 --set users.retry.retries=0 --quiet && says 'The system recovered'
