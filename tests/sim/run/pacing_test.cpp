#include "sim/run/pacing.h"

#include <string>
#include <vector>

#include "sim/run/study.h"
#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

// The controller reads across the pauses. The primary loses its last writes, and jobs die while
// there is none.
ScenarioPlan paced_system(const std::string& run) {
  Diagnostics diagnostics;
  ScenarioPlan plan = plan_of(R"(
components:
  users: {kind: clients, arrivals: {ramp: {from: 20/s, to: 200/s, over: 30s}}, calls: web.get}
  web:
    kind: service
    cores: 1
    on: {get: [{work: {exponential: 10ms}}, {call: near.get}, {call: ring.put}, {call: jobs.publish}]}
  near: {kind: cache, warm: empty, behind: {call: rows.read}}
  ring: {kind: key_value, nodes: 3}
  jobs: {kind: queue, brokers: 3, replicas: 3, consumers: [{call: rows.write, workers: 8, attempts: 1}]}
  rows: {kind: sql, replicas: 2, fail_over_after: 2s}
  scaler: {kind: controller, every: 4s, watch: utilisation(web), keep: 10%, change: web.replicas,
           from: 1, to: 40, takes: 1s}
timeline:
  - {at: 5s, partition: ["rows.shard[0].node[0]", "rows.shard[0].node[1]"], for: 1s}
  - {at: 6s, kill: "rows.shard[0].primary"}
expect: [p99(get) < 1s, utilisation(rows) < 90%, lost(rows) == 0, dead(jobs) == 0]
run: )" + run + "\n",
                              diagnostics);
  diagnostics.throw_if_any();
  return plan;
}

/// Pauses every 3 s until 30 s.
RunResult run_with_pauses(const ScenarioPlan& plan, std::vector<RunResult>& looks) {
  const auto next = [&looks](Time now, const Pacing::Look& look) {
    looks.push_back(look());
    return now < 30s ? std::optional(now + 3s) : std::nullopt;
  };
  const auto is_count = [](const Measure& one) { return one.kind == QuantityKind::kCount; };
  const Pacing pacing{.first_pause = 3s, .next_pause = next, .is_total = is_count};
  return run_study(plan, {}, {}, {.pacing = &pacing});
}

TEST(Pacing, KeepsTheCourseAndTheTotalsOfEachReplication) {
  const ScenarioPlan plan = paced_system("{duration: 30s, replications: 2}");
  std::vector<RunResult> looks;
  const RunResult paused = run_with_pauses(plan, looks);
  const RunResult whole = run_study(plan, {});
  EXPECT_EQ(looks.size(), 10U);  // only the first replication is looked at
  // The fingerprints differ: a message that is in flight at a reading gets an event of its own.
  const OperationResult& cut = paused.operations.at(0);
  const OperationResult& uncut = whole.operations.at(0);
  for (Time until = 1s; until <= 30s; until += 1s) {
    EXPECT_EQ(cut.completions.total(0s, until), uncut.completions.total(0s, until));
    EXPECT_EQ(cut.failures.total(0s, until), uncut.failures.total(0s, until));
  }
  ASSERT_EQ(paused.timeline.size(), whole.timeline.size());
  for (std::size_t index = 0; index < whole.timeline.size(); ++index) {
    EXPECT_EQ(paused.timeline[index].text, whole.timeline[index].text);
    EXPECT_EQ(paused.timeline[index].since, whole.timeline[index].since);
  }
  for (const std::size_t total : {2U, 3U}) {
    EXPECT_GT(whole.expectations.at(total).value, 0);
    EXPECT_NEAR(paused.expectations.at(total).value.value_or(0),
                whole.expectations.at(total).value.value_or(0),
                1e-6);
  }
}

TEST(Pacing, MeasuresAStretchAsARunWithThatWarmUpDoes) {
  std::vector<RunResult> looks;
  static_cast<void>(run_with_pauses(paced_system("{duration: 1min}"), looks));
  // The controller decides for the last time at 24 s, so the warm-up does not cut its interval.
  const RunResult plain = run_study(paced_system("{duration: 27s, warm_up: 24s}"), {});
  const RunResult& stretch = looks.at(8);
  EXPECT_EQ(stretch.operations.at(0).tally, plain.operations.at(0).tally);
  EXPECT_EQ(stretch.expectations.at(0).value, plain.expectations.at(0).value);
  EXPECT_EQ(stretch.expectations.at(1).value, plain.expectations.at(1).value);
}

}  // namespace
}  // namespace napkin::components
