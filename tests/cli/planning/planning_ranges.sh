# planning_ranges.sh NAPKIN SOURCE: the answers of plan if inputs are ranges.
# shellcheck disable=SC2016  # the patterns have dollar signs
napkin=$1
# shellcheck source=tests/cli/planning/planning_lib.sh
. "${0%/*}/planning_lib.sh"

# An uncertain value makes the answer a range. 25ms are reached at 1/work - 1/25ms: 293/s with 3ms, 103/s with 7ms.
sed -e 's/exponential: 5ms/exponential: 3ms to 7ms/' -e 's/calls: web.page/calls: web.page, bytes: 1kB to 2kB/' \
  queue.yaml >range.yaml
ends 0 plan range.yaml --max load --for load=90/s --effort 500000 --json
"$python" - <<'PYTHON' || fail "the range is far from theory: $(cat out)"
import json
uncertain = json.load(open("out"))["uncertain"]
assert 95 < uncertain["lowest"] < 112 and 260 < uncertain["highest"] < 310, uncertain
strongest, other = uncertain["inputs"]
assert strongest["path"] == "web.on.page[0].work.exponential" and strongest["lowest"] == "3ms", strongest
assert abs(other["at_lowest"] / other["at_highest"] - 1) < 0.03, other
PYTHON
ends 3 plan range.yaml --max load --for load=150/s --effort 500000 -v &&
  says '^  web.on.page\[0\].work.exponential *3ms'
# 25ms of M/M/1 with two servers and 250/s: one server each is enough at 3ms, two at 5ms, and three at 7ms.
ends 0 plan range.yaml --min cost --vary web.replicas=1..6 --for load=250/s --effort 500000 -v &&
  says '^  Caveat   Over the ranges of the uncertain inputs, the answer is \$30 to \$89\. ' &&
  says 'exponential *3ms *\$30 *7ms *\$89$'
ends 0 run range.yaml --quiet --out range && says 'range.yaml:5:.*3ms to 7ms stands for 5ms' err
