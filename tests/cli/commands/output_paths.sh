#!/usr/bin/env bash
# An output path may be a pipe or a link: napkin writes through it and does not replace it.
napkin=$1
# shellcheck source=tests/cli/lib.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/../lib.sh"
cd "$scratch" || exit 1

cat >web.yaml <<'YAML'
napkin: 1
name: Web
components:
  users: {kind: clients, arrivals: {poisson: 50/s}, calls: db.get, users: 10}
  db: {kind: key_value, nodes: 3}
  spare: {kind: service, replicas: 2, on: {get: []}}
run: {duration: 20s}
expect: [p50(get) < 1s]
YAML

# writes_through WORD ARGUMENT...: the last argument is an option, and its output contains WORD.
writes_through() {
  local word=$1
  shift
  rm -rf pipe received link second folder
  mkfifo pipe
  signal_after 60 KILL cat pipe >received &
  "$napkin" "$@" pipe >out 2>err || fail "napkin $* pipe: $(cat err)"
  wait
  [ -p pipe ] || fail "napkin $* replaced a pipe"
  grep -q "$word" received || fail "napkin $* wrote nothing to a pipe"

  mkdir folder
  ln -s folder/target second
  ln -s second link
  for state in missing existing; do
    "$napkin" "$@" link >out 2>err || fail "napkin $* link: $(cat err)"
    if [ ! -L link ] || [ ! -L second ]; then fail "napkin $* replaced a link to a $state file"; fi
    cmp -s received folder/target || fail "napkin $* did not write the $state target of a link"
    echo old >folder/target
  done
}

writes_through '<testsuite' check web.yaml --junit
writes_through 'p50' check web.yaml --markdown
writes_through 'invoke' run web.yaml --history
writes_through '<html' plan web.yaml --survive spare --page

ln -s loop loop
"$napkin" check web.yaml --junit loop >out 2>err && fail "a loop of links was accepted"
[ -L loop ] || fail "a loop of links was replaced"
grep -q 'loop: cannot open' err || fail "no message for a loop of links: $(cat err)"

# A dash is the standard output, which then has nothing else.
for option in 'check --junit' 'check --markdown' 'run --history' 'plan --survive spare --page'; do
  read -ra words <<<"$option"
  "$napkin" "${words[0]}" web.yaml "${words[@]:1}" file >out 2>err || fail "$option file: $(cat err)"
  "$napkin" "${words[0]}" web.yaml "${words[@]:1}" - >out 2>err || fail "$option -: $(cat err)"
  cmp -s file out || fail "$option - does not print the file"
  [ ! -e ./- ] || fail "$option - made a file"

  # These runs would not end.
  for path in missing/file folder web.yaml; do
    ends 2 "${words[0]}" web.yaml --set run.duration=1y --max-wall 20s "${words[@]:1}" "$path"
    [ ! -s out ] || fail "$option $path was checked after the runs"
  done
done
ends 2 check web.yaml --junit file --markdown ./file
ends 2 swarm web.yaml --out web.yaml/below

echo earlier | tee summary >other
for file in summary other; do GITHUB_STEP_SUMMARY=$scratch/summary ends 0 check web.yaml --markdown "$file"; done
[ "$(head -1 summary)" = earlier ] || fail "the summary of the job lost its text"
tail -n +2 summary | cmp -s - other || fail "only the summary of the job is appended to"
