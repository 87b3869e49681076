# keeps_promises.sh NAPKIN SOURCE SCENARIO SEEDS: a store keeps its promises under random faults.
napkin=$1 source=$2 scenario=$3 seeds=$4
. "${0%/*}/../lib.sh"
cd "$scratch" || fail "there is no folder"
ln -s "$source/scenarios" examples

ends 0 swarm "examples/swarm/$scenario" --seeds "$seeds" --quiet
cat out
! grep -q "without faults" out || fail "a promise is missed even without faults"
! grep -Eq '^    (lag|moving)\(' out || fail "a copy does not end in time"
