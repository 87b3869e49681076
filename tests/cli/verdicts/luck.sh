# luck.sh NAPKIN SOURCE: verdicts close to a limit do not depend on the seed.
napkin=$1 source=$2
. "${0%/*}/../lib.sh"

NAPKIN=$napkin "$source/scripts/luck" 10 >"$scratch/out" 2>&1 || fail "$(cat "$scratch/out")"
