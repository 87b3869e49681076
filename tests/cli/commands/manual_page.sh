# manual_page.sh NAPKIN: man formats the manual page without a warning.
napkin=$1
# shellcheck source=tests/cli/lib.sh
. "${0%/*}/../lib.sh"
cd "$scratch" || fail "there is no folder"

"$napkin" manual >napkin.1 || fail "there is no manual page"
if ! man --help 2>&1 | grep -q -e --warnings; then
  echo "skipped for lack of man-db"
  exit 77
fi
MANWIDTH=80 LC_ALL=C.UTF-8 man --warnings -E UTF-8 -l -Tutf8 -Z napkin.1 >page 2>warnings
[ ! -s warnings ] || fail "the manual page is faulty: $(cat warnings)"
