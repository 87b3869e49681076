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
  const auto run =
      [](const CompiledScenario& variant, const Study& study, const Steering& steering) {
        return run_study(variant.plan, {.seed = 1}, study, steering);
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

SurvivalReport survival_of_zone(const std::string& front, const std::string& entry) {
  const auto source = std::make_shared<Source>(Source{.name = "zone.yaml", .text = R"(
napkin: 1
name: zone
regions: {eu: {zones: 3}}
components:
  users: {kind: clients, arrivals: {poisson: 30/s}, calls: )" + entry + R"(.page}
  web: {kind: service, replicas: 3, on: {page: [{work: 5ms}]}}
)" + front + R"(
run: {duration: 60s}
expect: ["error_rate(page, after 20s) < 5%"]
)"});
  const auto run =
      [](const CompiledScenario& variant, const Study& study, const Steering& steering) {
        return run_study(variant.plan, {.seed = 1}, study, steering);
      };
  Trials trials({.scenario = {.source = source}, .runner = {.run = run}});
  return find_survival(trials, front.empty() ? "zone" : "web");
}

TEST(FaultTrials, FindThatCallersWithoutHealthChecksKeepCallingASilentZone) {
  const SurvivalReport report = survival_of_zone("", "web");
  EXPECT_EQ(report.verdict(), Verdict::kMissed);
  for (const Survival& one : report.cases) {
    EXPECT_TRUE(is_silent(one.experiment));
    EXPECT_NEAR(one.outage.unanswered, 1.0 / 3, 0.03);
  }
}

TEST(FaultTrials, FindThatAHealthCheckRemovesASilentInstance) {
  const SurvivalReport report =
      survival_of_zone("  front: {kind: balancer, to: [web.page], check: {every: 1s}}", "front");
  EXPECT_EQ(report.verdict(), Verdict::kMet);
  // Until the check fails, a third of the requests wait in vain. A refusal costs only one.
  EXPECT_TRUE(is_silent(report.cases.at(0).experiment));
  EXPECT_GT(report.cases.at(0).outage.failed, 10);
}

TEST(FaultTrials, KeepTheStepsOfAPeakThatAnAutoscalerFollows) {
  const auto source = std::make_shared<Source>(Source{.name = "ramp.yaml", .text = R"(
napkin: 1
name: ramp
components:
  users:
    kind: clients
    calls: web.page
    arrivals:
      poisson: 100/s
      spikes: [{at: 4s, for: 4s, times: 2}, {at: 8s, for: 4s, times: 3.5},
               {at: 12s, for: 9s, times: 6}]
  web: {kind: service, replicas: 3, cores: 2, on: {page: [{work: 15ms}]}, readiness: {every: 1s}}
  scaler: {kind: controller, every: 1s, watch: utilisation(web), keep: 30%, change: web.replicas,
           from: 3, to: 20, takes: 1s}
run: {duration: 25s}
expect: [p95(page) < 100ms]
)"});
  const auto run =
      [](const CompiledScenario& variant, const Study& study, const Steering& steering) {
        return run_study(variant.plan, {.seed = 1}, study, steering);
      };
  Trials trials({.scenario = {.source = source}, .runner = {.run = run}});
  EXPECT_EQ(find_survival(trials, "any web[0]").verdict(), Verdict::kMet);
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
