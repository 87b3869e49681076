# planning_ranges.sh NAPKIN SOURCE: the answers of plan if inputs are ranges.
# shellcheck disable=SC2016  # the patterns have dollar signs
napkin=$1
# shellcheck source=tests/cli/lib.sh
. "${0%/*}/lib.sh"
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

# An uncertain value makes the answer a range. 25ms are reached at 1/work - 1/25ms: 293/s with 3ms, 103/s with 7ms.
sed -e 's/exponential: 5ms/exponential: 3ms to 7ms/' -e 's/calls: web.page/calls: web.page, bytes: 1kB to 2kB/' \
  queue.yaml >range.yaml
ends 0 plan range.yaml --max load --for load=90/s --effort 500000 --json
/usr/bin/python3 - <<'PYTHON' || fail "the range is far from theory: $(cat out)"
import json
uncertain = json.load(open("out"))["uncertain"]
assert 95 < uncertain["lowest"] < 112 and 260 < uncertain["highest"] < 310, uncertain
strongest, other = uncertain["inputs"]
assert strongest["path"] == "web.on.page[0].work.exponential" and strongest["lowest"] == "3ms", strongest
assert abs(other["at_lowest"] / other["at_highest"] - 1) < 0.03, other
PYTHON
ends 3 plan range.yaml --max load --for load=150/s --effort 500000 && says '^web.on.page\[0\].work.exponential *3ms'
# 25ms of M/M/1 with two servers and 250/s: one server each is enough at 3ms, two at 5ms, and three at 7ms.
ends 0 plan range.yaml --min cost --vary web.replicas=1..6 --for load=250/s --effort 500000 &&
  says '^With the uncertain inputs: \$30 to \$89\. ' && says 'exponential *3ms *\$30 *7ms *\$89$'
ends 0 run range.yaml --quiet --out range && says 'range.yaml:5:.*3ms to 7ms stands for 5ms' err
