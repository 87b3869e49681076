# cases.sh NAPKIN SOURCE: `check` runs a scenario once for each row of its table, and finds the capacity that a row expects.
napkin=$1
# shellcheck source=tests/cli/lib.sh
. "${0%/*}/../lib.sh"
cd "$scratch" || exit 1

cat >"$scratch/shop.yaml" <<'YAML'
napkin: 1
name: A shop
params: {load: 100/s, work: 1ms}
cases: shop.csv
components:
  users: {kind: clients, arrivals: {constant: "{load}"}, calls: web.get}
  web: {kind: service, cores: 1, queue: 1M, on: {get: [{work: "{work}"}]}}
run: {duration: 10s}
expect: [p95(get) < 50ms]
YAML

# A constant load and constant work: no request waits until the core is full, at 1000/s and at 500/s.
cat >"$scratch/shop.csv" <<'CSV'
# Measured on paper.
case,    work, load,  mean(get) within 1%, capacity(load) within 3%
fast,    ,     ,      1.5ms,               1000/s
"slow, or so", 2ms, , ,                    500/s
,        ,     400/s, 2.5ms,
CSV
"$napkin" check "$scratch/shop.yaml" >"$scratch/out" || fail "missed: $(cat "$scratch/out")"
grep -q 'CONFIRMED  slow, or so, load 400/s  mean(get) 2.5ms' "$scratch/out" || fail "a row has no name: $(cat "$scratch/out")"
[ "$(grep -c 'capacity(load)' "$scratch/out")" = 2 ] || fail "no capacities: $(cat "$scratch/out")"

edit "$scratch/shop.csv" 's/2.5ms/1.5ms/'
"$napkin" check "$scratch/shop.yaml" >"$scratch/out" && fail "a wrong value was confirmed: $(cat "$scratch/out")"
edit "$scratch/shop.csv" 's/1.5ms,$/1.5ms within 80%,/'
"$napkin" check "$scratch/shop.yaml" >"$scratch/out" || fail "a row has no tolerance of its own: $(cat "$scratch/out")"
"$napkin" check "$scratch/shop.yaml" --rows 1 >"$scratch/out"
grep -q 'in 1 scenario' "$scratch/out" || fail "not the first row alone: $(cat "$scratch/out")"
"$napkin" check "$scratch/shop.yaml" --rows 1 --set 'web.queue=1000 to 2000' >"$scratch/out" 2>&1
grep -q 'the cases try no other value' "$scratch/out" || fail "a range seems to be tried: $(cat "$scratch/out")"

refuses() { # refuses TEXT LINES...: the table with these lines is a mistake
  printf '%s\n' "${@:2}" >"$scratch/shop.csv"
  "$napkin" check "$scratch/shop.yaml" >"$scratch/out" 2>&1 && fail "accepted: ${*:2}"
  grep -qF -- "$1" "$scratch/out" || fail "expected '$1', found: $(cat "$scratch/out")"
}
refuses 'shop.csv:1:7' 'case, lode' 'a, 1'
refuses 'expected 2 values, found 3' 'case, load' 'a, 1/s, 2'
refuses 'shop.csv:2:4' 'case, mean(get)' 'a, 5/s'
refuses 'shop.csv:3:1: error: this row cannot be run' 'case, load, mean(get)' 'a, 1/s, 1.5ms' 'b, 5ms, 1.5ms'
refuses 'the table has no rows' 'case, load'

# An expected capacity comes from the search of plan, with the seed and the budgets of the command.
printf 'case,capacity(load) within 15%%\none core,770/s\n' >capacity.csv
cat >capacity.yaml <<'YAML'
napkin: 1
name: Capacity
cases: capacity.csv
params: {load: 100/s}
components:
  users: {kind: clients, arrivals: {poisson: "{load}"}, calls: web.get}
  web: {kind: service, cores: 1, on: {get: [{work: {exponential: 1ms}}]}}
run: {seed: 1, duration: 20s, warm_up: 2s}
expect: ["p99(get) < 20ms"]
YAML
ends 0 plan capacity.yaml --max load --seed 2 --effort 0 --json
read -r lowest highest < <("$python" -c 'import json; it = json.load(open("out")); print(it["load"], it["highest"])')
ends 0 check capacity.yaml --seed 2 --effort 0
checked=$(sed -n 's/.*capacity(load) 770\/s +-15%  *\([0-9]*\)\/s.*/\1/p' out)
[ -n "$checked" ] || fail "check prints no measured capacity: $(cat out)"
[ "$lowest" -le "$checked" ] && [ "$checked" -le "$highest" ] ||
  fail "check finds no load from $lowest to $highest, as plan does: $(cat out)"
"$napkin" check capacity.yaml --max-events 20k >out 2>err
[ $? -eq 4 ] || fail "the search of check ignores the budget: $(cat out err)"
ends 4 plan capacity.yaml --max load --max-events 20k

refuses 'two columns have the name' 'case, load, params.load' 'a, 1/s, 2/s'
refuses 'decimal: comma' 'case;work;mean(get)' 'a;1,000ms;2ms'
refuses 'ignore: [COLUMN]' 'case, users' 'a, 5'
refuses 'there is no parameter' 'case, users' 'a, 5'
grep -q 'no rows' "$scratch/out" && fail "a mistake in the header is said to be a lack of rows"

# As a spreadsheet saves it. Both rows count, and the second one is refuted in its own line.
printf '\xef\xbb\xbfOur shop;;;\r\nCase;WORK (ms);Median(Get);Notes\r\n"run #1";1,5;2 ms;fine\r\n;;;\r\n#2;2;90ms;\r\n' >"$scratch/shop.csv"
"$napkin" check "$scratch/shop.yaml" --junit "$scratch/junit.xml" >"$scratch/out" 2>&1 && fail "the row #2 was skipped"
grep -q 'CONFIRMED  run #1' "$scratch/out" || fail "the first row was misread: $(cat "$scratch/out")"
grep -q "classname=\"A shop: #2\".* file=\"$scratch/shop.csv\" line=\"5\"" "$scratch/junit.xml" &&
  grep -q '">refuted: measured 2.5' "$scratch/junit.xml" || fail "no value or position: $(cat "$scratch/junit.xml")"
