# ladder.sh NAPKIN SOURCE: the table of scenarios/edge/ladder/README.md is true. Each rung keeps its objectives at the
# load that it handles and misses them at a quarter more. Its cost, p99 and single points of failure are as written.
napkin=$1 source=$2
. "${0%/*}/../lib.sh"
cd "$source/scenarios/edge/ladder" || fail "there is no folder"

rungs=0
while IFS='|' read -r _ rung limit cost p99 weak _; do
  file=${rung#*(} file=${file%%)*} limit=${limit//[ ,\/s]/} cost=${cost//[ ,$]/} p99=${p99// /} weak=$(xargs <<<"$weak")
  "$napkin" check "$file" --quiet --set 'claims=[]' --set params.load="$limit/s" >"$scratch/out"
  [ $? -ne 1 ] || fail "$file does not handle $limit/s: $(cat "$scratch/out")"
  "$napkin" check "$file" --quiet --set 'claims=[]' --set params.load="$((limit * 5 / 4))/s" >"$scratch/out" 2>&1
  [ $? -eq 1 ] || fail "$file handles more than $limit/s: $(cat "$scratch/out")"
  "$napkin" check "$file" --quiet --set 'claims=[]' --set params.load=150/s >"$scratch/out"
  grep -q "p99(page) .* $p99\$" "$scratch/out" || fail "$file has another p99 than $p99: $(cat "$scratch/out")"
  "$napkin" estimate "$file" --json >"$scratch/out"
  found=$(/usr/bin/python3 -c 'import json, sys
print(round(sum(line["value"] for line in json.load(sys.stdin)["Monthly cost"] if line["name"] == "machines")))' <"$scratch/out")
  [ "$found" = "$cost" ] || fail "the servers of $file cost \$$found a month, not \$$cost"
  "$napkin" graph "$file" --set params.load=150/s --out "$scratch/$file" >"$scratch/out"
  found=$(sed -n '1s/.*points\{0,1\} of failure: \(.*\)\.$/\1/p' "$scratch/out")
  case $found in "the system survives"*) found=none ;; esac
  [ "$found" = "$weak" ] || fail "the single points of failure of $file are $found, not $weak"
  rungs=$((rungs + 1))
done < <(grep '^| \[' README.md)
[ $rungs -eq 10 ] || fail "expected ten rungs, found $rungs"
