# graph.sh NAPKIN SOURCE: graph names the parts that nothing replaces, and draws the system in three formats.
napkin=$1 source=$2
. "${0%/*}/../lib.sh"
cd "$scratch" || exit 1

cat >shop.yaml <<'YAML'
napkin: 1
name: Shop
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, timeout: 1s, calls: front.view}
  front: {kind: balancer, to: [web.view]}
  web: {kind: service, replicas: 2, on: {view: [{work: 2ms}, {call: rows.read}]}}
  rows: {kind: sql, replicas: 2, read: 4ms, fail_over_after: 1s}
run: {seed: 1, duration: 20s}
YAML
ends 0 graph shop.yaml --out graph
grep -q '^1 single point of failure: front\.$' out || fail "front is not the only single point of failure: $(cat out)"
grep -q 'web\[0\] .*the other one takes over' out || fail "a web server is not replaced: $(cat out)"
grep -q 'Critical path  users > front 20us > web 2ms > rows 4ms' out || fail "no critical path: $(cat out)"
for format in svg mermaid dot; do
  "$napkin" graph shop.yaml --format $format >picture || fail "graph draws no $format"
  cmp picture "graph/graph.$format" || fail "--format $format prints another picture than the file"
  grep -q 'Single point of failure' picture || fail "$format does not show the single point of failure"
done
ends 2 graph shop.yaml --format png
ends 2 graph missing.yaml
