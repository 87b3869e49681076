# comparing.sh NAPKIN SOURCE: what compare says of results, scenarios and variants; replications on any number of threads.
napkin=$1
. "${0%/*}/../lib.sh"
cd "$scratch" || fail "there is no folder"

cat >small.yaml <<'YAML'
napkin: 1
name: Small
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, calls: web.page}
  web: {kind: service, cores: 1, queue: 10k, on: {page: [{work: {exponential: 5ms}}]}}
run: {seed: 1, duration: 4s, replications: 6, trace: false}
YAML

says() { grep -q -e "$1" "${2-out}" || fail "it does not say '$1': $(cat out err)"; }
headline() { sed '/^$/,$d' out | tr -s ' \n' ' ' | grep -q -e "$1" || fail "the headline is not '$1': $(cat out err)"; }

ends 0 run small.yaml --out one -j 1 && says '6 replications'
ends 0 run small.yaml --out other -j 3
cmp one/result.json other/result.json || fail "the bytes depend on the number of threads"

# Equal results differ by nothing; a slower server is a change, found in results and in scenarios alike.
ends 0 compare one other && says '6 pairs' && says '^  mean(page) .* 0s .* equal$'
! grep -E '  (WORSE|better|noise)$' out || fail "equal results differ"
ends 0 run small.yaml --out slow --set 'components.web.on.page[0].work.exponential=7ms'
ends 1 compare one slow && says '^  mean(page) .* WORSE$'
headline '^FAILED mean(page), .* are worse by more than 5%'
grep '^  mean(page)' out >by_folder
grep -q 'Worse.*page' results/compare-one-slow/report.html || fail "the page does not show the change"
ends 0 compare slow one && says '^  mean(page) .* better$'
ends 1 compare small.yaml --set 'components.web.on.page[0].work.exponential=7ms' --set run.replications=6 -j 2
grep '^  mean(page)' out | cmp - by_folder || fail "scenarios and results compare differently"
ends 1 compare one slow --json && says '"verdict": "worse"' && says '"paired": true'
ends 0 run small.yaml --out elsewhere --seed 9
ends 3 compare one elsewhere && says 'independent samples' && says '^INCONCLUSIVE  '

# Results with one replication are compared by the spans of time within them.
long=(small.yaml --set run.replications=1 --set run.duration=60s)
ends 0 run "${long[@]}" --out main
ends 0 run "${long[@]}" --out change --set 'components.web.on.page[0].work.exponential=7ms'
ends 1 compare main change && headline '^FAILED .*p99(page) .*worse by more than'
ends 0 compare change main && says '^PASSED'

# Limits of one's own: held, broken, undecided, or about nothing.
ends 0 compare one slow --fail-if 'mean(page) > +900%' && headline '^PASSED No limit is broken: mean(page) > +900%'
ends 1 compare one slow --fail-if 'mean(page) > +900%' --fail-if 'mean(page) > +5%'
headline '^FAILED The change breaks a limit: mean(page) > +5%\.'
ends 1 compare one slow --fail-if 'mean(page) > +1ms'
ends 0 compare one other --fail-if 'rate(page) < -1%'
ends 2 compare one slow --fail-if 'p98(page) > +5%' && says 'did you mean "p99(page)"' err
ends 2 compare one slow --fail-if 'p99(page) + 5%' && says 'for example, write' err
ends 2 compare one slow --fail-if 'p99(page) > +5/s' && says 'is a rate, not a duration' err

# Scenarios have enough replications without asking: at least five, more of short ones.
sed 's/, replications: 6//' small.yaml >single.yaml
ends 0 compare single.yaml single.yaml && says '20 pairs'
ends 1 compare single.yaml --set 'components.web.on.page[0].work.exponential=7ms' && says 'WORSE'

# Variants keep their results apart.
ends 0 run single.yaml && ends 0 run single.yaml --set run.seed=2
[ -s results/single/result.json ] && [ -s results/single-run-seed-2/result.json ] || fail "folders: $(ls results)"

# Two replications are too few for an interval; that is said, with the way out.
ends 0 compare small.yaml small.yaml --set run.replications=2 --set run.seed=3 && says '2 pairs'
ends 0 run small.yaml --out few --set run.replications=2
ends 0 run small.yaml --out few_slow --set run.replications=2 --set 'components.web.on.page[0].work.exponential=7ms'
ends 3 compare few few_slow && says 'undecided' && says 'the interval needs 5 replications'
ends 3 compare few few_slow --fail-if 'mean(page) > +10%' && says 'replications would decide'
headline '^INCONCLUSIVE The change may break a limit: mean(page) > +10%'

# What cannot be compared is refused, with the reason.
ends 2 compare one && says 'compare expects two results' err
mkdir empty
ends 2 compare one empty && says 'empty/result.json: does not exist' err
printf '{"seed": 1}' >empty/result.json
ends 2 compare one empty && says 'is not a result of this version' err
ends 2 compare one missing.yaml
