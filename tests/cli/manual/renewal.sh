# renewal.sh NAPKIN SOURCE: in a copy of the tree, scripts/renew finds damaged records, and changes nothing else.
napkin=$1 source=$2
# shellcheck source=tests/cli/lib.sh
. "${0%/*}/../lib.sh"
cd "$scratch" || fail "there is no folder"
mkdir tree
cp -r "$source"/{scripts,scenarios,docs,README.md} tree

renews() {
  NAPKIN=$napkin tree/scripts/renew "${@:2}" >out 2>&1
  [ $? -eq "$1" ] || fail "scripts/renew ${*:2}: expected status $1: $(cat out)"
}
says() { grep -qF -e "$1" out || fail "expected '$1', found: $(cat out)"; }

example=tree/scenarios/help/questions.yaml page=tree/scenarios/help/page.md
recipe=tree/docs/recipes/bulkhead.md
parts=(shows sample manual schema drills transcripts "$example" "$page" "$recipe")
printf '    $ napkin check questions.yaml\n\nThe servers suffice.\n' >$page
show() { edit $example "s/shows: .*/shows: {$1}/"; }
show 'utilisation(web): 85%'  # also the limit of the objective
renews 0 "${parts[@]}"
diff <(grep -v shows: $example) <(grep -v shows: "$source/${example#tree/}") || fail "more than a value has changed"
cp -r tree current

show 'utilisation(web): 85%'
edit tree/README.md 's/fingerprint [0-9a-f]*,/fingerprint 0,/; s/^- [0-9]* of/- 99 of/'
edit tree/scenarios/TRUST.md '/^### gdnsd/,/^### HAProxy/{/^### HAProxy/!d;}'
edit $page $'1a\\\n\\    an old line'
edit $recipe '/^MET/d'
echo >>tree/scenarios/napkin.schema.json
cp -r tree damaged
renews 1 --check "${parts[@]}"
for part in shows sample manual schema drills figures transcripts; do says "run scripts/renew $part"; done
says "Each core is busy for half of the time."
says "The servers suffice."
diff -r damaged tree || fail "--check has changed a file"
renews 0 "${parts[@]}"
diff -r current tree || fail "the records are not restored"

# An error does not become a record.
show 'utilisation(nothing): 85%'
edit $page 's/check questions/check missing/'
edit $recipe 's/# status 1/# status 0/'
cp -r tree broken
renews 2 $recipe
says "ended with status 1"
renews 2 $example
says "utilisation(nothing)"
renews 2 $page
says missing.yaml
diff -r broken tree || fail "an error has changed a file"
renews 2 no_part
