# explained.sh NAPKIN SOURCE SCENARIO: the output of explain describes the same system. It gives the same first events,
# and explain prints the same settings for it.
napkin=$1 source=$2 scenario=$3
. "${0%/*}/../lib.sh"

settings_of "$scenario"
fingerprint() {
  "$napkin" run "$@" --quiet --max-events 100k --out "$scratch/out" 2>&1 | grep -o 'seed .*fingerprint [0-9a-f]*'
}
without_comments() { sed 's/ *#.*//; /^$/d' "$1"; }
# Beside the scenario, for the files that it names.
cp -r "$source/scenarios/${scenario%/*}" "$scratch/folder"
whole=$scratch/folder/whole.yaml
"$napkin" explain "$source/scenarios/$scenario" "${settings[@]}" >"$whole" || fail "explain fails"
! awk 'length > 80' "$whole" | grep . || fail "explain is wider than 80 columns"
grep -q '# default' "$whole" || fail "explain shows no default"
"$napkin" explain "$whole" >"$scratch/again" || fail "explain refuses its own output"
diff <(without_comments "$whole") <(without_comments "$scratch/again") || fail "explain changes a setting"
wanted=$(fingerprint "$source/scenarios/$scenario" "${settings[@]}")
found=$(fingerprint "$whole")
[ -n "$wanted" ] && [ "$wanted" = "$found" ] || fail "what is explained runs otherwise: $wanted, $found"
