# runs_as_promised.sh NAPKIN SOURCE SCENARIO [whole|brief]: a shipped scenario runs, meets its objectives, and every
# audit holds. A shortened run may leave something undecided, but a slice may not. With `whole` the scenario runs
# unchanged. With `brief` it keeps its size, has its faults in a shorter run, and must decide every objective.
napkin=$1 source=$2 scenario=$3 form=${4-}
# shellcheck source=tests/cli/lib.sh
. "${0%/*}/../lib.sh"

case $form in
  '') settings_of "$scenario" ;;
  whole) settings=() ;;
  brief)
    settings_of "brief:$scenario"
    [ -n "${settings[*]-}" ] || fail "scripts/shortened_scenarios.txt has no line brief:$scenario"
    ;;
  *) fail "expected whole or brief, found $form" ;;
esac
# One run of a timeline is enough, unless the scenario or a neighbour that it may extend has `replications`.
if [ "$form" != whole ] && ! grep -qs replications: "$source/scenarios/${scenario%/*}"/*.yaml; then
  settings+=(--set run.replications=1)
fi
"$napkin" check "$source/scenarios/$scenario" --quiet --out "$scratch/out" ${settings[@]+"${settings[@]}"} \
  >"$scratch/verdicts"
status=$?
cat "$scratch/verdicts"
[ $status -eq 0 ] || { [ $status -eq 3 ] && [ -z "$form" ] && [[ ${settings[*]-} = *run.duration* ]]; } ||
  fail "exit status $status"
result=$(find "$scratch/out" -name result.json)
! grep -q '"ok": false' "$result" || fail "the audit does not hold"
grep -q '"complete": true' "$result" || fail "the result is not complete"
