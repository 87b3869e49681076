# readme_sample.sh NAPKIN SOURCE: the output that the README shows is what its scenario prints.
napkin=$1 source=$2
. "${0%/*}/../lib.sh"
cd "$source" || fail "there is no folder"

sample=$(sed -n '/<!-- sample run: begin/,/<!-- sample run: end/p' README.md | sed -n 's/^    //p; /^$/p' | sed '1{/^$/d};${/^$/d}')
sed -n '/^```yaml$/,/^```$/{/^```/!p}' README.md >"$scratch/small.yaml"
LC_ALL=C.UTF-8 "$napkin" run "$scratch/small.yaml" --quiet --out "$scratch/small" >"$scratch/printed"
# Where the results are and how fast this machine is differ.
comparable() { sed 's/^  Results .*//; s|, [^ ]*/s$||'; }
diff <(comparable <<<"$sample") <(comparable <"$scratch/printed") || fail "README.md shows another output"
lines=$(wc -l <"$scratch/printed")
[ "$lines" -le 24 ] || fail "a healthy run prints $lines lines"
