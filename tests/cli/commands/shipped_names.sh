#!/usr/bin/env bash
# Outside the source tree, commands take the name of a shipped scenario, and init copies a scenario with its files.
napkin=$1 source=$2
# shellcheck source=tests/cli/lib.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/../lib.sh"
cd "$scratch" || exit 1
ln -s "$source/scenarios" examples

short=(--set run.duration=2s --set run.warm_up=0s --set 'timeline=[]' --set 'expect=[]' --set 'claims=[]')
fingerprint() {
  ends 0 run "$@" "${short[@]}" --out result
  grep -o 'fingerprint [0-9a-f]*' out || fail "no fingerprint: $(cat out)"
}

# One scenario extends a file, one imports a file, and one reads a table.
for name in first/failover language/parts language/replay; do
  ends 0 init "${name#*/}" --from "$name"
  original=$(fingerprint "examples/$name.yaml") || exit 1
  for other in "$name" "scenarios/$name.yaml" "${name#*/}.yaml"; do
    [ "$(fingerprint "$other")" = "$original" ] || fail "$other differs from the file of $name"
  done
done

mkdir copies
while read -r file; do
  name=${file%.yaml}
  ends 0 init "copies/${name//\//_}" --from "$name"
done < <(cd "$source/scenarios" && grep -rlE --include='*.yaml' --exclude-dir=questions '^[^#]*\.(yaml|csv)' -- *)
"$napkin" validate copies/*.yaml >out 2>err || fail "a copy is incomplete: $(cat err)"

ends 0 explain language/replay
ends 0 estimate language/replay
ends 0 graph language/replay
ends 0 compare language/replay language/replay
ends 0 sweep language/replay --vary run.seed=1,2
ends 0 swarm language/replay --seeds 1

# The files of the user come first.
printf '0.5s, read, 1\n' >recorded.csv
own=$(fingerprint language/replay --set users.arrivals.trace=recorded.csv) || exit 1
[ "$own" != "$original" ] || fail "a setting does not name the file in the working folder"
ends 0 validate first/shop.yaml
grep -q 'reads its shipped scenario' err || fail "a missing file is replaced silently"
mkdir first
ends 2 validate first/shop.yaml
ends 0 validate first/shop
touch first/shop.yaml
ends 2 validate first/shop
mkdir taken_files
ends 2 init taken --from language/replay
[ ! -e taken.yaml ] || fail "a refused init writes"

sed 's|parts_files/parts_|parts/|' parts.yaml >own.yaml
ends 0 validate own.yaml
mkdir parts
ends 2 validate own.yaml
