#!/usr/bin/env bash
# A command reports no success for nothing, names the cause first, and ends at its budget or at a signal.
napkin=$1
# shellcheck source=tests/cli/lib.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/../lib.sh"
cd "$scratch" || exit 1

says() { grep -qF -e "$1" "${2-out}" || fail "it does not say '$1': $(cat out err)"; }
first_error() { head -1 err | grep -qF -e "$1" || fail "the first message lacks '$1': $(cat err)"; }
scenario() {
  printf 'napkin: 1\nname: Test\n' >"$1"
  cat >>"$1"
}

scenario web.yaml <<'YAML'
params: {load: 100/s}
components:
  users: {kind: clients, arrivals: {poisson: "{load}"}, calls: web.page}
  web: {kind: service, replicas: 2, cores: 1, on: {page: [{work: 2ms}]}}
run: {seed: 1, duration: 2s}
expect: [p50(page) < 100ms]
YAML

# Nothing to judge.
printf 'case,load\nlow,10/s\n' >rows.csv
ends 2 check web.yaml --set 'expect=[]' && says 'no objective' err
ends 2 check web.yaml web.yaml --set 'expect=[]' --set cases=rows.csv && says 'no expected value' err
ends 4 swarm web.yaml --seeds 5 --max-events 100 && says 'STOPPED  0 of 5'
scenario books.yaml <<'YAML'
components:
  users: {kind: clients, arrivals: {poisson: 50/s}, calls: web.pay}
  web: {kind: service, on: {pay: [{call: books.post, key: value, changes: [{key: user, add: -5}]}]}}
  books: {kind: ledger, start: 1k}
run: {duration: 1s}
expect: [sum(books) == 0]
YAML
ends 0 check books.yaml && says 'books refused'

# Each label of a sweep is a value of its run.
ends 2 sweep web.yaml --vary run.seed=1,2 --seed 9 && says 'would not use run.seed=1' err
ends 2 sweep web.yaml --vary web.cores=1,2 --vary components.web.cores=3,4 && says 'would not use web.cores=1' err
ends 2 sweep web.yaml --vary 'web={cores: 1},{cores: 2}' --vary web.cores=1
ends 2 sweep web.yaml --vary load=1/s,2/s --set users.arrivals.poisson=5/s && says 'change nothing' err
ends 0 sweep web.yaml --vary 'web={cores: 1},{cores: 2}' --vary web.replicas=1,2 --out labels
ends 0 sweep web.yaml --vary run.replications=1,6 --out runs
[ "$(grep ',rate(page)' runs/sweep.csv | cut -d, -f4 | sort -u | wc -l)" = 2 ] || fail "the replications did not vary"
for part in 1 2; do
  printf '%sms\n5ms\n' "$part" >times.txt
  ends 0 sweep web.yaml --vary 'web.on.page[0].work=1ms,{empirical: {file: times.txt}}' --shard "$part/2" --out "p$part"
done
ends 2 merge p1 p2 && says 'another sweep' err
# The identity covers the files that only a variant imports, also if two axes form the name. Comments do not count.
scenario sites.yaml <<'YAML'
params: {site: a, size: x}
components:
  users: {kind: clients, arrivals: {poisson: 10/s}, calls: site.web.page}
groups: {site: {from: "{site}_{size}.yaml"}}
run: {duration: 1s}
YAML
site() { scenario "$1.yaml" <<<"components: {web: {kind: service, on: {page: [{work: $2}]}}}"; }
sites() { ends 0 sweep sites.yaml --vary site=a,b --vary size=x,y --shard "$1/2" --out "sites$1" --force; }
site a_x 1ms && site a_y 2ms && site b_x 3ms && site b_y 4ms && sites 1
echo '# a comment' >>b_y.yaml && sites 2 && ends 0 merge sites1 sites2 --out sites
site b_y 5ms && sites 2 && ends 2 merge sites1 sites2 --out sites && says 'another sweep' err

# The first message is the cause.
ends 2 sweep web.yaml --vary web.replicas=1..1000000000 && first_error 'has more than'
ends 2 sweep web.yaml --vary web.replicas=3..1 && first_error 'ends before it begins'
scenario import.yaml <<'YAML'
components:
  users: {kind: clients, arrivals: {poisson: 1/s}, calls: a.web.page}
groups: {a: {from: nothing.yaml}}
YAML
ends 2 validate import.yaml && first_error 'there is no file'
ends 2 validate web.yaml --set 'web.holds={near: {kind: cache, behind: {call: web.page}}}' \
  --set 'web.on.page=[{call: near.get}]' && first_error 'endless loop of calls'

# --max-wall bounds the command. Without it, the limit of processor time ends these commands.
within_limit() { (ulimit -t 10 && ends "$@") || exit 1; }
long=(--set run.duration=1y --exact --max-wall 300ms)
{ echo 'case,load' && printf 'row,%d/s\n' {100..199}; } >rows.csv
within_limit 4 check web.yaml web.yaml --set cases=rows.csv "${long[@]}" --junit junit.xml
[ "$(grep -c '<error type="run"' junit.xml)" = 101 ] || fail "the report lacks rows: $(head junit.xml)"
within_limit 4 sweep web.yaml --vary run.seed=1..900000 --max-wall 300ms
within_limit 4 plan web.yaml --min cost --vary web.replicas=1..50 "${long[@]}"
within_limit 4 estimate web.yaml --run "${long[@]}"
within_limit 4 swarm web.yaml "${long[@]}"
scenario overlap.yaml <<'YAML'
components:
  users: {kind: clients, users: 100k, arrivals: {poisson: 4000/s}, calls: web.pay}
  web:
    kind: service
    on: {pay: [{call: books.post, key: value, changes: [{key: user, add: -5}, {key: 9, add: 5}]}, {call: books.balance, key: 9}]}
  books: {kind: ledger, start: 1M}
regions: {here: {same_zone: {latency: {exponential: 2ms}}}}
run: {duration: 6s, trace: false}
expect: [violations(books) == 0]
YAML
within_limit 4 check overlap.yaml --max-wall 2s && says 'the history was not checked'
# Each of these files would get 20 runs. The time need only suffice for the first of each.
drills=(web.yaml web.yaml web.yaml web.yaml web.yaml web.yaml web.yaml web.yaml web.yaml web.yaml)
within_limit 0 check "${drills[@]}" --set 'timeline=[{at: 1s, kill: "web[0]"}]' --set run.duration=4min -j 1 --max-wall 3s &&
  says '10 met, 0 missed, 0 inconclusive'
ends 4 learn queue --answer a --max-events 100
ends 4 sweep web.yaml --vary run.duration=1s,10min --set load=500/s -j 1 --max-wall 300ms --out late
ends 0 sweep web.yaml --vary run.duration=1s,10min --set load=500/s --resume --out late && says '2 points'

# stops SIGNAL STATUS ARGUMENT...: one signal ends the command.
stops() {
  local signal=$1 wanted=$2 status=0
  shift 2
  signal_after 0.4 "$signal" "$napkin" "$@" >out 2>err || status=$?
  [ "$status" = "$wanted" ] || fail "napkin $* after SIG$signal: status $status: $(cat err)"
}
mkfifo unread
stops TERM 143 swarm web.yaml --set run.duration=1y
stops TERM 143 sweep web.yaml --vary run.seed=1..900000
stops TERM 143 check web.yaml --junit unread
stops TERM 143 init traced --from-traces unread
for signal in ABRT SEGV; do
  stops "$signal" 5 run web.yaml --set run.duration=1y && says 'a defect of napkin' err
done

# A configuration of OpenSSL that forbids SHA-256 does not concern checksums.
printf 'openssl_conf = start\n[start]\nalg_section = all\n[all]\ndefault_properties = fips=yes\n' >fips.cnf
OPENSSL_CONF=$scratch/fips.cnf ends 0 check web.yaml
