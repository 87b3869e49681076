# hostile_runs.sh NAPKIN SOURCE: each scenario of tests/data/hostile_runs ends as expected.tsv says (name, status,
# words, command), soon after its budget is spent, and its output is safe in the log of a CI service.
napkin=$1 source=$2
. "${0%/*}/../lib.sh"
cd "$scratch" || fail "there is no folder"

# What a service takes for a command, and what floods its log.
safe_in_a_log() {
  ! grep -anE '^[^[:graph:]]*::|##(\[|vso\[)' "$1" || fail "$2: a line is a command"
  ! LC_ALL=C grep -an $'\r' "$1" || fail "$2: a carriage return"
  [ "$(wc -l <"$1")" -le 201 ] || fail "$2: $(wc -l <"$1") lines"
}

# Processor time does not grow with the load of the machine; a scenario may keep two threads busy.
seconds_max=30
while IFS=$'\t' read -r name wanted words command; do
  # This scenario takes seconds to start its replicas, and simulator_limit_test.cpp reaches the same limit.
  [ -z "${NAPKIN_SAMPLE-}" ] || [ "$name" != timeline_add_for_ever ] || continue
  read -ra arguments <<<"$command"
  status=0
  (
    ulimit -t $seconds_max
    exec "$napkin" "${arguments[0]}" "$source/tests/data/hostile_runs/$name.yaml" "${arguments[@]:1}"
  ) >out 2>err || status=$?
  [ $status -eq "$wanted" ] || fail "$command $name: status $status, not $wanted: $(head -c 2000 out err)"
  cat out err | tr -s ' \n' ' ' | grep -qF -e "$words" || fail "$command $name: no '$words': $(head -c 2000 out err)"
  safe_in_a_log out "$command $name"
  safe_in_a_log err "$command $name"
done <"$source/tests/data/hostile_runs/expected.tsv"

# Twenty thousand calls of what does not exist.
{
  printf 'napkin: 1\nname: x\ncomponents:\n  users: {kind: clients, arrivals: {poisson: 1/s}, calls: api.get}\n'
  for number in {1..900}; do printf '  a%slong_name_of_a_part: {kind: service, on: {get: []}}\n' "$number"; done
  printf '  api:\n    kind: service\n    on:\n      get:\n'
  for number in {1..20000}; do printf '        - {call: b%slong_name_of_none.get}\n' "$number"; done
} >mistakes.yaml
(ulimit -t 5 && exec "$napkin" validate mistakes.yaml) >out 2>err
[ $? -eq 2 ] || fail "20,000 mistakes: $(head -c 2000 err)"
safe_in_a_log err "20,000 mistakes"

# Files of the checkout stay there.
mkdir .git && echo 'token = s3cret' | tee .git/config .env notes.txt secrets.yaml >/dev/null
ln -s .env link.yaml
scenario() {
  printf 'napkin: 1\nname: x\n%s\ncomponents:\n  users: {kind: clients, arrivals: %s, calls: a.get}\n' "$1" "$2"
  printf '  a: {kind: service, on: {get: [{work: %s}]}}\nrun: {duration: 1s}\n' "$3"
}
for file in .env .git/config notes.txt ./.git/../.env; do
  scenario "" "{trace: $file}" 1ms >trace.yaml
  scenario "" "{poisson: 1/s}" "{empirical: {file: $file}}" >work.yaml
  scenario "extends: $file" "{poisson: 1/s}" 1ms >base.yaml
  "$napkin" check trace.yaml work.yaml base.yaml --markdown report.md --junit report.xml >out 2>err
  [ $? -eq 2 ] || fail "$file is read"
  ! grep -a s3cret out err report.md report.xml || fail "$file is shown"
done
"$napkin" check link.yaml >out 2>err && fail "a link is a scenario"
! grep -a s3cret out err || fail "a link is followed and shown"

# What has been found is printed, wherever it cannot be written.
scenario "" "{poisson: 100/s}" 1ms >good.yaml
(ulimit -f 4 && trap '' XFSZ && exec "$napkin" run good.yaml --out full) >out 2>err
[ $? -eq 2 ] || fail "files that cannot be written: $(cat err)"
grep -q 'fingerprint' out || fail "the summary is lost: $(cat out)"
grep -q 'File too large' err || fail "no reason: $(cat err)"

"$napkin" run good.yaml --out twice >/dev/null && grep -q '"sha256": "[0-9a-f]\{64\}"' twice/result.json ||
  fail "the digest of the scenario is missing"

# The address space is too small for the stacks of all threads.
(ulimit -v 400000 && signal_after 20 KILL "$napkin" run good.yaml -j 64 --set run.replications=64 --out many) >out 2>err
[ $? -ne 137 ] || fail "napkin hangs if it cannot start a thread"

set -o pipefail
"$napkin" help clients 2>err | head -1 >/dev/null || fail "a closed pipe is an error: $(cat err)"
