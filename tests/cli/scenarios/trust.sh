# trust.sh NAPKIN SOURCE [OPTION...]: `trust --quick` runs the first row of each table from any folder, and all values
# are confirmed; scenarios/TRUST.md has the same expected values.
napkin=$1 source=$2
. "${0%/*}/../lib.sh"

page=$source/scenarios/TRUST.md
cd "$scratch" && mkdir tmp || fail "no folder"
TMPDIR=$scratch/tmp "$napkin" trust --quick --quiet --markdown table.md "${@:3}" >out || fail "missed: $(cat out)"
[ -z "$(ls tmp)" ] || fail "it leaves files behind: $(ls tmp)"
# An interrupt removes them, too. Signals reach a program in the background only with job control.
set -m
TMPDIR=$scratch/tmp "$napkin" trust --quiet --only tables/queue >out 2>&1 &
until ls tmp/*/theory/tables/throttle.yaml >/dev/null 2>&1; do sleep 0.05; done
kill -INT $!
wait $!
[ $? -eq 130 ] || fail "it was not interrupted: $(cat out)"
[ -z "$(ls tmp)" ] || fail "an interrupt leaves files behind: $(ls tmp)"
tables=("$source"/scenarios/theory/tables/*.csv)
[ "$(grep -c '| confirmed |' table.md)" -ge ${#tables[@]} ] || fail "some tables were not run: $(cat out)"
# The first two columns do not depend on the run.
while IFS= read -r line; do
  grep -qF -e "$line" "$page" || fail "scenarios/TRUST.md lacks $line; run scripts/renew trust"
done < <(grep '| confirmed |' table.md | cut -d'|' -f1-3)
