# sweeping.sh NAPKIN SOURCE: a sweep gives the same bytes in one piece, in parts, and after it was killed.
napkin=$1
. "${0%/*}/../lib.sh"
cd "$scratch" || fail "there is no folder"

says() { grep -q -e "$1" "${2-out}" || fail "it does not say '$1': $(cat out err)"; }

cat >small.yaml <<'YAML'
napkin: 1
name: Small
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, calls: web.page}
  web: {kind: service, cores: 1, on: {page: [{work: {exponential: 5ms}}]}}
run: {seed: 1, duration: 20s, warm_up: 1s, trace: false}
expect: [p99(page) < 60ms]
YAML
grid=(--vary web.replicas=1..3 --vary 'users.arrivals.poisson=100/s,180/s')

ends 0 sweep small.yaml "${grid[@]}" --out whole -j 2 -q && says '^ *1 *180/s *MISSED' && says '^ *3 *100/s *met' &&
  says '^5 of 6 points meet' && says '^  Runs  *5 for each point'
[ "$(wc -l <whole/sweep.jsonl)" = 7 ] && grep -q '^3,180/s,p99(page),ns,' whole/sweep.csv || fail "$(cat whole/*)"

# In parts, with another number of threads.
for part in 1 2 3; do ends 0 sweep small.yaml "${grid[@]}" --shard $part/3 --out part$part -j 1 -q; done
ends 0 merge part2 part3 part1 --out merged
diff -r whole merged || fail "the parts differ from the whole"
ends 4 merge part1 part3 --out gaps && says 'points without results: 1, 4' err
ends 2 merge part1 missing && says 'missing/sweep.jsonl' err
ends 0 sweep small.yaml --vary web.replicas=1 --out other -q
ends 2 merge part1 other && says 'another sweep' err

# Killed at any moment, then resumed.
for delay in 0.05 0.15 0.25 0.35 0.45; do
  resume=--resume
  [ -e killed.journal ] || resume=--force
  signal_after $delay KILL "$napkin" sweep small.yaml "${grid[@]}" --out killed -q $resume >/dev/null 2>&1
done
ends 0 sweep small.yaml "${grid[@]}" --out killed -q --resume
diff -r whole killed || fail "a resumed sweep differs"
[ ! -e killed.journal ] || fail "the journal remains"

# A half-written line of a killed sweep does not count; the journal of another sweep is refused.
head -c $(($(wc -c <whole/sweep.jsonl) - 5)) whole/sweep.jsonl >again.journal
ends 2 sweep small.yaml "${grid[@]}" --out again -q && says 'add --resume' err
ends 2 sweep small.yaml --vary web.replicas=1..2 --out again -q --resume && says 'another sweep' err
ends 0 sweep small.yaml "${grid[@]}" --out again -q --resume
diff -r whole again || fail "a half-written line counts"

# Mistakes are found before the first run.
ends 2 sweep small.yaml --vary web.replicas=2..x && says 'not a range' err
ends 2 sweep small.yaml --vary web.replicas=2,many && says 'many' err
ends 2 sweep small.yaml --shard 3/2 && says 'expected a part such as 2/8' err
