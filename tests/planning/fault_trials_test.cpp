#include "planning/faults/fault_trials.h"

#include <gtest/gtest.h>

#include "planning/faults/single_points.h"
#include "planning/faults/survival.h"
#include "sim/run/study.h"

namespace napkin::planning {
namespace {

// The objective ignores failed requests, and the fail-over takes longer than the run.
Trials database_trials(int replicas) {
  const auto source = std::make_shared<Source>(Source{.name = "db.yaml", .text = R"(
napkin: 1
name: db
components:
  users: {kind: clients, arrivals: {poisson: 50/s}, calls: db.write}
  db: {kind: sql, write: 1ms, fail_over_after: 30s}
run: {duration: 15s}
expect: [utilisation(db) < 50%]
)"});
  const auto run = [](const CompiledScenario& variant, std::uint64_t effort) {
    return run_study(variant.plan, {.seed = 1}, effort);
  };
  return Trials(
      {.scenario = {.source = source, .settings = {"db.replicas=" + std::to_string(replicas)}},
       .runner = {.run = run}});
}

bool has_single_point(Trials& trials) {
  const ScenarioPlan plan = trials.whole_plan();
  FaultTrials faults(trials, {}, FaultTrials::Depth::kServiceOnly);
  return find_single_points(plan, topology_of(Traffic(plan)), faults, trials)
      .at(0)
      .is_single_point();
}

TEST(FaultTrials, FindThatServiceDoesNotReturnWithoutAReplica) {
  Trials trials = database_trials(1);
  EXPECT_EQ(find_survival(trials, "db").verdict(), Verdict::kMissed);
  EXPECT_TRUE(has_single_point(trials));
}

TEST(FaultTrials, WaitForAFailOverThatTakesLongerThanTheRun) {
  Trials trials = database_trials(2);
  const SurvivalReport report = find_survival(trials, "db");
  EXPECT_EQ(report.verdict(), Verdict::kMet);
  // All 50 writes of each second fail until the replica takes over.
  const Outage& outage = report.cases.at(0).outage;
  EXPECT_NEAR(to_seconds(outage.length), 31, 3);
  EXPECT_NEAR(outage.failed, 30 * 50, 200);
  EXPECT_FALSE(has_single_point(trials));
}

}  // namespace
}  // namespace napkin::planning
