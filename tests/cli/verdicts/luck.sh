# luck.sh NAPKIN SOURCE [SEEDS]: verdicts close to a limit do not depend on the seed. The queue has a p99 of 100 ms, and
# the limits are 90 and 110 ms. At most 2% of the verdicts may be wrong, and at most 5% inconclusive.
napkin=$1 source=$2 seeds=${3:-10}
. "${0%/*}/../lib.sh"
[[ $seeds =~ ^[1-9][0-9]*$ ]] || fail "expected a number of seeds, found '$seeds'"

wrong=0 inconclusive=0 all=$((2 * seeds))
for limit in 90 110; do
  for ((seed = 1; seed <= seeds; ++seed)); do
    "$napkin" check "$source/scenarios/method/luck.yaml" --quiet --seed "$seed" --set "params.limit=${limit}ms" \
      >"$scratch/out" 2>&1
    case $limit:$? in
      90:1 | 110:0) ;;
      90:0 | 110:1) wrong=$((wrong + 1)) ;;
      *:3) inconclusive=$((inconclusive + 1)) ;;
      *) fail "no verdict for seed $seed: $(cat "$scratch/out")" ;;
    esac
  done
done
echo "Of $all verdicts, $wrong are wrong and $inconclusive inconclusive."
((100 * wrong <= 2 * all && 100 * inconclusive <= 5 * all)) || fail "the verdicts depend on the seed"

# The interval of one run takes an outage for noise, so it cannot tell how many runs are needed.
cd "$scratch" || exit 1
cat >outage.yaml <<'YAML'
napkin: 1
name: An outage
components:
  users: {kind: clients, users: 100M, arrivals: {constant: 100/s}, calls: db.write}
  db: {kind: sql, rows: 100, backup: {every: 1d}}
timeline: [{at: 10s, kill: db, disk_lost: true, for: 2s}, {at: 12.1s, do: db.restore}]
run: {duration: 60s}
expect: [failed(write) < 350]
claims: [{says: all is lost, from: 100/s x 10 s, measure: "lost(db, 10s..60s)", value: 1000, within: 10%}]
YAML
ends 3 run outage.yaml --json
grep -q 'too few runs to tell.*; try 5 replications' out || fail "other advice: $(grep 'to tell' out)"
grep -q 'interval 0\.\..* has values' out || fail "a count can be negative: $(grep 'has values' out)"
ends 0 run outage.yaml --set run.replications=5

# The same holds for two stored runs, of which one has a longer outage.
cat >restart.yaml <<'YAML'
napkin: 1
name: A restart
params: {down: 3s}
components:
  users: {kind: clients, arrivals: {poisson: 25M/d}, calls: web.get}
  web: {kind: service, on: {get: [{work: 1ms}]}}
run: {duration: 20s}
timeline: [{at: 5s, for: "{down}", kill: web}]
YAML
for runs in 1 5; do
  ends 0 run restart.yaml --set "run.replications=$runs" --out "short$runs"
  ends 0 run restart.yaml --set "run.replications=$runs" --out "long$runs" --set params.down=3.25s
done
ends 3 compare short1 long1
grep -q 'Try 5 replications' out || fail "other advice: $(cat out)"
ends 3 compare short1 long1 --json
grep -q '"times_longer": 5,' out || fail "other advice in the JSON: $(grep times_longer out)"
ends 1 compare short5 long5
grep -q '^FAILED  error_rate(get)' out || fail "another verdict: $(cat out)"
