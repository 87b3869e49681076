# interrupted.sh NAPKIN SOURCE: Ctrl-C in the middle of a run leaves partial results and status 130.
napkin=$1
. "${0%/*}/../lib.sh"

# Hours of many events: a share of the run is not short.
cat >"$scratch/hours.yaml" <<'SCENARIO'
napkin: 1
name: Hours of many events
components:
  users: {kind: clients, arrivals: {poisson: 300k/s}, calls: api.get}
  api: {kind: service, replicas: 4, cores: 64, on: {get: [{work: 100us}]}}
run: {duration: 10h}
SCENARIO

# Processor time of a process so far, in hundredths of a second; nothing when it has ended.
used() {
  local fields
  if [ -d /proc/self ]; then
    read -r -a fields 2>/dev/null <"/proc/$1/stat" && printf '%s' $((fields[13] + fields[14]))
  else
    ps -o time= -p "$1" | awk -F: '{ printf "%d", 100 * ($NF + 60 * $(NF - 1)) }'
  fi
}

# Of a background job a non-interactive shell ignores SIGINT; napkin takes it over all the same.
# The limit of processor time ends a run that ignores the signal.
(ulimit -t 20 && exec "$napkin" run -v "$scratch/hours.yaml" --out "$scratch/out") >"$scratch/summary" &
run=$!
until used_before=$(used $run) && [ "${used_before:-0}" -ge 100 ]; do
  kill -0 $run 2>/dev/null || fail "it ended by itself"
  sleep 0.1
done
kill -INT $run
wait $run
status=$?
[ $status -eq 130 ] || fail "exit status $status"
grep -q '"complete": false' "$scratch/out/result.json" || fail "the result does not say that it is partial"
grep -q '^Audit: \([0-9]*\) of \1 checks hold' "$scratch/summary" || fail "the audit of the part does not hold"
grep -q '"complete": true' "$scratch/out/manifest.json" || fail "the files are torn"
