# runs_as_promised.sh NAPKIN SOURCE SCENARIO [whole]: a shipped scenario runs, meets its objectives, and every audit holds. A
# shortened run may leave something undecided, but a slice may not; with `whole` it keeps its size.
napkin=$1 source=$2 scenario=$3
. "${0%/*}/../lib.sh"

settings_of "$scenario"
[ "${4-}" != whole ] || settings=()
"$napkin" check "$source/scenarios/$scenario" --quiet --out "$scratch/out" "${settings[@]}" >"$scratch/verdicts"
status=$?
cat "$scratch/verdicts"
[ $status -eq 0 ] || { [ $status -eq 3 ] && [[ ${settings[*]-} = *run.duration* ]]; } || fail "exit status $status"
result=$(find "$scratch/out" -name result.json)
! grep -q '"ok": false' "$result" || fail "the audit does not hold"
grep -q '"complete": true' "$result" || fail "the result is not complete"
