# mpi.sh NAPKIN SOURCE NAPKIN_MPI: sweep, swarm and plan give the same bytes on two ranks as with threads.
napkin=$1 mpi=$3
. "${0%/*}/../lib.sh"
cd "$scratch" || fail "there is no folder"
export OMPI_ALLOW_RUN_AS_ROOT=1 OMPI_ALLOW_RUN_AS_ROOT_CONFIRM=1

# on_two_ranks STATUS ARGUMENTS...
on_two_ranks() {
  local wanted=$1 status=0
  shift
  signal_after 100 TERM mpirun --oversubscribe -n 2 "$mpi" "$@" >out 2>err </dev/null || status=$?
  [ $status -eq "$wanted" ] || fail "two ranks of $* end with $status, not $wanted: $(cat out err)"
}

cat >small.yaml <<'YAML'
napkin: 1
name: Small
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, calls: web.page}
  web: {kind: service, cores: 1, on: {page: [{work: {exponential: 5ms}}]}}
run: {seed: 1, duration: 20s, warm_up: 1s, trace: false}
YAML
grid=(--vary web.replicas=1..8 --vary 'users.arrivals.poisson=100/s,180/s')

ends 0 sweep small.yaml "${grid[@]}" --out threads -q
on_two_ranks 0 sweep small.yaml "${grid[@]}" --out ranks
diff -r threads ranks || fail "ranks give other results than threads"

# A lost worker ends the sweep, but only its own point is lost.
signal_after 100 TERM mpirun --oversubscribe -n 2 "$mpi" sweep small.yaml "${grid[@]}" --out "$scratch/lost" >out 2>err </dev/null &
run=$!
until grep -qs '"point"' lost.journal || ! kill -0 $run 2>/dev/null; do sleep 0.01; done
kill -KILL "$(pgrep -f "^$mpi sweep small.yaml .*--out $scratch/lost" | tail -n 1)" 2>/dev/null
wait $run && [ ! -e lost/sweep.csv ] && fail "a sweep without its worker claims success"
[ -e lost/sweep.csv ] || ends 0 sweep small.yaml "${grid[@]}" --out lost -q --resume
diff -r threads lost || fail "a resumed sweep differs"

# Mistakes are reported once, and other commands run once.
on_two_ranks 2 sweep small.yaml --vary web.replicas=2,many --out wrong
[ "$(grep -c many err)" -le 2 ] || fail "each rank reports the mistake: $(cat err)"
on_two_ranks 0 validate small.yaml

# same_everywhere STATUS ARGUMENTS...: on one thread, on two, and on two ranks, which may repeat a run.
same_everywhere() {
  local wanted=$1
  shift
  "$napkin" "$@" --json -q -j 1 >one.json
  "$napkin" "$@" --json -q -j 2 >two.json
  cmp one.json two.json || fail "threads change $*"
  on_two_ranks "$wanted" "$@" --json -q
  for file in one.json out; do edit $file 's/tried [0-9,]* variants* in [0-9,]* runs* ([0-9,]* events)/tried/'; done
  diff -I '"\(events\|runs\|variants\)": [0-9]' one.json out || fail "ranks change $*"
}

fleet=(--set web.replicas=3 --set 'web.client={check: {every: 1s}}' --set users.timeout=1s)
same_everywhere 0 plan small.yaml "${fleet[@]}" --survive "any 1 of web"
same_everywhere 1 plan small.yaml "${fleet[@]}" --survive "any 2 of web" --set users.arrivals.poisson=300/s
same_everywhere 0 swarm small.yaml "${fleet[@]}" --recovery --seeds 12
