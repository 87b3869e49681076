# runs_as_promised.sh NAPKIN SOURCE SCENARIO [whole|brief|once]: a shipped scenario runs, meets its objectives, and every
# audit holds. A shortened run may leave something undecided, but a slice may not. With `whole` the scenario runs
# unchanged. With `brief` it keeps its size, has its faults in a shorter run, and must decide every objective.
# With `once` it has no further replications, so it may leave something undecided.
napkin=$1 source=$2 scenario=$3 form=${4-}
# shellcheck source=tests/cli/lib.sh
. "${0%/*}/../lib.sh"

case $form in
  '') settings_of "$scenario" ;;
  once)
    settings_of "$scenario"
    settings+=(--effort 0 --set run.trace=false)
    ;;
  whole) settings=() ;;
  brief)
    settings_of "brief:$scenario"
    [ -n "${settings[*]-}" ] || fail "scripts/shortened_scenarios.txt has no line brief:$scenario"
    ;;
  *) fail "expected whole, brief or once, found $form" ;;
esac
# One run of a timeline is enough, unless the scenario or a neighbour that it may extend has `replications`.
if [ "$form" = once ] ||
  { [ "$form" != whole ] && ! grep -qs replications: "$source/scenarios/${scenario%/*}"/*.yaml; }; then
  settings+=(--set run.replications=1)
fi
"$napkin" check "$source/scenarios/$scenario" --quiet --out "$scratch/out" ${settings[@]+"${settings[@]}"} \
  >"$scratch/verdicts"
status=$?
cat "$scratch/verdicts"
case $status:$form:${settings[*]-} in
  0:* | 3:once:* | 3::*run.duration*) ;;
  *) fail "exit status $status" ;;
esac
result=$(find "$scratch/out" -name result.json)
! grep -q '"ok": false' "$result" || fail "the audit does not hold"
grep -q '"complete": true' "$result" || fail "the result is not complete"
[[ ${settings[*]-} = *run.duration* ]] || ! grep -q '"consequence": "invalid"' "$result" ||
  fail "the run did not test an objective"
