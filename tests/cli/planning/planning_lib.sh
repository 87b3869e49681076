# For the tests of plan: the set-up of lib.sh, `says PATTERN [FILE]`, and queue.yaml in the working folder.
# shellcheck source=tests/cli/lib.sh
. "${0%/*}/../lib.sh"
cd "$scratch" || fail "there is no folder"

says() { grep -q -e "$1" "${2-out}" || fail "it does not say '$1': $(cat out err)"; }

# One core and 5ms of work for each request: full at 200/s. The mean time of M/M/1 is 5ms / (1 - load), so that 25ms
# are reached at 160/s.
cat >queue.yaml <<'YAML'
napkin: 1
name: Queue
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, calls: web.page}
  web: {kind: service, cores: 1, queue: 10k, on: {page: [{work: {exponential: 5ms}}]}}
run: {seed: 1, duration: 40s, warm_up: 2s, trace: false}
expect: [mean(page) < 25ms]
YAML
