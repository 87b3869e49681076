# For the tests beside it. Sets `scratch`, a folder of its own that goes when the test ends, and offers
#   fail WORDS               ends the test
#   ends STATUS ARGUMENT...  runs $napkin: output in `out`, messages in `err`, 80 columns unless it is JSON
#   settings_of SCENARIO     sets `settings` to what scripts/shortened_scenarios.txt says of it
#   edit FILE SCRIPT         changes a file with sed
#   signal_after ...         see signal_after.py
# The tests need only bash 3.2, POSIX tools, mktemp and $python.
set -o pipefail
[ "${BASH_VERSINFO[0]}" -lt 5 ] || set -u  # older versions take an empty array for unset
python=${NAPKIN_PYTHON:-/usr/bin/python3}
signaller=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)/signal_after.py
export LC_ALL=C  # so that awk and the eye count the same columns
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

fail() {
  printf 'FAILED: %s\n' "$*" >&2
  exit 1
}

edit() { sed "$2" "$1" >"$scratch/edited" && cat "$scratch/edited" >"$1" && rm "$scratch/edited"; }

signal_after() { "$python" "$signaller" "$@"; }

ends() {
  local wanted=$1 status word
  shift
  # napkin never breaks a path, so the width of its output would depend on the place of this folder.
  for word in "$@"; do
    [[ $word != "$scratch"/* && $word != "${source:-$scratch}"/* ]] ||
      fail "expected a relative path, found $word; link to its folder with ln -s"
  done
  "$napkin" "$@" >out 2>err
  status=$?
  [ $status -eq "$wanted" ] || fail "napkin $*: status $status, not $wanted: $(cat out err)"
  [[ " $* " != *' --json '* ]] || return 0  # JSON cannot wrap a sentence
  ! awk 'length > 80' out | grep . || fail "napkin $* is wider than 80 columns"
}

settings_of() {
  local path rest setting
  settings=()
  while read -r path rest; do
    [ "$path" = "$1" ] || continue
    for setting in $rest; do settings+=(--set "$setting"); done
  done <"$source/scripts/shortened_scenarios.txt"
}
